namespace Platform.Organisation;

/// <summary>Parts of statements that place a past fact in the tree of its own time. A merge takes a branch's groups along.</summary>
public static class TreeAsItWas
{
    /// <summary>
    /// Selects the <c>id</c>, <c>parent</c>, <c>kind</c> and <c>name</c> of all nodes that had not ended. For a time before a
    /// node was entered, they are those that it had first.
    /// </summary>
    public static Sql Nodes(DateTimeOffset at) =>
        $"""
            select h.node as id, h.parent, h.kind, h.name from node_history h where h.until > {at} and not exists (
                select 1 from node_history e where e.node = h.node and e.until > {at} and e.version < h.version)
            union all
            select n.id, n.parent, n.kind, n.name from node n
            where n.changed_at <= {at} and (n.dissolved_at is null or n.dissolved_at > {at})
            """;

    /// <summary>Begins a statement with <see cref="Nodes"/> as <c>node_then</c>, and the node's subtree then for <see cref="Below"/>.</summary>
    public static Sql Subtree(string node, DateTimeOffset at) =>
        $"""
            with recursive node_then (id, parent, kind, name) as ({Nodes(at)}), below (id) as (
                select p.id from node_then p where p.id = {node}
                union
                select p.id from below b join node_then p on p.parent = b.id)
            """;

    /// <summary>Selects the ids of a statement's <see cref="Subtree"/>.</summary>
    public static Sql Below => $"select id from below";

    /// <summary>Selects these branches and the groups that they had: the columns <c>branch</c> and <c>node</c>.</summary>
    public static Sql PartsAt(string[] branches, DateTimeOffset at) =>
        $"""
            select id as branch, id as node from node where id in {branches} and kind <> 'Committee'
            union all select p.parent, p.id from ({Nodes(at)}) p where p.parent in {branches} and p.kind = 'Group'
            """;

    /// <summary>Selects only the ids of <see cref="PartsAt"/>.</summary>
    public static Sql IdsOfPartsAt(string[] branches, DateTimeOffset at) =>
        $"select node from ({PartsAt(branches, at)}) own";

    /// <summary>The parent that a node had at that moment.</summary>
    /// <param name="node">The name under which the statement knows its row of <c>node</c>.</param>
    public static Sql ParentOf(Sql node, Sql at) =>
        $"""
            coalesce((select was.parent from node_history was where was.node = {node}.id and was.until > {at}
                order by was.version limit 1), {node}.parent)
            """;

    /// <summary>
    /// Selects the <c>id</c>, <c>parent</c>, <c>kind</c> and <c>name</c> of these nodes and of all that stood above them
    /// at that moment. Kind and name are today's.
    /// </summary>
    public static Sql WithAncestors(string[] nodes, DateTimeOffset at) =>
        $"""
            with recursive up (id, parent, kind, name) as (
                select n.id, {ParentOf($"n", $"{at}")}, n.kind, n.name from node n where n.id in {nodes}
                union
                select n.id, {ParentOf($"n", $"{at}")}, n.kind, n.name from up join node n on n.id = up.parent)
            select id, parent, kind, name from up
            """;

    /// <summary>Selects the node and every group that has ever been its own.</summary>
    public static Sql Parts(string node) =>
        $"""
            select id from node where id = {node} or (parent = {node} and kind = 'Group')
            union select node from node_history where parent = {node} and kind = 'Group'
            """;

    /// <summary>The same for several: the columns <c>branch</c> and <c>node</c>.</summary>
    public static Sql PartsOfEach(string[] nodes) =>
        $"""
            select id as branch, id as node from node where id in {nodes}
            union select parent, id from node where parent in {nodes} and kind = 'Group'
            union select parent, node from node_history where parent in {nodes} and kind = 'Group'
            """;

    /// <summary>Whether <paramref name="part"/> was the node itself or one of its groups at that moment.</summary>
    public static Sql WasPartOf(string node, Sql part, Sql at) =>
        $"""
            exists (select 1 from node part where part.id = {part}
                and (part.id = {node} or (part.kind = 'Group' and {ParentOf($"part", at)} = {node})))
            """;

    /// <summary>Selects the node, all that were merged into it, and every group that one of them has had.</summary>
    public static Sql WithPredecessors(string node) =>
        $"""
            with recursive own (id) as (
                select id from node where id = {node}
                union
                select c.subject from own join organisation_change c on c.source = own.id where {NodeArchive.HandsOver})
            select id from own
            union select id from node where parent in (select id from own) and kind = 'Group'
            union select node from node_history where parent in (select id from own) and kind = 'Group'
            """;

    /// <summary>Selects these nodes and all that have ever stood above one of them.</summary>
    public static Sql EverAbove(string[] nodes) =>
        $"""
            with recursive up (id) as (
                select id from node where id in {nodes}
                union
                select coalesce(was.parent, n.parent) from up join node n on n.id = up.id
                    cross join (select 0 as past union all select 1) line
                    left join node_history was on line.past = 1 and was.node = n.id
                where coalesce(was.parent, n.parent) is not null)
            select id from up
            """;
}
