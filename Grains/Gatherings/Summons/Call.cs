using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Calls everybody on the frozen roster who has neither come nor asked to be excused. Who was reminded alone within the last
/// minute is not called with the others. One statement, however many they are.
/// </summary>
/// <param name="Only">The one member it is for; null: all.</param>
internal sealed record Call(DateTimeOffset At, string? Only = null) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering)
    {
        // A reminder in the same millisecond as the summons is a line of its own.
        var call = $"{gathering}/{At.ToUnixTimeMilliseconds() + (Only is null ? 0 : 1)}";
        Sql whom = Only is null
            ? (Sql)$"(l.reminded_at is null or l.reminded_at <= {At - RoomLimits.SummonAgainEvery})"
            : (Sql)$"l.member = {Only}";
        Sql members = $"""
            select l.member from roster_line l where l.gathering = {gathering} and {whom}
                and not exists (select 1 from attendance_mark a where a.gathering = l.gathering and a.member = l.member)
                and not exists (select 1 from excuse e where e.gathering = l.gathering and e.member = l.member
                    and e.reason <> '')
            """;
        return Sql.May(InboxLines.Add(members, call, Urgency.Now, gathering, At));
    }
}
