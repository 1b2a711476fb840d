using Dapper;

namespace Grains.Gatherings;

/// <summary>
/// One entry of a gathering's log. Entries are dense from 1, never change and never go: what alters an earlier one
/// (hide, reactions, mute) is an entry of its own, so that whoever replays the log ends in the same room.
/// Only erasure rewrites a stored entry.
/// </summary>
/// <param name="Seq">Position in the gathering, dense from 1.</param>
/// <param name="Author">Member id of the one who caused it; null where the hub itself did.</param>
/// <param name="ClientId">
/// The sender's own id of the message (≤64 ASCII characters), unique per author and gathering.
/// </param>
/// <param name="Target">The entry it refers to: replied to, hidden, reacted to.</param>
/// <param name="Subject">The member it concerns: muted, unmuted.</param>
/// <param name="Value">
/// Until when a message of a chat stays on top, in Unix milliseconds; slow mode in seconds; closing time in Unix
/// milliseconds for <see cref="EntryKind.Extended"/>.
/// </param>
/// <param name="Counters">
/// For <see cref="EntryKind.Reactions"/>: absolute counts, so that applying twice changes nothing.
/// </param>
/// <param name="Quote">What a reply answers, as it stood then: shown also where the answered message is far up.</param>
/// <param name="Clip">A recording.</param>
/// <param name="EditedAt">When the text was last changed; folded in, never stored with the message.</param>
/// <param name="Poll">
/// For <see cref="EntryKind.PollOpened"/>: what is asked. <paramref name="Value"/> is then how many may answer.
/// </param>
/// <param name="GoodDeed">A message of a chat that tells of one (好人好事).</param>
/// <param name="Why">Why the subject was muted: told to nobody else.</param>
/// <param name="Tally">
/// Ballots for each option of the poll <paramref name="Target"/>, absolute; null while they are sealed.
/// <paramref name="Value"/> is the turnout.
/// </param>
[GenerateSerializer, Immutable, Alias("entry")]
public sealed record Entry(
    [property: Id(0)] long Seq,
    [property: Id(1)] EntryKind Kind,
    [property: Id(2)] DateTimeOffset At,
    [property: Id(3)] string? Author = null,
    [property: Id(4)] string? AuthorName = null,
    [property: Id(5)] string? ClientId = null,
    [property: Id(6)] long? Target = null,
    [property: Id(7)] string? Subject = null,
    [property: Id(8)] string? Text = null,
    [property: Id(9)] PictureRef? Picture = null,
    [property: Id(10)] long? Value = null,
    [property: Id(11)] ReactionCount[]? Counters = null,
    [property: Id(12)] Quote? Quote = null,
    [property: Id(13)] ClipRef? Clip = null,
    [property: Id(14)] DateTimeOffset? EditedAt = null,
    [property: Id(20)] PollForm? Poll = null,
    [property: Id(21)] int[]? Tally = null,
    [property: Id(22)] string? Why = null,
    [property: Id(23)] FileRef? File = null,
    [property: Id(24)] bool GoodDeed = false
)
{
    [Id(25)]
    public Proceedings? Proceedings { get; init; }

    /// <summary>For <see cref="EntryKind.Vote"/>.</summary>
    [Id(30)]
    public VoteRecord? Vote { get; init; }

    /// <summary>On a message that its author removed, and on the <see cref="EntryKind.Hidden"/> entry that did it.</summary>
    [Id(31)]
    public TakenBack? TakenBack { get; init; }

    /// <summary>On a message with an @所有人.</summary>
    [Id(32)]
    public ToAll? ToAll { get; init; }

    /// <summary><see cref="Post.Meant"/>, kept to compare a repeated post with. Readers are not sent it.</summary>
    [Id(33)]
    public string[]? Meant { get; init; }

    /// <summary>On a message of a meeting, where there is anything to say beside the author's name.</summary>
    [Id(34)]
    public Byline? Byline { get; init; }

    /// <summary>The members whom a message of a meeting answers or mentions. Each is told only of themselves.</summary>
    [Id(35)]
    public string[]? Called { get; init; }

    public bool Calls(string? member) => Called is not null && Array.IndexOf(Called, member) >= 0;

    /// <summary>Who was muted is for that member and the officers.</summary>
    public bool IsDiscreet => Kind is EntryKind.Muted or EntryKind.Unmuted;

    /// <summary>The name that goes with it: who was muted or has the floor is named in the text.</summary>
    public string? Named => IsNaming ? Text : AuthorName;

    /// <summary>What it says, beside the name.</summary>
    public string? Said => IsNaming ? null : Text;

    private bool IsNaming => IsDiscreet || Kind == EntryKind.FloorGiven;

    /// <summary>A message of a chat that stays on top until its date.</summary>
    public bool IsNotice => Kind == EntryKind.Message && Value is not null;

    /// <summary>The earlier entry whose words come with this one; 0: none do.</summary>
    public long Repeats =>
        Target is { } target && (Quote is not null || Kind is EntryKind.Edited or EntryKind.Restored) ? target : 0;

    /// <summary>
    /// The entry as one reader may know it, who of <paramref name="from"/> and before knows the notices alone. For whom it is not,
    /// nothing happened in it, not even that somebody was muted.
    /// </summary>
    public Entry For(string? reader, bool officer, long from = 0) =>
        (IsDiscreet && !officer && reader != Subject) || (Seq <= from && !IsNotice)
            ? new Entry(Seq, EntryKind.Reactions, At)
        : Repeats == 0 || Repeats > from ? this
        : Kind == EntryKind.Message ? this with { Quote = null }
        : new Entry(Seq, EntryKind.Reactions, At);

    /// <summary>The message as it stands after an edit.</summary>
    public Entry ChangedBy(Entry edit) => this with { Text = edit.Text, EditedAt = edit.At };
}

/// <summary>Kinds of entry. The names are stored and sent in camelCase; never rename one.</summary>
public enum EntryKind
{
    Opened,

    /// <summary>A message: text, a picture or a recording; a reply where it has a target.</summary>
    Message,
    Hidden,
    Muted,
    Unmuted,
    SlowMode,
    Reactions,

    /// <summary>Noted without a vote (未经表决), under the agenda item in the value.</summary>
    Decision,
    Extended,

    /// <summary>Five minutes are left.</summary>
    Closing,

    /// <summary>An officer calls the absent once more.</summary>
    SummonedAgain,
    Closed,

    /// <summary>A poll is put to the room.</summary>
    PollOpened,

    /// <summary>
    /// How a poll stands, at most once a second: the turnout, and the tally unless the poll is anonymous.
    /// </summary>
    PollTally,

    /// <summary>A poll is closed: its turnout and tally are final.</summary>
    PollClosed,

    /// <summary>A vote was opened, counted, confirmed or ended. The entry carries its whole state.</summary>
    Vote,

    /// <summary>A member asks for the floor; the value is how many seconds the member has had it before.</summary>
    HandRaised,

    /// <summary>A member asks for the floor on a point of order.</summary>
    OrderRaised,
    HandLowered,

    /// <summary>The subject has the floor, until the value where there is a limit.</summary>
    FloorGiven,
    FloorEnded,

    /// <summary>The speaker's time stands still; the value is what is left of it in milliseconds.</summary>
    FloorPaused,
    FloorResumed,

    /// <summary>Time per person in seconds, and whether those who spoke least come first.</summary>
    FloorRules,
    Question,

    /// <summary>The question in the target is one with the question in the value.</summary>
    QuestionMerged,
    QuestionAnswered,

    /// <summary>
    /// A hidden message stands again, on appeal: what it showed comes with it. It is never hidden again.
    /// </summary>
    Restored,

    /// <summary>A hidden message stays hidden after its author's appeal; the text says why.</summary>
    AppealDenied,

    /// <summary>The posting rules of the subject (a node) hold here, in the version of the value.</summary>
    PostingRules,

    /// <summary>The author changed the text of the message in the target.</summary>
    Edited,

    /// <summary>The agenda, the current item, the voice, the stage, the groups or somebody's role changed.</summary>
    Proceedings,
}

/// <summary>The beginning of the message that a reply answers. Without text it was a picture or a recording.</summary>
/// <param name="Text">At most <see cref="RoomLimits.QuoteLength"/> UTF-16 units and an ellipsis.</param>
[GenerateSerializer, Immutable, Alias("quote")]
public sealed record Quote([property: Id(0), NamesInText] string Name, [property: Id(1)] string Text);

/// <summary>How often an emoji stands under an entry now.</summary>
[GenerateSerializer, Immutable, Alias("reaction-count")]
public sealed record ReactionCount(
    [property: Id(0)] long Seq,
    [property: Id(1)] string Emoji,
    [property: Id(2)] int Count
);

/// <summary>A member put (<paramref name="On"/>) or withdrew a reaction: one row per (entry, member, emoji).</summary>
[GenerateSerializer, Immutable, Alias("reaction-fact")]
[method: ExplicitConstructor]
public sealed record ReactionWrite(
    [property: Id(0)] long Seq,
    [property: Id(1)] string Member,
    [property: Id(2)] string Emoji,
    [property: Id(3)] bool On,
    [property: Id(4)] DateTimeOffset At
);
