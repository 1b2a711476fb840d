using Microsoft.Extensions.Logging.Abstractions;
using Modules.Study;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Demo.Seed;

/// <summary>
/// Who came by and read something since the first of last month. The hub itself closes that month as it starts.
/// </summary>
internal static class DemoMonth
{
    public static async Task RecordAsync(HubDatabase database, string branch, DateTimeOffset now)
    {
        // Only this branch and its neighbours have a history. Writing everyone's would take seconds of the first start.
        Sql people = $"""
            select id, row_number() over (order by number) as nth from member
            where node in (select n.id from node b join node n on n.parent = b.parent where b.id = {branch})
            """;
        var calendar = new HubCalendar();
        var (today, last) = (calendar.DateOf(now), Month.From(calendar.DateOf(now)).Add(-1));
        var items = await database.Query<(string Id, StudyColumn Column, DateTimeOffset At)>(
            $"select i.id, i.col, p.at from study_item i join study_place p on p.item = i.id and p.node = i.node where i.col <> {StudyColumn.News} order by p.at desc, i.id"
        );
        var changes = new Changes().Must($"insert into month_close (month, at) values ({last.Add(-1).Text}, {now})");
        for (var day = last.First; day < today; day = day.AddDays(1))
        {
            var (noon, nth, visit) = (calendar.At(day, new TimeOnly(12, 30)), day.DayNumber, $"visit/{day:yyyy-MM-dd}");
            changes.Must(
                $"""
                insert into participation (member, kind, key, at) select id, 'login', {visit}, {noon}
                from ({people}) m where (nth * 7 + {nth}) % 11 < 3
                """
            );
            if (items.FirstOrDefault(it => it.At < noon) is { Id: not null } item)
            {
                changes.Must(
                    $"""
                    insert into reading (member, day, nth, item, read_ms, heard_ms, col, counted) select id, {day}, 1,
                        {item.Id}, 150000, 0, {item.Column}, 1
                    from ({people}) m where (nth * 7 + {nth}) % 11 = 0
                    """
                );
            }
        }

        await using var journal = new JournalWriter(database, NullLogger<JournalWriter>.Instance);
        if (
            await journal.AppendAsync(new RelationWrites { Writes = changes.Writes }) is var outcome and not Commit.Done
        )
        {
            throw new InvalidOperationException($"The demo's month could not be recorded: {outcome}.");
        }
    }
}
