using System.CommandLine;
using System.Diagnostics;
using Bench.Fanout;
using Grains.Study;
using Storage;

namespace Bench.Months;

/// <summary>
/// How long a close took, the hub's peak memory, and the latency of a room in the close's first minute.
/// </summary>
internal sealed record MonthCloseFigures(
    int Members,
    long Events,
    long Lines,
    double Seconds,
    long PeakMb,
    int RoomP99Ms
);

/// <summary><c>month</c>: closes a month in which every member came by and read, and files it.</summary>
internal static class MonthCommand
{
    private const int Room = 2_000;
    private const int Days = 28;
    private const int Part = 2_000;

    public static Command Create()
    {
        var members = Shared.Number("--members", 260_000, "Party members");
        var events = Shared.Number(
            "--events",
            154,
            "events of each: one visit a day, the others are items that they opened"
        );
        var (database, json) = (
            Shared.Database("connection string of an empty PostgreSQL database; default SQLite"),
            Shared.Json()
        );
        var command = new Command("month", "measure the close of a month") { members, events, database, json };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    stop =>
                        RunAsync(
                            parsed.GetValue(members),
                            parsed.GetValue(events),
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
        int members,
        int events,
        string? server,
        string? json,
        CancellationToken cancellation
    )
    {
        var folder = Directory.CreateTempSubdirectory("hub-month-").FullName;
        try
        {
            var storage = new StorageOptions { Data = folder, Postgres = server };
            var branches = Math.Max(1, members / Room);
            string[] inside =
            [
                .. (await Provision.FillAsync(storage, members, branches)).Where((_, nth) => nth % branches == 0),
            ];
            await using var database = await HubDatabase.OpenAsync(storage, cancellation);
            // The last month that is past its freeze, and everybody has been there all along.
            var month = Month.Of(DateOnly.FromDateTime(TestDate.Now.UtcDateTime).AddDays(-1)).Add(-1);
            await database.Execute($"update membership set since = 0", cancellation);
            await FillAsync(database, month, events, cancellation);
            await using var hub = await ServerProcess.StartAsync(
                Repository.Hub,
                ["run", "--port", "0", "--data", folder, .. server is null ? [] : new[] { "--database", server }]
            );
            var took = TimeSpan.Zero;
            var room = await new Load(
                new FanoutPlan(inside.Length, 10, 60, 30, null, [], null, null, null, null),
                hub.Url,
                inside,
                await Summons.OpenAsync(hub.Url, inside[0], cancellation),
                hub,
                static tally => new LeanClient(tally)
            )
            {
                Meanwhile = async () => took = await CloseAsync(database, month, cancellation),
            }.RunAsync("room", cancellation);
            var lines = await database.First<long>(
                $"select count(*) from month_line where month = {month.Text}",
                cancellation
            );
            var figures = new MonthCloseFigures(
                members,
                (long)members * events,
                lines,
                Math.Round(took.TotalSeconds, 1),
                hub.PeakResident() / 1024,
                room.P99Ms
            );
            Report.Show(
                $"close of a month on {database.Product}, beside a room of {inside.Length} with 10 posts/s",
                [("close", figures)]
            );
            await Report.WriteAsync(new { database = database.Product, figures }, json, cancellation);
            return
                lines == members && room.Gaps == 0 && figures is { Seconds: <= 600, PeakMb: <= 512, RoomP99Ms: <= 400 }
                ? 0
                : 1;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Makes the month due and waits until the hub has closed it.</summary>
    internal static async Task<TimeSpan> CloseAsync(HubDatabase database, Month month, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        await database.Execute($"update month_close set month = {month.Add(-1).Text}", cancellation);
        while (
            await database.First<long>($"select count(*) from month_close where month = {month.Text}", cancellation)
            == 0
        )
        {
            await Task.Delay(TimeSpan.FromSeconds(1), cancellation);
        }

        return clock.Elapsed;
    }

    internal static async Task FillAsync(HubDatabase database, Month month, int events, CancellationToken cancellation)
    {
        await database.Execute($"create table bench_event (nth bigint, day text, col text)", cancellation);
        for (var nth = 0; nth < events; nth++)
        {
            var day = nth < Days ? nth : (nth - Days) * Days / (events - Days);
            await database.Execute(
                $"insert into bench_event values ({nth}, {month.First.AddDays(day)}, {(StudyColumn)(nth % 7)})",
                cancellation
            );
        }

        foreach (
            var part in (await database.Query<string>($"select id from member order by id", cancellation)).Chunk(Part)
        )
        {
            Sql each = $"from member m cross join bench_event e where m.id between {part[0]} and {part[^1]}";
            await database.Execute(
                $"insert into participation (member, kind, key, at) select m.id, 'login', 'visit/' || e.day, 0 {each} and e.nth < {Days}",
                cancellation
            );
            await database.Execute(
                $"""
                insert into reading (member, day, nth, read_ms, heard_ms, col, counted) select m.id, e.day, e.nth,
                    60000, 0, e.col, 1 {each} and e.nth >= {Days}
                """,
                cancellation
            );
        }
    }
}
