using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Web.Live;

/// <summary>
/// Reports a member's first connection of the day on this web node to the member's grain, which counts it as a visit.
/// Reports are throttled, and put off while a crowd arrives. A failed one is repeated at the member's next connection.
/// </summary>
/// <param name="pace">Knows whether a crowd is joining a gathering, which it calls a rush.</param>
public sealed class Visits(
    ILiveGrains grains,
    HubCalendar calendar,
    TimeProvider time,
    ILogger<Visits> logger,
    Pace? pace = null
) : IDisposable
{
    /// <summary>
    /// The most reports in flight. Thousands at once would take the database away from the people who are entering a
    /// room.
    /// </summary>
    public const int MaxConcurrentReports = 64;

    /// <summary>
    /// More arrivals than this in <see cref="BurstSpan"/> are a burst, as after a restart. Visits wait for its end.
    /// </summary>
    private const int BurstArrivals = 100;

    private static readonly TimeSpan BurstSpan = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);

    /// <summary>The longest that a report is put off while a crowd is joining a gathering.</summary>
    private static readonly TimeSpan MaxWaitInCrowd = TimeSpan.FromMinutes(5);

    private readonly SemaphoreSlim _reportSlots = new(MaxConcurrentReports);
    private readonly ConcurrentDictionary<string, DateOnly> _lastVisitByMember = new(StringComparer.Ordinal);
    private int _arrived;
    private long _lastSampledAt,
        _lastBurstAt;

    public void RecordConnection(LiveConnection connection)
    {
        var today = calendar.DateOf(time.GetUtcNow());
        if (_lastVisitByMember.GetValueOrDefault(connection.Member) != today)
        {
            _lastVisitByMember[connection.Member] = today;
            _ = Report(connection.Member);
        }
    }

    public void Dispose() => _reportSlots.Dispose();

    private async Task Report(string member)
    {
        var arrivedAt = Stopwatch.GetTimestamp();
        // Every hundredth arrival measures how long the last hundred took.
        if (
            Interlocked.Increment(ref _arrived) % BurstArrivals == 0
            && Stopwatch.GetElapsedTime(Interlocked.Exchange(ref _lastSampledAt, arrivedAt), arrivedAt) < BurstSpan
        )
        {
            Volatile.Write(ref _lastBurstAt, arrivedAt);
        }

        await _reportSlots.WaitAsync();
        await WaitUntilQuiet(arrivedAt);
        try
        {
            await grains.Member(member).Visit();
        }
        catch (Exception fault)
        {
            _lastVisitByMember.TryRemove(member, out _);
            logger.Fault(fault, "Counting a visit", LogLevel.Warning);
        }

        _reportSlots.Release();
    }

    private async Task WaitUntilQuiet(long arrivedAt)
    {
        while (MustWaitForBurst() || MustWaitForCrowd())
        {
            await Task.Delay(BurstSpan);
        }

        bool MustWaitForBurst() =>
            Stopwatch.GetElapsedTime(Volatile.Read(ref _lastBurstAt)) < BurstSpan
            && Stopwatch.GetElapsedTime(arrivedAt) < MaxWait;

        bool MustWaitForCrowd() => pace is { IsRush: true } && Stopwatch.GetElapsedTime(arrivedAt) < MaxWaitInCrowd;
    }
}
