using System.Text.Json.Serialization;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Http;

namespace Web.Live;

// What the methods of ActivityHub return. The records from AckAnswer to HighlightsAnswer only describe the JSON that an
// IHandWrittenAnswer writes, and LiveContractTests compares the two. The others are serialized themselves.

/// <summary>The answer to a command, and the shape of any method's refusal.</summary>
/// <param name="Ok">The command was committed.</param>
/// <param name="Seq">The sequence number of its entry in the room's log.</param>
/// <param name="Worth">Whether a reflection earns a point, or why not.</param>
/// <param name="Repeat">Set for a reused client id whose first content cannot be compared with this one.</param>
public sealed record AckAnswer(
    bool Ok,
    long? Seq,
    DateTimeOffset? At,
    string? ClientId,
    RefusalView? Refusal,
    Worth? Worth,
    Repeat? Repeat
);

/// <summary>The answer to <c>Hello</c>: the study points that the client has missed, and the member's open gatherings.</summary>
/// <param name="Calm">No news was sent lately, so what the page read before it connected is current.</param>
/// <param name="PulseMs">In a cluster, the longest time for which the server sends nothing.</param>
/// <param name="Node">The id of the member's organisation.</param>
public sealed record HelloAnswer(
    string Member,
    string Node,
    DateTimeOffset ServerAt,
    bool? Calm,
    int? PulseMs,
    PointsEvent[] Points,
    BriefView[] Live
);

/// <summary>The answer to <c>Join</c>, <c>Watch</c> and <c>Arrive</c>. Only the last has <c>hello</c> and <c>listening</c>.</summary>
/// <param name="Recovered">The client can resume with <c>entries</c>. Otherwise it gets a snapshot.</param>
/// <param name="Epoch">The version of the room's log, whose newest sequence number is <c>head</c>.</param>
/// <param name="Listening">The connection now gets the room's sound.</param>
public sealed record JoinAnswer(
    bool Ok,
    RefusalView? Refusal,
    bool Recovered,
    string Epoch,
    long Head,
    LiveSeat You,
    LiveSnapshot? Snapshot,
    LiveEntry[]? Entries,
    HelloAnswer? Hello,
    bool? Listening
);

/// <summary>The answer to <c>Replay</c>.</summary>
public sealed record ReplayAnswer(LiveEntry[] Entries, long Head, string Epoch);

/// <summary>The answer to <c>Highlights</c>.</summary>
public sealed record HighlightsAnswer(bool Ok, HighlightsView Highlights);

/// <summary>An answer that is serialized as <c>ok</c> and its own properties, unless it is a refusal.</summary>
public abstract record SerializedAnswer([property: JsonIgnore] Refusal? Refusal) : IHubAnswer
{
    [JsonPropertyOrder(-1)]
    public bool Ok => Refusal is null;
}

/// <summary>The answer to <c>FindGroup</c>.</summary>
/// <param name="Group">The room of the caller's discussion group. It is absent if the caller stays in the hall.</param>
public sealed record GroupFound(Refusal? Refusal, string? Group) : SerializedAnswer(Refusal);

/// <summary>The answer to a call such as <c>JudgeOpinion</c>. The hand is the caller's new view of the round.</summary>
public sealed record Dealt(
    Refusal? Refusal,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] RoundHand? Hand = null
) : SerializedAnswer(Refusal);

/// <summary>The answer to <c>ReadRound</c>.</summary>
public sealed record RoundRead(Refusal? Refusal, RoundView? Round = null) : SerializedAnswer(Refusal);

/// <summary>The answer to <c>FindOpinion</c>.</summary>
public sealed record OpinionRead(Refusal? Refusal, FoundOpinion? Found = null) : SerializedAnswer(Refusal);
