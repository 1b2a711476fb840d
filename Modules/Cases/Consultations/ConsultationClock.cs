namespace Modules.Cases;

/// <summary>
/// Wakes the consultations whose clock is due. That stands in their rows, so a hub that was off catches up, and each
/// acts once.
/// </summary>
internal sealed class ConsultationClock(HubDatabase database, TimeProvider clock) : IFeature, IJob
{
    private const int Some = 100;

    public JobInfo Info { get; } = new("consultation-deadlines", "处理到期咨询", "Act on consultation deadlines");

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => CatchUp(grains);

    /// <summary>What fails is still due at the next turn.</summary>
    public async Task CatchUp(IGrainFactory grains)
    {
        int done;
        do
        {
            var due = await database.Query<string>(
                $"select id from consultation where wakes_at <= {clock.Now()} order by wakes_at limit {Some}"
            );
            done = 0;
            await JobTurn.All(due, async id =>
            {
                if (await grains.GetGrain<IConsultationGrain>(id).Tick())
                {
                    Interlocked.Increment(ref done);
                }
            });
        } while (done == Some);
    }
}
