using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>Members of one category and relation: on the node's own roster, and with all below.</summary>
[method: ExplicitConstructor]
public sealed record Headcount(Category Category, Relation Relation, int Own, int Subtree);

/// <summary>
/// A node with its Party members (activists and guests are counted apart): its own, and with all below.
/// </summary>
[method: ExplicitConstructor]
public sealed record NodeMembers(string Id, NodeKind Kind, string Name, int Members, int Subtree);

/// <summary>Who holds which post.</summary>
[method: ExplicitConstructor]
public sealed record PostHolder(string Name, Role Role);

/// <summary>
/// A person by name, with the path of the roster on which they stand as seen from the node that was asked for.
/// </summary>
[method: ExplicitConstructor]
public sealed record PresentMember(string Id, string Name, string Path);

/// <summary>What a node's page shows.</summary>
public sealed class NodeQueries(HubDatabase database) : IFeature
{
    public Task<string?> Name(string id, CancellationToken cancellation = default) =>
        database.First<string>($"select name from node where id = {id}", cancellation);

    /// <summary>Who is there, by category and relation.</summary>
    public Task<IReadOnlyList<Headcount>> Heads(string id, string path, CancellationToken cancellation = default) =>
        database.Query<Headcount>(
            $"""
            select m.category, m.relation, cast(sum(case when m.node = {id} then 1 else 0 end) as bigint) as own,
                count(*) as subtree
            from member m join node n on n.id = m.node
            where n.path >= {path} and n.path < {Paths.End(path)} and n.dissolved_at is null
            group by m.category, m.relation order by m.category, m.relation
            """,
            cancellation
        );

    /// <summary>The nodes directly below, 第2 before 第10, at most <see cref="Paging.Max"/>.</summary>
    public async Task<IReadOnlyList<NodeMembers>> Below(string id, CancellationToken cancellation = default) =>
        await InOrder($"n.parent = {id}", Paging.Max, cancellation);

    /// <summary>
    /// These nodes from the top down, and then those directly below them, at most <see cref="Paging.Max"/>.
    /// </summary>
    public async Task<IReadOnlyList<NodeMembers>> WithBelow(string[] ids, CancellationToken cancellation = default)
    {
        if (ids.Length == 0)
        {
            return [];
        }

        var own = await Nodes($"n.id in {ids} and n.dissolved_at is null order by n.path", cancellation);
        var below = await InOrder($"n.parent in {ids} and not (n.id in {ids})", Paging.Max - own.Count, cancellation);
        return [.. own, .. below];
    }

    /// <summary>
    /// Who holds a running post on the node, the secretary first, at most <see cref="Paging.Default"/>.
    /// </summary>
    public async Task<IReadOnlyList<PostHolder>> Officers(
        string node,
        DateTimeOffset now,
        CancellationToken cancellation = default
    ) =>
        [
            .. (
                await database.Query<PostHolder>(
                    $"""
                    select m.name, o.role from office o join member m on m.id = o.member
                    where o.node = {node} and o.since <= {now} and (o.until is null or o.until > {now})
                    order by m.name, m.id limit {Paging.Default}
                    """,
                    cancellation
                )
            ).OrderBy(static o => o.Role),
        ];

    /// <summary>Names of members who are online in the node, or on the roster of its gathering.</summary>
    // Who belongs to the very node beside their home stands on its roster, all others on their home's.
    public async Task<IReadOnlyList<PresentMember>> Present(
        string node,
        string[] members,
        CancellationToken cancellation = default
    ) =>
        members.Length == 0
            ? []
            : await database.Query<PresentMember>(
                $"""
                select m.id, m.name, coalesce(
                    (select max(p.path) from membership s join node p on p.id = s.node where s.member = m.id
                        and s.node = {node} and s.until is null),
                    n.path) as path
                from member m join node n on n.id = m.node where m.id in {members} order by m.id
                """,
                cancellation
            );

    private async Task<NodeMembers[]> InOrder(Sql which, int count, CancellationToken cancellation)
    {
        var ids = await NodeOrder.Page(database, $"{which} and n.dissolved_at is null", count, null, cancellation);
        return ids.Length == 0
            ? []
            : [.. (await Nodes($"n.id in {ids}", cancellation)).OrderBy(node => Array.IndexOf(ids, node.Id))];
    }

    private Task<IReadOnlyList<NodeMembers>> Nodes(Sql which, CancellationToken cancellation) =>
        database.Query<NodeMembers>(
            $"""
            select n.id, n.kind, n.name,
                (select count(*) from member m where m.node = n.id and m.category in ('Full', 'Probationary',
                    'Disciplined')) as members,
                (select count(*) from member m join node s on s.id = m.node
                    where s.path >= n.path and s.path < substr(n.path, 1, length(n.path) - 1) || '0'
                        and s.dissolved_at is null
                        and m.category in ('Full', 'Probationary', 'Disciplined')) as subtree
            from node n where {which} limit {Paging.Max}
            """,
            cancellation
        );

    /// <summary>Counts a virtual branch by category and relation. It reads every member, so call it rarely for large ones.</summary>
    public Task<IReadOnlyList<Headcount>> VirtualHeads(string node, CancellationToken cancellation = default) =>
        database.Query<Headcount>(
            $"""
            select m.category, m.relation, count(*) as own, count(*) as subtree from membership s
                join member m on m.id = s.member
            where s.node = {node} and s.until is null and s.kind in ('Virtual', 'Life')
            group by m.category, m.relation order by m.category, m.relation
            """,
            cancellation
        );
}
