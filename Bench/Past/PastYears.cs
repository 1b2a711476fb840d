using Platform.Core;
using Platform.Storage;
using Spectre.Console;

namespace Bench.Past;

/// <summary>
/// Gives the demo's enterprise years of use, as the retention rules leave them. The parts select from scratch tables, whose names
/// begin with <c>past_</c>.
/// </summary>
internal static class PastYears
{
    public static async Task AddAsync(HubDatabase database, int years, DateTimeOffset now)
    {
        var writer = new PastWriter(database);
        var today = HubCalendar.Usual.At(HubCalendar.Usual.DateOf(now), TimeOnly.MinValue);
        await writer.Execute(
            $"insert into retention_run (day, ended_at, deleted) values ({HubCalendar.Usual.DateOf(now.AddHours(-3))}, {now}, 0) on conflict do nothing"
        );
        if (years == 0)
        {
            return;
        }

        await FoundAsync(writer, today.AddYears(-years).AddMonths(-1));
        await ListPeopleAsync(writer);
        await RepeatedRows.AddAsync(writer, years);
        var (meetings, study) = (new PastMeetings(writer, today), new PastStudy(writer, today));
        await meetings.PrepareAsync();
        await study.PrepareAsync(years);
        for (var ago = years; ago > 0; ago--)
        {
            AnsiConsole.WriteLine($"  {ago} years ago");
            await meetings.HoldYearAsync(ago);
            await study.AddYearAsync(ago);
        }

        await study.AddRecentAsync();
        await PastDues.AddAsync(writer, years, today);
        await writer.Execute(
            $"""
            drop table past_member; drop table past_meeting; drop table past_text; drop table past_number; drop table past_day
            """
        );
    }

    /// <summary>The first import, and with it every branch, post and membership that it began, moves back in time.</summary>
    private static async Task FoundAsync(PastWriter writer, DateTimeOffset at)
    {
        var imported = (await writer.Database.First<DateTimeOffset>($"select min(created_at) from node")).AddHours(1);
        foreach (
            var (table, column) in new[]
            {
                ("node", "created_at"),
                ("member", "created_at"),
                ("membership", "since"),
                ("office", "since"),
                ("organisation_change", "at"),
                ("roster_import", "at"),
            }
        )
        {
            await writer.Execute(
                $"update {Sql.Names(table)} set {Sql.Names(column)} = {at} where {Sql.Names(column)} between {at} and {imported}"
            );
        }
    }

    private static async Task ListPeopleAsync(PastWriter writer)
    {
        await writer.Execute(
            $"""
            create table past_member as
            select row_number() over (order by m.id) as nth, row_number() over (partition by b.id order by m.id) as seat,
                m.id, m.name, m.category, m.relation, b.id as branch, b.name as branch_name, b.path, s.since
            from member m join node n on n.id = m.node join node b on b.id = case when n.kind = 'Group' then n.parent else n.id end
                join membership s on s.member = m.id and s.node = m.node and s.kind = 'Home' and s.until is null
            where m.category in ('Full', 'Probationary', 'Disciplined') and b.kind = 'Branch';
            create index past_member_seat on past_member (branch, seat);
            create index past_member_nth on past_member (nth);
            create index past_member_id on past_member (id);
            create table past_number (nth bigint primary key);
            analyze past_member
            """
        );
        await writer.InsertAsync(
            "past_number",
            "nth",
            Enumerable.Range(1, 10_000).Select(static it => new object?[] { it })
        );
    }
}
