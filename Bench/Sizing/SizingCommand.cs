using System.CommandLine;
using System.Globalization;
using Bench.Noon;
using Spectre.Console;

namespace Bench.Sizing;

/// <summary>A figure of a break that the model was not fitted to.</summary>
internal sealed record Check(int Members, string Figure, double Predicted, double Measured)
{
    public int ErrorPercent => (int)Math.Round((Predicted - Measured) * 100 / Measured);
}

/// <summary><c>sizing</c>: what so many members need at noon, computed from measured lunch breaks.</summary>
internal static class SizingCommand
{
    /// <summary>The model is fitted to the first two, and checked against the others.</summary>
    private static readonly int[] Plan = [2_000, 7_000, 4_000, NoonCommand.Everyone];
    private static readonly TimeSpan Length = TimeSpan.FromMinutes(10);

    public static string Kept => Path.Combine(Repository.Root(), "Bench", "Sizing", "breaks.json");

    public static Command Create()
    {
        var members = new Option<int[]>("--members")
        {
            Description = "the sizes to compute",
            AllowMultipleArgumentsPerToken = true,
            DefaultValueFactory = static _ => [2_000, NoonCommand.Everyone, 260_000, 1_000_000],
        };
        var measure = new Option<string[]>("--measure")
        {
            Description =
                "first play breaks on this machine and write them to the file of breaks: all, or those of some sizes; each takes 11 minutes",
            AllowMultipleArgumentsPerToken = true,
        };
        measure.AcceptOnlyFromAmong(["all", .. Plan.Select(static it => $"{it}")]);
        var breaks = Shared.Text("--breaks", "the file of measured breaks; default Bench/Sizing/breaks.json");
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("sizing", "compute cores, memory, network and database for a number of members")
        {
            members,
            measure,
            breaks,
            json,
            hub,
        };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                var (file, requested) = (parsed.GetValue(breaks) ?? Kept, parsed.GetValue(measure) ?? []);
                var measured = File.Exists(file) ? Report.Read<List<MeasuredBreak>>(file) : [];
                foreach (var size in Plan.Where(it => requested.Contains("all") || requested.Contains($"{it}")))
                {
                    measured.RemoveAll(it => it.Members == size);
                    measured.Add(
                        await BreakRun.MeasureAsync(size, Length, parsed.GetValue(hub) ?? Repository.Hub, cancellation)
                    );
                    await Report.WriteAsync(measured.OrderBy(static it => it.Members), file, cancellation);
                }

                return await ShowAsync(measured, parsed.GetValue(members)!, parsed.GetValue(json), cancellation);
            }
        );
        return command;
    }

    internal static IEnumerable<Check> Checks(SizingModel model, MeasuredBreak it)
    {
        Flow[] processors = [Flow.WebCpu, Flow.SiloCpu, Flow.DatabaseCpu];
        Check Of(string figure, double predicted, double measured) => new(it.Members, figure, predicted, measured);
        return
        [
            Of(
                "AllCpu",
                processors.Sum(flow => model.Used[flow].At(it.Members)),
                processors.Sum(flow => it.Used[flow])
            ),
            Of(
                "BusiestCores",
                processors.Sum(flow => model.Busiest[flow].At(it.Members)),
                processors.Sum(flow => it.Busiest[flow])
            ),
            .. Enum.GetValues<Flow>().Select(flow => Of($"{flow}", model.Used[flow].At(it.Members), it.Used[flow])),
            Of("BusiestToPhones", model.Busiest[Flow.ToPhones].At(it.Members), it.Busiest[Flow.ToPhones]),
            .. Enum.GetValues<Tier>()
                .Select(tier => Of($"{tier}Memory", model.MemoryMb[tier].At(it.Members), it.MemoryMb[tier])),
        ];
    }

    private static async Task<int> ShowAsync(
        List<MeasuredBreak> measured,
        int[] sizes,
        string? json,
        CancellationToken cancellation
    )
    {
        var fits = measured.ToLookup(static it => Plan.Take(2).Contains(it.Members));
        if (fits[true].ToArray() is not [var small, var large] || sizes.Any(static it => it < 1))
        {
            AnsiConsole.WriteLine(
                "--members must be at least 1, and the model needs the two breaks that it is fitted to: see --measure."
            );
            return 2;
        }

        var model = new SizingModel(small, large);
        var (needs, checks) = (
            Array.ConvertAll(sizes, model.NeedOf),
            fits[false].SelectMany(it => Checks(model, it)).ToArray()
        );
        Show(
            "the breaks",
            ["members", "used to", "slowest page, p95 ms", "failed"],
            measured.Select(it =>
                new object[] { it.Members, fits[true].Contains(it) ? "fit" : "check", it.PageP95Ms, it.Failed }
            )
        );
        Show("the whole break; processor time in s, data in MB", model.Used);
        Show("a second of its busiest minute", model.Busiest);
        Show("memory, MB", model.MemoryMb);
        Show(
            "the model against breaks that it was not fitted to",
            ["members", "", "predicted", "measured", "error, %"],
            checks.Select(static it =>
                new object[] { it.Members, it.Figure, it.Predicted, it.Measured, it.ErrorPercent }
            )
        );
        Report.Show(
            "what a lunch break of ten minutes needs",
            [.. needs.Select(static it => ($"{it.Members}", it))],
            "computed, not measured; docs/operate/sizing.md has the assumptions and limits"
        );
        await Report.WriteAsync(
            new
            {
                model.Used,
                model.Busiest,
                model.MemoryMb,
                Checks = checks,
                Needs = needs,
            },
            json,
            cancellation
        );
        return measured.TrueForAll(static it => it.Failed == 0) ? 0 : 1;
    }

    private static void Show<T>(string title, Dictionary<T, Curve> curves)
        where T : struct, Enum =>
        Show(
            title,
            ["", "fixed", "a member", "a pair"],
            curves.Select(static it => new object[] { it.Key, it.Value.Fixed, it.Value.PerMember, it.Value.PerPair })
        );

    private static void Show(string title, string[] heads, IEnumerable<object[]> rows)
    {
        var table = new Table().AddColumns(heads);
        foreach (var row in rows)
        {
            table.AddRow(
                Array.ConvertAll(row, static cell =>
                    cell is double figure
                        ? figure.ToString(figure < 100 ? "G3" : "F0", CultureInfo.InvariantCulture)
                        : $"{cell}"
                )
            );
        }

        AnsiConsole.WriteLine(title);
        AnsiConsole.Write(table);
    }
}
