using System.CommandLine;
using System.Diagnostics;
using Bench.Fanout;
using Grains.Core;
using Grains.Organisation;
using Storage;

namespace Bench.Duties;

/// <summary>
/// How long the end of a month took, how many officers were told, and the latency of a room before and meanwhile.
/// </summary>
internal sealed record MonthEndFigures(
    int Organisations,
    int Members,
    double Seconds,
    long Notices,
    long PeakMb,
    int UsualP99Ms,
    int MeanwhileP99Ms
);

/// <summary>
/// <c>duties</c>: ends a month for every branch of a province. Two thirds of them held their theme day.
/// </summary>
internal static class DutiesCommand
{
    private const int Room = 500;
    private const int PerCommittee = 100;

    public static Command Create()
    {
        var (nodes, members) = (
            Shared.Number("--nodes", 43_000, "organisations"),
            Shared.Number("--members", 260_000, "Party members")
        );
        var (database, json) = (
            Shared.Database("connection string of an empty PostgreSQL database; default SQLite"),
            Shared.Json()
        );
        var command = new Command("duties", "measure the end of a month for all branches' duties")
        {
            nodes,
            members,
            database,
            json,
        };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    stop =>
                        RunAsync(
                            parsed.GetValue(nodes),
                            parsed.GetValue(members),
                            parsed.GetValue(database),
                            parsed.GetValue(json),
                            stop
                        ),
                    cancellation
                )
        );
        return command;
    }

    private static async Task<int> RunAsync(
        int nodes,
        int members,
        string? server,
        string? json,
        CancellationToken cancellation
    )
    {
        var (folder, calendar) = (Directory.CreateTempSubdirectory("hub-duties-"), new HubCalendar());
        try
        {
            var storage = new StorageOptions { Data = folder.FullName, Postgres = server };
            var inside = await Provision.FillAsync(storage, Room);
            await using var database = await HubDatabase.OpenAsync(storage, cancellation);
            var month = Period.Of(Cycle.Month, calendar.DateOf(TestDate.Now));
            await FillAsync(database, nodes, members, month.Previous.Begins(calendar), cancellation);
            await using var hub = await ServerProcess.StartAsync(
                Repository.Hub,
                [
                    "run",
                    "--port",
                    "0",
                    "--data",
                    folder.FullName,
                    .. server is null ? [] : new[] { "--database", server },
                ]
            );
            await SettledAsync(database, cancellation);

            var usual = await MeetAsync(static () => Task.CompletedTask);
            await RewindAsync(database, month, calendar, cancellation);
            var took = TimeSpan.Zero;
            var meanwhile = await MeetAsync(async () =>
            {
                await database.Execute($"update duty_book set due_at = 0", cancellation);
                took = await SettledAsync(database, cancellation);
            });
            var figures = new MonthEndFigures(
                nodes,
                members,
                Math.Round(took.TotalSeconds, 1),
                await database.First<long>($"select count(*) from inbox where event like 'missed/%'", cancellation),
                hub.PeakResident() / 1024,
                usual,
                meanwhile
            );
            Report.Show(
                $"end of a month on {database.Product}, beside a room of {Room} with 10 posts/s",
                [("month", figures)]
            );
            await Report.WriteAsync(new { database = database.Product, figures }, json, cancellation);
            return figures is { Seconds: <= 600, Notices: > 0 } && meanwhile <= 2 * usual ? 0 : 1;

            async Task<int> MeetAsync(Func<Task> work) =>
                (
                    await new Load(
                        new FanoutPlan(Room, 10, 60, 30, null, [], null, null, null, null),
                        hub.Url,
                        inside,
                        await Summons.OpenAsync(hub.Url, inside[0], cancellation),
                        hub,
                        static tally => new LeanClient(tally)
                    )
                    {
                        Meanwhile = work,
                    }.RunAsync("room", cancellation)
                ).AckP99Ms;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    internal static async Task<TimeSpan> SettledAsync(HubDatabase database, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        while (
            await database.First<long>(
                $"select (select count(*) from duty_run where seq < 0) + (select count(*) from duty_book where due_at = 0)",
                cancellation
            ) > 0
        )
        {
            await Task.Delay(TimeSpan.FromSeconds(1), cancellation);
        }

        return clock.Elapsed;
    }

    /// <summary>Puts the duties back as they stood in the last second of the month before.</summary>
    private static async Task RewindAsync(
        HubDatabase database,
        Period month,
        HubCalendar calendar,
        CancellationToken cancellation
    )
    {
        await database.Execute($"delete from duty where period = {month.Id}", cancellation);
        await database.Execute(
            $"update duty set state = 'Open' where state = 'Missed' and ends_at = {month.Begins(calendar)}",
            cancellation
        );
    }

    private static async Task FillAsync(
        HubDatabase database,
        int count,
        int members,
        DateTimeOffset founded,
        CancellationToken cancellation
    )
    {
        var nodes = new List<RosterNode> { new("b-0", null, NodeKind.Committee, "省委", "/b-0/") };
        for (var nth = 1; nth < count; nth++)
        {
            var parent = nodes[nth % PerCommittee == 1 ? 0 : ((nth - 1) / PerCommittee * PerCommittee) + 1];
            nodes.Add(
                new RosterNode(
                    $"b-{nth}",
                    parent.Id,
                    parent.Parent is null ? NodeKind.Committee : NodeKind.Branch,
                    $"组织{nth}",
                    $"{parent.Path}b-{nth}/"
                )
            );
        }

        RosterMember[] people =
        [
            .. Enumerable
                .Range(0, members)
                .Select(nth => new RosterMember(
                    $"m-{nth}",
                    RegistrationNumber.Mint(110_101, 2020, 1, nth + 1),
                    $"成员{nth}",
                    Category.Full,
                    Relation.Registered,
                    nodes[nth % count].Id,
                    null,
                    null,
                    null,
                    false
                )),
        ];
        var clock = new ShiftedClock();
        clock.Advance(founded.AddDays(-1) - clock.GetUtcNow());
        await new RosterWriter(database, clock).ImportAsync(
            new RosterPlan(
                nodes,
                people,
                [.. people.Take(count).Select(static it => new RosterOffice(it.Id, Role.Secretary, it.Node))]
            ),
            null,
            cancellation
        );

        var (at, end) = (founded.AddDays(10), founded.AddDays(10).AddHours(1));
        await database.Execute(
            $"""
            insert into gathering (
                id, node, node_path, node_name, subtree, type, topic, activists, summoner, summoner_name, opens_at,
                    summoned_at, state, opened_at, closes_at, closed_at,
                slow_seconds, epoch, head, fence, alive_at, frozen)
            select 'g-' || id, id, path, name, 1, 'ThemeDay', name, 0, '', '', {at}, {at}, 'Signed', {at}, {end}, {end},
                0, '', 0, 0, {end}, 1
            from node where kind = 'Branch' and parent is not null and cast(substr(id, 3) as bigint) % 3 > 0
            """,
            cancellation
        );
        await database.Execute(
            $"""
            insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible)
            select g.id, m.id, m.name, g.node_name, m.category, m.relation, 1, 1 from gathering g
                join member m on m.node = g.node
            """,
            cancellation
        );
        await database.Execute(
            $"insert into attendance_mark (gathering, member, inside, at) select gathering, member, 1, {at} from roster_line where member not like '%7'",
            cancellation
        );
        await database.Execute(
            $"""
            insert into held (gathering, node, host, kind, opened_at, closed_at, signed, valid, duties, expected,
                present, tallied)
            select id, node, node, type, opened_at, closed_at, 1, 1, 'themeDay', 6, 5, 1 from gathering
            """,
            cancellation
        );
    }
}
