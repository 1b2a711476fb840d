namespace Grains.Gatherings;

/// <summary>A meeting to which nobody could come, because the hub was down, is not held. So nobody is absent.</summary>
internal sealed partial class Room
{
    private static readonly TimeSpan TimeToCome = TimeSpan.FromMinutes(1);
    private bool _lostToOutage;
    private DateTimeOffset? _endedInOutage;

    /// <summary>Its whole time has passed before it could open.</summary>
    public void Miss(Draft draft)
    {
        CallOff(draft, GatheringState.NotHeld, reason: null);
        draft.Audit("hub", PlanActions.NotHeld, Id);
    }

    /// <summary>
    /// An open room is loaded again. If the hub went down as it opened and its time is over, the next beat calls it
    /// off.
    /// </summary>
    public void NoteOutage(DateTimeOffset from, DateTimeOffset until)
    {
        // People on site can continue without the hub. If anybody was online, end at the outage so that they are not marked as leaving.
        var isCutOff = Attendance.People.Any(static who => who is { Inside: true, OnSite: false });
        var lastAlive = Attendance.People.Select(static who => who.LastMarkAt).Append(from).Max();
        _endedInOutage =
            until <= EndsAt ? null
            : isCutOff || lastAlive > EndsAt ? lastAlive
            : EndsAt;
        _lostToOutage =
            !Charter.Trial
            && until >= EndsAt
            && from - Terms.OpenedAt < TimeToCome
            && Decisions.Count == 0
            && Votes.All.Length == 0
            && Attendance.People.All(who => who.Messages == 0 && (who.FirstIn is null || who.Member == Chair.Member));
    }

    /// <summary>
    /// A room whose time ran out during an outage has ended then, unless somebody has come or gone since.
    /// </summary>
    private DateTimeOffset? TakeEndInOutage()
    {
        (var end, _endedInOutage) = (_endedInOutage, null);
        return end is null || Attendance.People.Any(who => who.LastMarkAt > end) ? null : end;
    }
}
