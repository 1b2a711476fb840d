using Dapper;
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
    public static RoomState Empty => new(0, GatheringState.Open, Never, 0, [], [], []);

    /// <summary>Describes the chat as a gathering, because the protocol uses that header for every room.</summary>
    public GatheringInfo Info =>
        new(
            Id,
            Node,
            Path,
            Name,
            Subtree: true,
            GatheringType.Flash,
            Name,
            Activists: true,
            "",
            "",
            FoundedAt,
            FoundedAt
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
        var (call, node) = ($"{gathering}/{Seq}", RoomId.NodeOfChat(gathering));
        Sql members = $"""
            select distinct s.member from node n join membership s on s.node = n.id and s.until is null
            where (n.id = {node} or n.parent = {node}) and s.member <> {Author}
            """;
        return Sql.May(InboxLines.Add(members, call, Urgency.Soon, gathering, At));
    }
}
