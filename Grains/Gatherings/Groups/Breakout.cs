using System.Text.Json;
using Dapper;

namespace Grains.Gatherings;

/// <summary>The limits of a discussion group (分组讨论). It is no 党小组, and lasts for minutes.</summary>
public static class Breakout
{
    public const int MaxGroups = 1_000;
    public const int MaxPeople = VoiceLimits.MaxFreeRoom;
    public const int MaxMinutes = 120;
    public const int SummaryCodePoints = 2_000;

    /// <summary>Somebody who has written nothing for so long lets go of the 小结.</summary>
    public static readonly TimeSpan WriterIdle = TimeSpan.FromSeconds(60);
}

/// <summary>Somebody who belongs to a group.</summary>
/// <param name="Muted">In the hall, and so here.</param>
public sealed record GroupSeat(string Member, string Name, bool Muted = false)
{
    public static string Write(GroupSeat[] seats) => JsonSerializer.Serialize(seats, StoredJson.Compact.GroupSeatArray);

    public static GroupSeat[] Read(string json) => JsonSerializer.Deserialize(json, StoredJson.Compact.GroupSeatArray)!;
}

/// <summary>A group as it is stored.</summary>
/// <param name="Seats">JSON of <see cref="GroupSeat"/>s.</param>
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

    /// <summary>The heading that the protocol gives every room.</summary>
    public GatheringInfo InfoIn(GatheringInfo hall) =>
        new(
            Id,
            hall.Node,
            hall.NodePath,
            hall.NodeName,
            Subtree: false,
            GatheringType.Flash,
            Name,
            Activists: false,
            "",
            "",
            AliveAt,
            AliveAt
        );
}

/// <summary>One split of a hall, with its groups in order.</summary>
public sealed record GroupRound(string Question, bool Ended, GroupLine[] Groups);

/// <param name="Summary">小结; absent until it is handed in or the groups are back.</param>
public sealed record GroupLine(string Id, string Name, int People, string? Summary);

/// <summary>A group that is out, and who belongs to it.</summary>
public sealed record GroupPeople(string Id, string Name, NamedPerson[] People);

/// <summary>A group that calls the chair.</summary>
/// <param name="CalledAt">In Unix milliseconds.</param>
[method: ExplicitConstructor]
public sealed record GroupCall(string Id, string Name, long CalledAt);

/// <summary>A group that is back, as its own people see it.</summary>
/// <param name="Summary">小结; empty if none was written.</param>
public sealed record FormerGroup(string Id, string Name, string Question, string Summary);
