namespace Modules.Supervision;

/// <summary>
/// What assessments, audits, task books and goals have in common: who reads them, who hears of a change, and how long a
/// text may be.
/// </summary>
internal sealed class Oversight(HubDatabase database) : IFeature
{
    /// <summary>Whatever changes here may change a desk, so the pages listen for the desk's notice too.</summary>
    public const string Notice = NoticeKinds.Desk;

    internal static readonly string[] CommitteeRoles = [.. Rights.CommitteeRoles.Select(static it => it.ToString())];

    /// <summary>The node <c>n</c> is an organisation that is assessed and audited.</summary>
    internal static Sql IsAssessed => $"n.kind in ('Committee', 'GeneralBranch', 'Branch', 'JointBranch')";

    public static bool IsOrganisation(NodeRow node) =>
        node.Kind is NodeKind.Committee or NodeKind.GeneralBranch or NodeKind.Branch or NodeKind.JointBranch;

    /// <summary>Sits on the committee of the node or of one above it. Instructors and group leaders don't.</summary>
    public static bool Reads(Actor actor, string path) =>
        actor.Offices.Any(it =>
            Rights.CommitteeRoles.Contains(it.Role)
            && it.Path.StartsWith("/b-", StringComparison.Ordinal)
            && path.StartsWith(it.Path, StringComparison.Ordinal)
        );

    public static Refusal? AuthorizeReads(Actor actor, string path) =>
        Reads(actor, path) ? null : CommonRefusals.NotFound;

    /// <summary>The cleaned text; null where it is empty or too long.</summary>
    /// <summary>A node of the tree that has not ended.</summary>
    public Task<NodeRow?> Node(string? id) =>
        database.First<NodeRow>(
            $"""
            select id, parent, kind, name, path from node where id = {id} and dissolved_at is null
                and substr(path, 1, 3) = '/b-'
            """
        );

    /// <summary>Null for somebody who doesn't read the node's scores, to whom it is not there.</summary>
    public async Task<NodeRow?> Open(Actor actor, string id) =>
        await Node(id) is { } node && Reads(actor, node.Path) ? node : null;

    /// <summary>Tells the officers of these nodes and of the level above each, and <paramref name="others"/>.</summary>
    public static Changes Notify(string[] nodes, params IEnumerable<string> others) =>
        others
            .Distinct()
            .Aggregate(
                nodes.Distinct().Aggregate(new Changes(), static (all, node) => all.NotifyWorklist(node)),
                (all, member) => all.Push(member, Notice, nodes[0])
            );
}
