using System.Data.Common;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Storage.Queries;

namespace Web.Live;

/// <summary>
/// The gatherings that run, for those who come in. Read once for everyone who asks within a second, so that thousands
/// who come back at once cost one query. News makes it read again: whoever connected too late to be pushed an opening finds
/// it in the list. When the database is away the last list goes on, the first time an empty one:
/// the page asks over HTTP and says so.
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

    /// <summary>Those that concern the member, with the live counts where the room is on this node.</summary>
    public async ValueTask<IReadOnlyList<LiveBrief>> For(Actor actor)
    {
        // More than a page of gatherings at once is a province; there each member's own are asked for.
        var live = await Read() is { Count: < Paging.Max } all
            ? all
            : await Briefs(gatherings.OfMember(actor.Member, GatheringScope.Live, count: Paging.Max));
        var mine = new List<LiveBrief>();
        foreach (var brief in live)
        {
            if (
                NewsScope.Find(brief.Info, brief.Terms, actor, await Invited(brief.Info, [actor.Member])) is
                { } standing
            )
            {
                var counts = relays.Find(brief.Info.Id)?.Room.Counts ?? brief.Counts;
                mine.Add(new LiveBrief(brief with { Counts = counts }, standing));
            }
        }

        return mine;
    }

    /// <summary>
    /// Who is invited, for the kinds where only the database knows. Null for other kinds, and while it is away.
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

    /// <summary>What was read, or is being read, may lack what the news is of.</summary>
    public void Forget()
    {
        lock (_gate)
        {
            _reading = null;
        }
    }

    private async Task<IReadOnlyList<GatheringBrief>> Briefs(Task<IReadOnlyList<GatheringSummary>> reading)
    {
        var live = await reading;
        var heads = await figures.Get([.. live.Select(static it => it.Info.Id)]);
        return [.. live.Select(it => new GatheringBrief(it.Info, it.Terms, heads[it.Info.Id].Counts()))];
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
                _reading = Briefs(gatherings.OfSubtree(Everything, GatheringScope.Live, count: Paging.Max));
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
