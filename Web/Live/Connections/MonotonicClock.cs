namespace Web.Live;

/// <summary>
/// Reads a <see cref="TimeProvider"/> as milliseconds that only increase, so that intervals and timeouts are unaffected
/// when the system clock is set.
/// </summary>
public static class MonotonicClock
{
    public static long Milliseconds(this TimeProvider time) => (long)time.GetElapsedTime(0).TotalMilliseconds;
}
