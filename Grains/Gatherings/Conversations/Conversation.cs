using Platform.Organisation;
using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The messaging logic that meetings, chats and discussion groups share: posting, editing, reactions, muting and slow
/// mode. Each method validates a command, then adds log entries and writes to the draft, which the grain commits. The
/// host has already checked that officer-only commands come from an officer.
/// </summary>
public sealed class Conversation : IModeratedThread
{
    private readonly EntryLog _log;
    private readonly IConversationHost _host;
    private readonly MentionsState _mentions;

    public Conversation(EntryLog log, IConversationHost host, RoomOptions options)
    {
        (_log, _host) = (log, host);
        Posting = new PostingState(options);
        _mentions = new MentionsState(Posting);
        Moderation = new Moderation(this);
        Rules = new PostingConsents(log);
        TakingBack = new TakingBack(log, host, Posting, Moderation);
        CallsToAll = new CallsToAll(log.Id);
        log.Applied += Apply;
    }

    public PostingState Posting { get; }
    public ReactionsState Reactions { get; } = new();
    public Moderation Moderation { get; }
    public PostingConsents Rules { get; }

    public TakingBack TakingBack { get; }

    public CallsToAll CallsToAll { get; }

    string IModeratedThread.Id => _log.Id;

    /// <summary>What a member gets on entering: their own rights, reactions, mentions and appeals.</summary>
    public EntranceView EntranceOf(Actor actor, DateTimeOffset since)
    {
        var (member, muted) = (actor.Member, _log.Fold.Muted(actor.Member));
        return new EntranceView(_host.IsOfficer(actor), muted is null && _host.IsInside(member), Expected: false, since)
        {
            Reacted = Reactions.GetOwnReactions(member),
            Called = _mentions.GetAll(member),
            Appealed = Moderation.Flags.AppealedBy(member),
            Denied = Moderation.Flags.DeniedTo(member),
            Accepted = Rules.HasAccepted(member),
            WhyMuted = muted?.Why,
        };
    }

    public RoomAnswer Post(Post post, Draft draft)
    {
        if (!RequestId.IsValid(post.ClientId))
        {
            return Refuse(PostRefusals.ClientId);
        }

        var text = PlainText.Clean(post.Text, lines: true);
        var said = Utterance.From(post, text);
        if (Posting.UsedIds.AnswerIfRepeat(post.Actor, post.ClientId, said, draft) is { } repeated)
        {
            return repeated;
        }

        var refusal =
            !_host.IsInside(post.Actor.Member) ? GatheringRefusals.NotInside
            : _log.Fold.IsMuted(post.Actor.Member) ? PostRefusals.Muted
            : !Rules.HasAccepted(post.Actor.Member) ? PostRefusals.Rules
            : text.Length == 0 && post.Picture is null && post.Clip is null && post.File is null ? PostRefusals.Empty
            : PlainText.CodePoints(text) > RoomLimits.TextCodePoints ? CommonRefusals.PostTooLong
            : _host.AuthorizeWrite(post.Actor)
                ?? Posting.ValidateTarget(post.ReplyTo)
                ?? Posting.SpendRateLimit(
                    post.Actor.Member,
                    _log.Fold.SlowSeconds,
                    _host.IsOfficer(post.Actor),
                    draft.At
                );
        if (refusal is not null)
        {
            return Refuse(refusal) with { ClientId = post.ClientId };
        }

        var entry = new Entry(
            draft.NextSeq,
            EntryKind.Message,
            draft.At,
            post.Actor.Member,
            post.Actor.Name,
            post.ClientId,
            post.ReplyTo,
            Text: text,
            Picture: post.Picture,
            Quote: Posting.QuoteOf(post.ReplyTo),
            Clip: post.Clip,
            Value: post.Until?.ToUnixTimeMilliseconds(),
            File: post.File,
            GoodDeed: post.GoodDeed
        )
        {
            Meant = post.Meant,
            ToAll = CallsToAll.Decide(text, _host.IsOfficer(post.Actor), draft.At),
        };
        entry = _host.Complete(entry, post.Actor);
        _log.Write(draft, entry);
        _host.Posted(draft, entry, post.Meant ?? []);
        return Done with { Seq = entry.Seq, At = entry.At, ClientId = post.ClientId };
    }

    public RoomAnswer Edit(Edit edit, Draft draft)
    {
        if (!RequestId.IsValid(edit.ClientId))
        {
            return Refuse(PostRefusals.ClientId);
        }

        var text = PlainText.Clean(edit.Text, lines: true);
        var said = new Utterance(EntryKind.Edited, text, edit.Seq);
        if (Posting.UsedIds.AnswerIfRepeat(edit.Actor, edit.ClientId, said, draft) is { } repeated)
        {
            return repeated;
        }

        var refusal =
            !_host.IsInside(edit.Actor.Member) ? GatheringRefusals.NotInside
            : _log.Fold.IsMuted(edit.Actor.Member) ? PostRefusals.Muted
            : PlainText.CodePoints(text) > RoomLimits.TextCodePoints ? CommonRefusals.PostTooLong
            : _host.AuthorizeWrite(edit.Actor)
                ?? Posting.ValidateEdit(edit.Seq, edit.Actor.Member, text, draft.At)
                ?? Posting.SpendRateLimit(edit.Actor.Member, slowSeconds: 0, _host.IsOfficer(edit.Actor), draft.At);
        if (refusal is not null)
        {
            return Refuse(refusal) with { ClientId = edit.ClientId };
        }

        var entry = new Entry(
            draft.NextSeq,
            EntryKind.Edited,
            draft.At,
            edit.Actor.Member,
            edit.Actor.Name,
            edit.ClientId,
            edit.Seq,
            Text: text
        );
        _log.Write(draft, entry);
        return Done with { Seq = entry.Seq, At = entry.At, ClientId = entry.ClientId };
    }

    public RoomAnswer React(React react, Draft draft)
    {
        if (
            !RoomLimits.Emoji.Contains(react.Emoji)
            && !(react.Emoji == RoomLimits.Received && _log.Fold.IsNotice(react.Seq))
        )
        {
            return Refuse(PostRefusals.ReactEmoji);
        }

        if (!_host.IsInside(react.Actor.Member))
        {
            return Refuse(GatheringRefusals.NotInside);
        }

        if (Posting.AuthorOf(react.Seq) is null || Posting.IsHidden(react.Seq))
        {
            return Refuse(PostRefusals.Target);
        }

        if (
            _log.Fold.Questions.Find(react.Seq) is { } question
            && (react.Emoji != QuestionState.UpVote || question.MergedInto is not null)
        )
        {
            return Refuse(question.MergedInto is null ? PostRefusals.ReactEmoji : FloorRefusals.QuestionTarget);
        }

        if (Reactions.Set(react.Seq, react.Emoji, react.Actor.Member, react.On))
        {
            draft.Add(new ReactionWrite(react.Seq, react.Actor.Member, react.Emoji, react.On, draft.At));
        }

        return Done with
        {
            Seq = react.Seq,
            At = draft.At,
        };
    }

    public RoomAnswer Flag(Flag flag, Draft draft) =>
        _host.IsInside(flag.Actor.Member) ? Moderation.Flag(flag, draft) : Refuse(GatheringRefusals.NotInside);

    public RoomAnswer Appeal(Appeal appeal, Draft draft) =>
        _host.Knows(appeal.Actor) ? Moderation.Appeal(appeal, draft) : Refuse(CommonRefusals.NotFound);

    public RoomAnswer AcceptRules(AcceptRules accept, Draft draft) =>
        _host.Knows(accept.Actor) ? Rules.Accept(accept, draft) : Refuse(CommonRefusals.NotFound);

    /// <param name="name">The name of the member to mute or unmute.</param>
    /// <param name="before">Called with the new state, if it changes, before the entry is written.</param>
    public RoomAnswer Mute(Mute mute, string name, Draft draft, Action<bool>? before = null)
    {
        if (mute.Member == mute.Actor.Member)
        {
            return Refuse(ModerationRefusals.MuteOfficer);
        }

        var (on, why) = (mute.Reason is not null, PlainText.Clean(mute.Reason));
        if (on && PlainText.CodePoints(why) is 0 or > RoomLimits.ReasonCodePoints)
        {
            return Refuse(ModerationRefusals.MuteReason);
        }

        if (_log.Fold.IsMuted(mute.Member) == on)
        {
            return Done with { At = draft.At };
        }

        before?.Invoke(on);
        var entry = new Entry(
            draft.NextSeq,
            on ? EntryKind.Muted : EntryKind.Unmuted,
            draft.At,
            mute.Actor.Member,
            Subject: mute.Member,
            Text: name,
            Why: on ? why : null
        );
        return _log.WriteAudited(draft, entry, on ? MemberActions.Mute : MemberActions.Unmute);
    }

    public RoomAnswer SetSlowMode(SetSlowMode slow, Draft draft)
    {
        if (slow.Seconds is < 0 or > RoomLimits.MaxSlowSeconds)
        {
            return Refuse(GatheringRefusals.SlowOutOfRange);
        }

        if (slow.Seconds == _log.Fold.SlowSeconds)
        {
            return Done with { At = draft.At };
        }

        var entry = new Entry(draft.NextSeq, EntryKind.SlowMode, draft.At, slow.Actor.Member, Value: slow.Seconds);
        return _log.WriteAudited(draft, entry, RoomActions.SlowMode);
    }

    /// <summary>Writes the changed reaction totals to the log. It runs once a tick.</summary>
    public void PublishReactions(Draft draft)
    {
        if (Reactions.TakePending() is { Length: > 0 } counters)
        {
            _log.Write(draft, new Entry(draft.NextSeq, EntryKind.Reactions, draft.At, Counters: counters));
        }
    }

    /// <summary>Returns the members to notify because the message mentions them or replies to them.</summary>
    /// <param name="names">The participants' names, or null if the message mentions nobody.</param>
    /// <param name="takesPart">
    /// Whether the author of the message replied to still takes part, and so should be notified.
    /// </param>
    public string[] FindNotifiedMembers(
        Entry message,
        MentionIndex? names,
        string[] meant,
        Func<string, bool> takesPart
    )
    {
        if (message.Target is null && names is null)
        {
            return [];
        }

        var members = names?.Find(message.Text!, meant) ?? [];
        if (message.Target is { } target && Posting.AuthorOf(target) is { } answered && takesPart(answered))
        {
            members.Add(answered);
        }

        return [.. members.Where(member => member != message.Author && !Guests.IsGuest(member)).Distinct()];
    }

    public static void NotifyMembers(Draft draft, Entry message, string[] members)
    {
        foreach (var member in members)
        {
            draft.Add(new PersonalCall(message.Seq, message.Author!, draft.At, member));
        }
    }

    (string Rule, string Source)? IModeratedThread.EarnedBy(long seq) => _host.EarnedBy(seq);

    void IModeratedThread.Write(Draft draft, Entry entry) => _log.Write(draft, entry);

    private void Apply(Entry entry)
    {
        Posting.Apply(entry);
        CallsToAll.Apply(entry);
        _mentions.Apply(entry);
        if (entry.Kind == EntryKind.Reactions)
        {
            Reactions.Apply(entry);
        }
        else if (
            entry.Kind == EntryKind.Edited
            && Moderation.HiddenMessages.TryGetValue(entry.Target!.Value, out var message)
        )
        {
            Moderation.HiddenMessages[message.Seq] = message.ChangedBy(entry);
        }
    }
}
