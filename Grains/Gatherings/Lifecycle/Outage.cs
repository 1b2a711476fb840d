namespace Grains.Gatherings;

/// <summary>A meeting to which nobody could come, because the hub was down, is not held. So nobody is absent.</summary>
public sealed class Outage(Room room)
{
    private static readonly TimeSpan TimeToCome = TimeSpan.FromMinutes(1);

    private DateTimeOffset? _endedInOutage;

    public bool LostTheMeeting { get; private set; }

    /// <summary>Its whole time has passed before it could open.</summary>
    public void Miss(Draft draft)
    {
        room.Planning.CallOff(draft, GatheringState.NotHeld, reason: null);
        draft.Audit("hub", PlanActions.NotHeld, room.Id);
    }

    /// <summary>
    /// An open room is loaded again. If the hub went down as it opened and its time is over, the next beat calls it
    /// off.
    /// </summary>
    public void NoteOutage(DateTimeOffset from, DateTimeOffset until)
    {
        room.Rounds.NoteOutage(until - from);
        // People on site can continue without the hub. If anybody was online, end at the outage so that they are not marked as leaving.
        var isCutOff = room.Attendance.People.Any(static who => who is { Inside: true, OnSite: false });
        var lastAlive = room.Attendance.People.Select(static who => who.LastMarkAt).Append(from).Max();
        _endedInOutage =
            until <= room.EndsAt ? null
            : isCutOff || lastAlive > room.EndsAt ? lastAlive
            : room.EndsAt;
        LostTheMeeting =
            !room.Info.Trial
            && until >= room.EndsAt
            && from - room.Terms.OpenedAt < TimeToCome
            && room.Decisions.Count == 0
            && room.Votes.All.Length == 0
            && room.Attendance.People.All(who =>
                who.Messages == 0 && (who.FirstIn is null || who.Member == room.Chairing.Chair.Member)
            );
    }

    /// <summary>
    /// A room whose time ran out during an outage has ended then, unless somebody has come or gone since. A round that
    /// still runs keeps the room open, so the answer waits for its end.
    /// </summary>
    public DateTimeOffset? TakeEndInOutage()
    {
        if (room.Rounds.Running is not null)
        {
            return null;
        }

        (var end, _endedInOutage) = (_endedInOutage, null);
        return end is null || room.Attendance.People.Any(who => who.LastMarkAt > end) ? null : end;
    }
}
