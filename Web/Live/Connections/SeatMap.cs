namespace Web.Live;

/// <summary>
/// The seats of one connection, one for each room that it has joined. There is almost always just one, so it searches
/// an array. Thread-safe.
/// </summary>
public sealed class SeatMap
{
    private readonly Lock _gate = new();
    private RelaySeat[] _seats = [];

    public IReadOnlyList<RelaySeat> All => Volatile.Read(ref _seats);
    public int Count => Volatile.Read(ref _seats).Length;

    public RelaySeat? Find(string gathering) => Array.Find(Volatile.Read(ref _seats), s => s.Gathering == gathering);

    /// <summary>Adds a seat, and returns the seat in the same room that it replaces, if any.</summary>
    public RelaySeat? Put(RelaySeat seat)
    {
        lock (_gate)
        {
            var old = Find(seat.Gathering);
            _seats = [.. _seats.Where(s => s != old), seat];
            return old;
        }
    }

    /// <summary>Removes and returns the seat in a room, if any.</summary>
    public RelaySeat? Take(string gathering)
    {
        lock (_gate)
        {
            var seat = Find(gathering);
            _seats = seat is null ? _seats : [.. _seats.Where(s => s != seat)];
            return seat;
        }
    }

    public RelaySeat[] TakeAll() => Interlocked.Exchange(ref _seats, []);
}
