using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>
/// Keeps, for each member who has missed a gathering since they were last seen, the days on which that becomes a line and a case.
/// Nothing has to happen on those days: readers leave out what lies ahead.
/// </summary>
internal sealed class UnseenReckoner(HubDatabase database, HubCalendar calendar) : IFeature
{
    private const int MissedForCase = 3;

    /// <summary>
    /// The start of the day on which so many months have passed. 30 November and three months are 28 February.
    /// </summary>
    public DateTimeOffset After(DateTimeOffset since, int months) =>
        calendar.At(calendar.DateOf(since).AddMonths(months), TimeOnly.MinValue);

    /// <summary>Adds what has changed, and answers the branches that it concerns.</summary>
    internal async Task<IEnumerable<string>> Reckon(
        Changes changes,
        string[] branches,
        DutyPolicy policy,
        DateTimeOffset now
    )
    {
        // A move between the groups of a branch is no arrival. The time before somebody first signed in does not count.
        // Meetings that were entered later may have expected somebody before Hub knew them.
        var found = await database.Query<(
            string Member,
            string Branch,
            bool IsFormal,
            DateTimeOffset Since,
            int Missed
        )>(
            $"""
            with people as materialized (
                select m.id, p.branch, m.relation, (
                    select max(t.at) from (
                        select coalesce((select min(h.opened_at) from held h cross join roster_line r
                                where h.node = p.branch and h.opened_at < m.created_at and r.gathering = h.gathering
                                    and r.member = m.id and r.expected = 1), m.created_at) as at
                        union all select ({Presences.Last($"m.id", $"p.branch")})
                        union all select max(g.closed_at) from roster_line l join gathering g on g.id = l.gathering
                        where l.member = m.id and (l.not_joined <> 0 or l.unmarked = 1) and g.voided = 0
                        union all select max(u.until) from unseen_answer u where u.member = m.id and u.answer = 'Leave'
                        union all select max(c.at) from organisation_change c left join node f on f.id = c.from_node
                        where c.subject = m.id and c.kind = 'Standing' and (
                            f.id is null or (f.id <> p.branch and not (f.kind = 'Group' and f.parent = p.branch))
                                or (c.to_relation = 'Registered' and c.from_relation <> 'Registered'))) t) as since
                from ({BranchPeople.Parts(branches)}) p cross join member m
                where m.node = p.node and {Rosters.PartyMember} and exists (select 1 from held h
                    where h.node = p.branch))
            select x.id, x.branch, case when x.relation = 'Registered' then 1 else 0 end, x.since,
                (select count(*) {Presences.Missed($"x.branch")} and r.member = x.id and h.opened_at >= x.since)
            from people x
            """
        );
        var stored = (await database.Query<Row>($"select * from unseen where node in {branches}")).ToDictionary(
            static it => it.Member
        );
        var rows = found
            .Where(static it => it.Missed > 0)
            .Select(it => new Row(
                it.Member,
                it.Branch,
                it.Since,
                it.Missed,
                After(it.Since, policy.LineMonths),
                it is { IsFormal: true, Missed: >= MissedForCase } ? After(it.Since, policy.CaseMonths) : null
            ))
            .ToList();
        var (changed, gone) = (
            rows.FindAll(it => stored.GetValueOrDefault(it.Member) != it),
            stored.Values.ExceptBy(rows.Select(static it => it.Member), static it => it.Member).ToList()
        );
        gone.ForEach(it => changes.May($"delete from unseen where member = {it.Member} and node = {it.Node}"));
        changes.Insert(
            $"unseen (member, node, since, missed, line_at, case_at)",
            changed,
            static it => $"{it.Member}, {it.Node}, {it.Since}, {it.Missed}, {it.LineAt}, {it.CaseAt}",
            $"on conflict (member) do update set node = excluded.node, since = excluded.since, missed = excluded.missed, line_at = excluded.line_at, case_at = excluded.case_at"
        );
        foreach (var row in changed.Concat(gone).Where(it => it.LineAt <= now))
        {
            changes.Push(row.Member, PersonalDuties.Notice, row.Member);
        }

        return changed.Concat(gone).Select(static it => it.Node);
    }

    [method: ExplicitConstructor]
    private sealed record Row(
        string Member,
        string Node,
        DateTimeOffset Since,
        int Missed,
        DateTimeOffset LineAt,
        DateTimeOffset? CaseAt
    );
}
