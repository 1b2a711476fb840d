using System.CommandLine;
using Bench.Faults.Cluster;
using Bench.Noon;
using Bench.Past;
using Bench.Province;
using Platform.Storage;
using Spectre.Console;

namespace Bench.Participation;

/// <param name="Failed">Members who never got their seat.</param>
/// <param name="LagP95Ms">From asking for a seat until the top secretary sees it: the worse of the next two.</param>
/// <param name="RowLagP95Ms">Until the branch's row shows it.</param>
/// <param name="TopLagP95Ms">Until it has climbed the whole tree, for the meetings that the top level lists.</param>
/// <param name="PageCpuMs">Of the hub and its database, for the page as it opens with a year of months.</param>
/// <param name="PageKb">Without compression.</param>
/// <param name="UnfoldedCpuMs">The same together with unfolding up to 30 rows, which in the enterprise shows every branch.</param>
/// <param name="CountedS">From the end of all meetings until the page has their figures.</param>
/// <param name="Wrong">How many of the <paramref name="Cells"/> differ from a recount.</param>
internal sealed record ParticipationFigures(
    int Branches,
    int MeetingsAtOnce,
    int Members,
    int Failed,
    int LagP95Ms,
    int RowLagP95Ms,
    int TopLagP95Ms,
    double PageCpuMs,
    double PageKb,
    double UnfoldedCpuMs,
    double UnfoldedKb,
    double RecoveryS,
    double CountedS,
    int Cells,
    int Wrong
);

/// <param name="Meetings">At most this many branches meet at once.</param>
/// <param name="Arriving">The time within which their members come.</param>
internal sealed record ParticipationPlan(int Meetings, TimeSpan Arriving, string Hub, bool IsCluster);

/// <summary><c>participation</c>: all branches meet at once, and the top secretary follows them on 参与.</summary>
internal static class ParticipationCommand
{
    private const int ProvinceNodes = 43_000;
    private const int ProvinceMembers = 400_000;
    private const string Lifted = "Live__ConnectionsPerAddress";

    public static Command Create()
    {
        var meetings = Shared.Number("--meetings", 1_000, "the most branches that meet at once; 0 times only the page");
        var seconds = Shared.Number("--seconds", 90, "the time within which everybody takes a seat");
        var province = new Option<bool>("--province")
        {
            Description = $"a new province of {ProvinceNodes} organisations instead of the enterprise with its past",
        };
        var cluster = new Option<bool>("--cluster") { Description = "two nodes on PostgreSQL, of which one dies" };
        var (years, database, json, hub) = (Shared.Years(), Shared.Server(), Shared.Json(), Shared.Hub());
        var command = new Command("participation", "follow all branches while they meet")
        {
            meetings,
            seconds,
            province,
            cluster,
            years,
            database,
            json,
            hub,
        };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    async stop =>
                    {
                        var server = parsed.GetValue(database);
                        var plan = new ParticipationPlan(
                            parsed.GetValue(meetings),
                            TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                            parsed.GetValue(hub) ?? Repository.Hub,
                            parsed.GetValue(cluster)
                        );
                        if (plan.Meetings < 0 || plan.Arriving < TimeSpan.Zero || (plan.IsCluster && server is null))
                        {
                            AnsiConsole.WriteLine(
                                "--meetings and --seconds cannot be negative, and --cluster needs --database."
                            );
                            return 2;
                        }

                        await using var past = parsed.GetValue(province)
                            ? await ImportProvinceAsync(plan.Hub, server, stop)
                            : await PastHub.CopyAsync(parsed.GetValue(years), server, stop);
                        var figures = await RunAsync(plan, past.Storage, stop);
                        Report.Show(
                            "all branches meet; lifted: the limit of connections per address",
                            [(server is null ? "SQLite" : "PostgreSQL", figures)]
                        );
                        await Report.WriteAsync(figures, parsed.GetValue(json), stop);
                        return figures is { Wrong: 0, Failed: 0 } ? 0 : 1;
                    },
                    isFrugal: true,
                    cancellation
                )
        );
        return command;
    }

    private static async Task<PastHub> ImportProvinceAsync(string hub, string? server, CancellationToken cancellation)
    {
        var empty = await PastHub.CreateEmptyAsync(server);
        var (plan, folder) = (new ProvincePlan(ProvinceNodes, ProvinceMembers), empty.Storage.Data);
        var (tree, people) = (Path.Combine(folder, "tree.csv"), Path.Combine(folder, "people.csv"));
        plan.WriteTree(tree);
        plan.WritePeople(people);
        await ProvinceImport.RunAsync(hub, folder, empty.Storage.Postgres, tree, people, cancellation);
        return empty;
    }

    private static async Task<ParticipationFigures> RunAsync(
        ParticipationPlan plan,
        StorageOptions storage,
        CancellationToken cancellation
    )
    {
        await using var database = await HubDatabase.OpenAsync(storage, cancellation);
        using var postgres = storage.Postgres is null
            ? null
            : await DatabaseCosts.WatchAsync(database, storage.Postgres, counts: false);
        var settings = new Dictionary<string, string> { [Lifted] = "0" };
        ClusterNode[] nodes =
        [
            .. Enumerable
                .Range(0, plan.IsCluster ? 2 : 1)
                .Select(_ => new ClusterNode(plan.Hub, storage.Data, storage.Postgres, "silo,web", settings)
                {
                    IsAlone = !plan.IsCluster,
                }),
        ];
        try
        {
            return await new ParticipationRun(plan, database, postgres, nodes, cancellation).RunAsync();
        }
        finally
        {
            foreach (var node in nodes)
            {
                await node.DisposeAsync();
            }
        }
    }
}
