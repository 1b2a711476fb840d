using Grains.Gatherings;
using Grains.Notifications;
using Microsoft.Extensions.Logging;

namespace Grains.Core;

/// <summary>Finds gatherings and other work that is due, and starts it. It stores nothing: a round repeats what failed.</summary>
internal sealed class ClockGrain(IGatheringStore store, IEnumerable<IDueSource> others, TimeProvider clock, ILogger<ClockGrain> log)
    : Grain, IClockGrain
{
    /// <summary>Every silo wakes it; the work is done at most this often.</summary>
    private static readonly TimeSpan Least = TimeSpan.FromSeconds(1);

    // What opens rooms and what rings phones come first.
    private readonly DueRounds _rounds = new([new DueGatherings(store), .. others.OrderBy(static it => it is not Dispatcher)], log);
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

    private sealed class DueGatherings(IGatheringStore store) : IDueSource
    {
        public async Task Wake(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
        {
            foreach (var gathering in await store.Pending(now, cancellation))
            {
                grains.GetGrain<IGatheringGrain>(gathering).Tick().Ignore();
            }
        }
    }
}
