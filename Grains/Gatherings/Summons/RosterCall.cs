using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The write for an @everyone (@所有人) message in a meeting. It adds an inbox notification for everybody on the roster
/// except the author. The phones of members who are inside the meeting do not ring.
/// </summary>
/// <param name="Absent">
/// Members who are not inside. After the commit, <see cref="UnitOfWork.NotifyMembers"/> pushes to their open pages.
/// </param>
public sealed record RosterCall(long Seq, string Author, DateTimeOffset At, string[] Absent) : IRoomWrite
{
    /// <summary>Selects the members who are inside now.</summary>
    public static Sql Seated(string gathering) =>
        $"""
            select member from attendance_mark where inside = 1
                and id in (select max(id) from attendance_mark where gathering = {gathering} group by member)
            """;

    RowWrite IRoomWrite.Row(string gathering)
    {
        var eventId = $"{gathering}/{Seq}";
        Sql members = $"select member from roster_line where gathering = {gathering} and member <> {Author}";
        // InboxLines.Add calls each selected member "whom". Sql.May allows for there being none.
        Sql ringAt = $"case when whom.member in ({Seated(gathering)}) then null else {At} end";
        return Sql.May(InboxLines.Add(members, eventId, Urgency.Soon, gathering, At, ringAt));
    }
}
