using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>
/// Reads the facts of one year for some organisations at once, with the same few statements however many they are.
/// </summary>
internal sealed class YearReader(
    HubDatabase database,
    DutyQueries duties,
    BranchPeople people,
    DutyPlans plans,
    YearTalks yearTalks,
    HubCalendar calendar
) : IFeature
{
    internal async Task<IEnumerable<BranchYear>> Read(
        DutyNode[] nodes,
        Period year,
        DutyVersions versions,
        DateTimeOffset now
    )
    {
        string[] ids = [.. nodes.Select(static it => it.Id)];
        var begins = year.Begins(calendar);
        var planned = await plans.GetAll(nodes.Select(static it => (it.Id, it.Path)), versions, now);
        var awaited = planned.Where(it => it.ForYear == year.First.Year).ToLookup(static it => it.Node);
        var running = planned.Where(it =>
            it.OpenedAt < Period.From(Cycle.Month, calendar.DateOf(now)).Begins(calendar)
        );
        var held = (await duties.InOrFor(ids, year)).Concat(running).ToLookup(static it => it.Node);
        var kinds = ByNode(
            await database.Query<Spell>(
                $"""select node, kind as "of", since, until from node_history where node in {ids} and until > {begins}"""
            )
        );
        var posts = ByNode(
            await database.Query<Spell>(
                $"""
                select o.node, o.member as "of", o.since, coalesce(o.ended_at, o.until) as until from office o
                    where o.node in {ids} and {Rosters.CommitteePost}
                """
            )
        );
        var groups = ByNode(
            await database.Query<Spell>(
                $"""
                select n.parent as node, n.id as "of", coalesce((select max(h.until) from node_history h
                    where h.node = n.id and h.parent <> n.parent), n.created_at) as since, n.dissolved_at as until
                from node n where n.parent in {ids} and n.kind = 'Group'
                union all
                select h.parent, h.node, min(h.since), max(h.until) from node_history h join node n on n.id = h.node
                where h.parent in {ids} and h.kind = 'Group' and h.parent <> n.parent group by h.parent, h.node
                """
            )
        );
        string[] groupIds = [.. groups.SelectMany(static it => it).Select(static it => it.Of)];
        var origins = (
            await database.Query<(string, string)>(
                $"select n.id, {TreeAsItWas.ParentOf($"n", $"0")} from node n where n.id in {groupIds}"
            )
        ).ToDictionary();
        var terms = ByNode(
            await database.Query<Spell>(
                $"""
                select node, coalesce(election, '') as "of", since, until from office
                where node in {ids} and role = 'Secretary' and until is not null
                    and (ended_at is null or ended_why in ('expired', 'succeeded'))
                """
            )
        );
        // An election took place with its last ballot. The confirmation from above stands for the signature.
        var elections = ByNode(
            await database.Query<Deed>(
                $"""
                select e.node, e.id, coalesce(max(g.opened_at), e.since) as at,
                    case when e.stage = 'Confirmed' or count(case when g.state <> 'Signed' then 1 end) = 0 then 1
                        else 0 end as signed
                from election e left join vote v on v.subject = e.id and v.state <> 'Void'
                    left join gathering g on g.id = v.gathering
                where e.node in {ids} and e.stage in ('Elected', 'Confirmed') group by e.node, e.id, e.stage, e.since
                """
            )
        );
        // An evaluation belongs to the year that it names, and waits for its signature until the grades are released.
        var evaluations = ByNode(
            await database.Query<Deed>(
                $"""
                select node, id, at, year as for_year, case when stage in ('Rating', 'Grading') then 0 else 1 end as signed
                    from evaluation where node in {ids} and abandoned = 0
                """
            )
        );
        var bulletins = ByNode(
            await database.Query<Deed>(
                $"select node, id, coalesce(posted_at, published_at) as at, 1 as signed from bulletin where node in {ids} and published_at >= {begins} and withdrawn_at is null"
            )
        );
        var dues = await Dues(ids, year, now);

        var rosters = new Dictionary<DateTimeOffset, ILookup<string, BranchPerson>>();
        foreach (
            var moment in versions
                .Schedule(year)
                .Where(it => it.Rule.Id is DutyIds.Talks or DutyIds.Reviews && it.Period.Begins(calendar) <= now)
                .Select(it => BranchYear.Moment(it.Period, calendar, now))
                .Append(BranchYear.Moment(year, calendar, now))
                .Distinct()
        )
        {
            rosters[moment] = await people.At(ids, moment);
        }

        var (talks, entries) = (
            YearTalks.ByPerson(await yearTalks.In(ids, year)),
            await Entries(
                [
                    .. rosters
                        .Values.SelectMany(static it => it)
                        .SelectMany(static it => it)
                        .Where(static it => it.Category == Category.Activist)
                        .Select(static it => it.Member),
                ],
                year
            )
        );
        return nodes.Select(node => new BranchYear(node, year, versions, calendar, now)
        {
            Kinds = [.. kinds[node.Id]],
            Held = [.. held[node.Id]],
            Awaited = [.. awaited[node.Id]],

            CommitteePosts = [.. posts[node.Id]],
            Groups = [.. groups[node.Id]],
            TakenOver = [.. groups[node.Id].Select(static it => it.Of).Where(it => origins[it] != node.Id)],
            Terms = [.. terms[node.Id]],
            Elections = [.. elections[node.Id]],
            Evaluations = [.. evaluations[node.Id]],
            Bulletins = [.. bulletins[node.Id]],
            Dues = dues[node.Id].ToDictionary(static it => it.Month, static it => (it.Members, it.Settled, it.Unknown)),
            People = moment => rosters[moment][node.Id],
            Talks = talks,
            Entries = entries,
        });
    }

    internal async Task<ILookup<string, DateOnly>> Entries(string[] activists, Period period)
    {
        Sql own = $"where member in {activists} and day >= {period.First} and day <= {period.Last}";
        return ByMember(
            await database.Query<(string, DateOnly)>(
                $"""
                select member, day from activist_review {own} and withdrawn_at is null
                union select member, day from development_step {own}
                """
            )
        );
    }

    private static ILookup<string, DateOnly> ByMember(IEnumerable<(string Member, DateOnly Day)> days) =>
        days.ToLookup(static it => it.Member, static it => it.Day);

    // The running month is judged as it would stand on the day after its last. Until then nobody is overdue, and every branch would be done.
    private async Task<ILookup<string, (string Branch, DateOnly Month, int Members, int Settled, int Unknown)>> Dues(
        string[] ids,
        Period year,
        DateTimeOffset now
    )
    {
        var (today, month) = (calendar.DateOf(now), Period.From(Cycle.Month, calendar.DateOf(now)));
        string[] months =
        [
            .. year.Parts(Cycle.Month).Where(it => it.First <= today).Select(static it => it.First.Text()),
        ];
        Sql ofParts =
            $"select p.branch, d.month, d.receipt, d.fen, d.first_due, d.due from ({BranchPeople.Parts(ids)}) p cross join dues_month d where d.month in {months}";
        // A month stays with the branch that it was owed to, also after a merge.
        return (
            await database.Query<(string Branch, DateOnly Month, int Members, int Settled, int Unknown)>(
                $"""
                select d.branch, d.month, count(*), count(*) - count(case when d.receipt is null and d.due < case
                    when d.month = {month.First} then {month.Next.First} else {today} end then 1 end),
                    count(case when d.receipt is null and (d.fen is null
                        or (d.due >= {today} and substr(d.first_due, 1, 7) > substr(d.month, 1, 7))) then 1 end)
                from ({ofParts} and d.node = p.node and d.first_node is null
                    union all {ofParts} and d.first_node = p.node) d
                group by d.branch, d.month
                """
            )
        ).ToLookup(static it => it.Branch);
    }

    private static ILookup<string, Spell> ByNode(IEnumerable<Spell> spells) => spells.ToLookup(static it => it.Node);

    private static ILookup<string, Deed> ByNode(IEnumerable<Deed> deeds) => deeds.ToLookup(static it => it.Node);
}
