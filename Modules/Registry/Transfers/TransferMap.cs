namespace Modules.Registry;

/// <summary>Who acts on transfers: the secretary, a deputy, or who keeps the rosters.</summary>
internal static class TransferRights
{
    /// <summary>Whether the office is such a one; what members found themselves has no rosters of the tree.</summary>
    public static bool Holds(Office office) =>
        office.Role is Role.Secretary or Role.Deputy or Role.Organisation && !OutsideTree.IsOutside(office.Path);

    /// <summary>Whether the actor holds such an office on the very node.</summary>
    public static bool Holds(Actor actor, string? node) =>
        node is not null && actor.TrustedOffices.Any(o => o.Node == node && Holds(o));

    /// <summary>Nodes on which the actor holds such an office.</summary>
    public static string[] NodesOf(Actor actor) =>
        [.. actor.TrustedOffices.Where(Holds).Select(static o => o.Node).Distinct()];

    /// <summary>Whether the actor holds such an office on the node or on one above it.</summary>
    public static bool Covers(Actor actor, string path) =>
        actor.TrustedOffices.Any(o => Holds(o) && path.StartsWith(o.Path, StringComparison.Ordinal));

    /// <summary>
    /// Whether the actor may send a whole unit: an office on the committee that issues for it, or on a node above that.
    /// </summary>
    /// <param name="line">From the unit upward.</param>
    public static bool SendsUnits(Actor actor, IReadOnlyList<NodeRow> line) =>
        line.Skip(TransferMap.OfficeOf(line)).Any(node => Holds(actor, node.Id));

    /// <summary>
    /// Whether the actor opened this unit's case and still holds what that took. Opened from above, it is that officer's
    /// as it is the committee's; nobody else above gains by it.
    /// </summary>
    public static bool Opened(Actor actor, Transfer it, IReadOnlyList<NodeRow> line) =>
        it.OpenedBy is { } opener && opener == actor.Member && SendsUnits(actor, line);
}

/// <summary>The two lines upward, from the branch to the root, with the officers on them as they are now.</summary>
internal sealed record TransferMap(
    IReadOnlyList<NodeRow> Source,
    IReadOnlyList<NodeRow> Target,
    IReadOnlyList<Keeper> Officers
)
{
    /// <summary>
    /// Who has agreed for the member's branch. They count once, so later steps are somebody else's wherever there is
    /// one.
    /// </summary>
    public string? Agreed { get; private init; }

    /// <summary>For a whole unit: who is on its roster now, or on that of one of its groups.</summary>
    public IReadOnlyList<Standing> Unit { get; init; } = [];

    /// <summary>The 党小组 of the target in which the member takes part already. They stay in it.</summary>
    public string? OwnGroup { get; init; }

    /// <summary>What a letter calls the first of a line.</summary>
    public static string NameOf(IReadOnlyList<NodeRow> line) =>
        line is [{ Kind: NodeKind.Group } group, var branch, ..]
            ? BranchOfGroup.PlaceName(branch.Name, group.Name)
            : line[0].Name;

    /// <summary>
    /// The committee that issues and receives for a branch: the nearest above it, else what stands above it, else
    /// itself.
    /// </summary>
    public static int OfficeOf(IReadOnlyList<NodeRow> line)
    {
        for (var at = 1; at < line.Count; at++)
        {
            if (line[at].Kind == NodeKind.Committee)
            {
                return at;
            }
        }

        return Math.Min(line is [{ Kind: NodeKind.Group }, ..] ? 2 : 1, line.Count - 1);
    }

    /// <summary>
    /// Whose desk the step is on: the nearest node from there upward on which somebody other than the member may act.
    /// </summary>
    public NodeRow? DeskOf(TransferTurn turn, string? member)
    {
        var line = LineOf(turn);
        var from = turn is TransferTurn.SourceCommittee or TransferTurn.TargetCommittee ? OfficeOf(line) : 0;
        return line.Skip(from).FirstOrDefault(node => HasAnother(node.Id, member))
            ?? line.Skip(from).FirstOrDefault(node => Has(node, member))
            ?? line.ElementAtOrDefault(from);
    }

    /// <summary>The next node above on which somebody may act; null where there is none.</summary>
    public NodeRow? Above(TransferTurn turn, string node, string? member) =>
        LineOf(turn).SkipWhile(it => it.Id != node).Skip(1).FirstOrDefault(it => Has(it, member));

    /// <summary>An officer from above who stands in for the branch does not speak as the branch.</summary>
    public TransferMap AgreedBy(string? officer) =>
        Source.Take(OfficeOf(Source)).Any(node => Officers.Any(o => o.Node == node.Id && o.Member == officer))
            ? this with
            {
                Agreed = officer,
            }
            : this;

    public bool HasAnother(string? node, string? member) =>
        Officers.Any(o => o.Node == node && o.Member != member && o.Member != Agreed);

    private IReadOnlyList<NodeRow> LineOf(TransferTurn turn) =>
        turn switch
        {
            TransferTurn.SourceBranch or TransferTurn.SourceCommittee => Source,
            TransferTurn.TargetBranch or TransferTurn.TargetCommittee => Target,
            _ => [],
        };

    private bool Has(NodeRow node, string? member) => Officers.Any(o => o.Node == node.Id && o.Member != member);
}
