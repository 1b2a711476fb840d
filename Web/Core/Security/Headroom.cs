namespace Web.Core;

/// <summary>
/// Tells whether the process has left a tenth of its processor time unused lately. Without that, packets queue in the
/// sockets, where nothing can put a gathering first.
/// </summary>
/// <param name="processor">The processor time that the process has used so far.</param>
public sealed class Headroom(TimeProvider time, Func<TimeSpan> processor, int cores)
{
    private const double Share = 0.9;

    /// <summary>Milliseconds for each core: overuse that is tolerated, and the most that is remembered.</summary>
    private const double Tolerated = 5,
        Remembered = 20;

    private readonly Lock _gate = new();
    private long _at = time.GetTimestamp();
    private TimeSpan _used = processor();
    private double _overuse;

    public int Cores => cores;

    public bool IsLeft()
    {
        lock (_gate)
        {
            var (now, used) = (time.GetTimestamp(), processor());
            var beyond = ((used - _used) / cores) - (time.GetElapsedTime(_at, now) * Share);
            (_at, _used) = (now, used);
            _overuse = Math.Clamp(_overuse + beyond.TotalMilliseconds, 0, Remembered);
            return _overuse <= Tolerated;
        }
    }
}
