using System.Diagnostics;
using Modules.Study;
using Platform.Storage;

namespace Bench.Beside;

/// <summary>A month in which every member came by and read.</summary>
internal static class StudyMonth
{
    private const int Days = 28;
    private const int Part = 2_000;

    /// <summary>Makes the month due and waits until the hub has closed it.</summary>
    public static async Task<TimeSpan> CloseAsync(HubDatabase database, Month month, CancellationToken cancellation)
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

    public static async Task FillAsync(HubDatabase database, Month month, int events, CancellationToken cancellation)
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
