using Microsoft.Extensions.Options;

namespace Modules.Supervision;

/// <summary>What some part of the tree has of enterprises, of branches on list B and of members on list C.</summary>
internal sealed record GapTally(IReadOnlyList<CoverageCell> Cells, long Branches, long Members);

/// <summary>
/// The gap lists, a page at a time in tree order, so that the lines of one owner stand together. No line is stored: each is
/// read from its facts, and is gone as soon as they no longer hold.
/// </summary>
internal sealed class GapLists(
    HubDatabase database,
    EffectiveCoverage coverage,
    TieQueries ties,
    Responsible responsible,
    DistrictTotals districts,
    IOptions<UnitPolicy> units,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, ITallies
{
    private const int VacantDays = 30;
    private const int UnseenMonths = 6;

    /// <param name="kind">Null: all kinds; <paramref name="large"/>: only those that are 规模以上.</param>
    public async Task<UnitGap[]> Units(
        string path,
        UnitList list,
        UnitKind? kind,
        bool large,
        ListMark after,
        CancellationToken cancellation = default
    )
    {
        var terms = await coverage.Terms(path, clock.Now());
        Sql which = list switch
        {
            UnitList.A => $"not {CoverageTerms.IsCovered}",
            UnitList.B => $"not {terms.IsWorked}",
            UnitList.Covered => CoverageTerms.IsCovered,
            UnitList.Effective => terms.IsEffective,
            _ => ties.IsAssigned(await ties.Round(path, cancellation)),
        };
        Sql declared = $"select count(*) from enterprise_member d where d.enterprise = e.id and d.ended_at is null";
        var page =
            list == UnitList.Assigned
                ? await districts.Page(
                    path,
                    ties.Tally,
                    static it => it.Assigned > 0,
                    after,
                    Read,
                    cancellation: cancellation
                )
                : await districts.Page(
                    path,
                    Tally,
                    it => it.Cells.Any(HasLines),
                    after,
                    Read,
                    cancellation: cancellation
                );
        var tied = (await ties.OfEnterprises([.. page.Select(static it => it.Id)], cancellation))
            .Where(static it => it.Held)
            .ToLookup(static it => it.Enterprise, static it => it.Name);
        return await Owned(
            [.. page.Select(it => it with { TiedTo = [.. tied[it.Id]] })],
            it => StepOf(it, list),
            cancellation
        );

        bool HasLines(CoverageCell it) =>
            (kind ?? it.Kind) == it.Kind
            && (it.Large || !large)
            && list switch
            {
                UnitList.A => it.Covered < it.Running,
                UnitList.B => it.Worked < it.Running,
                UnitList.Covered => it.Covered > 0,
                _ => it.Effective > 0,
            };

        Task<IReadOnlyList<UnitGap>> Read(Stretch stretch) =>
            database.Query<UnitGap>(
                $"""
                select e.id, e.name, e.kind, e.large, n.id as node, n.name as node_name, n.path,
                    case when {CoverageTerms.IsCovered} then 0 else 1 end as on_a, case when {terms.IsWorked} then 0
                        else 1 end as on_b,
                    case when {terms.Gathered} then 1 else 0 end as gathered, case when {terms.IsEffective} then 1
                        else 0 end as effective,
                    case when exists (select 1 from mass_organisation g where g.enterprise = e.id) then 1
                        else 0 end as has_mass,
                    ({declared} and d.category in ('Full', 'Probationary', 'Disciplined')) as party,
                        ({declared} and d.category = 'Full') as "full",
                    (select max(v.day) from enterprise_visit v where v.enterprise = e.id) as last_visit
                from (
                    select e.id from node n cross join enterprise e
                    where {after.After(stretch, $"e.id")} and e.node = n.id and e.state = 'Active'
                    and ({kind is null} = 1 or e.kind = {kind ?? UnitKind.Company}) and e.large >= {large}
                    and {which}
                    order by n.path, e.id limit {ListMark.PageSize}) page
                join enterprise e on e.id = page.id join node n on n.id = e.node order by n.path, e.id
                """,
                cancellation
            );
    }

    public async Task<BranchGap[]> Branches(string path, ListMark after, CancellationToken cancellation = default) =>
        await Owned(
            await districts.Page(
                path,
                Tally,
                static it => it.Branches > 0,
                after,
                async stretch =>
                    await database.Query<BranchGap>(
                        $"""
                        select n.id as node, n.name as node_name, n.path from node n
                        where {after.After(stretch, $"n.id")} and {await IsIdle(path, clock.Now())}
                        order by n.path limit {ListMark.PageSize}
                        """,
                        cancellation
                    ),
                cancellation: cancellation
            ),
            static _ => NextStep.Gather,
            cancellation
        );

    public async Task<MemberGap[]> Members(string path, ListMark after, CancellationToken cancellation = default) =>
        await Owned(
            await districts.Page(
                path,
                Tally,
                static it => it.Members > 0,
                after,
                stretch =>
                    database.Query<MemberGap>(
                        $"""
                        select m.id as member, m.name, m.relation, n.id as node, n.name as node_name, n.path,
                            b.id as branch,
                            case when {NoBranch} then 'NoBranch' when {NoSecretary(clock.Now())} then 'NoSecretary'
                            else 'NotSeen' end as why,
                            case when {SignedIn.Ever($"m.id")} then 0 else 1 end as not_joined
                        {Neglected(clock.Now())} and {after.After(stretch, $"m.id")}
                        order by n.path, m.id limit {ListMark.PageSize}
                        """,
                        cancellation
                    ),
                cancellation: cancellation
            ),
            static it =>
                it.Why switch
                {
                    Neglect.NoBranch => NextStep.PlaceInBranch,
                    Neglect.NoSecretary => NextStep.AppointSecretary,
                    _ => NextStep.Seek,
                },
            cancellation
        );

    public Task<Tallied<GapTally>> Counts(string path, CancellationToken cancellation = default) =>
        districts.Read(path, Tally, cancellation);

    IEnumerable<Tally> ITallies.Ready(DateOnly today) => [Tally];

    private Tally<GapTally> Tally =>
        new($"gaps {coverage.LastQuarter(clock.Now()).Id}", async (stretch, now) =>
            new GapTally(
                await coverage.Cells(stretch, now),
                await database.First<long>(
                    $"select count(*) from node n where {Subtree.Below(stretch)} and {await IsIdle(stretch.From, now)}"
                ),
                await database.First<long>($"select count(*) {Neglected(now)} and {Subtree.Below(stretch)}")
            )
        );

    private NextStep? StepOf(UnitGap it, UnitList list) =>
        (list, it) switch
        {
            (UnitList.A, _) when it.Full >= units.Value.FullForBranch => NextStep.FoundBranch,
            (UnitList.A, { Party: > 0 }) => NextStep.JoinBranch,
            (UnitList.A, { HasMass: false }) => NextStep.FoundMass,
            (UnitList.A, _) => it.TiedTo is [] ? NextStep.AssignInstructor : NextStep.Recruit,
            (UnitList.B, { OnA: false }) => NextStep.Gather,
            (UnitList.B, _) => it.TiedTo is [] ? NextStep.AssignInstructor : NextStep.Visit,
            (UnitList.Covered, { Effective: false }) => it.Gathered ? NextStep.SettleDues : NextStep.Gather,
            _ => null,
        };

    // A branch owes gatherings from its first whole quarter.
    private async Task<Sql> IsIdle(string path, DateTimeOffset now)
    {
        var terms = await coverage.Terms(path, now);
        return $"n.kind in ('Branch', 'JointBranch') and n.created_at <= {terms.Quarter.Begins(calendar)} and not {terms.Met($"n.id")}";
    }

    private static Sql NoBranch => $"b.kind not in ('Branch', 'JointBranch')";

    private static Sql NoSecretary(DateTimeOffset now) =>
        $"""
            (b.created_at <= {now.AddDays(-VacantDays)} and not exists (
                select 1 from office o
                where o.node = b.id and o.role in ('Secretary', 'Deputy')
                and (o.until is null or o.until > {now.AddDays(-VacantDays)})))
            """;

    /// <summary>
    /// Since the day on which the months began, the member has not been present, has not come to the branch, and has
    /// had no leave.
    /// </summary>
    private Sql NotSeen(DateTimeOffset now)
    {
        // The second covers the end of a short month: six months after 31 August it is 28 February.
        var today = calendar.DateOf(now);
        var began = calendar.At(
            new[] { today.AddMonths(-UnseenMonths).AddDays(1), today.AddDays(1).AddMonths(-UnseenMonths) }.Max(),
            TimeOnly.MinValue
        );
        Sql notSeen = $"""
            coalesce(({Presences.Last($"m.id", $"b.id")}), 0) < {began}
            and exists (
                select 1 from membership s cross join node k
                where s.member = m.id and s.kind = 'Home' and s.since < {began}
                    and (s.until is null or s.until >= {began}) and k.id = s.node and b.id in (k.id, k.parent))
            and not exists (select 1 from unseen_answer u where u.member = m.id and u.answer = 'Leave'
                and u.until >= {began})
            """;
        return notSeen;
    }

    private Sql Neglected(DateTimeOffset now) =>
        $"""
            from node n cross join node b cross join member m
            where b.id = case when n.kind = 'Group' then n.parent else n.id end and m.node = n.id
                and m.category in ('Full', 'Probationary', 'Disciplined')
                and ({NoBranch} or {NoSecretary(now)} or (m.relation in ('Pocket', 'Unknown') and {NotSeen(now)}))
            """;

    private async Task<T[]> Owned<T>(IReadOnlyList<T> page, Func<T, NextStep?> step, CancellationToken cancellation)
        where T : GapLine
    {
        var leaders = await responsible.Along(page.Select(static it => it.Path), clock.Now(), cancellation);
        var names = (
            await database.Query<(string Id, string Name)>(
                $"select id, name from member where id in {page.SelectMany(it => Acting(it.Path, it.Node)).Distinct().ToArray()}",
                cancellation
            )
        ).ToDictionary();
        return
        [
            .. page.Select(it =>
                it with
                {
                    Owners = [.. Acting(it.Path, it.Node).Select(id => names[id])],
                    Step = step(it),
                }
            ),
        ];

        string[] Acting(string path, string node) =>
            page.Any(it => it is MemberGap member && member.Node == node && member.Branch != node)
                ? leaders.Above(path)
                : leaders.Acting(path);
    }
}
