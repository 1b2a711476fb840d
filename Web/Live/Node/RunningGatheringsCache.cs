using System.Data.Common;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Storage.Queries;

namespace Web.Live;

/// <summary>
/// Caches the list of running gatherings for one second, for clients that connect, so that thousands of reconnects cost
/// one query. News of a gathering clears it, so a client that connected too late for the push finds the gathering in
/// the list. While the database is unavailable, the last list is returned, or an empty one; the page then asks over
/// HTTP and shows the error.
/// </summary>
public sealed class RunningGatheringsCache(
    GatheringQueries gatherings,
    FigureQueries figures,
    RelayDirectory relays,
    TimeProvider time
)
{
    public const long TrustMilliseconds = 1_000;
    private const string Everything = "/";

    private readonly Lock _gate = new();
    private IReadOnlyList<GatheringBrief> _last = [];
    private Task<IReadOnlyList<GatheringBrief>>? _reading;
    private long _readAt;

    /// <summary>Returns the member's gatherings, with live counts if the room is relayed on this node.</summary>
    public async ValueTask<IReadOnlyList<LiveBrief>> GetForMember(Actor actor)
    {
        // If a full page of gatherings is running, the shared list may be incomplete, so query the member's own.
        var live = await Read() is { Count: < Paging.Max } all
            ? all
            : await Briefs(gatherings.ListForMember(actor.Member, GatheringScope.Live, count: Paging.Max));
        var mine = new List<LiveBrief>();
        foreach (var brief in live)
        {
            var invited = await Invited(brief.Info, [actor.Member]);
            // Find returns null for a gathering that does not concern the member.
            if (NewsScope.Find(brief.Info, brief.Terms, actor, invited) is { } relation)
            {
                var counts = relays.Find(brief.Info.Id)?.Room.Counts ?? brief.Counts;
                mine.Add(new LiveBrief(brief with { Counts = counts }, relation));
            }
        }

        return mine;
    }

    /// <summary>
    /// Returns which of the members are invited to a gathering that invites by list, each with whether they are
    /// expected to attend. Returns null for other gatherings, and while the database is unavailable.
    /// </summary>
    public async ValueTask<Dictionary<string, bool>?> Invited(GatheringInfo info, IEnumerable<string> members)
    {
        try
        {
            return info.InvitesByList() ? await gatherings.Invited(info.Id, [.. members.Distinct()]) : null;
        }
        catch (DbException)
        {
            return null;
        }
    }

    /// <summary>Clears the cache, including a read in progress, which may have missed the latest news.</summary>
    public void Invalidate()
    {
        lock (_gate)
        {
            _reading = null;
        }
    }

    private async Task<IReadOnlyList<GatheringBrief>> Briefs(Task<IReadOnlyList<GatheringSummary>> reading)
    {
        var live = await reading;
        var headCounts = await figures.Get([.. live.Select(static it => it.Info.Id)]);
        return [.. live.Select(it => new GatheringBrief(it.Info, it.Terms, headCounts[it.Info.Id].Counts()))];
    }

    private async Task<IReadOnlyList<GatheringBrief>> Read()
    {
        Task<IReadOnlyList<GatheringBrief>> reading;
        lock (_gate)
        {
            var now = time.Milliseconds();
            if (_reading is null || (_reading.IsCompleted && now - _readAt >= TrustMilliseconds))
            {
                _readAt = now;
                _reading = Briefs(gatherings.ListInSubtree(Everything, GatheringScope.Live, count: Paging.Max));
            }

            reading = _reading;
        }

        try
        {
            return _last = await reading;
        }
        catch (Exception)
        {
            return _last;
        }
    }
}
