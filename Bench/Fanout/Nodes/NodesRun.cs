using System.Globalization;
using Bench.Faults.Cluster;
using Spectre.Console;

namespace Bench.Fanout.Nodes;

/// <summary>
/// <c>fanout --nodes</c>: one gathering on several web nodes. Fails with exit code 1 where anything was lost.
/// </summary>
internal static class NodesRun
{
    /// <summary>Files that a process holds open beside its members' sockets.</summary>
    private const int OtherFiles = 800;

    /// <summary>Well below the ports that one address has.</summary>
    private const int MaxAudience = 10_000;

    /// <summary>Seconds of warming up for a second room on the same processes.</summary>
    private const int WarmAgain = 5;

    public static async Task<int> RunAsync(FanoutPlan plan, int[] counts, int smaller, CancellationToken cancellation)
    {
        var sockets = MaxOpenFiles() - OtherFiles;
        if (Objection(plan, counts, smaller, sockets) is { } objection)
        {
            AnsiConsole.WriteLine(objection);
            return 2;
        }

        var rooms = new List<NodesFigures>();
        foreach (var nodes in counts)
        {
            await using var stage = await ClusterStage.SetAsync(
                plan.Hub ?? Repository.Hub,
                ["silo", .. Enumerable.Repeat("web", nodes)],
                BenchHub.Settings
            );
            // Each room has a branch, and so a roster, of its own size.
            int BranchOf(int member) => member < 2 * smaller ? member % 2 : 0;
            var branches = smaller > 0 ? 2 : 1;
            var tokens = (await Provision.FillAsync(stage.Storage, plan.Members + smaller, branches, BranchOf))
                .Index()
                .ToLookup(it => BranchOf(it.Index), static it => it.Item);
            await stage.AnalyseAsync(cancellation);
            await stage.StartAsync();
            for (var branch = branches - 1; branch >= 0; branch--)
            {
                var gathering = await Summons.OpenAsync(
                    stage.UrlOf(0),
                    tokens[branch].First(),
                    cancellation,
                    Provision.NodeOf(branch, branches)
                );
                var tickets = tokens[branch].Select((token, nth) => new Ticket(stage.UrlOf(nth), token));
                await using var room = new SpreadRoom(stage, [.. tickets.Chunk(Math.Min(MaxAudience, sockets))]);
                rooms.Add(
                    await room.MeasureAsync(
                        gathering,
                        branch == branches - 1 ? plan : plan with { Warmup = Math.Min(plan.Warmup, WarmAgain) },
                        cancellation
                    )
                );
                Report.Show(
                    $"{rooms[^1].Members} members on {nodes} web nodes",
                    [.. rooms[^1].Processes.Select(static it => (it.Name, it))],
                    "processor time of each process"
                );
            }
        }

        Report.Show(
            $"one gathering, {plan.Rate} posts/s by {Audience.Writers} members, {plan.Seconds} s; lifted: {BenchHub.Lifted}",
            [.. rooms.Select(static it => ($"{it.Members}/{it.Nodes}", it))],
            "one silo, the web nodes, PostgreSQL and the load share all cores"
        );
        await Report.WriteAsync(
            new NodesReport(plan.Rate, plan.Seconds, BenchHub.Lifted, rooms),
            plan.Json,
            cancellation
        );
        return rooms.TrueForAll(static it => it.LostNothing) ? 0 : 1;
    }

    internal static string? Objection(FanoutPlan plan, int[] counts, int smaller, int sockets) =>
        plan.Url is not null || plan.Versus.Length > 0
            ? "--nodes starts hubs of its own, and goes with neither --url nor --vs."
        : counts.Min() < 1 || plan.Rate < 1 || plan.Seconds < 1 ? "--nodes, --rate and --seconds must be at least 1."
        : plan.Members < counts.Max() || (smaller != 0 && (smaller < counts.Max() || smaller > plan.Members))
            ? "Every node needs a member, and --smaller can't be more than --members."
        : plan.Members > (long)sockets * counts.Min()
            ? $"A process may hold about {sockets} sockets here. Take more nodes or fewer members, or raise ulimit -Hn."
        : null;

    // The runtime has raised the soft limit to the hard one, as it does in every process that is started from here.
    private static int MaxOpenFiles() =>
        int.TryParse(
            File.ReadLines("/proc/self/limits")
                .First(static line => line.StartsWith("Max open files", StringComparison.Ordinal))
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)[3],
            CultureInfo.InvariantCulture,
            out var max
        )
            ? max
            : int.MaxValue;
}
