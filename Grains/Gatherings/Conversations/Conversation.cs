using Platform.Organisation;
using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The messaging logic that meetings, chats and discussion groups share: posting, editing, reactions, muting and slow
/// mode. Each method validates a command, then adds log entries and writes to the unit of work, which the grain commits. The
/// host (the meeting, chat or group that owns the conversation) has already checked that officer-only commands come from an officer.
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

    /// <summary>What a member gets on entering: their rights, reactions, mentions (Called) and appeals.</summary>
    public EntranceView EntranceOf(Actor actor, DateTimeOffset since)
    {
        var (member, muted) = (actor.Member, _log.Projection.Muted(actor.Member));
        var isOfficer = _host.IsOfficer(actor);
        return new EntranceView(isOfficer, MaySpeak: muted is null && _host.IsInside(member), Expected: false, since)
        {
            Reacted = Reactions.GetOwnReactions(member),
            Called = _mentions.GetAll(member),
            Appealed = Moderation.Flags.AppealedBy(member),
            Denied = Moderation.Flags.DeniedTo(member),
            Accepted = Rules.HasAccepted(member),
            WhyMuted = muted?.Why,
        };
    }

    public RoomAnswer Post(Post post, UnitOfWork work)
    {
        if (!RequestId.IsValid(post.ClientId))
        {
            return Refuse(PostRefusals.ClientId);
        }

        var text = PlainText.Clean(post.Text, lines: true);
        var said = Utterance.From(post, text);
        if (Posting.UsedIds.AnswerIfRepeat(post.Actor, post.ClientId, said, work) is { } repeated)
        {
            return repeated;
        }

        var refusal = post switch
        {
            _ when !_host.IsInside(post.Actor.Member) => GatheringRefusals.NotInside,
            _ when _log.Projection.IsMuted(post.Actor.Member) => PostRefusals.Muted,
            _ when !Rules.HasAccepted(post.Actor.Member) => PostRefusals.Rules,
            { Picture: null, Clip: null, File: null } when text.Length == 0 => PostRefusals.Empty,
            _ when PlainText.CodePoints(text) > RoomLimits.TextCodePoints => CommonRefusals.PostTooLong,
            _ => _host.AuthorizeWrite(post.Actor) ?? Posting.ValidateTarget(post.ReplyTo),
        };

        // The rate limit comes last, so that a refused post does not count against it.
        refusal ??= Posting.SpendRateLimit(
            post.Actor.Member,
            _log.Projection.SlowSeconds,
            _host.IsOfficer(post.Actor),
            work.At
        );
        if (refusal is not null)
        {
            return Refuse(refusal) with { ClientId = post.ClientId };
        }

        var entry = new Entry(
            work.NextSeq,
            EntryKind.Message,
            work.At,
            post.Actor.Member,
            post.Actor.Name,
            post.ClientId,
            post.ReplyTo,
            Text: text,
            Picture: post.Picture,
            Quote: Posting.QuoteOf(post.ReplyTo),
            Clip: post.Clip,
            // Until makes a chat message a notice, pinned until then. GoodDeed labels it as a good deed (好人好事).
            Value: post.Until?.ToUnixTimeMilliseconds(),
            File: post.File,
            GoodDeed: post.GoodDeed
        )
        {
            Meant = post.Meant,
            ToAll = CallsToAll.Decide(text, _host.IsOfficer(post.Actor), work.At),
        };
        // A meeting adds the author's byline, and the members whom the message mentions or replies to.
        entry = _host.Complete(entry, post.Actor);
        _log.Write(work, entry);
        _host.Posted(work, entry, post.Meant ?? []);
        return Done with { Seq = entry.Seq, At = entry.At, ClientId = post.ClientId };
    }

    public RoomAnswer Edit(Edit edit, UnitOfWork work)
    {
        if (!RequestId.IsValid(edit.ClientId))
        {
            return Refuse(PostRefusals.ClientId);
        }

        var text = PlainText.Clean(edit.Text, lines: true);
        var said = new Utterance(EntryKind.Edited, text, edit.Seq);
        if (Posting.UsedIds.AnswerIfRepeat(edit.Actor, edit.ClientId, said, work) is { } repeated)
        {
            return repeated;
        }

        var refusal = edit switch
        {
            _ when !_host.IsInside(edit.Actor.Member) => GatheringRefusals.NotInside,
            _ when _log.Projection.IsMuted(edit.Actor.Member) => PostRefusals.Muted,
            _ when PlainText.CodePoints(text) > RoomLimits.TextCodePoints => CommonRefusals.PostTooLong,
            _ => _host.AuthorizeWrite(edit.Actor) ?? Posting.ValidateEdit(edit.Seq, edit.Actor.Member, text, work.At),
        };
        refusal ??= Posting.SpendRateLimit(edit.Actor.Member, slowSeconds: 0, _host.IsOfficer(edit.Actor), work.At);
        if (refusal is not null)
        {
            return Refuse(refusal) with { ClientId = edit.ClientId };
        }

        var entry = new Entry(
            work.NextSeq,
            EntryKind.Edited,
            work.At,
            edit.Actor.Member,
            edit.Actor.Name,
            edit.ClientId,
            edit.Seq,
            Text: text
        );
        _log.Write(work, entry);
        return Done with { Seq = entry.Seq, At = entry.At, ClientId = entry.ClientId };
    }

    public RoomAnswer React(React react, UnitOfWork work)
    {
        if (
            !RoomLimits.Emoji.Contains(react.Emoji)
            && !(react.Emoji == RoomLimits.Received && _log.Projection.IsNotice(react.Seq))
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
            _log.Projection.Questions.Find(react.Seq) is { } question
            && (react.Emoji != QuestionState.UpVote || question.MergedInto is not null)
        )
        {
            return Refuse(question.MergedInto is null ? PostRefusals.ReactEmoji : FloorRefusals.QuestionTarget);
        }

        if (Reactions.Set(react.Seq, react.Emoji, react.Actor.Member, react.On))
        {
            work.Add(new ReactionWrite(react.Seq, react.Actor.Member, react.Emoji, react.On, work.At));
        }

        return Done with
        {
            Seq = react.Seq,
            At = work.At,
        };
    }

    public RoomAnswer Flag(Flag flag, UnitOfWork work) =>
        _host.IsInside(flag.Actor.Member) ? Moderation.Flag(flag, work) : Refuse(GatheringRefusals.NotInside);

    public RoomAnswer Appeal(Appeal appeal, UnitOfWork work) =>
        _host.IsVisibleTo(appeal.Actor) ? Moderation.Appeal(appeal, work) : Refuse(CommonRefusals.NotFound);

    public RoomAnswer AcceptRules(AcceptRules accept, UnitOfWork work) =>
        _host.IsVisibleTo(accept.Actor) ? Rules.Accept(accept, work) : Refuse(CommonRefusals.NotFound);

    /// <summary>Mutes a member, or unmutes them if there is no reason. Nobody can mute themselves.</summary>
    /// <param name="name">The name of the member to mute or unmute.</param>
    /// <param name="before">Called with the new state, if it changes, before the entry is written.</param>
    public RoomAnswer Mute(Mute mute, string name, UnitOfWork work, Action<bool>? before = null)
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

        if (_log.Projection.IsMuted(mute.Member) == on)
        {
            return Done with { At = work.At };
        }

        before?.Invoke(on);
        var entry = new Entry(
            work.NextSeq,
            on ? EntryKind.Muted : EntryKind.Unmuted,
            work.At,
            mute.Actor.Member,
            Subject: mute.Member,
            Text: name,
            Why: on ? why : null
        );
        return _log.WriteAudited(work, entry, on ? MemberActions.Mute : MemberActions.Unmute);
    }

    public RoomAnswer SetSlowMode(SetSlowMode slow, UnitOfWork work)
    {
        if (slow.Seconds is < 0 or > RoomLimits.MaxSlowSeconds)
        {
            return Refuse(GatheringRefusals.SlowOutOfRange);
        }

        if (slow.Seconds == _log.Projection.SlowSeconds)
        {
            return Done with { At = work.At };
        }

        var entry = new Entry(work.NextSeq, EntryKind.SlowMode, work.At, slow.Actor.Member, Value: slow.Seconds);
        return _log.WriteAudited(work, entry, RoomActions.SlowMode);
    }

    /// <summary>Writes the changed reaction totals to the log. It runs once a tick.</summary>
    public void PublishReactions(UnitOfWork work)
    {
        if (Reactions.TakePending() is { Length: > 0 } counters)
        {
            _log.Write(work, new Entry(work.NextSeq, EntryKind.Reactions, work.At, Counters: counters));
        }
    }

    /// <summary>Returns the members to notify because the message mentions them or replies to them.</summary>
    /// <param name="names">The participants' names, or null if the message mentions nobody.</param>
    /// <param name="takesPart">
    /// Whether the author of the message replied to still takes part, and so should be notified.
    /// </param>
    /// <param name="meant">The ids that the author chose where several people share a mentioned name.</param>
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

    public static void NotifyMembers(UnitOfWork work, Entry message, string[] members)
    {
        foreach (var member in members)
        {
            work.Add(new PersonalCall(message.Seq, message.Author!, work.At, member));
        }
    }

    /// <summary>The rule and source under which the message earned points, if it did.</summary>
    (string Rule, string Source)? IModeratedThread.EarnedBy(long seq) => _host.EarnedBy(seq);

    void IModeratedThread.Write(UnitOfWork work, Entry entry) => _log.Write(work, entry);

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
