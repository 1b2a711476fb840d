using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>What became of an enterprise. A new name is no state: the registry keeps the old one in its history. The names are stored; never rename one.</summary>
public enum EnterpriseState
{
    Active,

    /// <summary>It was merged into another one.</summary>
    Merged,
    Closed,
}

/// <summary>How an enterprise is covered (features A6). The names are stored; never rename one.</summary>
public enum UnitCover
{
    /// <summary>区域兜底: by a regional organisation, which is there for whoever has none of its own.</summary>
    Regional,

    /// <summary>By a joint branch that it shares with others.</summary>
    Joint,

    /// <summary>By an organisation of its own.</summary>
    Own,
}

/// <summary>What a unit of the registry is. The names are stored; never rename one.</summary>
public enum UnitKind
{
    /// <summary>非公企业</summary>
    Company,

    /// <summary>个体工商户</summary>
    Individual,

    /// <summary>社会组织</summary>
    Social,
}

/// <summary>An enterprise of the registry.</summary>
/// <param name="Node">The node that covers it; there is always one.</param>
/// <param name="Holder">Name of who holds its seat, <paramref name="HolderId"/> their id, and <paramref name="Seat"/> the node of the seat.</param>
/// <param name="Party">Declared members of the Party; <paramref name="Full"/>: full members among them.</param>
/// <param name="Large">规模以上.</param>
[method: ExplicitConstructor]
public sealed record Enterprise(
    string Id,
    string Name,
    string Region,
    string Industry,
    int Staff,
    EnterpriseState State,
    string Node,
    string NodeName,
    NodeKind NodeKind,
    [property: JsonIgnore] string NodePath,
    UnitCover Cover,
    string? Holder,
    [property: JsonIgnore] string? HolderId,
    [property: JsonIgnore] string? Seat,
    string? MergedInto,
    string? MergedIntoName,
    long RegisteredAt,
    int Party,
    int Full,
    UnitKind Kind,
    bool Large
);

/// <summary>Somebody whom an enterprise declared as a member of the Party, or on the way to it.</summary>
/// <param name="Linked">To a member of the hub; <paramref name="Here"/>: who is on the roster of the node that covers the enterprise.</param>
[method: ExplicitConstructor]
public sealed record DeclaredMember(
    string Id,
    [property: NameOf("Member")] string Name,
    Category Category,
    [property: JsonIgnore] string? Member,
    bool Linked,
    bool Here,
    long At
);

/// <summary>What happened to an enterprise; <paramref name="Name"/> and <paramref name="NodeName"/>: what they were before.</summary>
[method: ExplicitConstructor]
public sealed record EnterpriseChange(long At, string Cause, string? By, string Name, string NodeName);

/// <summary>How many running enterprises of a subtree are covered how; those with a seat are counted apart.</summary>
[method: ExplicitConstructor]
public sealed record CoverCount(UnitCover Cover, int Enterprises, int Seats);

/// <summary>Which enterprises are wanted. Null and empty: all.</summary>
public sealed record EnterpriseFilter(EnterpriseState? State, UnitCover? Cover, bool Seated, string Text, int Count);

/// <summary>Reads the registry of enterprises, and keeps it in line with the tree.</summary>
public sealed class EnterpriseRegistry(HubDatabase database) : IFeature, INodeEnds
{
    private static readonly Sql Select = $"""
        select e.id, e.name, e.region, e.industry, e.staff, e.state, e.node, n.name as node_name, n.kind as node_kind,
            n.path as node_path,
            e.cover, h.name as holder, e.holder as holder_id, e.seat, e.merged_into, i.name as merged_into_name,
                e.registered_at, e.kind, e.large,
            (select count(*) from enterprise_member d where d.enterprise = e.id and d.ended_at is null
                and d.category in ('Full', 'Probationary', 'Disciplined')) as party,
            (select count(*) from enterprise_member d where d.enterprise = e.id and d.ended_at is null
                and d.category = 'Full') as "full"
        from enterprise e join node n on n.id = e.node left join member h on h.id = e.holder
            left join enterprise i on i.id = e.merged_into
        """;

    public Task<Enterprise?> One(string? id, CancellationToken cancellation = default) =>
        database.First<Enterprise>($"{Select} where e.id = {id ?? ""}", cancellation);

    /// <summary>Enterprises covered by nodes of a subtree, by name, after the one named.</summary>
    public Task<IReadOnlyList<Enterprise>> Page(
        string path,
        EnterpriseFilter filter,
        string? name,
        string? after,
        CancellationToken cancellation = default
    )
    {
        var (state, cover) = (filter.State?.ToString() ?? "", filter.Cover?.ToString() ?? "");
        return database.Query<Enterprise>(
            $"""
            {Select}
            where n.path >= {path} and n.path < {Paths.End(path)} and ({state} = '' or e.state = {state})
                and ({cover} = '' or e.cover = {cover})
                and ({filter.Seated} = 0 or e.holder is not null)
                and lower(e.name) like {Like.Holding(filter.Text)} escape '!'
                and (e.name > {name ?? ""} or (e.name = {name ?? ""} and e.id > {after ?? ""}))
            order by e.name, e.id limit {filter.Count}
            """,
            cancellation
        );
    }

    /// <summary>Who is declared and not withdrawn.</summary>
    public Task<IReadOnlyList<DeclaredMember>> Declared(string id, CancellationToken cancellation = default) =>
        database.Query<DeclaredMember>(
            $"""
            select d.id, d.name, d.category, d.member, case when d.member is null then 0 else 1 end as linked, case
                when m.node = e.node then 1 else 0 end as here, d.at
            from enterprise_member d join enterprise e on e.id = d.enterprise left join member m on m.id = d.member
            where d.enterprise = {id} and d.ended_at is null order by d.at, d.id
            """,
            cancellation
        );

    public Task<IReadOnlyList<EnterpriseChange>> Changes(string id, CancellationToken cancellation = default) =>
        database.Query<EnterpriseChange>(
            $"""
            select c.at, c.cause, m.name as "by", c.name, n.name as node_name
            from enterprise_change c join node n on n.id = c.node left join member m on m.id = c.actor
            where c.enterprise = {id} order by c.version desc, c.cause limit {Paging.Max}
            """,
            cancellation
        );

    /// <summary>What the rules are asked with.</summary>
    public async Task<UnitFacts> Facts(Enterprise enterprise, CancellationToken cancellation = default)
    {
        var region = enterprise.Region;
        var joint =
            region.Length == 0
                ? null
                : await database.First<JointCandidate>(
                    $"""
                    select n.id as node, n.name, (select count(*) from enterprise e where e.node = n.id
                        and e.state = 'Active') as units
                    from node n where n.kind = 'JointBranch' and n.region = {region} and n.dissolved_at is null
                        order by 3, n.name limit 1
                    """,
                    cancellation
                );
        var neighbours =
            region.Length == 0
                ? 0
                : await database.First<long>(
                    $"""
                    select count(*) from enterprise e
                    where e.region = {region} and e.state = 'Active' and e.cover = 'Regional'
                        and e.id <> {enterprise.Id}
                        and exists (select 1 from enterprise_member d where d.enterprise = e.id and d.ended_at is null
                            and d.category in ('Full', 'Probationary', 'Disciplined'))
                    """,
                    cancellation
                );
        // Everybody in an enterprise's own organisation is its member, whether declared or not.
        var (party, full) =
            enterprise.Cover != UnitCover.Own
                ? default
                : await database.First<(int, int)>(
                    $"""
                    select count(*), count(case when m.category <> 'Probationary' then 1 end) from node n join member m on m.node = n.id
                    where {MemberQueries.Below(
                        enterprise.NodePath
                    )} and m.category in ('Full', 'Probationary', 'Disciplined')
                    """,
                    cancellation
                );
        return new UnitFacts(
            Math.Max(enterprise.Party, party),
            Math.Max(enterprise.Full, full),
            enterprise.Cover,
            enterprise.Holder is not null,
            joint,
            (int)neighbours
        );
    }

    public Task<IReadOnlyList<CoverCount>> Coverage(string path, CancellationToken cancellation = default) =>
        database.Query<CoverCount>(
            $"""
            select e.cover, count(*) as enterprises, count(e.holder) as seats from enterprise e
                join node n on n.id = e.node
            where n.path >= {path} and n.path < {Paths.End(path)} and e.state = 'Active'
            group by e.cover order by e.cover
            """,
            cancellation
        );

    /// <summary>Running enterprises that the node covers.</summary>
    public Task<long> Units(string node) =>
        database.First<long>($"select count(*) from enterprise where node = {node} and state = 'Active'");

    /// <summary>What the node was to the enterprise when it last covered it.</summary>
    internal async Task<UnitCover?> EarlierCover(string id, string node) =>
        await database.First<string>(
            $"""
            select cover from enterprise_change
            where enterprise = {id} and node = {node} and cause = 'covered' and cover is not null
            order by version desc limit 1
            """
        )
            is { } cover
            ? Enum.Parse<UnitCover>(cover)
            : null;

    internal async Task<bool> IsOwnedByAnother(string node, string id) =>
        await database.First<string>(
            $"select id from enterprise where node = {node} and state = 'Active' and cover = 'Own' and id <> {id} limit 1"
        )
            is not null;

    /// <summary>Whether the tree has another running enterprise of this name that no region tells apart.</summary>
    internal async Task<bool> HasNamesake(string id, string name, string region, string path)
    {
        var root = path[..(path.IndexOf('/', 1) + 1)];
        string[] spellings =
        [
            name,
            name.Replace('（', '(').Replace('）', ')'),
            name.Replace('(', '（').Replace(')', '）'),
        ];
        return await database.First<string>(
            $"""
            select e.id from enterprise e cross join node n
            where e.name in {spellings} and e.state = 'Active' and e.id <> {id} and ({region} = '' or e.region in ('', {region}))
                and n.id = e.node and n.path >= {root} and n.path < {Paths.End(root)} limit 1
            """
        )
            is not null;
    }

    async Task<bool> INodeEnds.Needs(string node) => await Units(node) > 0;

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes
            .May(EnterpriseService.NoteAll($"node = {node}", "covered", change))
            .May(
                $"""
                update enterprise
                set seat = case when seat = {node} then {into} else seat end,
                    cover = case when node = {node}
                        then case when (select n.kind from node n where n.id = {into}) = 'JointBranch' then 'Joint'
                            else 'Regional' end
                        else cover end,
                    node = case when node = {node} then {into} else node end
                where node = {node} or seat = {node}
                """
            );

    Task<Changes> INodeEnds.Returns(NodeRow node, string? successor)
    {
        Sql passedOn = $"""
            from enterprise_change c
            where c.enterprise = enterprise.id and c.cause = 'covered' and c.node = {node.Id} and c.cover is not null
                and c.version = (select max(o.version) from organisation_change o
                    where o.subject = {node.Id} and o.kind = 'Node' and o.cause in ('merged', 'dissolved'))
            """;
        return Task.FromResult(
            new Changes().May(
                $"""
                update enterprise set node = {node.Id}, cover = (select c.cover {passedOn})
                where node = {successor ?? ""} and exists (select 1 {passedOn})
                """
            )
        );
    }
}
