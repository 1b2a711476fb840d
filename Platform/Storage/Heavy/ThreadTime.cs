using System.Runtime.InteropServices;

namespace Platform.Storage;

/// <summary>Adds one thread's processor time to a total. .NET tells it only by reading all threads from /proc.</summary>
internal sealed class ThreadTime : IDisposable
{
    private static long _totalTicks;

    private readonly Lock _gate = new();
    private int? _clock;
    private long _reportedTicks;

    public static TimeSpan Total => new(Interlocked.Read(ref _totalTicks));

    public static ThreadTime OfThisThread() =>
        new() { _clock = OperatingSystem.IsLinux() && ClockOf(Self(), out var clock) == 0 ? clock : null };

    /// <summary>Any thread may call it.</summary>
    public void Report()
    {
        lock (_gate)
        {
            if (_clock is { } clock && Read(clock, out var now) == 0)
            {
                var ticks = (now.Seconds * TimeSpan.TicksPerSecond) + (now.Nanoseconds / TimeSpan.NanosecondsPerTick);
                Interlocked.Add(ref _totalTicks, ticks - _reportedTicks);
                _reportedTicks = ticks;
            }
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            Report();
            _clock = null;
        }
    }

    [DllImport("libc", EntryPoint = "pthread_self")]
    private static extern nint Self();

    // Before glibc 2.34, libc itself does not have it.
    [DllImport("libpthread.so.0", EntryPoint = "pthread_getcpuclockid")]
    private static extern int ClockOf(nint thread, out int clock);

    [DllImport("libc", EntryPoint = "clock_gettime")]
    private static extern int Read(int clock, out Timespec time);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Timespec(nint Seconds, nint Nanoseconds);
}
