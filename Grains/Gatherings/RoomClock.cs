namespace Grains.Gatherings;

/// <summary>
/// The clock of an open room. It starts at the system time and then advances by monotonic elapsed time. So setting the
/// system clock, by hand or by a time server, closes no room, keeps nobody from speaking and adds nothing to anyone's
/// attendance.
/// </summary>
internal sealed class RoomClock(TimeProvider clock, DateTimeOffset start)
{
    private readonly long _started = clock.GetTimestamp();
    public DateTimeOffset Now => (start + clock.GetElapsedTime(_started)).WholeMilliseconds();

    /// <summary>How far the system clock is ahead of this clock. The room stores it as its terms' ClockSet.</summary>
    public TimeSpan Adjustment => clock.Now() - Now;

    /// <summary>
    /// Continues the clock of a stored room. It keeps the stored offset from the system clock, but never starts before
    /// the room's last commit. Time during which the server was down counts as elapsed.
    /// </summary>
    public static RoomClock Resume(TimeProvider clock, GatheringRow row)
    {
        var now = clock.Now() - row.Terms.ClockSet;
        var lastCommit = row.AliveAt;
        return new RoomClock(clock, now > lastCommit ? now : lastCommit);
    }
}
