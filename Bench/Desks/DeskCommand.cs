using System.CommandLine;
using System.Diagnostics;
using Bench.Province;
using Grains.Core;
using Storage;

namespace Bench.Desks;

/// <summary>What 待办 and a form cost.</summary>
/// <param name="BusyP95Ms">The root's desk while the hub still works out the duties of what was imported.</param>
/// <param name="CityP95Ms">
/// The desk of a secretary who has to act for everything between the city and its branches.
/// </param>
/// <param name="FiguresMs">
/// The first look at the root's figures of a period; likewise of the oldest month on offer, its coverage, list C and
/// its assessment.
/// </param>
/// <param name="IssueS">Issuing a form to all branches of one city.</param>
/// <param name="SendS">From its deadline until all of them have sent themselves.</param>
internal sealed record DeskFigures(
    int Nodes,
    int Members,
    double BusyP95Ms,
    double RootP50Ms,
    double RootP95Ms,
    double CityP95Ms,
    double FiguresMs,
    double OldFiguresMs,
    double CoverageMs,
    double ListCMs,
    double AssessmentMs,
    int Branches,
    double IssueS,
    double SendS
);

/// <summary>
/// <c>desk</c>: 待办 and the figures at the root of a province with two enterprises to an organisation, and a form for
/// one of its cities.
/// </summary>
internal static class DeskCommand
{
    private const int Readings = 60;
    private static readonly string[] Figures = ["duties", "attendance", "duesSettled", "registered", "becameKeyStaff"];

    public static Command Create()
    {
        var (nodes, members) = (
            Shared.Number("--nodes", 43_000, "organisations"),
            Shared.Number("--members", 260_000, "people on their rosters")
        );
        var database = Shared.Database("connection string of an empty PostgreSQL database; default SQLite");
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command(
            "desk",
            "measure the officers' desk at the root of a province, and a form for the branches of a city"
        )
        {
            nodes,
            members,
            database,
            json,
            hub,
        };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    async stop =>
                    {
                        var figures = await RunAsync(
                            new ProvincePlan(parsed.GetValue(nodes), parsed.GetValue(members)),
                            parsed.GetValue(database),
                            parsed.GetValue(hub) ?? Repository.Hub,
                            stop
                        );
                        Report.Show(
                            "the desk and a form",
                            [(parsed.GetValue(database) is null ? "SQLite" : "PostgreSQL", figures)],
                            "load: over HTTP as the pages do, on core 1; server on core 0"
                        );
                        await Report.WriteAsync(figures, parsed.GetValue(json), stop);
                        return 0;
                    },
                    cancellation
                )
        );
        return command;
    }

    private static async Task<DeskFigures> RunAsync(
        ProvincePlan plan,
        string? postgres,
        string dll,
        CancellationToken cancellation
    )
    {
        var folder = Directory.CreateTempSubdirectory("hub-desk-").FullName;
        try
        {
            var (tree, people, storage) = (
                Path.Combine(folder, "tree.csv"),
                Path.Combine(folder, "people.csv"),
                new StorageOptions { Data = folder, Postgres = postgres }
            );
            plan.WriteTree(tree);
            plan.WritePeople(people);
            await ProvinceImport.RunAsync(dll, folder, postgres, tree, people, cancellation);
            var sessions = await ProvinceSessions.OpenAsync(storage, 0, 0, 0, cancellation);
            await using var database = await HubDatabase.OpenAsync(storage, cancellation);
            await database.Execute(
                $"""
                insert into enterprise (id, name, region, industry, staff, state, node, cover, registered_at)
                select 'e' || substr(n.id, 2) || two.nth, n.name || two.nth, '330110', '', 10, 'Active', n.id,
                    'Regional', 0
                from node n cross join (select '1' as nth union all select '2') two
                """,
                cancellation
            );
            await using var hub = await ServerProcess.StartAsync(
                dll,
                ["run", "--port", "0", "--data", folder, .. postgres is null ? [] : new[] { "--database", postgres }]
            );
            using var http = new ProvinceHttp(hub.Url);
            return await MeasureAsync(plan, http, database, sessions.Root, sessions.Cities[0], cancellation);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task<DeskFigures> MeasureAsync(
        ProvincePlan plan,
        ProvinceHttp http,
        HubDatabase database,
        Signed root,
        Signed city,
        CancellationToken cancellation
    )
    {
        var busy = await ReadAsync(root);
        Sql unreckoned =
            $"select (select count(*) from duty_run where seq < 0) + (select count(*) from duty_book where due_at <= {TestDate.Now})";
        await UntilAsync(unreckoned);
        var today = new HubCalendar().DateOf(TestDate.Now);
        var (month, watch) = (Period.Of(Cycle.Month, today).Id, Stopwatch.StartNew());
        var form = (
            await http.PostAsync(
                city,
                $"/api/nodes/{city.Node}/forms",
                new
                {
                    requestId = "r-1",
                    title = "月度报告",
                    basis = "决定",
                    purpose = "测量",
                    period = month,
                    deadline = today,
                    figures = Figures,
                },
                cancellation
            )
        ).GetProperty("id").GetString();
        var issue = watch.Elapsed.TotalSeconds;
        var (above, below) = (await ReadAsync(root), await ReadAsync(city));

        Sql uncounted = $"""
            select (select count(*) from district_run where seq < 0)
                + (select count(*) from district d where not exists (select 1 from district_tally t
                    where t.name = 'pockets' and t.path = d.path))
            """;
        await UntilAsync(uncounted);
        var oldest = Period.Of(Cycle.Month, today).AndBefore().ElementAt(12).Id;
        var (figures, old) = (
            await LookAsync($"/api/nodes/{root.Node}/figures?period={month}"),
            await LookAsync($"/api/nodes/{root.Node}/figures?period={oldest}")
        );
        var (coverage, listC) = (
            await LookAsync($"/api/coverage?node={root.Node}"),
            await LookAsync($"/api/gaps/members?node={root.Node}")
        );
        var assessment = await LookAsync($"/api/nodes/{root.Node}/assessment");

        // The deadline is brought forward, because the hub's clock is the machine's.
        await database.Execute($"update report_form set due_at = {TestDate.Now} where id = {form}", cancellation);
        watch.Restart();
        Sql unsent = $"select count(*) from report where form = {form} and sent_at is null";
        await UntilAsync(unsent);
        return new DeskFigures(
            plan.Nodes,
            plan.Members,
            At(busy, 0.95),
            At(above, 0.5),
            At(above, 0.95),
            At(below, 0.95),
            figures,
            old,
            coverage,
            listC,
            assessment,
            await database.First<int>($"select count(*) from report where form = {form}", cancellation),
            Math.Round(issue, 2),
            Math.Round(watch.Elapsed.TotalSeconds, 2)
        );

        async Task<double[]> ReadAsync(Signed by)
        {
            var times = new double[Readings];
            for (var i = 0; i < Readings; i++)
            {
                var started = Stopwatch.GetTimestamp();
                await http.GetAsync(by, "/api/desk", cancellation);
                times[i] = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
            }

            return [.. times.Order()];
        }

        async Task<double> LookAsync(string path)
        {
            var started = Stopwatch.GetTimestamp();
            await http.GetAsync(root, path, cancellation);
            return Math.Round(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
        }

        async Task UntilAsync(Sql left)
        {
            while (await database.First<long>(left, cancellation) > 0)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(200), cancellation);
            }
        }
    }

    private static double At(double[] sorted, double share) =>
        Math.Round(sorted[(int)Math.Ceiling(sorted.Length * share) - 1], 1);
}
