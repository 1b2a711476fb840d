using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Web.Live;

/// <summary>
/// Tells a member's grain that the member is here, once a day and node. What fails is told at the next connection.
/// </summary>
public sealed partial class Visits(ILiveGrains grains, HubCalendar calendar, TimeProvider time, ILogger<Visits> logger)
    : IDisposable
{
    /// <summary>
    /// The others wait here. In the silo, thousands of them would take the database from those who enter a room.
    /// </summary>
    public const int AtOnce = 16;

    private readonly SemaphoreSlim _places = new(AtOnce);
    private readonly ConcurrentDictionary<string, DateOnly> _seen = new(StringComparer.Ordinal);

    public void Changed(LiveConnection connection, bool here)
    {
        var today = calendar.DateOf(time.GetUtcNow());
        if (here && _seen.GetValueOrDefault(connection.Member) != today)
        {
            _seen[connection.Member] = today;
            _ = Tell(connection.Member);
        }
    }

    public void Dispose() => _places.Dispose();

    private async Task Tell(string member)
    {
        await _places.WaitAsync();
        try
        {
            await grains.Member(member).Visit();
        }
        catch (Exception fault)
        {
            _seen.TryRemove(member, out _);
            LogVisit(fault.GetType().Name);
        }

        _places.Release();
    }

    [LoggerMessage(EventId = 2601, Level = LogLevel.Warning, Message = "A visit was not counted: {Fault}")]
    private partial void LogVisit(string fault);
}
