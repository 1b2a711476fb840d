using System.Text.Json;

namespace Grains.Gatherings;

/// <summary>
/// The limits of breakout groups (分组讨论). The chair splits a gathering, here called the hall, into groups that talk
/// for some minutes and each write a summary. They are unrelated to the permanent Party groups (党小组).
/// </summary>
public static class BreakoutLimits
{
    public const int MaxGroups = 1_000;

    /// <summary>The size of one group: the largest room in which anybody may open a microphone.</summary>
    public const int MaxPeople = VoiceLimits.MaxFreeRoom;
    public const int MaxMinutes = 120;
    public const int SummaryCodePoints = 2_000;

    /// <summary>
    /// A writer who has been idle for this long gives up the summary, so that another member can continue.
    /// </summary>
    public static readonly TimeSpan WriterIdle = TimeSpan.FromSeconds(60);
}

/// <summary>A member of a breakout group.</summary>
/// <param name="Muted">They are muted in the hall, and therefore in the group too.</param>
public sealed record GroupSeat(string Member, string Name, bool Muted = false)
{
    public static string Write(GroupSeat[] seats) => JsonSerializer.Serialize(seats, StoredJson.Compact.GroupSeatArray);

    public static GroupSeat[] Read(string json) => JsonSerializer.Deserialize(json, StoredJson.Compact.GroupSeatArray)!;
}

/// <summary>A row of the table <c>breakout</c>.</summary>
/// <param name="Seats">JSON of <see cref="GroupSeat"/>s.</param>
/// <param name="Unit">The id of the branch or Party group that it was formed from, if any.</param>
/// <param name="Head">The sequence number of the last entry of its log, committed at AliveAt.</param>
/// <param name="Fence">A counter that each load raises, so that older activations cannot commit.</param>
[method: ExplicitConstructor]
internal sealed record BreakoutRow(
    string Id,
    string Gathering,
    long Round,
    string Question,
    string Name,
    string Unit,
    string Seats,
    bool Ended,
    string Summary,
    bool HandedIn,
    long Head,
    long Fence,
    DateTimeOffset AliveAt
)
{
    public bool HasSeat(string member) => Array.Exists(GroupSeat.Read(Seats), seat => seat.Member == member);

    /// <summary>Describes the group as a gathering for the protocol. Type and times are placeholders.</summary>
    public GatheringInfo InfoIn(GatheringInfo hall) =>
        new(
            Id,
            hall.Node,
            hall.NodePath,
            hall.NodeName,
            Subtree: false,
            GatheringType.Flash,
            Topic: Name,
            Activists: false,
            Summoner: "",
            SummonerName: "",
            OpensAt: AliveAt,
            SummonedAt: AliveAt
        );
}

/// <summary>One split of a hall, with its groups in order.</summary>
public sealed record GroupRound(string Question, bool Ended, GroupLine[] Groups);

/// <summary>One group in the list of a split, with its number of members.</summary>
/// <param name="Summary">The group's summary; absent until it is handed in or the groups have ended.</param>
public sealed record GroupLine(string Id, string Name, int People, string? Summary);

/// <summary>A running group and its members.</summary>
public sealed record GroupPeople(string Id, string Name, NamedPerson[] People);

/// <summary>A group that is calling for the chair.</summary>
/// <param name="CalledAt">In Unix milliseconds.</param>
[method: ExplicitConstructor]
public sealed record GroupCall(string Id, string Name, long CalledAt);

/// <summary>A group that has ended, as its own members see it.</summary>
/// <param name="Summary">The group's summary; empty if none was written.</param>
public sealed record FormerGroup(string Id, string Name, string Question, string Summary);
