using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>Records that a Party member works full time for the node, or with <paramref name="Ended"/> that they no longer do.</summary>
internal sealed record SetWorker(string? RequestId, string? Member, [Optional] bool? Ended);

/// <summary>A cluster, or everything of a node that lies outside clusters.</summary>
internal sealed record WorkPlace(
    string Node,
    string Name,
    [property: JsonIgnore] string Path,
    bool Cluster,
    int Enterprises,
    int Workers
)
{
    private const int EnterprisesPerWorker = 200;

    public int Needed => Cluster ? 1 : (Enterprises + EnterprisesPerWorker - 1) / EnterprisesPerWorker;

    public int Shortfall => Math.Max(0, Needed - Workers);
}

[method: ExplicitConstructor]
internal sealed record PartyWorker(
    string Member,
    string Name,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    DateTimeOffset Since
);

/// <summary>Full-time workers (专职党务工作者): who they are, and how many each place needs.</summary>
internal sealed class Staffing(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    DistrictTotals districts,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IFigures, INodeEnds, ITallies
{
    public int Position => 30;

    IReadOnlyList<Definition> IFigures.Defines => [CoverageFigures.Workers];

    bool IFigures.AddsUp => false;

    /// <summary>By who keeps the files of the node and of the member.</summary>
    public Task<Refusal?> Set(Actor actor, string node, SetWorker request) =>
        commands.Run(actor.Member, request.RequestId, $"worker {node} {request.Member} {request.Ended}", async now =>
        {
            if (
                await organisation.Node(node, default) is not { } place
                || Rights.AuthorizePersonnel(actor, place.Path) is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            var worker = await organisation.Actor(request.Member ?? "", default);
            var works = await database.First<string>(
                $"select node from party_worker where member = {request.Member ?? ""} and until is null"
            );
            var changes = new Changes().NotifyPage(node, TieService.Notice, node);
            return request.Ended == true
                ? works != node
                    ? CommonRefusals.NotFound
                    : changes
                        .Must(
                            $"update party_worker set until = {now} where member = {request.Member} and node = {node} and until is null"
                        )
                        .Audit(InstructorActions.WorkerEnd, request.Member!, node)
                : worker is null
                || Rights.AuthorizePersonnel(actor, worker.Path) is not null
                || !Rights.IsPartyMember(worker.Category)
                    ? InstructorRefusals.WorkerMember
                    : works is not null
                        ? InstructorRefusals.WorkerPlaced
                        : changes
                            .Must(Placed(worker.Member, node, now, actor.Member))
                            .Audit(InstructorActions.Worker, worker.Member, node);
        });

    public static Sql Placed(string member, string node, DateTimeOffset since, string actorId) =>
        $"""
            insert into party_worker (member, node, since, entered_by) values ({member}, {node}, {since}, {actorId})
            on conflict (member, since) do update set node = excluded.node, until = null
            """;

    public Task<IReadOnlyList<PartyWorker>> Workers(string path, ListMark after, CancellationToken cancellation) =>
        database.Query<PartyWorker>(
            $"""
            select w.member, m.name, n.id as node, n.name as node_name, n.path, w.since
            from party_worker w cross join node n cross join member m
            where w.until is null and n.id = w.node and m.id = w.member and {IsHere}
                and {after.After(path, $"w.member")} order by n.path, w.member limit {ListMark.PageSize}
            """,
            cancellation
        );

    /// <summary>
    /// The clusters at and below a node in tree order, then the rest. What is attached to a cluster on either line is
    /// in it.
    /// </summary>
    public async Task<WorkPlace[]> Places(string path, DateTimeOffset at, CancellationToken cancellation = default)
    {
        // A cluster above or beside the subtree may reach into it, so they are looked for in the whole tree.
        var nodes = await database.Query<NodeStaff>(
            $"""
            with recursive inside (id, cluster, steps) as (
                select n.id, n.id, 0 from node n
                where n.kind in ('Cluster', 'Grid') and n.kind = 'Cluster'
                and {Subtree.Below($"/{Subtree.RootOf(path)}/")}
                union all
                select c.id, inside.cluster, inside.steps + 1 from inside join node c on c.parent = inside.id
                    or c.sector_parent = inside.id
                where c.dissolved_at is null and c.kind <> 'Cluster' and inside.steps < {TreeRules.MaxDepth})
            select i.id as node, k.id as cluster, k.name, k.path, i.steps,
                case when {Subtree.Below(path)} then 1 else 0 end as below,
                (select count(*) from enterprise e where e.node = n.id and e.state = 'Active') as enterprises,
                (select count(*) from party_worker w join member m on m.id = w.member where w.node = n.id
                and {Works(at)}) as workers
            from inside i cross join node n cross join node k where n.id = i.id and k.id = i.cluster
            """,
            cancellation
        );
        var running = (await districts.Read(path, Running, cancellation)).Counts.Sum();
        var all = await database.First<NodeStaff>(
            $"""
            select id as node, id as cluster, name, path, 0 as steps, 1 as below,
                cast({running} as bigint) as enterprises,
                (select count(*) from party_worker w cross join node n cross join member m where n.id = w.node
                and m.id = w.member and {Subtree.Below(path)} and {Works(at)}) as workers
            from node where path = {path}
            """,
            cancellation
        );
        // A node that two clusters reach belongs to the nearer one.
        var inside = nodes
            .OrderBy(static it => it.Steps)
            .ThenBy(static it => it.Path, StringComparer.Ordinal)
            .DistinctBy(static it => it.Node)
            .ToList();
        var own = inside.FindAll(static it => it.Below);
        return all is null
            ? []
            :
            [
                .. inside
                    .Where(it => TreeRules.IsWithin(it.Path, path))
                    .GroupBy(static it => (it.Cluster, it.Name, it.Path))
                    .OrderBy(static it => it.Key.Path, StringComparer.Ordinal)
                    .Select(static it => new WorkPlace(
                        it.Key.Cluster,
                        it.Key.Name,
                        it.Key.Path,
                        true,
                        it.Sum(static node => node.Enterprises),
                        it.Sum(static node => node.Workers)
                    )),
                .. own.Exists(it => it.Node == all.Node)
                    ? []
                    : new WorkPlace[]
                    {
                        new(
                            all.Node,
                            all.Name,
                            path,
                            false,
                            Math.Max(0, all.Enterprises - own.Sum(static it => it.Enterprises)),
                            all.Workers - own.Sum(static it => it.Workers)
                        ),
                    },
            ];
    }

    async Task<IReadOnlyList<NodeShare>> IFigures.Shares(
        Definition figure,
        Stretch stretch,
        Period period,
        CancellationToken cancellation
    ) =>
        [
            .. (
                await Places(
                    stretch.From,
                    new[] { clock.Now(), period.Ends(calendar).AddMilliseconds(-1) }.Min(),
                    cancellation
                )
            )
                .Where(static it => it.Needed > 0)
                .Select(static it => new NodeShare(it.Node, it.Path, it.Needed - it.Shortfall, it.Needed)),
        ];

    IEnumerable<Tally> ITallies.Ready(DateOnly today) => [Running];

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May($"update party_worker set node = {into} where node = {node} and until is null");

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May($"update party_worker set until = {change.At} where node = {node} and until is null");

    private Tally<long> Running =>
        new("enterprises", (stretch, _) =>
            database.First<long>(
                $"select count(*) from node n cross join enterprise e where {Subtree.Below(stretch)} and e.node = n.id and e.state = 'Active'"
            )
        );

    // Who has transferred out of the hub's organisation works here no longer.
    private static Sql IsHere => $"m.node <> {OutsideFounded.Node}";

    private static Sql Works(DateTimeOffset at) =>
        $"w.since <= {at} and (w.until is null or w.until > {at}) and {IsHere}";

    /// <summary>
    /// Name and path are the cluster's; <paramref name="Below"/>: the node lies in the subtree asked for.
    /// </summary>
    [method: ExplicitConstructor]
    private sealed record NodeStaff(
        string Node,
        string Cluster,
        string Name,
        string Path,
        int Steps,
        bool Below,
        int Enterprises,
        int Workers
    );
}
