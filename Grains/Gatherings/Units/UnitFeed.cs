namespace Grains.Gatherings;

/// <summary>
/// Decides when a gathering's seats by organisation go out to the web nodes: with the frame of a tick, if they have
/// changed, and only while some node holds a lease because an officer watches there.
/// </summary>
internal sealed class UnitFeed
{
    private DateTimeOffset _watchedUntil = DateTimeOffset.MinValue;
    private (SeatTally? Tally, long? Version, bool IsArriving) _sent;

    /// <summary>Starts or renews the lease, and returns the seats as they are.</summary>
    public RoomUnits Watch(Room room, DateTimeOffset now)
    {
        _watchedUntil = now + RoomLimits.RelayLease;
        return new RoomUnits(room.Units.GetSeats(), ArrivingCrowd.IsArriving(room, now));
    }

    public RoomUnits? TakeChange(Room room, DateTimeOffset now)
    {
        if (now > _watchedUntil)
        {
            return null;
        }

        var (before, tally) = (_sent, room.Attendance.Seats);
        _sent = (tally, tally?.Version, ArrivingCrowd.IsArriving(room, now));
        return _sent == before ? null : new RoomUnits(room.Units.GetSeats(), _sent.IsArriving);
    }
}
