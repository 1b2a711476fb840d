namespace Testing;

/// <summary>The machine's own time, set off by tests: for a whole hub that has to go on, or over a database that was given real times.</summary>
public sealed class ShiftedClock : TimeProvider
{
    private long _shift;
    private long _elapsed;

    /// <inheritdoc />
    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + TimeSpan.FromTicks(Interlocked.Read(ref _shift));

    public void Advance(TimeSpan by) => Interlocked.Add(ref _shift, by.Ticks);

    /// <inheritdoc />
    public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _elapsed);

    /// <summary>Like <see cref="Advance"/>, and the time also passes for open rooms, which ignore a clock that is set.</summary>
    public void Elapse(TimeSpan by)
    {
        Advance(by);
        Interlocked.Add(ref _elapsed, (long)(by.TotalSeconds * TimestampFrequency));
    }
}
