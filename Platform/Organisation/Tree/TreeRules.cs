namespace Platform.Organisation;

/// <summary>What the tree allows: who may change it, what stands below what, how deep. Pure.</summary>
public static class TreeRules
{
    /// <summary>Levels from the root down, the root and the node itself included.</summary>
    public const int MaxDepth = RosterPath.MaxDepth;

    /// <summary>Secretary, deputy and organisation officer shape the tree below their node.</summary>
    public static bool Shapes(Role role) => role is Role.Secretary or Role.Deputy or Role.Organisation;

    /// <summary>
    /// Whether the officer shapes what stands below <paramref name="path"/>: an office there or above.
    /// </summary>
    public static Refusal? AuthorizeBelow(Actor actor, string path) =>
        actor.Offices.Any(o => Shapes(o.Role) && path.StartsWith(o.Path, StringComparison.Ordinal))
            ? null
            : TreeRefusals.Officer;

    /// <summary>
    /// Whether the officer may change the node itself: that is for the node above; a root has none, so its own officers
    /// may.
    /// </summary>
    public static Refusal? AuthorizeNode(Actor actor, string path) =>
        AuthorizeBelow(actor, NodePaths.Above(path) ?? path);

    public static int Depth(string path) => path.AsSpan().Count('/') - 1;

    public static bool IsWithin(string path, string above) => path.StartsWith(above, StringComparison.Ordinal);

    /// <summary>
    /// Kinds that an officer founds; virtual branches and life groups are founded by their members, outside the tree.
    /// </summary>
    public static bool InTree(NodeKind kind) =>
        Enum.IsDefined(kind) && kind is not (NodeKind.Virtual or NodeKind.LifeGroup);

    /// <summary>
    /// Kinds that a member may have the formal relation in; alliances, clusters and grids join organisations, not
    /// people.
    /// </summary>
    public static bool HoldsMembers(NodeKind kind) =>
        kind
            is NodeKind.Committee
                or NodeKind.GeneralBranch
                or NodeKind.Branch
                or NodeKind.JointBranch
                or NodeKind.Group;

    /// <summary>
    /// Whether a node may hang on a sector's line below this one: committees, alliances, clusters and grids gather
    /// others.
    /// </summary>
    public static bool LeadsSector(NodeKind kind) =>
        kind is NodeKind.Committee or NodeKind.Alliance or NodeKind.Cluster or NodeKind.Grid;

    /// <summary>Whether a node may take over everything of another one.</summary>
    internal static bool Takes(NodeKind into, NodeKind from, TreeReach reach) =>
        (reach.Own == 0 || HoldsMembers(into))
        && (reach.SectorChildren == 0 || LeadsSector(into))
        && (into != NodeKind.Group || from == NodeKind.Group);

    /// <summary>
    /// Whether the officer may put a node of that kind on the line of this sector. Both sides have to be theirs.
    /// </summary>
    internal static Refusal? AuthorizeSector(Actor actor, NodeKind kind, TreeNode? sector) =>
        sector is null ? CommonRefusals.NotFound
        : kind == NodeKind.Group || !LeadsSector(sector.Kind) ? TreeRefusals.Sector
        : AuthorizeBelow(actor, sector.Path);

    /// <summary>A name as stored; empty where it is none.</summary>
    public static string Name(string? typed)
    {
        var name = PlainText.Clean(typed);
        return PlainText.CodePoints(name) is 0 or > RosterPath.MaxName || name.AsSpan().ContainsAny('/', '>', '→')
            ? ""
            : name;
    }

    /// <summary>Whether relations are held by nodes of this kind.</summary>
    public static bool TakesMembers(NodeKind kind) => kind is NodeKind.Branch or NodeKind.JointBranch or NodeKind.Group;
}
