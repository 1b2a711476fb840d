using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>An @所有人 in a meeting: a line for everybody on the roster. No phone rings at a seat.</summary>
/// <param name="Absent">Their open pages are told. The others get the message itself.</param>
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
        var line = $"{gathering}/{Seq}";
        Sql members = $"select member from roster_line where gathering = {gathering} and member <> {Author}";
        Sql turn = $"case when whom.member in ({Seated(gathering)}) then null else {At} end";
        return Sql.May(InboxLines.Add(members, line, Urgency.Soon, gathering, At, turn));
    }
}
