using System.CommandLine;
using System.Diagnostics;
using System.Reflection;
using System.Text.Json.Nodes;
using Spectre.Console;

namespace Bench.Headlines;

/// <param name="Report">All that the scenario wrote; null if it broke off.</param>
internal sealed record HeadlineRun(
    string Load,
    string Build,
    string Command,
    int ExitCode,
    double Minutes,
    JsonNode? Report
)
{
    public string Read(Figure figure) =>
        Report is null
            ? "failed"
            : $"{figure.Path.Split('/').Aggregate((JsonNode?)Report, static (node, name) => node?[name]) ?? "not reported"}";
}

internal sealed record HeadlinesReport(string Machine, IReadOnlyList<HeadlineRun> Runs);

/// <summary><c>headlines</c>: the published figures, each from its own scenario in a process of its own.</summary>
internal static class HeadlinesCommand
{
    public static Command Create()
    {
        var only = new Option<string[]>("--only")
        {
            Description = "the loads to measure; default all but handbook and lunch-postgres",
            AllowMultipleArgumentsPerToken = true,
        };
        only.AcceptOnlyFromAmong([.. Headline.All.Select(static it => it.Name)]);
        var before = Shared.Build(
            "--before",
            "Silo.dll of another build, which takes each load too; that doubles the time"
        );
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("headlines", "measure the README's figures, within 45 minutes")
        {
            only,
            before,
            json,
            hub,
        };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                var named = parsed.GetValue(only) ?? [];
                Headline[] loads = [.. Headline.All.Where(it => named is [] ? !it.IsExtra : named.Contains(it.Name))];
                List<(string Name, string Dll)> builds = [("hub", parsed.GetValue(hub) ?? Repository.Hub)];
                if (parsed.GetValue(before) is { } other)
                {
                    builds.Add(("before", other));
                }

                var (machine, runs) = (await MachineAsync(cancellation), new List<HeadlineRun>());
                foreach (var load in loads)
                {
                    foreach (var (name, dll) in builds)
                    {
                        runs.Add(await RunAsync(load, name, dll, cancellation));
                        // After each, so that a run which is stopped keeps what it has.
                        await Report.WriteAsync(
                            new HeadlinesReport(machine, runs),
                            parsed.GetValue(json),
                            cancellation
                        );
                    }
                }

                AnsiConsole.WriteLine($"{machine}; {runs.Sum(static it => it.Minutes):F0} min");
                AnsiConsole.Write(TableOf(loads, runs));
                foreach (var run in runs.Where(static it => it.ExitCode != 0))
                {
                    AnsiConsole.WriteLine(
                        $"{run.Load} ({run.Build}) {(run.Report is null ? "broke off" : "lost something or missed its limit")}; see its output above."
                    );
                }

                return runs.Exists(static it => it is { Build: "hub", ExitCode: not 0 }) ? 1 : 0;
            }
        );
        return command;
    }

    internal static Table TableOf(IEnumerable<Headline> loads, IReadOnlyList<HeadlineRun> runs)
    {
        var table = new Table()
            .Border(TableBorder.Markdown)
            .AddColumns(["load", "figure", .. runs.Select(static it => it.Build).Distinct()]);
        foreach (var load in loads)
        {
            foreach (var (nth, figure) in load.Figures.Index())
            {
                var values = runs.Where(it => it.Load == load.Name).Select(it => it.Read(figure));
                table.AddRow([nth == 0 ? load.Name : "", figure.Label, .. values]);
            }
        }

        return table;
    }

    private static async Task<string> MachineAsync(CancellationToken cancellation)
    {
        var model = (await File.ReadAllLinesAsync("/proc/cpuinfo", cancellation)).FirstOrDefault(static it =>
            it.StartsWith("model name", StringComparison.Ordinal)
        );
        return $"{Environment.ProcessorCount} cores, {model?.Split(':')[^1].Trim() ?? "an unnamed processor"}";
    }

    private static async Task<HeadlineRun> RunAsync(
        Headline load,
        string build,
        string dll,
        CancellationToken cancellation
    )
    {
        await Console.Error.WriteLineAsync($"headlines: {load.Name} ({build})");
        var (file, clock) = (Path.GetTempFileName(), Stopwatch.StartNew());
        try
        {
            await using var postgres = load.UsesPostgres ? await StartPostgresAsync() : null;
            string[] database = postgres is null ? [] : ["--database", await postgres.CreateDatabaseAsync()];
            using var scenario = Process.Start(
                "dotnet",
                [
                    Assembly.GetExecutingAssembly().Location,
                    .. load.Arguments.Split(' '),
                    .. database,
                    "--hub",
                    dll,
                    "--json",
                    file,
                ]
            );
            await using var stop = cancellation.Register(() => scenario.Kill(entireProcessTree: true));
            await scenario.WaitForExitAsync(cancellation);
            var report = await File.ReadAllTextAsync(file, cancellation);
            return new HeadlineRun(
                load.Name,
                build,
                load.Arguments,
                scenario.ExitCode,
                Math.Round(clock.Elapsed.TotalMinutes, 1),
                report is "" ? null : JsonNode.Parse(report)
            );
        }
        finally
        {
            File.Delete(file);
        }
    }

    /// <summary>On the load's core.</summary>
    private static async Task<PostgresServer> StartPostgresAsync()
    {
        await using var aside = await Pinning.StepAsideAsync();
        return await PostgresServer.StartAsync();
    }
}
