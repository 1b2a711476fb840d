using Dapper;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>Limits of a chat; all others are those of a room.</summary>
public static class ChatLimits
{
    /// <summary>
    /// Entries that an activation reads of the log; older ones are read when something is done to them.
    /// </summary>
    public const int Tail = 500;
    public static readonly TimeSpan NoticeLongest = TimeSpan.FromDays(366);
}

/// <summary>A chat as the activation finds it that has just taken the fence.</summary>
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
    /// <summary>The protocol gives every room an end.</summary>
    private static readonly DateTimeOffset Never = DateTimeOffset.FromUnixTimeMilliseconds(253_402_300_799_000);

    /// <summary>A chat before its first entry.</summary>
    public static RoomState Empty => new(0, GatheringState.Open, Never, 0, [], [], []);

    /// <summary>The heading that the protocol gives every room.</summary>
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

/// <summary>A message stays on top until a date.</summary>
internal sealed record NoticeWrite(long Seq, DateTimeOffset Until) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must($"insert into chat_notice (chat, seq, until) values ({gathering}, {Seq}, {Until})");
}

/// <summary>
/// Notifies everyone in the chat about a notice or an @所有人; their phones ring if they have not read it after a while.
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
