using System.Security.Cryptography;
using System.Text;

namespace Platform.Organisation;

/// <summary>An officer's word that Hub has a year's people right.</summary>
public sealed record YearConfirmation(string ByName, DateTimeOffset At);

/// <summary>
/// Knows for which years a branch's people are confirmed, and for which days they are only inferred. A confirmation lapses when
/// the year's people change, by whatever import, form or correction.
/// </summary>
public sealed class ConfirmedYears(HubDatabase database, HubCalendar calendar) : IFeature
{
    public async Task<YearConfirmation?> Find(string branch, int year) =>
        await database.First<(string, DateTimeOffset, string)?>(
            $"""
            select m.name, y.at, y.digest from confirmed_year y join member m on m.id = y.confirmed_by
            where y.node = {branch} and y.year = {year}
            """
        )
            is var (name, at, digest)
        && digest == await Digest(branch, year, at)
            ? new YearConfirmation(name, at)
            : null;

    /// <summary>The moment lies before the first roster of this branch, or of this group's, and its year is not confirmed.</summary>
    public async Task<bool> AreInferred(string node, DateTimeOffset at) =>
        await database.First<string>(
            $"""
            select b.id from node n join node b on b.id = case when n.kind = 'Group' then n.parent else n.id end
            where n.id = {node} and b.kind in ('Branch', 'JointBranch')
                and exists (select 1 from node part join membership stay on stay.node = part.id
                    join member who on who.id = stay.member
                    where (part.id = b.id or part.parent = b.id)
                        and stay.since = who.created_at and who.came_later = 0 and who.created_at > {at})
            """
        )
            is { } branch
        && await Find(branch, calendar.DateOf(at).Year) is null;

    /// <summary>Confirms the year, or takes that back. The caller has checked who may.</summary>
    public async Task<Changes> Set(Actor actor, string branch, int year, bool isConfirmed, DateTimeOffset now)
    {
        var changes = new Changes()
            .Audit(PastActions.ConfirmYear, branch, $"{year} {(isConfirmed ? "confirmed" : "withdrawn")}")
            .May($"delete from confirmed_year where node = {branch} and year = {year}");
        return isConfirmed
            ? changes.Must(
                $"""
                insert into confirmed_year (node, year, confirmed_by, digest, at)
                values ({branch}, {year}, {actor.Member}, {await Digest(branch, year, now)}, {now})
                """
            )
            : changes;
    }

    /// <summary>Covers the people and posts at both ends of the year, and the dates in between.</summary>
    /// <param name="confirmedAt">Ends a year that was still running.</param>
    private async Task<string> Digest(string branch, int year, DateTimeOffset confirmedAt)
    {
        var begins = calendar.At(new DateOnly(year, 1, 1), TimeOnly.MinValue);
        var ends = new[] { begins.AddYears(1), confirmedAt }.Min().AddMilliseconds(-1);
        var (first, last) = (calendar.DateOf(begins), calendar.DateOf(ends));
        var parts = TreeAsItWas.IdsOfPartsAt([branch], ends);
        Sql people = $"m.id in ({RosterAsItWas.EverOn(parts)}) and {RosterAsItWas.IsReal($"m.id")}";
        Sql Day(string column) =>
            $"select m.id || m.{Sql.Names(column)} from member m where {people} and m.{Sql.Names(column)} between {first} and {last}";
        Sql Holders(DateTimeOffset at) =>
            $"select p.member || p.node || p.role from ({RosterAsItWas.Posts($"o.node in ({parts})", at)}) p";
        Sql Roster(DateTimeOffset at) =>
            $"select p.id || p.node || p.category from ({RosterAsItWas.OnRoster(parts, at)}) p";

        Sql stays = $"""
            select s.member || s.node || s.since || ' ' || s.until || ' ' || s.next_at from past_stay s join member m on m.id = s.member
            where {people} and s.since <= {ends} and s.next_at > {begins}
            """;
        Sql posts = $"""
            select member || node || role || since || ' ' || until from past_post
            where node in ({parts}) and since <= {ends} and until > {begins}
            union all
            select member || node || role || began_on from office where node in ({parts}) and began_on between {first} and {last}
            """;
        Sql departures = $"""
            select c.member || c.day from roster_change c join member m on m.id = c.member
            where {people} and c.kind = 'End' and c.state = 'Done' and c.day between {first} and {last}
            """;
        Sql[] facts =
        [
            Roster(begins),
            Roster(ends),
            Holders(begins),
            Holders(ends),
            Day("arrived_on"),
            Day("joined_on"),
            Day("confirmed_on"),
            stays,
            posts,
            departures,
        ];
        var text = new StringBuilder();
        foreach (var rows in facts)
        {
            text.AppendJoin(',', (await database.Query<string>(rows)).Order(StringComparer.Ordinal)).Append(';');
        }

        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text.ToString())));
    }
}
