namespace Platform.Core;

/// <summary>
/// Rights by category, relation and membership: one pure function, asked by every command. Rights follow the formal
/// relation only (S0-05); who is refused gets the rule that refuses.
/// </summary>
public static partial class Rights
{
    public static readonly Role[] OrganisingRoles = [Role.Secretary, Role.Deputy, Role.Organisation, Role.Publicity];

    /// <summary>
    /// At home. Null: allowed. Else the rule that refuses. Source: rules §1; 流动党员 vote at the home branch.
    /// </summary>
    public static Refusal? Authorize(Category category, Relation relation, Right right) =>
        Authorize(new Belonging(category, relation), right);

    /// <summary>
    /// At home or at a membership beside it. While a transfer runs the standing is still the source's, so the vote is
    /// asked for and answered there.
    /// </summary>
    public static Refusal? Authorize(Belonging place, Right right) =>
        place.Kind switch
        {
            MembershipKind.Home => AuthorizeHome(place, right),
            MembershipKind.Seat => right is Right.Attend or Right.AskQuestions ? null : RightRefusals.Seat,
            MembershipKind.Card => IsVoting(right) && place.Category == Category.Full ? RightRefusals.Card
            : right == Right.PayDuesHere && IsPartyMember(place.Category) ? null
            : AuthorizeHome(place, right),
            _ => right == Right.Attend ? null
            : IsVoting(right) ? RightRefusals.Informal
            : right == Right.PayDuesHere ? RightRefusals.DuesAtHome
            : AuthorizeHome(place, right),
        };

    /// <summary>Whether the electorate of a poll takes them in. Null: it does. Else the rule that refuses.</summary>
    public static Refusal? Authorize(Belonging place, Electorate electorate) =>
        electorate switch
        {
            Electorate.Everyone => null,
            Electorate.Members => IsPartyMember(place.Category) ? null : RightRefusals.NotMember,
            _ => Authorize(place, Right.Vote),
        };

    /// <inheritdoc cref="Authorize(Belonging, Electorate)" />
    public static Refusal? Authorize(Category category, Relation relation, Electorate electorate) =>
        Authorize(new Belonging(category, relation), electorate);

    /// <summary>正式党员, 预备党员 and those under disciplinary probation: the Party's members.</summary>
    public static bool IsPartyMember(Category category) =>
        category is Category.Full or Category.Probationary or Category.Disciplined;

    /// <summary>入党申请人, 入党积极分子, 发展对象: on the way to membership; invited as activists are.</summary>
    public static bool IsInDevelopment(Category category) =>
        category is Category.Applicant or Category.Activist or Category.Candidate;

    /// <summary>
    /// Belongs to the node: stands on its roster or on one below it, or is a member of that very node beside the home roster.
    /// </summary>
    public static bool Belongs(Actor actor, string nodePath) =>
        (actor.Path.StartsWith(nodePath, StringComparison.Ordinal) && nodePath != OutsideTree.NoBranchPath)
        || actor.Memberships.Any(m => m.Path == nodePath);

    /// <summary>Whether this change of category amounts to an admission or a conversion.</summary>
    public static bool NeedsVote(Category from, Category to) =>
        from != to && IsPartyMember(to) && from is not (Category.Full or Category.Disciplined);

    /// <summary>Posts that organise training and services. Virtual branches and life groups have none.</summary>
    public static IEnumerable<Office> OrganisingPosts(Actor actor) =>
        actor.TrustedOffices.Where(static office =>
            OrganisingRoles.Contains(office.Role) && !OutsideTree.IsOutside(office.Path)
        );

    private static Refusal? AuthorizeHome(Belonging place, Right right)
    {
        var (category, relation) = (place.Category, place.Relation);
        return right switch
        {
            Right.AskQuestions => null,
            Right.Attend => AttendsByInvitation(category) ? RightRefusals.InvitedOnly : null,
            Right.EarnPoints => category is Category.SeatHolder or Category.Guest or Category.Instructor
                ? RightRefusals.NotMember
                : null,
            Right.Suggest => category is Category.SeatHolder or Category.Guest ? RightRefusals.NotMember : null,
            Right.RaiseMotion => category is Category.Full or Category.Probationary ? null
            : category is Category.SeatHolder or Category.Guest ? RightRefusals.NotMember
            : RightRefusals.SuggestOnly,
            Right.PayDuesHere => !IsPartyMember(category) ? RightRefusals.NotMember
            : relation is Relation.Registered or Relation.ActivityCard ? null
            : RightRefusals.RelationElsewhere,
            _ => AuthorizeVoting(place),
        };
    }

    private static bool IsVoting(Right right) =>
        right is Right.Vote or Right.Elect or Right.Stand or Right.CountForVotes;

    private static bool AttendsByInvitation(Category category) =>
        IsInDevelopment(category) || category is Category.SeatHolder or Category.Guest;

    private static Refusal? AuthorizeVoting(Belonging place) =>
        place.Category switch
        {
            Category.Full => place.Relation == Relation.Registered || place.Granted
                ? null
                : RightRefusals.RelationElsewhere,
            Category.Probationary => RightRefusals.Probationary,
            Category.Disciplined => RightRefusals.Disciplined,
            _ => RightRefusals.NotMember,
        };
}
