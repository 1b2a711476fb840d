namespace Modules.Meetings;

internal sealed class GatheringPeaks(HubDatabase database, TimeProvider clock) : IFeature, IPeakLoad
{
    /// <summary>
    /// A gathering is at its peak from this long before it opens until it has been quiet for as long.
    /// </summary>
    private static readonly TimeSpan Calm = TimeSpan.FromMinutes(10);

    public async Task<bool> IsPeak(CancellationToken cancellation)
    {
        var now = clock.Now();
        return await database.First<long>(
                $"""
                select count(*) from gathering g
                where (g.state = 'Planned' and g.opens_at between {now - Calm} and {now + Calm})
                    or (g.state = 'Open' and exists (select 1 from message m where m.gathering = g.id
                    and m.seq = g.head and m.at > {now - Calm}))
                """,
                cancellation
            ) > 0;
    }
}
