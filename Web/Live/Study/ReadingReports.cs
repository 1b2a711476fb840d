using Modules.Study;

namespace Web.Live;

/// <summary>
/// Measures how long members read study items. It collects the heartbeats that open pages send to this web node, and
/// passes each reader's time to their reading grain once a minute.
/// </summary>
public sealed class ReadingReports(Readership readers, LessonPlayback lessons, IGrainFactory grains, TimeProvider clock)
    : IWebFeature
{
    private readonly ReadingHeartbeats _heartbeats = new();

    /// <summary>Records that a page shows the item. <paramref name="heard"/> says that its sound or video is playing.</summary>
    public async ValueTask RecordHeartbeat(LiveConnection page, string item, bool heard)
    {
        var mayPlayLesson = LessonRules.IsId(item) && await lessons.RecordHeartbeat(page.Actor, item, heard);
        var isAlreadyMeasured = _heartbeats.RecordHeartbeat(page.Member, page.Session, item, heard, clock.Now());
        // Time on any other item counts if the member may read it and it is not site news.
        if (!isAlreadyMeasured && (mayPlayLesson || await readers.IsCounted(page.Actor, item)))
        {
            _heartbeats.Open(page.Member, page.Session, item, clock.Now());
        }
    }

    /// <summary>Passes the collected time to the grains, and forgets lesson players that have stopped.</summary>
    /// <param name="all">Also reports time collected for less than a minute, because the node is stopping.</param>
    public Task Report(bool all = false)
    {
        lessons.Sweep();
        return Task.WhenAll(
            _heartbeats
                .Take(clock.Now(), all)
                .Select(reader => grains.GetCachedGrain<IReadingGrain>(reader.Member).Add(reader.Stretches))
        );
    }
}
