using Grains.Gatherings;
using Modules.Meetings;

namespace Web.Live;

// A room's state as the hub's events and answers carry it (docs/api/rooms.md). These records only describe the JSON that
// EntryJson, FloorJson and SharedSnapshot write by hand for speed, and LiveContractTests compares the two.

/// <summary>An entry of a room's log.</summary>
/// <param name="R">The reaction counters that have changed, with their new totals.</param>
/// <param name="Me">
/// The message answers or mentions the reader. Only <c>frame</c> events and replayed entries say so, and not snapshots.
/// </param>
[Extends(typeof(EntryView))]
public sealed record LiveEntry(ReactionTotal[]? R, bool? Me);

/// <summary>How often a message has got an emoji: <c>[seq, emoji, count]</c>.</summary>
[WrittenAsArray]
public sealed record ReactionTotal(long Seq, string Emoji, int Count);

/// <summary>A message, with what later entries did to it.</summary>
[Extends(typeof(LiveEntry))]
public sealed record LiveMessage(bool? Hidden);

/// <summary>
/// The entry that opened a poll, with the poll's current state. Its inherited field <c>v</c> is the number of people
/// who may answer.
/// </summary>
/// <param name="Counts">The votes for each option. They are absent while the ballots are sealed.</param>
[Extends(typeof(LiveEntry))]
public sealed record LivePoll(PollForm Poll, int Ballots, int[]? Counts, bool Closed);

/// <summary>A question, with its votes and its answer.</summary>
/// <param name="Recalled">Its author took it back.</param>
[Extends(typeof(LiveEntry))]
public sealed record LiveQuestion(
    bool Hidden,
    int Votes,
    long? MergedInto,
    bool Answered,
    string? Answer,
    string? AnsweredBy,
    bool? Recalled
);

/// <summary>Who is speaking in a meeting, and who is waiting to speak.</summary>
/// <param name="Seconds">The time limit of a speaker, or 0 for none.</param>
/// <param name="Fair">Those who have spoken least go first.</param>
public sealed record LiveFloor(LiveHand[] Hands, LiveSpeaker? Speaker, bool Fair, int Seconds);

/// <summary>A raised hand.</summary>
/// <param name="Order">It was raised on a point of order.</param>
/// <param name="Spoke">The seconds for which the member has already had the floor.</param>
/// <param name="S">The sequence number of the entry that raised it.</param>
public sealed record LiveHand(long S, string Member, string Name, bool Order, int Spoke);

/// <summary>The member who has the floor.</summary>
/// <param name="Left">The milliseconds that are left, while the time is paused.</param>
public sealed record LiveSpeaker(
    string Member,
    string Name,
    DateTimeOffset Since,
    DateTimeOffset? EndsAt,
    long? Left,
    bool Paused
);

/// <summary>The posting rules that apply in a room.</summary>
public sealed record LivePostingRules(int Version, string Text);

/// <summary>
/// A gathering in a snapshot. All readers share it, so <c>mine</c>, the reader's relation to the gathering, is declared
/// again here as optional, and is never sent.
/// </summary>
[Extends(typeof(BriefView))]
public sealed record SharedBrief(Mine? Mine);

/// <summary>The state of a room at the entry <c>head</c>, to which a client applies the frames that follow.</summary>
/// <param name="Muted">The members who are muted. Only officers get this.</param>
/// <param name="MoreQuestions">There are more questions than a snapshot carries.</param>
/// <param name="Notices">The messages that stay on top of a chat.</param>
public sealed record LiveSnapshot(
    SharedBrief Gathering,
    int SlowSeconds,
    string[]? Muted,
    bool MeMuted,
    LiveEntry[] Decisions,
    LiveMessage[] Messages,
    LivePoll[] Polls,
    LiveFloor Floor,
    Proceedings? Proceedings,
    LivePostingRules? Rules,
    LiveQuestion[] Questions,
    bool? MoreQuestions,
    LiveMessage[]? Notices,
    long Head,
    Counts Counts
);

/// <summary>The caller's own rights and history in a room that they have joined.</summary>
/// <param name="From">The last entry before the member came to the chat. It and all earlier ones are not sent.</param>
/// <param name="OnSite">The member is marked as being there in person (现场).</param>
/// <param name="WhyMuted">The reason why the member may not speak.</param>
/// <param name="Voted">The polls that the member has answered. An anonymous one has no choices.</param>
/// <param name="Accepted">The member has accepted the room's posting rules.</param>
/// <param name="Appealed">The hidden messages for which the member has appealed.</param>
/// <param name="Denied">Those whose appeal was denied.</param>
/// <param name="Reacted">The member's latest reactions.</param>
/// <param name="Called">The latest messages that answer or mention the member.</param>
/// <param name="Expected">The member is expected to attend.</param>
public sealed record LiveSeat(
    bool Officer,
    bool MaySpeak,
    bool Expected,
    DateTimeOffset? Since,
    long? From,
    bool? OnSite,
    string? WhyMuted,
    OwnVote[]? Voted,
    bool? Accepted,
    long[]? Appealed,
    long[]? Denied,
    OwnReaction[]? Reacted,
    long[]? Called
);

/// <summary>A reaction of the caller: <c>[seq, emoji]</c>.</summary>
[WrittenAsArray]
public sealed record OwnReaction(long Seq, string Emoji);
