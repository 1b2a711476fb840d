using Microsoft.Extensions.Logging;

namespace Grains.Core;

/// <summary>Finds work that is due, and starts it. It stores nothing: a round repeats what failed.</summary>
internal sealed class ClockGrain(IEnumerable<IDueSource> sources, TimeProvider clock, ILogger<ClockGrain> log)
    : Grain,
        IClockGrain
{
    /// <summary>Every silo wakes it; the work is done at most this often.</summary>
    private static readonly TimeSpan Least = TimeSpan.FromSeconds(1);

    private readonly DueRounds _rounds = new(sources.OrderBy(static source => source.Priority), log);
    private long? _last;

    public Task Wake()
    {
        if (_last is { } last && clock.GetElapsedTime(last) < Least)
        {
            return Task.CompletedTask;
        }

        _last = clock.GetTimestamp();
        return _rounds.Next(GrainFactory, clock.Now());
    }
}
