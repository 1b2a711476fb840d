using Platform.Core;
using Platform.Storage;

namespace Bench.Past;

/// <summary>Visits, points, reading, the quiz, talks and the monthly filings. A member comes by on one day in eight.</summary>
internal sealed class PastStudy(PastWriter writer, DateTimeOffset today)
{
    private const int ReadingDays = 390;
    private const int InboxDays = 88;

    private static Sql Visits => $"past_day d join past_member p on (p.nth + d.ago) % 8 = 0 and p.since < d.at";

    public async Task PrepareAsync(int years)
    {
        await writer.Execute(
            $"create table past_day (ago bigint primary key, years bigint, day text, at bigint, item text)"
        );
        var items = await writer.Database.Query<(string Id, DateTimeOffset At)>(
            $"select item, min(at) from study_place where col <> 'News' group by item order by 2"
        );
        await writer.InsertAsync(
            "past_day",
            "ago, years, day, at, item",
            from ago in Enumerable.Range(1, years * 365)
            let at = today.AddDays(-ago).AddHours(12)
            select new object?[]
            {
                ago,
                ((ago - 1) / 365) + 1,
                HubCalendar.Usual.DateOf(at),
                at,
                items.LastOrDefault(it => it.At < at, items[0]).Id,
            }
        );
    }

    /// <summary>Follows that year's meetings.</summary>
    public async Task AddYearAsync(int ago)
    {
        await writer.Execute(
            $"""
            insert into participation (member, kind, key, at)
            select p.id, 'login', 'visit/' || d.day, d.at from {Visits} where d.years = {ago} order by d.at on conflict do nothing
            """
        );
        await writer.Execute(
            $"""
            insert into ledger (member, seq, rule, rule_version, source, points, local_date, at, reversal)
            select member, coalesce((select max(l.seq) from ledger l where l.member = earned.member), 0) + nth, rule, 1, source,
                points, day, at, 0
            from (select earned.*, row_number() over (partition by member order by at, source) as nth from (
                select p.id as member, 'visit' as rule, d.day as source, 1 as points, d.day, d.at from {Visits} where d.years = {ago}
                union all
                select p.id, 'flash.attended', g.id, 5, g.day, g.at from {PastMeetings.Invited} where {PastMeetings.Came}) earned) earned
            order by at
            """
        );
        await writer.Execute(
            $"""
            insert into talk (id, node, officer, member, day, at)
            select 'tk-' || d.ago || p.id, p.branch, o.member, p.id, d.day, d.at
            from past_member p join past_day d on d.ago = {(ago - 1) * 365} + p.nth % 365 + 1
                join office o on o.node = p.branch and o.role = 'Secretary' and o.ended_at is null and o.member <> p.id
            where p.since < d.at on conflict do nothing
            """
        );
        await FileMonthsAsync(ago);
    }

    /// <summary>What is kept only for months.</summary>
    public async Task AddRecentAsync()
    {
        await writer.Execute(
            $"""
            insert into reading (member, day, nth, item, read_ms, heard_ms, col, counted)
            select p.id, d.day, 1, d.item, 150000, 0, 'Affairs', 1 from {Visits} where d.ago <= {ReadingDays}
            order by d.at on conflict do nothing
            """
        );
        await writer.Execute(
            $"""
            insert into study_opened (member, item, version, place, at)
            select p.id, d.item, 1, 1000, d.at from {Visits} where d.ago <= {ReadingDays} order by d.at on conflict do nothing
            """
        );
        await writer.Execute(
            $"""
            insert into quiz_answer (member, day, nth, question, choice, correct, at)
            select p.id, d.day, q.nth - 1, q.id, 1, 1, d.at
            from {Visits} join (select id, row_number() over (order by id) as nth from quiz_question) q on q.nth <= 5
            where d.ago <= {ReadingDays} and d.ago % 3 = 0 order by d.at on conflict do nothing
            """
        );
        Sql called = $"{PastMeetings.Invited} where g.at > {today.AddDays(-InboxDays)}";
        await writer.Execute(
            $"""
            insert into inbox (member, event, urgency, place, at, read_at)
            select p.id, g.id || '/' || g.at, 'Now', g.id, g.at, g.at from {called} order by g.at
            """
        );
    }

    /// <summary>The hub has closed the latest months itself.</summary>
    private async Task FileMonthsAsync(int ago)
    {
        Sql months = $"""
            (select substr(day, 1, 7) as month, day, at from past_day
            where years = {ago} and substr(day, 9, 2) = '01' and substr(day, 1, 7) not in (select month from month_close))
            """;
        await writer.Execute(
            $"""
            insert into month_line (month, member, about, since, until, node, centre, office, days, columns, items, reflections,
                articles, spoke, expected, attended)
            select d.month, p.id, d.month, d.day, d.month || '-28', p.branch, o.parent, o.id, 4, 1, 4, 0, 0, 1, 4, 3
            from {months} d join past_member p on p.since < d.at
                join node o on substr(p.path, 1, length(o.path)) = o.path
                    and o.parent in (select id from node where parent is null)
            """
        );
        await writer.Execute(
            $"""
            insert into month_file (month, addressee, people, sha256, previous, format)
            select month, office, count(*), '', '', 2 from month_line where month in (select month from {months} d) group by month, office
            """
        );
        await writer.Execute($"insert into month_close (month, at) select month, at from {months} d");
    }
}
