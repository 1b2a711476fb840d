using System.Globalization;
using System.Runtime.InteropServices;

namespace Bench.Width;

/// <summary>Processor time to the microsecond. <c>/proc/PID/stat</c> counts in steps of 10 ms, which is more than most requests take.</summary>
/// <param name="postgres">The first process of a PostgreSQL server on this machine, whose children count too.</param>
internal sealed partial class ProcessorClock(int hub, string? postgres)
{
    private readonly Dictionary<int, double> _usedMs = [];

    /// <summary>So far. A process that has ended keeps what it was last seen with.</summary>
    public double Milliseconds()
    {
        var children = postgres is null
            ? []
            : File.ReadAllText($"/proc/{postgres}/task/{postgres}/children")
                .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        foreach (var process in children.Select(static it => int.Parse(it, CultureInfo.InvariantCulture)).Append(hub))
        {
            if (GetProcessClock(process, out var clock) == 0 && GetTime(clock, out var time) == 0)
            {
                _usedMs[process] = (time.Seconds * 1e3) + (time.Nanoseconds / 1e6);
            }
        }

        return _usedMs.Values.Sum();
    }

    [LibraryImport("libc", EntryPoint = "clock_getcpuclockid")]
    private static partial int GetProcessClock(int process, out int clock);

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int GetTime(int clock, out Time time);

    private readonly record struct Time(long Seconds, long Nanoseconds);
}
