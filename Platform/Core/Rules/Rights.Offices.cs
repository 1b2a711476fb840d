namespace Platform.Core;

/// <summary>
/// What follows from an office. It reaches its node and everything below; what is refused looks like what is not there
/// only where that is said.
/// </summary>
public static partial class Rights
{
    /// <summary>The 运营官, 财务官, 宣传官 and 党务干事 are not officers: each post opens its own work, and nothing else.</summary>
    public static bool IsOfficer(Role role) =>
        role is not (Role.Operations or Role.Finance or Role.Publicist or Role.Clerk);

    /// <summary>The posts that receive appeals and confidential reports.</summary>
    public static bool Inspects(Role role) => role is Role.Discipline or Role.DisciplineSecretary;

    /// <summary>For what a 党务干事 may prepare but not decide.</summary>
    public static Actor WithoutClerk(Actor actor) =>
        actor with
        {
            Offices = [.. actor.Offices.Where(static o => o.Role != Role.Clerk)],
        };

    /// <summary>Is an officer of the node or of one above it.</summary>
    public static bool IsOfficerOf(Actor actor, string nodePath) =>
        actor.Offices.Any(o => IsOfficer(o.Role) && nodePath.StartsWith(o.Path, StringComparison.Ordinal));

    /// <summary>
    /// Whether an officer moderates on a node: secretary, deputy, organisation, publicity; a group leader on the group.
    /// </summary>
    public static Refusal? AuthorizeOfficer(Actor actor, string nodePath) =>
        actor.Offices.Any(o => Moderates(o.Role) && nodePath.StartsWith(o.Path, StringComparison.Ordinal))
            ? null
            : RightRefusals.OfficerOnly;

    /// <summary>
    /// Calls gatherings for the node by virtue of a post: an officer who moderates there, the 运营官 or the 党务干事.
    /// </summary>
    public static bool Convenes(Actor actor, string nodePath) =>
        actor.Offices.Any(o =>
            (Moderates(o.Role) || o.Role is Role.Operations or Role.Clerk)
            && nodePath.StartsWith(o.Path, StringComparison.Ordinal)
        );

    /// <summary>
    /// Whether somebody may call a gathering for a node. Anyone who <see cref="Convenes"/> there may. In a virtual branch or life
    /// group, so may any member if its policy allows it. The current texts must be signed first, and a suspended branch cannot meet.
    /// </summary>
    public static Refusal? AuthorizeSummon(Actor actor, string nodePath)
    {
        var own = actor.Memberships.FirstOrDefault(m => m.Path == nodePath);
        var terms = own?.Terms ?? MembershipTerms.None;
        return terms.HasFlag(MembershipTerms.Suspended) ? RightRefusals.VirtualSuspended
            : terms.HasFlag(MembershipTerms.MustSign) ? RightRefusals.VirtualSign
            : terms.HasFlag(MembershipTerms.MaySummon) ? null
            : Convenes(actor, nodePath) ? null
            : own is { Kind: MembershipKind.Virtual or MembershipKind.Life } ? RightRefusals.VirtualSummon
            : RightRefusals.OfficerOnly;
    }

    public static readonly Role[] CommitteeRoles =
    [
        Role.Secretary,
        Role.Deputy,
        Role.Organisation,
        Role.Publicity,
        Role.Discipline,
        Role.DisciplineSecretary,
        Role.CommitteeMember,
    ];

    public static bool IsSecretary(Actor actor, string node) =>
        actor.Offices.Any(o => o.Node == node && o.Role == Role.Secretary);

    /// <summary>
    /// Calls and chairs the node's meetings that vote. A post above the node doesn't give this right.
    /// </summary>
    public static bool Chairs(Actor actor, string nodePath) =>
        !OutsideTree.IsOutside(nodePath)
        && actor.Offices.Any(o => o.Path == nodePath && (o.Role == Role.Secretary || o.StandsIn));

    public static bool LeadsCentreOf(Actor actor, string gridPath) => actor.Offices.Any(o => o.CentreOf == gridPath);

    /// <summary>
    /// Null: nothing stands between the member and a session of the node. Else the text to sign first.
    /// </summary>
    public static Refusal? AuthorizeSigned(Actor actor, string nodePath) =>
        actor.Memberships.Any(m => m.Path == nodePath && m.Terms.HasFlag(MembershipTerms.MustSign))
            ? RightRefusals.VirtualSign
            : null;

    /// <summary>
    /// Whether an officer may see how the hub itself runs: one who moderates at the root of the tree.
    /// </summary>
    public static Refusal? AuthorizeOperator(Actor actor) =>
        actor.Offices.Any(static o => Moderates(o.Role) && IsRoot(o.Path)) ? null : RightRefusals.OperatorOnly;

    /// <summary>Whether an officer keeps the files of the root, and so records what is decided above Hub.</summary>
    public static bool KeepsRoot(Actor actor) =>
        actor.TrustedOffices.Any(static o => KeepsFiles(o.Role) && IsRoot(o.Path));

    /// <summary>Whether an officer sets policies that hold for the whole organisation: the root's secretary.</summary>
    public static Refusal? AuthorizePolicy(Actor actor) =>
        actor.Offices.Any(static o => o.Role == Role.Secretary && IsRoot(o.Path)) ? null : RightRefusals.PolicyOnly;

    /// <summary>
    /// Whether an officer answers the consultations of a node: its committee alone. An office above it opens nothing,
    /// and the refusal says that there is nothing. What members founded themselves has no desk.
    /// </summary>
    public static Refusal? AuthorizeDesk(Actor actor, string node) =>
        actor.TrustedOffices.Any(o => o.Node == node && DeskRoles.Contains(o.Role) && !OutsideTree.IsOutside(o.Path))
            ? null
            : CommonRefusals.NotFound;

    /// <summary>
    /// Whether an officer of a desk may hand over what another has in hand: its secretary and deputy.
    /// </summary>
    public static bool LeadsDesk(Actor actor, string node) =>
        actor.TrustedOffices.Any(o => o.Node == node && o.Role is Role.Secretary or Role.Deputy);

    /// <summary>
    /// Whether an officer keeps the files of the people of a node (development, declarations, named lists): secretary,
    /// deputy or organisation officer of the node or of one above it.
    /// </summary>
    public static Refusal? AuthorizePersonnel(Actor actor, string nodePath) =>
        actor.TrustedOffices.Any(o =>
            KeepsFiles(o.Role)
            && !OutsideTree.IsOutside(o.Path)
            && nodePath.StartsWith(o.Path, StringComparison.Ordinal)
        )
            ? null
            : RightRefusals.PersonnelOnly;

    /// <summary>
    /// Whether an officer decides about a node from above: secretary, deputy or organisation officer of a node above
    /// it. Nobody stands above the root of the tree.
    /// </summary>
    public static Refusal? AuthorizeSuperior(Actor actor, string nodePath) =>
        actor.TrustedOffices.Any(o =>
            KeepsFiles(o.Role)
            && o.Path.Length < nodePath.Length
            && nodePath.StartsWith(o.Path, StringComparison.Ordinal)
        )
            ? null
            : RightRefusals.SuperiorOnly;

    /// <summary>
    /// Whether an officer may appoint to and dismiss from a post of a node: the organisation above it, and for posts
    /// that are not elected the node itself. The root records the appointments made above it.
    /// </summary>
    public static Refusal? AuthorizeAppoint(Actor actor, Role role, NodeKind kind, string nodePath) =>
        !IsElected(role, kind) || IsRoot(nodePath)
            ? AuthorizePersonnel(actor, nodePath)
            : AuthorizeSuperior(actor, nodePath);

    /// <summary>
    /// Every post is, except instructors, clerks, those who lead a group, and finance officers above the branches.
    /// </summary>
    public static bool IsElected(Role role, NodeKind kind) =>
        role == Role.Finance
            ? kind is NodeKind.Branch or NodeKind.JointBranch
            : role is not (Role.Instructor or Role.GroupLeader or Role.Clerk);

    /// <summary>Assigned as instructor to the node or to one above it: attends and suggests there.</summary>
    public static bool Instructs(Actor actor, string nodePath) =>
        actor.Offices.Any(o => o.Role == Role.Instructor && nodePath.StartsWith(o.Path, StringComparison.Ordinal));

    /// <summary>Posts of work: no committee seat, so the right to stand for election is not needed.</summary>
    public static bool IsPostOfWork(Role role) => !IsOfficer(role) || role is Role.GroupLeader or Role.Instructor;

    /// <summary>
    /// The committee, in the order in which a member would turn to them; finance and operations are posts of staff.
    /// </summary>
    public static readonly Role[] DeskRoles =
    [
        Role.Secretary,
        Role.Deputy,
        Role.Organisation,
        Role.Publicity,
        Role.Discipline,
        Role.DisciplineSecretary,
        Role.CommitteeMember,
        Role.GroupLeader,
    ];

    // A path such as /b-1/ has one step. What members found themselves (v-…, l-…) stands outside the tree and governs nothing.
    public static bool IsRoot(string path) =>
        path.StartsWith("/b-", StringComparison.Ordinal) && path.AsSpan().Count('/') == 2;

    private static bool KeepsFiles(Role role) => role is Role.Secretary or Role.Deputy or Role.Organisation;

    /// <summary>Roles that moderate (<see cref="AuthorizeOfficer"/>).</summary>
    public static readonly Role[] ModeratorRoles =
    [
        Role.Secretary,
        Role.Deputy,
        Role.Organisation,
        Role.Publicity,
        Role.GroupLeader,
    ];

    private static bool Moderates(Role role) => ModeratorRoles.Contains(role);
}
