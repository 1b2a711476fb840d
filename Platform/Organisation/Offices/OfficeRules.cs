namespace Platform.Organisation;

/// <summary>Who may hold which post, and who gives it: pure.</summary>
public static class OfficeRules
{
    /// <summary>Null: the appointment is in order.</summary>
    public static Refusal? Validate(
        Actor actor,
        Appoint request,
        NodeRow? node,
        Actor? holder,
        IReadOnlyList<OfficeLine> running
    )
    {
        if (request.Role is not { } role || string.IsNullOrEmpty(request.Member))
        {
            return CommonRefusals.Invalid;
        }

        if (
            node is null
            || (Rights.AuthorizeAppoint(actor, role, node.Kind, node.Path) is not null && !IsThere(actor, node))
        )
        {
            return CommonRefusals.NotFound;
        }

        return Rights.AuthorizeAppoint(actor, role, node.Kind, node.Path)
            ?? (
                !Has(node.Kind, role) ? OfficeRefusals.Role
                : request.Years is < OfficeService.MinYears or > OfficeService.MaxYears ? OfficeRefusals.Term
                : holder is null ? CommonRefusals.NotFound
                : Approval.Bars(actor, holder.Member) ? OfficeRefusals.Self
                : AuthorizeHolder(
                    actor,
                    role,
                    node.Kind,
                    node.Path,
                    holder.Category,
                    holder.Relation,
                    holder.Path.StartsWith(Reach(actor, node.Path), StringComparison.Ordinal)
                )
                    ?? (
                        running.Any(o => o.Role == role && o.Member == holder.Member) ? OfficeRefusals.Held
                        : ValidateSeat(request, running) is { } taken ? taken
                        : Texts.Read(() => request.Reason, required: Rights.IsElected(role, node.Kind)) is null
                            ? OfficeRefusals.Elected
                        : null
                    )
            );
    }

    /// <summary>
    /// Null: the officer may give this post of a node to somebody new in this standing, whose roster is the node's or
    /// one below it.
    /// </summary>
    public static Refusal? AuthorizePost(
        Actor actor,
        Role role,
        NodeKind kind,
        string nodePath,
        Category category,
        Relation relation
    ) =>
        Rights.AuthorizeAppoint(actor, role, kind, nodePath)
        ?? (
            Has(kind, role)
                ? AuthorizeHolder(actor, role, kind, nodePath, category, relation, isInReach: true)
                : OfficeRefusals.Role
        );

    /// <summary>Null: the post may be ended by this person, its holder or who may appoint to it.</summary>
    /// <param name="running">The post, if it runs.</param>
    public static Refusal? ValidateEnd(Actor actor, EndOffice request, NodeRow? node, OfficeLine? running)
    {
        if (request.Role is not { } role || string.IsNullOrEmpty(request.Member))
        {
            return CommonRefusals.Invalid;
        }

        var own = actor.Member == request.Member;
        return node is null ? CommonRefusals.NotFound
            : !own && Rights.AuthorizeAppoint(actor, role, node.Kind, node.Path) is { } notYours
                ? IsThere(actor, node) ? notYours
                    : CommonRefusals.NotFound
            : running is null
                ? own && !Rights.Belongs(actor, node.Path) ? CommonRefusals.NotFound
                    : OfficeRefusals.Ended
            : Texts.Read(() => request.Reason, required: !own) is null ? OfficeRefusals.Reason
            : null;
    }

    /// <summary>
    /// The path of the subtree from which the officer fills the node's posts: their own, if they stand above the node.
    /// </summary>
    public static string Reach(Actor actor, string nodePath) =>
        DataRights
            .Files(actor)
            .Where(path => nodePath.StartsWith(path, StringComparison.Ordinal))
            .MinBy(static path => path.Length)
        ?? nodePath;

    /// <summary>Null: a term that began on that day is running today.</summary>
    public static Refusal? ValidateStart(DateOnly beganOn, int years, DateOnly today) =>
        beganOn > today ? OfficeRefusals.StartAhead
        : beganOn.AddYears(years) <= today ? OfficeRefusals.StartOver
        : null;

    // Whoever replaces a secretary names them, so that a stale page cannot dismiss their successor.
    private static Refusal? ValidateSeat(Appoint request, IReadOnlyList<OfficeLine> running)
    {
        var holder = running.FirstOrDefault(o => o.Role == Role.Secretary && request.Role == Role.Secretary)?.Member;
        return holder == request.Replaces ? null
            : request.Replaces is null ? OfficeRefusals.Secretary
            : OfficeRefusals.Replaced;
    }

    // To a stranger the node is not there.
    internal static bool IsThere(Actor actor, NodeRow node) =>
        Rights.Belongs(actor, node.Path) || Rights.IsOfficerOf(actor, node.Path);

    // Committee posts take the right to stand for election, which hangs on the formal relation; posts of work do not. But
    // a branch brings in guests itself: if it gave them posts too, one officer could be two wherever two have to agree.
    internal static Refusal? AuthorizeHolder(
        Actor actor,
        Role role,
        NodeKind kind,
        string nodePath,
        Category category,
        Relation relation,
        bool isInReach
    ) =>
        role == Role.Instructor && !Rights.IsPartyMember(category) ? RightRefusals.NotMember
        : role == Role.Finance && !Rights.IsPartyMember(category) ? OfficeRefusals.Finance
        : role != Role.Instructor && !isInReach ? OfficeRefusals.Place
        : Rights.IsPostOfWork(role)
            ? relation == Relation.Registered ? null
                : DataRights.AuthorizeStanding(actor, kind, nodePath) is null ? null
                : OfficeRefusals.Confirmed
        : Rights.Authorize(category, relation, Right.Stand);

    public static bool Has(NodeKind kind, Role role) =>
        Enum.IsDefined(role)
        && kind switch
        {
            NodeKind.Group => role is Role.GroupLeader or Role.Deputy or Role.Instructor,
            NodeKind.Virtual or NodeKind.LifeGroup => false,
            NodeKind.Committee => role != Role.GroupLeader,
            _ => role is not (Role.GroupLeader or Role.DisciplineSecretary),
        };
}
