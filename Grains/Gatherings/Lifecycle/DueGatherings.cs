namespace Grains.Gatherings;

/// <summary>Wakes the gatherings that have to open, close or pay out points.</summary>
public sealed class DueGatherings(IGatheringStore store) : IFeature, IDueSource
{
    public Job Job { get; } =
        new("gatherings", "按时开始和结束会议", "Open and close meetings") { Priority = DuePriority.OpensRooms };

    public async Task Wake(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        foreach (var gathering in await store.Pending(now, cancellation))
        {
            await JobTurn.Beside(grains.GetGrain<IGatheringGrain>(gathering).Tick);
        }
    }
}
