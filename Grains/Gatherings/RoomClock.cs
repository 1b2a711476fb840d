namespace Grains.Gatherings;

/// <summary>
/// An open room's own time: it starts with the clock on the wall and then counts what passes. A clock that is set, by
/// hand or by a time server, closes no room, keeps nobody from speaking and adds nothing to anyone's attendance.
/// </summary>
internal sealed class RoomClock(TimeProvider clock, DateTimeOffset start)
{
    private readonly long _started = clock.GetTimestamp();
    public DateTimeOffset Now => (start + clock.GetElapsedTime(_started)).WholeMilliseconds();

    /// <summary>By how much the wall is ahead of it.</summary>
    public TimeSpan Set => clock.Now() - Now;

    /// <summary>
    /// Goes on where a row stands: by what the wall was ahead, and never back. What passed while no hub ran has passed in
    /// the room too.
    /// </summary>
    public static RoomClock Resume(TimeProvider clock, GatheringRow row)
    {
        var now = clock.Now() - row.Terms.ClockSet;
        return new RoomClock(clock, now > row.AliveAt ? now : row.AliveAt);
    }
}
