namespace Platform.Storage;

/// <summary>
/// The clock that a hub and the commands start with. It is the machine's, except in tests, which run on one date.
/// Services take a <see cref="TimeProvider"/> instead.
/// </summary>
public static class ProcessClock
{
    public static TimeProvider Current { get; internal set; } = TimeProvider.System;
}
