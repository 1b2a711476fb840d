namespace Grains.Gatherings;

/// <summary>Wakes the gatherings that have to open, close or pay out points.</summary>
public sealed class GatheringJob(IGatheringStore store) : IFeature, IJob
{
    public JobInfo Info { get; } =
        new("gatherings", "按时开始和结束会议", "Open and close meetings") { Priority = JobPriority.OpensRooms };

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        foreach (var gathering in await store.Pending(now, cancellation))
        {
            await JobTurn.Beside(grains.GetGrain<IGatheringGrain>(gathering).Tick);
        }
    }
}
