using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The write that notifies members to come to a meeting. One statement adds an urgent inbox notification for everybody
/// on the roster (participant list) who has neither come nor been excused.
/// </summary>
/// <param name="Only">The members to remind, or null for the summons at the opening.</param>
internal sealed record Call(DateTimeOffset At, string[]? Only = null) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering)
    {
        // Add 1 ms so that a reminder sent in the same millisecond as the summons gets its own notification.
        var eventId = $"{gathering}/{At.ToUnixTimeMilliseconds() + (Only is null ? 0 : 1)}";
        Sql whom = Only is null ? (Sql)$"1 = 1" : (Sql)$"l.member in {Only}";
        Sql members = $"""
            select l.member from roster_line l where l.gathering = {gathering} and {whom}
                and not exists (select 1 from attendance_mark a where a.gathering = l.gathering and a.member = l.member)
                and not exists (select 1 from excuse e where e.gathering = l.gathering and e.member = l.member
                    and e.reason <> '')
            """;
        return Sql.May(InboxLines.Add(members, eventId, Urgency.Now, gathering, At));
    }
}
