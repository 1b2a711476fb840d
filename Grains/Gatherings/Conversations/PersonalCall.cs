using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The write that adds an inbox notification for a member whom a message mentions or replies to. In a chat it does so
/// only if they still belong there. After a few such messages from one author in a day, the member's phone no longer
/// rings.
/// </summary>
public sealed record PersonalCall(long Seq, string Author, DateTimeOffset At, string Member) : IRoomWrite
{
    /// <summary>How often one author can make a member's phone ring in 24 hours, from one room.</summary>
    public const int MaxRings = 3;

    /// <summary>
    /// SQL for the sequence number of the message that inbox row <c>i</c> is about, or null. The row's place is the
    /// room, and its event is "room/seq". This and the next two fragments serve the inbox's queries.
    /// </summary>
    public static Sql MessageSeq =>
        $"case when i.event like i.place || '/%' then cast(substr(i.event, length(i.place) + 2) as bigint) end";

    /// <summary>
    /// True if the message behind inbox row <c>i</c> has been hidden or taken back. Nobody is notified about it then.
    /// </summary>
    public static Sql IsHidden => LogQueries.IsGone($"i.place", MessageSeq);

    /// <summary>A SQL condition: the member of the inbox row <c>i</c> belongs to the chat <c>c</c>.</summary>
    public static Sql TakesPart =>
        $"""
            exists (select 1 from membership s join node b on b.id = s.node where s.member = i.member
                and s.until is null and c.node in (b.id, b.parent))
            """;

    RowWrite IRoomWrite.Row(string gathering)
    {
        var (eventId, chatNode) = ($"{gathering}/{Seq}", RoomId.IsChat(gathering) ? RoomId.NodeOfChat(gathering) : "");
        // This selects the one member, or nobody if they have left the chat. Outside a chat, chatNode is empty.
        Sql members = $"""
            select m.id as member from member m where m.id = {Member} and ({chatNode} = '' or exists (
                select 1 from membership s join node n on n.id = s.node where s.member = m.id and s.until is null
                    and (n.id = {chatNode} or n.parent = {chatNode})))
            """;
        Sql ringAt = $"""
            case when (select count(*) from inbox i join message x on x.gathering = i.place and x.seq = {MessageSeq}
                where i.member = {Member} and i.place = {gathering} and i.rang_at > {At.AddDays(-1)}
                and x.author = {Author}) >= {MaxRings}
            then null else {At} end
            """;
        return Sql.May(InboxLines.Add(members, eventId, Urgency.Soon, gathering, At, ringAt));
    }
}
