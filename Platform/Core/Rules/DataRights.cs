namespace Platform.Core;

/// <summary>
/// Who may import, export and correct data about others, and who reads the audit. Asked by every such command.
/// </summary>
public static class DataRights
{
    private static readonly Role[] Keepers = [Role.Secretary, Role.Deputy, Role.Organisation];
    private static readonly Role[] RollKeepers = [.. Keepers, Role.Clerk];
    private static readonly Role[] Auditors = [Role.Secretary, Role.Discipline, Role.DisciplineSecretary];

    /// <summary>Keeps the rolls of a node and below: reads, imports and exports them. A 党务干事 does too.</summary>
    public static Refusal? AuthorizeRolls(Actor actor, string nodePath) =>
        Holds(actor, nodePath, RollKeepers) ? null : RightRefusals.DataRolls;

    /// <summary>Sees registration numbers of others: who answers for the rolls.</summary>
    public static Refusal? AuthorizeNumbers(Actor actor, string nodePath) =>
        Holds(actor, nodePath, Role.Secretary, Role.Organisation) ? null : RightRefusals.DataNumbers;

    /// <summary>Reads the audit of a node and below.</summary>
    public static Refusal? AuthorizeAudit(Actor actor, string nodePath) =>
        Holds(actor, nodePath, Auditors) ? null : RightRefusals.DataAudit;

    /// <summary>
    /// Decides a correction of a member of the node; never one's own. What a vote hangs on (category, relation) is for
    /// an office above the member's own organisation, except at the root, above which there is none.
    /// </summary>
    public static Refusal? AuthorizeCorrection(
        Actor actor,
        string member,
        NodeKind kind,
        string nodePath,
        bool standing
    )
    {
        if (Approval.Bars(actor, member))
        {
            return RightRefusals.CorrectionOwn;
        }

        return !Holds(actor, nodePath, Keepers) ? RightRefusals.DataRolls
            : standing ? AuthorizeStanding(actor, kind, nodePath)
            : null;
    }

    /// <summary>
    /// Decides what a vote hangs on, for people of the node: who is registered there, and as what. An office above the branch
    /// does, also for a group of the branch; the root's own officers where there is none above.
    /// </summary>
    public static Refusal? AuthorizeStanding(Actor actor, NodeKind kind, string nodePath) =>
        AuthorizeAboveBranch(actor, kind, nodePath, Keepers);

    /// <summary>Enters somebody new who will vote: as <see cref="AuthorizeStanding"/>, and a 党务干事 in the same place too.</summary>
    public static Refusal? AuthorizeEnrol(Actor actor, NodeKind kind, string nodePath) =>
        AuthorizeAboveBranch(actor, kind, nodePath, RollKeepers);

    private static Refusal? AuthorizeAboveBranch(Actor actor, NodeKind kind, string nodePath, Role[] roles)
    {
        var branchPath = kind == NodeKind.Group ? NodePaths.Above(nodePath) ?? nodePath : nodePath;
        var isRoot = branchPath.AsSpan().Count('/') == 2;
        return actor.TrustedOffices.Any(office =>
            roles.Contains(office.Role)
            && (isRoot || office.Path != branchPath)
            && branchPath.StartsWith(office.Path, StringComparison.Ordinal)
        )
            ? null
            : RightRefusals.CorrectionAbove;
    }

    /// <summary>
    /// Decides whether people vote whose relation is elsewhere: an office above the node and above the branch. A branch
    /// founds its groups and brings in their guests itself, and would else give them votes too.
    /// </summary>
    public static Refusal? AuthorizeVotes(Actor actor, NodeKind kind, string nodePath) =>
        Rights.AuthorizeSuperior(actor, nodePath)
        ?? (AuthorizeStanding(actor, kind, nodePath) is null ? null : RightRefusals.SuperiorOnly);

    /// <summary>Paths of the nodes whose rolls the actor keeps.</summary>
    public static IReadOnlyList<string> Rolls(Actor actor) => PathsOf(actor, RollKeepers);

    /// <summary>Paths of the nodes whose people's files the actor keeps, with what is private in them.</summary>
    public static IReadOnlyList<string> Files(Actor actor) => PathsOf(actor, Keepers);

    /// <summary>Paths of the nodes whose audit the actor reads.</summary>
    public static IReadOnlyList<string> Audits(Actor actor) => PathsOf(actor, Auditors);

    // Whoever leads what members founded themselves keeps nobody's data: those people's files are their branches'.
    private static bool Holds(Actor actor, string nodePath, params ReadOnlySpan<Role> roles)
    {
        foreach (var office in actor.TrustedOffices)
        {
            if (
                roles.Contains(office.Role)
                && !OutsideTree.IsOutside(office.Path)
                && nodePath.StartsWith(office.Path, StringComparison.Ordinal)
            )
            {
                return true;
            }
        }

        return false;
    }

    private static List<string> PathsOf(Actor actor, params Role[] roles) =>
        [
            .. actor
                .TrustedOffices.Where(office => roles.Contains(office.Role) && !OutsideTree.IsOutside(office.Path))
                .Select(static office => office.Path)
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
}
