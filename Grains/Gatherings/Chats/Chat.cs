using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Limits specific to a chat, the permanent group conversation of a branch or group. <see cref="RoomLimits"/> has the
/// rest.
/// </summary>
public static class ChatLimits
{
    /// <summary>How many recent log entries an activation loads. Older ones are read on demand.</summary>
    public const int Tail = 500;
    public static readonly TimeSpan MaxNoticeDuration = TimeSpan.FromDays(366);
}

/// <summary>A chat's database row, as its grain reads it on activation.</summary>
/// <param name="Epoch">A random id of the log. Sequence numbers are comparable only within one epoch.</param>
/// <param name="Head">The sequence number of the last log entry.</param>
/// <param name="Fence">A counter that each load raises, so that older activations cannot commit.</param>
/// <param name="AliveAt">The time of the last commit.</param>
[method: ExplicitConstructor]
internal sealed record ChatRow(
    string Id,
    string Node,
    string Path,
    string Name,
    string Epoch,
    long Head,
    long Fence,
    DateTimeOffset FoundedAt,
    DateTimeOffset AliveAt
)
{
    /// <summary>The protocol requires an end time for every room, so a chat uses the latest possible date.</summary>
    private static readonly DateTimeOffset Never = DateTimeOffset.FromUnixTimeMilliseconds(253_402_300_799_000);

    /// <summary>A chat before its first entry.</summary>
    public static RoomState Empty =>
        new(Head: 0, GatheringState.Open, ClosesAt: Never, SlowSeconds: 0, Muted: [], Decisions: [], Messages: []);

    /// <summary>Describes the chat as a gathering, as the protocol requires. Type is a placeholder.</summary>
    public GatheringInfo Info =>
        new(
            Id,
            Node,
            Path,
            Name,
            Subtree: true,
            GatheringType.Flash,
            Topic: Name,
            Activists: true,
            Summoner: "",
            SummonerName: "",
            OpensAt: FoundedAt,
            SummonedAt: FoundedAt
        );
}

/// <summary>Somebody who takes part in a chat, and since when without a break.</summary>
[method: ExplicitConstructor]
internal sealed record ChatMember(string Member, string Name, DateTimeOffset Since);

/// <summary>Stores that a message is a notice, pinned until the given time.</summary>
internal sealed record NoticeWrite(long Seq, DateTimeOffset Until) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must($"insert into chat_notice (chat, seq, until) values ({gathering}, {Seq}, {Until})");
}

/// <summary>
/// Notifies everyone in the chat about a notice or an @everyone. Their phones ring if they have not read it after a
/// while.
/// </summary>
internal sealed record NoticeCall(long Seq, string Author, DateTimeOffset At) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering)
    {
        var (eventId, node) = ($"{gathering}/{Seq}", RoomId.NodeOfChat(gathering));
        Sql members = $"""
            select distinct s.member from node n join membership s on s.node = n.id and s.until is null
            where (n.id = {node} or n.parent = {node}) and s.member <> {Author}
            """;
        return Sql.May(InboxLines.Add(members, eventId, Urgency.Soon, gathering, At));
    }
}
