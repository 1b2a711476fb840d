using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The write that notifies members to come to a meeting. One statement adds an urgent inbox notification for everybody
/// on the roster (participant list) who has neither come nor been excused.
/// </summary>
/// <param name="IsReminder">It calls only those whose <see cref="Reminder"/> of this moment was written before it.</param>
internal sealed record Call(DateTimeOffset At, bool IsReminder = false) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering)
    {
        // Add 1 ms so that a reminder sent in the same millisecond as the summons gets its own notification.
        var eventId = $"{gathering}/{At.ToUnixTimeMilliseconds() + (IsReminder ? 1 : 0)}";
        Sql whom = IsReminder ? (Sql)$"l.reminded_at = {At}" : (Sql)$"1 = 1";
        Sql members = $"""
            select l.member from roster_line l where l.gathering = {gathering} and {whom}
                and not exists (select 1 from attendance_mark a where a.gathering = l.gathering and a.member = l.member)
                and not exists (select 1 from excuse e where e.gathering = l.gathering and e.member = l.member
                    and e.reason <> '')
            """;
        return Sql.May(InboxLines.Add(members, eventId, Urgency.Now, gathering, At));
    }
}
