using System.CommandLine;
using System.Globalization;
using Bench.Noon;
using Spectre.Console;

namespace Bench.Sizing;

/// <summary>A figure of a break that the model was not fitted to.</summary>
internal sealed record Check(int Members, int Seconds, string Figure, double Predicted, double Measured)
{
    public int ErrorPercent => (int)Math.Round((Predicted - Measured) * 100 / Measured);
}

/// <summary><c>sizing</c>: what so many members need at noon, computed from measured lunch breaks.</summary>
internal static class SizingCommand
{
    /// <summary>
    /// All but one take a twelfth, a sixth and a quarter of the members and of the time of <c>noon</c>, so that people arrive and speak as fast as there.
    /// The one of 500 is slower.
    /// </summary>
    private static readonly (int Members, int Seconds, bool Fits)[] Plan = [(894, 50, true), (1_788, 100, true), (500, 40, false), (2_682, 150, false)];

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
            Description = "first play breaks on this machine and write them to the file of breaks: all (11 min), or those of some sizes",
            AllowMultipleArgumentsPerToken = true,
        };
        measure.AcceptOnlyFromAmong(["all", .. Plan.Select(static it => $"{it.Members}")]);
        var breaks = Shared.Text("--breaks", "the file of measured breaks; default Bench/Sizing/breaks.json");
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("sizing", "compute cores, memory, network and database for a number of members") { members, measure, breaks, json, hub };
        command.SetAction(async (parsed, cancellation) =>
        {
            var (file, asked) = (parsed.GetValue(breaks) ?? Kept, parsed.GetValue(measure) ?? []);
            var measured = File.Exists(file) ? Report.Read<List<MeasuredBreak>>(file) : [];
            foreach (var (size, seconds, fits) in Plan.Where(it => asked.Contains("all") || asked.Contains($"{it.Members}")))
            {
                measured.RemoveAll(it => it.Members == size);
                measured.Add(await BreakRun.MeasureAsync(size, seconds, fits, parsed.GetValue(hub) ?? Repository.Hub, cancellation));
                await Report.WriteAsync(measured.OrderBy(static it => it.Members), file, cancellation);
            }

            return await ShowAsync(measured, parsed.GetValue(members)!, parsed.GetValue(json), cancellation);
        });
        return command;
    }

    internal static IEnumerable<Check> Checks(SizingModel model, MeasuredBreak it)
    {
        Flow[] processors = [Flow.WebCpu, Flow.SiloCpu, Flow.DatabaseCpu];
        Check Of(string figure, double predicted, double measured) => new(it.Members, it.Seconds, figure, predicted, measured);
        return
        [
            Of("AllCpu", processors.Sum(flow => model.Used(flow, it.Members, it.Seconds)), processors.Sum(flow => it.Used[flow])),
            Of("BusiestCores", processors.Sum(flow => model.Busiest(flow, it.Members, it.Seconds)), processors.Sum(flow => it.Busiest[flow])),
            .. Enum.GetValues<Flow>().Select(flow => Of($"{flow}", model.Used(flow, it.Members, it.Seconds), it.Used[flow])),
            Of("BusiestToPhones", model.Busiest(Flow.ToPhones, it.Members, it.Seconds), it.Busiest[Flow.ToPhones]),
            .. Enum.GetValues<Tier>().Select(tier => Of($"{tier}Memory", model.MemoryMb(tier, it.Members), it.MemoryMb[tier])),
        ];
    }

    private static async Task<int> ShowAsync(List<MeasuredBreak> measured, int[] sizes, string? json, CancellationToken cancellation)
    {
        if (measured.Count(static it => it.Fits) < 2 || sizes.Any(static it => it < 1))
        {
            AnsiConsole.WriteLine("--members must be at least 1, and the model needs the two breaks that it is fitted to: see --measure.");
            return 2;
        }

        var model = new SizingModel(measured);
        var (needs, checks) = (Array.ConvertAll(sizes, model.NeedOf), measured.Where(static it => !it.Fits).SelectMany(it => Checks(model, it)).ToArray());
        Show("the breaks", ["members", "seconds", "used to", "slowest page, p95 ms", "failed"], measured.Select(static it => new object[] { it.Members, it.Seconds, it.Fits ? "fit" : "check", it.PageP95Ms, it.Failed }));
        Show(
            "constants; processor time in s, data in MB", ["", "idle, a second", "a member", "a member and second", "peak ÷ mean"],
            model.Flows.Select(static it => new object[] { it.Key, it.Value.Idle, it.Value.PerMember, it.Value.PerMemberSecond, it.Value.Peak }));
        Show("memory", ["", "a process, MB", "a member, KB"], model.Memory.Select(static it => new object[] { it.Key, it.Value.BaseMb, it.Value.PerMemberKb }));
        Show(
            "the model against breaks that it was not fitted to", ["members", "", "predicted", "measured", "error, %"],
            checks.Select(static it => new object[] { it.Members, it.Figure, it.Predicted, it.Measured, it.ErrorPercent }));
        Report.Show("what a lunch break of ten minutes needs", [.. needs.Select(static it => ($"{it.Members}", it))], "computed, not measured; docs/sizing.md has the assumptions and limits");
        await Report.WriteAsync(new { model.Flows, model.Memory, Checks = checks, Needs = needs }, json, cancellation);
        return measured.TrueForAll(static it => it.Failed == 0) ? 0 : 1;
    }

    private static void Show(string title, string[] heads, IEnumerable<object[]> rows)
    {
        var table = new Table().AddColumns(heads);
        foreach (var row in rows)
        {
            table.AddRow(Array.ConvertAll(row, static cell => cell is double figure ? figure.ToString(figure < 100 ? "G3" : "F0", CultureInfo.InvariantCulture) : $"{cell}"));
        }

        AnsiConsole.WriteLine(title);
        AnsiConsole.Write(table);
    }
}
