using Platform.Organisation;

namespace Grains.VirtualBranches;

/// <summary>
/// The business rules of a virtual branch or life group (an interest group), which members set up on their own outside
/// the formal organisation tree. For each command of <see cref="VirtualBranchGrain"/> it returns the
/// <see cref="Changes"/> to commit, to which a refusal converts implicitly. It does no I/O, so the same arguments
/// always give the same result. This part has membership and supervision.
/// </summary>
/// <param name="status">The actor's relation to the branch, unless a method says that it is another member's.</param>
/// <param name="texts">The current versions of the rules and the pledge that members sign.</param>
internal sealed partial class VirtualRules(
    VirtualBranchRow row,
    IReadOnlySet<string> applicants,
    VirtualMemberStatus status,
    IReadOnlyList<SignedText> texts,
    VirtualBranchOptions options,
    DateTimeOffset now
)
{
    // Save(row, row) changes nothing but the version, so that a command which raced with another one fails.
    public Changes Decide(Actor actor, VirtualCommand command) =>
        command switch
        {
            JoinVirtual join => Join(actor, join),
            TakeBackRequest => !applicants.Contains(actor.Member)
                ? VirtualRefusals.Request
                : NewChanges(actor, "taken-back", VirtualActions.TakeBack)
                    .Save(row, row)
                    .DropRequest(row.Node, actor.Member),
            AnswerRequest answer => AnswerApplication(actor, answer),
            LeaveVirtual => Leave(actor),
            SignTexts sign => Sign(actor, sign),
            ChangeVirtual change => Change(actor, change),
            OfferPost offer => Offer(actor, offer.Member),
            AcceptPost accept => Accept(actor, accept.Pledge),
            StandForPost stand => StandAsCandidate(actor, stand.Pledge),
            MoveCounty move => Move(actor, move),
            SuperviseVirtual supervise => Supervise(actor, supervise),
            _ => CommonRefusals.Invalid,
        };

    private Changes Join(Actor actor, JoinVirtual join)
    {
        if (status.Member || (applicants.Contains(actor.Member) && !row.OpenJoining))
        {
            return new Changes().Answer(status.Member ? "joined" : "requested");
        }

        var refusal = AuthorizeBelonging(row.Kind, actor, options)
            ?? (
                row.State == VirtualState.Suspended ? RightRefusals.VirtualSuspended
                : row.Kind == NodeKind.Virtual && !IsCurrentVersion(SignedText.Rules, join.Rules)
                    ? VirtualRefusals.Texts
                : status.Memberships >= options.Most ? VirtualRefusals.TooMany
                : null
            );
        if (refusal is not null)
        {
            return refusal;
        }

        var changes = row.OpenJoining
            ? AddMember(NewChanges(actor, "joined", VirtualActions.Join), actor.Member, bySecretary: IsLeader(actor))
            : NewChanges(actor, "requested", VirtualActions.Ask)
                .Save(row, row)
                .Request(row.Node, actor.Member, now)
                .Then(
                    new FlowNotice(Flow.VirtualJoin, FlowEvent.Asked, row.Name, Page).Send(
                        [row.Secretary],
                        actor.Member,
                        now
                    )
                );
        return changes.Sign(row, actor.Member, SignedText.Rules, join.Rules, now);
    }

    // In this method, status describes the applicant and not the actor.
    private Changes AnswerApplication(Actor actor, AnswerRequest answer)
    {
        var member = answer.Member ?? "";
        var notice = new FlowNotice(Flow.VirtualJoin, answer.Agree, row.Name, Page).Send([member], actor.Member, now);
        return !IsLeader(actor) ? VirtualRefusals.LeaderOnly
            : !applicants.Contains(member) ? VirtualRefusals.Request
            : !answer.Agree
                ? NewChanges(actor, "refused", VirtualActions.Refuse, detail: member, others: [member])
                    .Save(row, WithSecretaryActive(row))
                    .DropRequest(row.Node, member)
                    .Then(notice)
            : row.State == VirtualState.Suspended ? RightRefusals.VirtualSuspended
            : status.Memberships >= options.Most ? VirtualRefusals.TooMany
            : AddMember(
                    NewChanges(actor, "agreed", VirtualActions.Agree, member, others: [member]),
                    member,
                    bySecretary: true
                )
                .Then(notice);
    }

    private string Page => $"/groups/{row.Node}";

    private Changes Leave(Actor actor)
    {
        var member = actor.Member;
        if (!status.Member)
        {
            return new Changes().Answer("left");
        }

        var after = row with { Members = row.Members - 1, Heir = row.Heir == member ? null : row.Heir };
        if (after.Members == 0)
        {
            return NewChanges(actor, "closed", VirtualActions.Close)
                .Leave(row.Node, member, now)
                .End(row, after with { State = VirtualState.Closed }, now);
        }

        var left = NewChanges(actor, "left", VirtualActions.Leave).Leave(row.Node, member, now);
        if (row.Secretary == member)
        {
            var vacant = after with { Secretary = null, Heir = null };
            return row.Election is null ? OpenElection(left, vacant, "vacant") : left.Save(row, vacant);
        }

        // During an election, have the job check at once whether all remaining electors have voted.
        return left.Save(row, after with { DueAt = row.Election is not null ? now : row.DueAt });
    }

    private Changes Sign(Actor actor, SignTexts sign) =>
        !status.Member ? VirtualRefusals.NotMember
        : (sign.Rules == 0 && sign.Pledge == 0)
        || (sign.Rules != 0 && !IsCurrentVersion(SignedText.Rules, sign.Rules))
        || (sign.Pledge != 0 && !IsCurrentVersion(SignedText.Pledge, sign.Pledge))
            ? VirtualRefusals.Texts
        : NewChanges(actor, "signed", VirtualActions.Sign, $"rules {sign.Rules}, pledge {sign.Pledge}")
            .Sign(row, actor.Member, SignedText.Rules, sign.Rules, now)
            .Sign(row, actor.Member, SignedText.Pledge, sign.Pledge, now);

    private Changes Change(Actor actor, ChangeVirtual request)
    {
        var stored = request with
        {
            Name = row.Name,
            Topic = row.Topic,
            About = row.About,
            OpenJoining = row.OpenJoining,
            MemberSummons = row.MemberSummons,
        };
        // request.Was has the values that the editor saw. A field that somebody else has changed too is a clash.
        var clash = Edits.Merge(request, stored, out var change);
        var (name, topic, about) = CleanTexts(change.Name, change.Topic, change.About);
        return !IsLeader(actor) ? VirtualRefusals.LeaderOnly
            : (clash ?? ValidateTexts(name, topic, about)) is { } refusal ? refusal
            : NewChanges(actor, "changed", VirtualActions.Change)
                .Save(
                    row,
                    WithSecretaryActive(row) with
                    {
                        Name = name,
                        Topic = topic,
                        About = about,
                        OpenJoining = change.OpenJoining,
                        MemberSummons = change.MemberSummons,
                    }
                );
    }

    /// <summary>
    /// Moves it to another supervising committee (county). Without one, the root supervises it, which the audit calls
    /// "queue".
    /// </summary>
    private Changes Move(Actor actor, MoveCounty move)
    {
        // Null means too long, or missing although required. The secretary need not give a reason.
        var reason = Texts.Read(() => move.Reason, required: !IsLeader(actor));
        return !row.IsSupervisedBy(actor) && !(IsLeader(actor) && row.Kind == NodeKind.Virtual)
                ? VirtualRefusals.LeaderOnly
            : reason is null ? VirtualRefusals.Reason
            : move.County == row.County ? new Changes().Answer("moved")
            : NewChanges(
                    actor,
                    "moved",
                    VirtualActions.MoveCounty,
                    $"{row.County ?? "queue"} > {move.County ?? "queue"}"
                )
                .Save(row, row with { County = move.County })
                .Must(
                    $"""
                    insert into county_move (node, version, at, from_county, to_county, moved_by, reason)
                    values ({row.Node}, {row.Version + 1}, {now}, {row.County}, {move.County}, {actor.Member}, {reason})
                    """
                );
    }

    private Changes Supervise(Actor actor, SuperviseVirtual supervise)
    {
        var reason = Texts.Required(() => supervise.Reason);
        if (!row.IsSupervisedBy(actor) || reason is null)
        {
            return row.IsSupervisedBy(actor) ? VirtualRefusals.Reason : VirtualRefusals.LeaderOnly;
        }

        var after = row with { State = supervise.To, Reason = supervise.To == VirtualState.Active ? null : reason };
        return (supervise.To, row.State == supervise.To) switch
        {
            (VirtualState.Active, true) => new Changes().Answer("resumed"),
            (VirtualState.Suspended, true) => new Changes().Answer("suspended"),
            (VirtualState.Active, _) => NewChanges(actor, "resumed", VirtualActions.Resumed).Save(row, after),
            (VirtualState.Suspended, _) => NewChanges(actor, "suspended", VirtualActions.Suspended).Save(row, after),
            (VirtualState.Dissolved, _) => NewChanges(actor, "dissolved", VirtualActions.Dissolved)
                .End(row, after with { Members = 0 }, now),
            _ => CommonRefusals.Invalid,
        };
    }

    /// <summary>
    /// Returns a refusal unless the actor may be a member of this kind of organisation. With <c>OnlyMobile</c>, a
    /// virtual branch takes only mobile members, who are registered elsewhere than where they take part.
    /// </summary>
    public static Refusal? AuthorizeBelonging(NodeKind kind, Actor actor, VirtualBranchOptions options) =>
        kind == NodeKind.LifeGroup && (Rights.IsInDevelopment(actor.Category) || actor.Category == Category.SeatHolder)
            ? null
        : !Rights.IsPartyMember(actor.Category) ? RightRefusals.NotMember
        : kind == NodeKind.Virtual && options.OnlyMobile && actor.Relation == Relation.Registered
            ? VirtualRefusals.Mobile
        : null;

    /// <summary>
    /// Returns a refusal unless the actor may lead. A secretary must be eligible for election, that is, a full Party
    /// member, wherever they are registered. Any member may lead a life group.
    /// </summary>
    public static Refusal? AuthorizeLeader(NodeKind kind, Actor actor) =>
        kind == NodeKind.Virtual && actor.Category != Category.Full ? VirtualRefusals.Leader : null;

    public static (string Name, string Topic, string About) CleanTexts(string? name, string? topic, string? about) =>
        (PlainText.Clean(name), PlainText.Clean(topic), PlainText.Clean(about, lines: true));

    public static Refusal? ValidateTexts(string name, string topic, string about) =>
        PlainText.CodePoints(name) is 0 or > VirtualBranchLimits.NameCodePoints ? VirtualRefusals.Name
        : PlainText.CodePoints(topic) is 0 or > VirtualBranchLimits.TopicCodePoints ? VirtualRefusals.Topic
        : PlainText.CodePoints(about) > VirtualBranchLimits.AboutCodePoints ? VirtualRefusals.About
        : null;

    private Changes AddMember(Changes changes, string member, bool bySecretary)
    {
        var after = row with { Members = row.Members + 1 };
        return changes
            .Save(row, bySecretary ? WithSecretaryActive(after) : after)
            .Join(row.Node, row.Kind, member, now, options.Most);
    }

    /// <summary>
    /// Starts the changes of an accepted command: its result, its audit entry, and notices to the actor, the secretary
    /// and <paramref name="others"/>.
    /// </summary>
    private Changes NewChanges(
        Actor? actor,
        string result,
        string action,
        string detail = "",
        params IEnumerable<string?> others
    ) => AddNotices(new Changes().Answer(result).Audit(action, row.Node, detail), others.Append(actor?.Member));

    private Changes AddNotices(Changes changes, IEnumerable<string?> members)
    {
        changes.NotifyPage(row.Node, VirtualService.NoticeKind, row.Node);
        foreach (var member in members.Append(row.Secretary).OfType<string>().Distinct())
        {
            changes.Push(member, VirtualService.NoticeKind, row.Node);
        }

        return changes;
    }

    /// <summary>Records that the secretary is active now, which postpones an election for inactivity.</summary>
    private VirtualBranchRow WithSecretaryActive(VirtualBranchRow after) =>
        after with
        {
            SeenAt = now,
            DueAt = after.Election?.ClosesAt ?? now + options.SilentAfter,
        };

    private bool IsLeader(Actor actor) => row.Secretary == actor.Member;

    private bool IsCurrentVersion(string document, long version) =>
        texts.Any(t => t.Document == document && t.Version == version);
}

/// <summary>The audit actions of virtual branches and life groups. The names are stored, so never change one.</summary>
public static class VirtualActions
{
    public const string Agree = "virtual.agree";
    public const string Ask = "virtual.ask";
    public const string Change = "virtual.change";
    public const string Close = "virtual.close";
    public const string Closed = "virtual.closed";
    public const string Dissolved = "virtual.dissolved";
    public const string Elected = "virtual.elected";
    public const string Election = "virtual.election";
    public const string Found = "virtual.found";
    public const string HandOver = "virtual.hand-over";
    public const string Join = "virtual.join";
    public const string Leave = "virtual.leave";
    public const string Members = "virtual.members";
    public const string MoveCounty = "virtual.move-county";
    public const string Offer = "virtual.offer";
    public const string Publish = "virtual.publish";
    public const string Refuse = "virtual.refuse";
    public const string Requests = "virtual.requests";
    public const string Resumed = "virtual.resumed";
    public const string Sign = "virtual.sign";
    public const string Stand = "virtual.stand";
    public const string Suspended = "virtual.suspended";
    public const string TakeBack = "virtual.take-back";

    /// <summary>Occurs only in old audit entries, because ballots are not audited.</summary>
    public const string Vote = "virtual.vote";
}
