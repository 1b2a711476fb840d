using System.CommandLine;
using System.Diagnostics;
using Bench.Province;
using Storage;

namespace Bench.Opening;

/// <param name="PreviewSeconds">Until 召集 shows who is expected.</param>
/// <param name="OpenSeconds">
/// From the summons to its answer: the roster is frozen and everybody's call is stored.
/// </param>
internal sealed record OpeningFigures(int Expected, double PreviewSeconds, double OpenSeconds);

/// <summary><c>opening</c>: how long the largest meetings take to open.</summary>
internal static class OpeningCommand
{
    private const double MembersMeetingMost = 2;
    private const double SecretariesMost = 10;

    public static Command Create()
    {
        var nodes = Shared.Number("--nodes", 43_000, "organisations");
        var members = Shared.Number("--members", 260_000, "people");
        var database = new Option<string?>("--database")
        {
            Description = "an empty PostgreSQL database instead of SQLite",
        };
        var hub = Shared.Hub();
        var command = new Command("opening", "open a city's 党员大会 and the province's 书记联席会")
        {
            nodes,
            members,
            database,
            hub,
        };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                var folder = Directory.CreateTempSubdirectory("hub-opening-").FullName;
                try
                {
                    var plan = new ProvincePlan(parsed.GetValue(nodes), parsed.GetValue(members));
                    return await RunAsync(
                        plan,
                        parsed.GetValue(hub) ?? Repository.Hub,
                        folder,
                        parsed.GetValue(database),
                        cancellation
                    );
                }
                finally
                {
                    Directory.Delete(folder, recursive: true);
                }
            }
        );
        return command;
    }

    private static async Task<int> RunAsync(
        ProvincePlan plan,
        string dll,
        string folder,
        string? database,
        CancellationToken cancellation
    )
    {
        var (tree, people) = (Path.Combine(folder, "tree.csv"), Path.Combine(folder, "people.csv"));
        plan.WriteTree(tree);
        plan.WritePeople(people);
        await ProvinceImport.RunAsync(dll, folder, database, tree, people, cancellation);
        var sessions = await ProvinceSessions.OpenAsync(
            new StorageOptions { Data = folder, Postgres = database },
            0,
            0,
            0,
            cancellation
        );
        string[] where = database is null ? [] : ["--database", database];
        await using var hub = await ServerProcess.StartAsync(dll, ["run", "--port", "0", "--data", folder, .. where]);
        using var http = new ProvinceHttp(hub.Url);

        // The hub has counted its tree and held one small meeting, as on any working day.
        await new RootLag(http, sessions.Root).RegisteredAsync(cancellation);
        await OpenAsync(http, sessions.Root, "partyCommittee", cancellation);
        var city = await OpenAsync(http, sessions.Cities[0], "branchMeeting", cancellation);
        var province = await OpenAsync(http, sessions.Root, "secretaries", cancellation);
        Report.Show(
            $"{plan.Nodes} organisations, {plan.Members} people",
            [("党员大会", city), ("书记联席会", province)]
        );
        return city.OpenSeconds <= MembersMeetingMost && province.OpenSeconds <= SecretariesMost ? 0 : 1;
    }

    private static async Task<OpeningFigures> OpenAsync(
        ProvinceHttp http,
        Signed by,
        string type,
        CancellationToken cancellation
    )
    {
        var clock = Stopwatch.StartNew();
        await http.GetAsync(by, $"/api/nodes/{by.Node}/meeting-preview?type={type}", cancellation);
        var preview = clock.Elapsed;
        var opened = await http.PostAsync(
            by,
            "/api/gatherings",
            new
            {
                id = $"g-{Guid.NewGuid():N}"[..24],
                node = by.Node,
                type,
                topic = "例会",
            },
            cancellation
        );
        return new OpeningFigures(
            opened.GetProperty("counts").GetProperty("expected").GetInt32(),
            Math.Round(preview.TotalSeconds, 2),
            Math.Round((clock.Elapsed - preview).TotalSeconds, 2)
        );
    }
}
