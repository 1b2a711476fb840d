namespace Platform.Organisation;

/// <summary>
/// The record of an officer's decision, which is committed with it. It brings the notice, the part of the member's own
/// data, the line of the page's history and, unless the command names its own, the audit entry.
/// </summary>
public sealed record DecisionRecord
{
    public const int MaxReasonLength = 500;

    private readonly AmendmentKind? _kind;
    private readonly RemedyKind? _remedy;
    private readonly string _subject;
    private readonly string _what = "";

    /// <param name="subject">What it is listed under.</param>
    /// <param name="what">Names the thing to a reader, such as its title.</param>
    public DecisionRecord(AmendmentKind kind, string subject, string what = "") =>
        (_kind, _subject, _what) = (kind, subject, what);

    /// <summary>
    /// A decision in members' own files. It is stored in <c>remedy</c>, where released versions read it, and keeps only
    /// the people, the earlier value and the two reasons.
    /// </summary>
    public DecisionRecord(RemedyKind kind, string subject) =>
        (_remedy, _subject, Urgency) = (kind, subject, Urgency.Soon);

    /// <summary>The text that stood there before.</summary>
    public string Was { get; init; } = "";

    /// <summary>Who held it before. A name never goes into <see cref="Was"/>.</summary>
    public string? WasMember { get; init; }

    /// <summary>The value that stood there before, in words of the program.</summary>
    public string Word { get; init; } = "";

    /// <summary>The people whom it is about. Each gets a row and a notice.</summary>
    public IReadOnlyList<string> Members { get; init; } = [];

    /// <summary>The organisation concerned. Those who keep its files get a notice.</summary>
    public string? Node { get; init; }

    /// <summary>Selects others who get a notice. Whoever has left the roster gets none.</summary>
    public Sql? Audience { get; init; }

    /// <summary>The id that the notice leads to, where that is not the subject.</summary>
    public string? Page { get; init; }

    public Urgency Urgency { get; init; } = Urgency.Digest;

    /// <summary>Who asked for it, where the officer only confirms.</summary>
    public string? RequestedBy { get; init; }

    /// <summary>Marks the subject's latest standing record of this kind as taken back.</summary>
    public AmendmentKind? TakesBack { get; init; }

    /// <summary>Refuses without a reason.</summary>
    public Changes By(Actor actor, string? typedReason, DateTimeOffset now)
    {
        var reason = PlainText.Clean(typedReason, lines: true);
        return PlainText.CodePoints(reason) is 0 or > MaxReasonLength
            ? AmendmentRefusals.Reason
            : Store(actor, reason, now);
    }

    /// <summary>For a reason that the feature has checked by a rule of its own. It may be empty.</summary>
    public Changes Store(Actor actor, string reason, DateTimeOffset now)
    {
        string?[] people = Members.Count == 0 ? [null] : [.. Members];
        var changes = _remedy is null
            ? InsertAmendments(people, actor, reason, now)
            : InsertRemedies(people, actor, reason, now);
        string[] told = [.. Members.Where(it => it != actor.Member)];
        changes
            .AuditByDefault(DecisionActions.Record, people[0] ?? Node ?? _subject, $"{_kind}{_remedy}")
            .Then(InboxLines.AddForEach(told, InboxLine(now), Urgency, Platform.Core.Notification.Place, now))
            .NotifyEach([.. Members.Select(static it => new MemberNotice(it, new Notice(NoticeKinds.Me, it)))]);
        return Node is null ? changes : changes.NotifyWorklist(Node);
    }

    private static string InboxLine(DateTimeOffset now) => $"{Platform.Core.Notification.Place}/{now.Ms()}";

    private Changes InsertRemedies(string?[] people, Actor actor, string reason, DateTimeOffset now) =>
        new Changes().Insert(
            $"remedy (id, kind, subject, member, was, was_reason, reason, made_by, made_name, at)",
            people,
            member =>
                $"{Ids.New("rm-")}, {_remedy}, {_subject}, {member}, {Word}, {Was}, {reason}, {actor.Member}, {actor.Name}, {now}"
        );

    private Changes InsertAmendments(string?[] people, Actor actor, string reason, DateTimeOffset now)
    {
        var rows = Array.ConvertAll(people, static it => (Id: Ids.New("am-"), Member: it));
        var author = RequestedBy ?? actor.Member;
        var confirmer = author == actor.Member ? null : actor.Member;
        var changes = new Changes().Insert(
            $"amendment (id, kind, subject, what, was, was_member, word, reason, member, node, page, actor, confirmed_by, at)",
            rows,
            it =>
                $"""
                    {it.Id}, {_kind}, {_subject}, {_what}, {Was}, {WasMember}, {Word}, {reason}, {it.Member}, {Node},
                    {Page ?? _subject}, {author}, {confirmer}, {now}
                    """
        );
        if (TakesBack is { } earlier)
        {
            changes.May(
                $"update amendment set taken_back_by = {rows[0].Id} where id = (select id {Amendments.Standing(earlier, _subject)})"
            );
        }

        if (Audience is not { } audience)
        {
            return changes;
        }

        Sql told = $"""
            select id as member from member
            where id in ({audience}) and id not in ({author}, {actor.Member}) and node <> {OutsideFounded.Node}
            """;
        return changes
            .May(
                $"insert into amendment_notice (member, amendment, at) select member, {rows[0].Id}, {now} from ({told}) told"
            )
            .May(InboxLines.Add(told, InboxLine(now), Urgency, Platform.Core.Notification.Place, now));
    }
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
public static class DecisionActions
{
    public const string Record = "decision.record";
}
