namespace Grains.Gatherings;

/// <summary>Wakes the gatherings that have to open, close or pay out points.</summary>
public sealed class DueGatherings(IGatheringStore store) : IFeature, IDueSource
{
    public DuePriority Priority => DuePriority.OpensRooms;

    public async Task Wake(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        foreach (var gathering in await store.Pending(now, cancellation))
        {
            grains.GetGrain<IGatheringGrain>(gathering).Tick().Ignore();
        }
    }
}
