using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>The people of one kind who have enterprises, and those enterprises.</summary>
internal sealed record TieCount(TieKind Kind, int People, int Enterprises);

/// <summary>The ties of some part of the tree in the running round, and which of the lists have lines there.</summary>
internal sealed record TieTally(
    long Assigned,
    long Visited,
    TiedPeople[] People,
    bool Holders,
    bool Missing,
    bool Orphans
)
{
    /// <summary>Instructors and committee members are counted apart.</summary>
    public static TieCount[] Counts(IEnumerable<TieTally> parts) =>
        [
            .. parts
                .SelectMany(static it => it.People)
                .GroupBy(static it => it.Kind)
                .OrderBy(static it => it.Key)
                .Select(static same => new TieCount(
                    same.Key,
                    same.SelectMany(static it => it.Members).Distinct().Count(),
                    same.Sum(static it => it.Enterprises)
                )),
        ];
}

/// <param name="Members">By id, because one person may have enterprises in two districts.</param>
internal sealed record TiedPeople(TieKind Kind, string[] Members, int Enterprises);

[method: ExplicitConstructor]
internal sealed record EnterpriseVisit(DateOnly Day, string Name);

/// <summary>Reads who looks after which enterprise, and when it was visited.</summary>
[PartOf(OptionalPart.Enterprises)]
internal sealed class TieQueries(
    HubDatabase database,
    CoveragePolicies policies,
    DistrictTotals districts,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IFigures, IWorklistSource, ITallies
{
    /// <summary>Visits that are still owed stand on the desk in the last days of their period.</summary>
    private const int VisitsShownDays = 30;
    private const int MaxOffered = 5;

    public int Position => 40;

    IReadOnlyList<Definition> IFigures.Defines => [CoverageFigures.Visited];

    /// <summary>The period in which each enterprise is to be visited once.</summary>
    public async Task<Period> Round(string path, CancellationToken cancellation = default)
    {
        var today = calendar.DateOf(clock.Now());
        return Period.From((await policies.On(path, today, cancellation)).VisitEvery, today);
    }

    /// <summary>The enterprise that has gone longest without a visit comes first.</summary>
    public async Task<Tie[]> OfMember(string member, CancellationToken cancellation = default) =>
        [
            .. (await Read($"t.member = {member} order by t.since, t.id", cancellation))
                .Where(static it => it.Held)
                .OrderBy(static it => it.LastVisit),
        ];

    public Task<IReadOnlyList<Tie>> OfEnterprises(string[] enterprises, CancellationToken cancellation = default) =>
        Read($"t.enterprise in {enterprises} order by t.since, t.id", cancellation);

    public async Task<Tie?> One(string id) => (await Read($"t.id = {id}", default)).SingleOrDefault();

    /// <summary>The latest first.</summary>
    public Task<IReadOnlyList<EnterpriseVisit>> Visits(string enterprise, CancellationToken cancellation) =>
        database.Query<EnterpriseVisit>(
            $"""
            select v.day, m.name from enterprise_visit v join member m on m.id = v.member
                where v.enterprise = {enterprise} order by v.day desc, m.id limit {Paging.Default}
            """,
            cancellation
        );

    /// <summary>
    /// The visits that a member made on the days from <paramref name="first"/> to <paramref name="last"/>.
    /// </summary>
    public Task<long> VisitsBy(
        string member,
        DateOnly first,
        DateOnly last,
        CancellationToken cancellation = default
    ) =>
        database.First<long>(
            $"select count(*) from enterprise_visit where member = {member} and day >= {first} and day <= {last}",
            cancellation
        );

    /// <summary>
    /// In tree order: instructors, the members of committees that have enterprises below them, and whoever else has a
    /// tie.
    /// </summary>
    /// <param name="missing">Only committee members who lack a tie.</param>
    public async Task<TieHolder[]> Holders(
        string path,
        bool missing,
        ListMark after,
        CancellationToken cancellation = default
    )
    {
        var policy = await policies.On(path, calendar.DateOf(clock.Now()), cancellation);
        var holders = await districts.Page(
            path,
            Tally,
            it => missing ? it.Missing : it.Holders,
            after,
            stretch => Listed(stretch, policy, missing, after, cancellation),
            cancellation: cancellation
        );
        var committees = await database.Query<string>(
            $"select id from node where kind = 'Committee' and id in {holders.Select(static it => it.Node).ToArray()}",
            cancellation
        );
        return
        [
            .. holders.Select(it =>
                it.Kind == TieKind.Committee && committees.Contains(it.Node)
                    ? it with
                    {
                        MissingLarge = Math.Max(0, policy.LargeTies - it.Large),
                        MissingSocial = Math.Max(0, policy.SocialTies - it.Social),
                    }
                    : it
            ),
        ];
    }

    /// <summary>
    /// Who could take an enterprise of this node: the holders of posts on it and above it, and instructors beside it.
    /// </summary>
    public async Task<TieHolder[]> Near(string path, CancellationToken cancellation)
    {
        var line = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        Sql near =
            $"n.id in (select id from node where id in {line} union select id from node where parent in {line.TakeLast(2).ToArray()})";
        return
        [
            .. (await Holders(path, $"{near} and (n.id in {line} or o.role = 'Instructor')", Paging.Max, cancellation))
                .OrderBy(static it => it.Kind)
                .ThenBy(static it => it.Enterprises)
                .ThenByDescending(static it => it.Path.Length),
        ];
    }

    public Task<Tallied<TieTally>> Counts(string path, CancellationToken cancellation = default) =>
        districts.Read(path, Tally, cancellation);

    public async Task<Handover[]> Handovers(string path, CancellationToken cancellation = default) =>
        await Handovers(
            await districts.Page(
                path,
                Tally,
                static it => it.Orphans,
                ListMark.Start,
                stretch => Orphans(Subtree.Below(stretch), cancellation),
                cancellation: cancellation
            ),
            cancellation
        );

    /// <summary>The ties whose post has ended and that this member is asked to take over.</summary>
    public async Task<Handover[]> OfferedTo(Actor member, CancellationToken cancellation = default)
    {
        string[] nodes =
        [
            .. member.Offices.Where(static it => TieSql.KindOf(it.Role) is not null).Select(static it => it.Node),
        ];
        Sql near = $"""
            t.node in (select id from node where id in {nodes} union select id from node where parent in {nodes}
                union select s.id from node p join node s on s.parent = p.parent
                where p.id in {member.Offices.Where(static it => it.Role == Role.Instructor).Select(static it =>
                it.Node
            ).ToArray()})
            """;
        return nodes.Length == 0
            ? []
            :
            [
                .. (await Handovers(await Orphans(near, cancellation), cancellation))
                    .Select(it =>
                        it with
                        {
                            OfferedTo = [.. it.OfferedTo.Where(holder => holder.Member == member.Member)],
                        }
                    )
                    .Where(static it => it.OfferedTo.Length > 0),
            ];
    }

    public async Task<IReadOnlyList<NodeShare>> Shares(
        Definition figure,
        Stretch stretch,
        Period period,
        CancellationToken cancellation
    ) =>
        await database.Query<NodeShare>(
            $"""
            select n.id as node, n.path, count(case when {IsVisited(period)} then 1 end) as numerator,
                count(*) as denominator
            from node n cross join enterprise e
            where {Subtree.Below(stretch)} and e.node = n.id and e.state = 'Active' and {IsAssigned(period)}
            group by n.path, n.id
            """,
            cancellation
        );

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var round = await Round(officer.Path, cancellation);
        var ends = round.Ends(calendar);
        var owed = ends > now.AddDays(VisitsShownDays) ? [] : await OfMember(officer.Member, cancellation);
        var offered = await OfferedTo(officer, cancellation);
        var kept = await Orphans($"t.node in ({OfficerScope.Near(OfficerScope.NodesOf(officer))})", cancellation);
        return
        [
            .. owed.Where(it => !(it.OwnVisit >= round.First))
                .Select(it => new WorkItem(WorkItemKind.Visit, it.Enterprise, it.EnterpriseName, null, ends)),
            .. offered.Select(static it => new WorkItem(
                WorkItemKind.Offered,
                it.Tie.Id,
                it.Tie.EnterpriseName,
                it.Tie.PostEndedAt,
                null
            )),
            .. kept.ExceptBy(offered.Select(static it => it.Tie.Id), static it => it.Id)
                .Select(static it => new WorkItem(
                    WorkItemKind.Handover,
                    it.Id,
                    it.EnterpriseName,
                    it.PostEndedAt,
                    null
                )),
        ];
    }

    IEnumerable<Tally> ITallies.Ready(DateOnly today) => [Tally];

    // No round is shorter than a month.
    internal Tally<TieTally> Tally =>
        new($"ties {Period.From(Cycle.Month, calendar.DateOf(clock.Now())).Id}", async (stretch, now) =>
        {
            var policy = await policies.On(stretch.From, calendar.DateOf(now));
            var (visited, assigned) = NodeShare.Sum(
                await Shares(CoverageFigures.Visited, stretch, await Round(stretch.From), default)
            );
            var held = await database.Query<(TieKind Kind, string Member, string Enterprise)>(
                $"""
                select t.kind, t.member, t.enterprise from node n cross join enterprise e cross join enterprise_tie t
                where {Subtree.Below(stretch)} and e.node = n.id and e.state = 'Active' and t.enterprise = e.id
                    and t.until is null and {TieSql.Held(now)}
                """
            );
            return new TieTally(
                assigned,
                visited,
                [
                    .. held.GroupBy(static it => it.Kind)
                        .Select(static same => new TiedPeople(
                            same.Key,
                            [.. same.Select(static it => it.Member).Distinct()],
                            same.DistinctBy(static it => it.Enterprise).Count()
                        )),
                ],
                (await Listed(stretch, policy, missing: false, ListMark.Start, default)).Count > 0,
                (await Listed(stretch, policy, missing: true, ListMark.Start, default)).Count > 0,
                (await Orphans(Subtree.Below(stretch), default)).Count > 0
            );
        });

    /// <summary>Of an enterprise <c>e</c>, as <see cref="IsVisited"/> is.</summary>
    internal Sql IsAssigned(Period period) =>
        $"""
            exists (select 1 from enterprise_tie t where t.enterprise = e.id and t.since < {period.Ends(calendar)}
                and (t.until is null or t.until >= {Earlier(period.Ends(calendar), clock.Now().AddMilliseconds(1))})
                and {TieSql.Held(period.Begins(calendar))})
            """;

    internal static Sql IsVisited(Period period) =>
        $"exists (select 1 from enterprise_visit v where v.enterprise = e.id and v.day >= {period.First} and v.day <= {period.Last})";

    private static DateTimeOffset Earlier(DateTimeOffset one, DateTimeOffset other) => one < other ? one : other;

    private async Task<Handover[]> Handovers(IReadOnlyList<Tie> orphans, CancellationToken cancellation)
    {
        var handovers = new List<Handover>();
        foreach (var ties in orphans.GroupBy(static it => (it.Node, it.Path, it.Kind)))
        {
            var (node, path, kind) = ties.Key;
            var above = NodePaths.Above(path)?.Split('/')[^2] ?? node;
            Sql around =
                $"select id from node where id in ({node}, {above}) union select id from node where parent = {above} and {kind} = 'Instructor'";
            var near = (
                await Holders(path, $"n.id in ({around}) and {TieSql.KindOfPost} = {kind}", Paging.Max, cancellation)
            ).ToList();
            // The same organisation is nearer than those beside and above it.
            near = near.Exists(it => it.Node == node) ? near.FindAll(it => it.Node == node) : near;
            var taken = (await OfEnterprises([.. ties.Select(static it => it.Enterprise)], cancellation)).ToLookup(
                static it => it.Enterprise,
                static it => it.Member
            );
            foreach (var tie in ties)
            {
                var free = near.FindAll(it => !taken[tie.Enterprise].Contains(it.Member));
                var fewest = free.Count == 0 ? 0 : free.Min(static it => it.Enterprises);
                handovers.Add(
                    new Handover(
                        tie,
                        [
                            .. free.Where(it => it.Enterprises == fewest)
                                .DistinctBy(static it => it.Member)
                                .Take(MaxOffered),
                        ]
                    )
                );
            }
        }

        return [.. handovers];
    }

    private Task<IReadOnlyList<Tie>> Orphans(Sql which, CancellationToken cancellation) =>
        Read(
            $"{which} and not {TieSql.Held(clock.Now())} order by n.path, t.id limit {ListMark.PageSize}",
            cancellation
        );

    private Task<IReadOnlyList<TieHolder>> Listed(
        Stretch stretch,
        CoveragePolicy policy,
        bool missing,
        ListMark after,
        CancellationToken cancellation
    )
    {
        Sql owes = $"""
            (n.kind = 'Committee' and o.role <> 'Instructor' and exists (
                select 1 from node b cross join enterprise e
                where {Subtree.Within($"b.path", $"n.path")} and e.node = b.id and e.state = 'Active'))
            """;
        Sql tied =
            $"select 1 from enterprise_tie t where t.member = o.member and t.until is null and t.node = o.node and t.kind = {TieSql.KindOfPost}";
        var which = missing
            ? (Sql)
                $"{owes} and ({Load($"o.member", $"e.large = 1")} < {policy.LargeTies} or {Load($"o.member", $"e.kind = 'Social'")} < {policy.SocialTies})"
            : $"(o.role = 'Instructor' or {owes} or exists ({tied}))";
        return Holders(
            stretch.From,
            $"{after.After(stretch, $"o.member || {TieSql.KindOfPost}")} and {which}",
            ListMark.PageSize,
            cancellation
        );
    }

    private async Task<IReadOnlyList<TieHolder>> Holders(
        string path,
        Sql which,
        int count,
        CancellationToken cancellation
    )
    {
        var policy = await policies.On(path, calendar.DateOf(clock.Now()), cancellation);
        var round = Period.From(policy.VisitEvery, calendar.DateOf(clock.Now()));
        Sql member = $"h.member";
        Sql visited =
            $"exists (select 1 from enterprise_visit v where v.enterprise = e.id and v.day >= {round.First} and v.member = h.member)";
        return (
            await database.Query<TieHolder>(
                $"""
                select h.member, m.name, h.kind, h.node, h.node_name, h.path,
                    {Load(member, $"1 = 1")} as enterprises, {Load(member, visited)} as visited,
                    {Load(member, $"e.large = 1")} as large, {Load(member, $"e.kind = 'Social'")} as social
                from (
                    select distinct n.path, o.member, {TieSql.KindOfPost} as kind, n.id as node, n.name as node_name
                    from node n cross join office o where o.node = n.id and {TieSql.Post(clock.Now())} and {which}
                    order by 1, 2, 3 limit {count}) h
                join member m on m.id = h.member order by h.path, h.member, h.kind
                """,
                cancellation
            )
        ).Select(it => it with { Overloaded = it.Enterprises > policy.TiesMost }).ToList();
    }

    private Sql Load(Sql member, Sql which) =>
        $"""
            (select count(*) from enterprise_tie t join enterprise e on e.id = t.enterprise
                where t.member = {member} and t.until is null and e.state = 'Active' and {which}
                and {TieSql.Held(clock.Now())})
            """;

    private Task<IReadOnlyList<Tie>> Read(Sql which, CancellationToken cancellation) =>
        database.Query<Tie>(
            $"""
            select t.id, t.enterprise, e.name as enterprise_name, e.kind as unit_kind, e.large,
                c.path as enterprise_path, t.member, m.name, t.kind, t.node, n.path, t.since,
                case when {TieSql.Held(clock.Now())} then 1 else 0 end as held,
                (select max(v.day) from enterprise_visit v where v.enterprise = e.id) as last_visit,
                (select max(v.day) from enterprise_visit v where v.enterprise = e.id
                    and v.member = t.member) as own_visit,
                (select max(o.ended_at) from office o where o.member = t.member and o.node = t.node) as post_ended_at
            from enterprise_tie t join node n on n.id = t.node cross join enterprise e cross join node c
                cross join member m
            where e.id = t.enterprise and c.id = e.node and m.id = t.member and t.until is null and e.state = 'Active'
                and {which}
            """,
            cancellation
        );
}
