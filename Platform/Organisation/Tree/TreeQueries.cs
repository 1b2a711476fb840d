using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>A running node of the tree.</summary>
/// <param name="Members">On its own roster.</param>
/// <param name="Below">Whether nodes stand below it, on either line.</param>
[method: ExplicitConstructor]
public sealed record TreeNode(
    string Id,
    string? Parent,
    string? ParentName,
    string? SectorParent,
    NodeKind Kind,
    string Name,
    [property: JsonIgnore] string Path,
    string? Region,
    long Members,
    bool Below
);

/// <summary>A step of a line, from the top down.</summary>
[method: ExplicitConstructor]
public sealed record TreeStep(string Id, NodeKind Kind, string Name);

/// <summary>A county that has a committee of its own.</summary>
[method: ExplicitConstructor]
public sealed record TreeCounty(string Region, string Name);

/// <summary>
/// The tree as it is now, page by page. Only a node's own roster is counted, so that nothing has to walk a subtree.
/// </summary>
public sealed class TreeQueries(HubDatabase database) : IFeature
{
    /// <summary>The node; null if there is none, it is dissolved, or it is outside the tree.</summary>
    public async Task<TreeNode?> One(string? id, CancellationToken cancellation = default) =>
        await Nodes($"n.id = {id ?? ""}", null, null, 1, cancellation) is [var node] ? node : null;

    /// <summary>
    /// The node, if the officer may see it: from their offices downwards, on either line. For everyone else it does not
    /// exist.
    /// </summary>
    public async Task<TreeNode?> Seen(Actor actor, string? id, CancellationToken cancellation = default) =>
        actor.Offices.Length > 0
        && await One(id, cancellation) is { } node
        && (
            Rights.IsOfficerOf(actor, node.Path)
            || DataRights.AuthorizeRolls(actor, node.Path) is null
            || (await SectorLine(node.Id, cancellation)).Any(step =>
                actor.Offices.Any(o => Rights.IsOfficer(o.Role) && o.Node == step.Id)
            )
        )
            ? node
            : null;

    /// <summary>Nodes directly below on one of the two lines, 第2 before 第10, after the one named.</summary>
    public async Task<IReadOnlyList<TreeNode>> Children(
        string parent,
        bool sector,
        string? name,
        string? after,
        int? count,
        CancellationToken cancellation = default
    )
    {
        Sql which = sector
            ? (Sql)$"(n.sector_parent = {parent} or (n.parent = {parent} and n.sector_parent is null))"
            : (Sql)$"n.parent = {parent}";
        var ids = await NodeOrder.Page(
            database,
            $"{which} and {IsListed}",
            Paging.Clamp(count),
            (name ?? "", after ?? ""),
            cancellation
        );
        var nodes = await Nodes($"n.id in {ids}", null, null, count, cancellation);
        return [.. nodes.OrderBy(node => Array.IndexOf(ids, node.Id))];
    }

    /// <summary>Nodes of a subtree whose name contains the text, by name, after the one named.</summary>
    public Task<IReadOnlyList<TreeNode>> Search(
        string path,
        string text,
        string? name,
        string? after,
        int? count,
        CancellationToken cancellation = default
    ) =>
        Nodes(
            $"n.path >= {path} and n.path < {Paths.End(path)} and lower(n.name) like {Like.Holding(text)} escape '!'",
            name,
            after,
            count,
            cancellation
        );

    /// <summary>The nodes of a path, from the root down.</summary>
    public async Task<IReadOnlyList<TreeStep>> Line(string path, CancellationToken cancellation = default)
    {
        var ids = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        var steps = (await Steps(ids, cancellation)).ToDictionary(static s => s.Id);
        return [.. ids.Where(steps.ContainsKey).Select(id => steps[id])];
    }

    /// <summary>From the root to the member's node.</summary>
    public Task<IReadOnlyList<TreeStep>> LineOfMember(string member, CancellationToken cancellation) =>
        database.Query<TreeStep>(
            $"""
            with recursive line (id, kind, name, parent, height) as (
                select id, kind, name, parent, 0 from node where id = (select node from member where id = {member})
                union all
                select n.id, n.kind, n.name, n.parent, height + 1 from line join node n on n.id = line.parent)
            select id, kind, name from line order by height desc
            """,
            cancellation
        );

    /// <summary>What these nodes are called.</summary>
    public async Task<IReadOnlyDictionary<string, string>> Names(
        string[] ids,
        CancellationToken cancellation = default
    ) => (await Steps(ids, cancellation)).ToDictionary(static s => s.Id, static s => s.Name);

    /// <summary>Counties with a committee of their own, at most <paramref name="count"/>.</summary>
    public Task<IReadOnlyList<TreeCounty>> Counties(int count, CancellationToken cancellation = default) =>
        database.Query<TreeCounty>(
            $"""
            select region, min(name) as name from node where region is not null and kind = 'Committee'
                and dissolved_at is null
            group by region order by region limit {count}
            """,
            cancellation
        );

    /// <summary>
    /// The sector's line down to the node, itself last: above each node its sector parent, or its parent if it has
    /// none.
    /// </summary>
    public Task<IReadOnlyList<TreeStep>> SectorLine(string id, CancellationToken cancellation = default) =>
        database.Query<TreeStep>(
            $"""
            with recursive line (id, above, depth) as (
                select id, coalesce(sector_parent, parent), 0 from node where id = {id}
                union
                select n.id, coalesce(n.sector_parent, n.parent), l.depth + 1 from line l join node n on n.id = l.above
                    where l.depth < 1000
            )
            select n.id, n.kind, n.name from line l join node n on n.id = l.id order by l.depth desc
            """,
            cancellation
        );

    private Task<IReadOnlyList<TreeStep>> Steps(string[] ids, CancellationToken cancellation) =>
        database.Query<TreeStep>($"select id, kind, name from node where id in {ids}", cancellation);

    private static Sql IsListed => $"n.dissolved_at is null and n.kind not in ('Virtual', 'LifeGroup')";

    // By name and id: a page costs the same wherever it stands.
    private Task<IReadOnlyList<TreeNode>> Nodes(
        Sql which,
        string? name,
        string? after,
        int? count,
        CancellationToken cancellation
    ) =>
        database.Query<TreeNode>(
            $"""
            select n.id, n.parent, (select p.name from node p where p.id = n.parent) as parent_name, n.sector_parent,
                n.kind, n.name, n.path, n.region,
                (select count(*) from member m where m.node = n.id) as members,
                case when exists (select 1 from node c where c.dissolved_at is null
                    and (c.parent = n.id or c.sector_parent = n.id)) then 1 else 0 end as below
            from node n
            where {which} and {IsListed}
                and (n.name > {name ?? ""} or (n.name = {name ?? ""} and n.id > {after ?? ""}))
            order by n.name, n.id limit {Paging.Clamp(count)}
            """,
            cancellation
        );
}
