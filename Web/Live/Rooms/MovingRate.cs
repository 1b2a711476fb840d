namespace Web.Live;

/// <summary>
/// An exponential moving average of an amount per second, such as a room's messages or the node's processor time.
/// <see cref="Pace"/> uses it to measure load. Not thread-safe.
/// </summary>
/// <param name="since">When it starts, in monotonic milliseconds.</param>
public sealed class MovingRate(long since)
{
    /// <summary>
    /// Long enough that a few messages in a row don't count as a rush, short enough to follow a real one.
    /// </summary>
    private const double MemorySeconds = 2;

    private long _at = since;
    private double _added;

    public double PerSecond { get; private set; }

    public void Add(double amount) => _added += amount;

    /// <summary>Takes in what was added since the last update, and returns <see cref="PerSecond"/>.</summary>
    public double Update(long now)
    {
        if (now > _at)
        {
            var seconds = (now - _at) / 1_000.0;
            PerSecond += ((_added / seconds) - PerSecond) * (1 - Math.Exp(-seconds / MemorySeconds));
            (_at, _added) = (now, 0);
        }

        return PerSecond;
    }
}
