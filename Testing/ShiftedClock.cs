namespace Testing;

/// <summary>
/// A clock that runs from <paramref name="start"/> or from <see cref="TestDate.Now"/>, and that tests set off: for a whole
/// hub that has to go on.
/// </summary>
public sealed class ShiftedClock(DateTimeOffset? start = null) : TimeProvider
{
    private long _shift = (start - System.GetUtcNow() ?? TestDate.Shift).Ticks;
    private long _elapsed;
    private long _held;

    /// <inheritdoc />
    public override DateTimeOffset GetUtcNow() =>
        (Interlocked.Read(ref _held) is > 0 and var held ? new DateTimeOffset(held, TimeSpan.Zero) : base.GetUtcNow())
        + TimeSpan.FromTicks(Interlocked.Read(ref _shift));

    /// <summary>
    /// Until disposed, the time of day moves only by <see cref="Advance"/>: for waits of seconds, which a busy machine
    /// would outlast.
    /// </summary>
    public IDisposable Hold()
    {
        Interlocked.Exchange(ref _held, base.GetUtcNow().UtcTicks);
        return new Holding(this);
    }

    public void Advance(TimeSpan by) => Interlocked.Add(ref _shift, by.Ticks);

    /// <inheritdoc />
    public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _elapsed);

    /// <summary>
    /// Like <see cref="Advance"/>, and the time also passes for open rooms, which ignore a clock that is set.
    /// </summary>
    public void Elapse(TimeSpan by)
    {
        Advance(by);
        Interlocked.Add(ref _elapsed, (long)(by.TotalSeconds * TimestampFrequency));
    }

    private sealed class Holding(ShiftedClock clock) : IDisposable
    {
        public void Dispose() => Interlocked.Exchange(ref clock._held, 0);
    }
}
