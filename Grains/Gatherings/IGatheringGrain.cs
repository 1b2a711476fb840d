namespace Grains.Gatherings;

/// <summary>
/// A room as web nodes know it: a gathering, or the chat of a branch or group. They bring it commands and relay its
/// frames.
/// </summary>
[Alias("room")]
public interface IRoomGrain : IGrainWithStringKey
{
    /// <summary>
    /// Decides commands in order and answers each. Sent by one web node, one batch in flight
    /// (≤<see cref="RoomLimits.BatchCommands"/>). A batch that comes again under its id gets its first answers.
    /// </summary>
    [Alias("submit")]
    Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands, BatchId id = default);

    /// <summary>
    /// Takes or renews a node's lease on the frames (<see cref="RoomLimits.RelayLease"/>); null where no such room is
    /// live.
    /// </summary>
    [Alias("subscribe")]
    Task<RoomSnapshot?> Subscribe(string node, IRelayObserver relay);

    /// <summary>Ends a node's lease; the node's devices count as lost.</summary>
    [Alias("unsubscribe")]
    Task Unsubscribe(string node);

    /// <summary>Its organisation stands at this path of the tree now, and so has other officers above it.</summary>
    [Alias("moved")]
    Task Moved(string path);
}

/// <summary>
/// A gathering: the sequencer of its log and the keeper of its roster. One activation owns it (fence); commands are
/// decided in turn, committed in one batch, acknowledged, then published to the relays. It holds no socket and makes
/// no call per recipient. Key: the gathering's id.
/// </summary>
[Alias("gathering")]
public interface IGatheringGrain : IRoomGrain
{
    /// <summary>Plans or opens the gathering. Idempotent by id: the same charter again answers the same.</summary>
    [Alias("summon"), ResponseTimeout(LongCalls.Max)]
    Task<SummonAnswer> Summon(Actor actor, GatheringInfo info, TimeSpan length, Proceedings? plan = null);

    /// <summary>Opens a planned meeting now. One that is open already stays as it is.</summary>
    [Alias("start"), ResponseTimeout(LongCalls.Max)]
    Task<Refusal?> Start(Actor actor);

    /// <summary>Lets a meeting go on that has just ended. One that is open stays as it is.</summary>
    [Alias("reopen")]
    Task<Refusal?> Reopen(Actor actor);

    /// <summary>It was voided or restored outside the room: reads itself again, tells its people and pays their points.</summary>
    [Alias("reread")]
    Task Reread();

    /// <summary>
    /// A page of the roster as it stands, after its first <paramref name="after"/> lines; officers only.
    /// </summary>
    [Alias("roster"), ReadOnly]
    Task<RosterPage> Roster(int after, int count, Presence? only);

    /// <summary>
    /// Signs the draft, or with a reason writes a new signed version (amendment). Idempotent by version.
    /// </summary>
    [Alias("sign")]
    Task<SignAnswer> Sign(Actor actor, int version, string remarks, string? reason, MinutesRecord? record = null);

    /// <summary>Takes one step in running a vote.</summary>
    [Alias("conduct")]
    Task<VoteAnswer> Conduct(Actor actor, VoteOrder order);

    /// <summary>Null if the meeting is not for this person.</summary>
    [Alias("votes")]
    Task<MeetingVotes?> Votes(Actor actor);

    /// <summary>Null unless the person may see who voted how.</summary>
    [Alias("vote-names")]
    Task<VoteNames?> VoteNames(Actor actor, string vote);

    /// <summary>Null for everyone but the chair.</summary>
    [Alias("chair-desk")]
    Task<ChairVoteView?> ChairDesk(Actor actor);

    /// <summary>
    /// Passes <see cref="SoundPackets"/> on to the web nodes if they are of this person's open microphone. It does not
    /// wait for a turn that commits.
    /// </summary>
    [Alias("sound"), AlwaysInterleave]
    Task Sound(string member, byte[] packets);

    /// <summary>Splits those present into groups, or with <paramref name="preview"/> only says how it would.</summary>
    [Alias("split")]
    Task<SplitAnswer> Split(Actor actor, SplitRequest request, bool preview);

    /// <summary>
    /// Does what is due (open, warn, close, end intervals, pay awards); woken by the clock, so that a restart forgets
    /// nothing.
    /// </summary>
    [Alias("tick")]
    Task Tick();
}

/// <summary>Answer to a summons.</summary>
[GenerateSerializer, Immutable, Alias("summon-answer")]
public sealed record SummonAnswer([property: Id(0)] Refusal? Refusal, [property: Id(1)] GatheringBrief? Gathering);

/// <summary>Answer to a signature.</summary>
[GenerateSerializer, Immutable, Alias("sign-answer")]
public sealed record SignAnswer([property: Id(0)] Refusal? Refusal, [property: Id(1)] MinutesVersion? Minutes);

/// <summary>A gathering on a list: what a summons shows.</summary>
[GenerateSerializer, Immutable, Alias("gathering-brief")]
public sealed record GatheringBrief(
    [property: Id(0)] GatheringInfo Info,
    [property: Id(1)] GatheringTerms Terms,
    [property: Id(2)] Counts Counts
);

/// <summary>A page of the roster; <paramref name="Next"/> continues, null at the end. It is a place in the list, for a member id would tell who is withheld.</summary>
[GenerateSerializer, Immutable, Alias("roster-page")]
public sealed record RosterPage(
    [property: Id(0)] RosterStatus[] Lines,
    [property: Id(1)] int? Next,
    [property: Id(2)] Counts Counts
);
