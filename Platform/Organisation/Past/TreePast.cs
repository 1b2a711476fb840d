using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>A member and the node on whose roster they stood, under the name it had; <paramref name="Path"/> is where the node stands today.</summary>
[method: ExplicitConstructor]
public sealed record PastMember(
    string Member,
    [property: NameOf("Member", At = "Path")] string Name,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    long Since
)
{
    /// <summary>The day lies before Hub had them, and only their branch's first roster says that they were there.</summary>
    public bool Assumed { get; init; }
}

/// <summary>One change of a node, or of one that was merged into it. Times are Unix milliseconds.</summary>
/// <param name="Own">About the node itself.</param>
/// <param name="Was">The name before; null where the node was founded by it.</param>
/// <param name="Source">Name of the other node of a merge.</param>
[method: ExplicitConstructor]
public sealed record NodeChange(
    long Seq,
    long At,
    string Cause,
    bool Own,
    string Name,
    string? Was,
    string? Source,
    string? From,
    string? To,
    string? By
)
{
    /// <summary>The node that it is about.</summary>
    public string? Node { get; init; }

    /// <summary>The date of the document that approved it.</summary>
    public DateOnly? PaperDay { get; init; }

    public string? PaperNumber { get; init; }
}

/// <summary>The tree as it was on any past day, and what happened to it since.</summary>
public sealed class TreePast(HubDatabase database) : IFeature
{
    private const int MaxSteps = 64;

    /// <summary>The way from the root to where the member belonged at that moment; empty if nowhere yet.</summary>
    public async Task<IReadOnlyList<TreeStep>> PlaceOf(
        string member,
        DateTimeOffset at,
        CancellationToken cancellation = default
    )
    {
        var node = await database.First<string>(
            $"select p.node from ({RosterAsItWas.People($"{member}", at)}) p",
            cancellation
        );
        var line = new List<TreeStep>();
        while (
            node is not null
            && line.Count < MaxSteps
            && await database.First<PastNode>(
                $"select p.* from ({TreeAsItWas.Nodes(at)}) p where p.id = {node}",
                cancellation
            )
                is { } step
        )
        {
            line.Insert(0, new TreeStep(step.Id, step.Kind, step.Name));
            node = step.Parent;
        }

        return line;
    }

    /// <summary>
    /// Who stood at that moment on the node's roster or on one below it then, ordered by member, after the one named.
    /// </summary>
    public Task<IReadOnlyList<PastMember>> MembersOn(
        string node,
        DateTimeOffset at,
        string? after = null,
        int? count = null,
        CancellationToken cancellation = default
    ) =>
        database.Query<PastMember>(
            $"""
            {TreeAsItWas.Subtree(node, at)}
            select m.id as member, m.name, p.id as node, p.name as node_name, n.path, m.assumed,
                (select coalesce(max(case when s.since <= {at} then s.since end), min(s.since), {at}) from membership s
                    where s.member = m.id and s.node = m.node) as since
            from (select r.* from ({RosterAsItWas.OnRoster(TreeAsItWas.Below, at)}) r where r.id > {after ?? ""}
                order by r.id limit {Paging.Clamp(count)}) m
            join node_then p on p.id = m.node join node n on n.id = m.node order by m.id
            """,
            cancellation
        );

    /// <summary>The days of coming to the branch and of 转正, where they were before Hub and are known.</summary>
    public Task<(DateOnly? Arrived, DateOnly? Confirmed)> DaysOf(
        string member,
        CancellationToken cancellation = default
    ) =>
        database.First<(DateOnly?, DateOnly?)>(
            $"select arrived_on, confirmed_on from member where id = {member}",
            cancellation
        );

    /// <summary>What happened to a node, newest first, including to those that were merged into it.</summary>
    public Task<IReadOnlyList<NodeChange>> Changes(
        string node,
        long? before = null,
        int? count = null,
        CancellationToken cancellation = default
    ) =>
        database.Query<NodeChange>(
            $"""
            select c.seq, c.at, c.cause, case when c.subject = {node} then 1 else 0 end as own, n.name, h.name as was,
                o.name as source,
                f.name as "from", t.name as "to", m.name as "by", n.id as node, p.day as paper_day,
                nullif(p.number, '') as paper_number
            from organisation_change c
            join node n on n.id = c.subject
            left join node o on o.id = c.source
            left join node f on f.id = c.from_node
            left join node t on t.id = c.to_node
            left join member m on m.id = c.actor
            left join node_history h on h.node = c.subject and h.version = c.version
            left join node_paper p on p.node = c.subject and p.version = c.version
            where c.kind = 'Node' and c.seq < {before ?? long.MaxValue}
                and (c.subject = {node} or (c.source = {node} and c.cause in ('merged', 'dissolved')))
            order by c.seq desc limit {Paging.Clamp(count)}
            """,
            cancellation
        );

    [method: ExplicitConstructor]
    private sealed record PastNode(string Id, string? Parent, NodeKind Kind, string Name);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class NodeActions
{
    public const string PastRoster = "node.past-roster";
}
