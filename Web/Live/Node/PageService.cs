using Platform.Http;
using Platform.Notifications;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// Handles the calls of <see cref="ActivityHub"/> that come from pages outside a room: their subscriptions to live updates, and
/// their reports of what the member has seen.
/// </summary>
public sealed class PageService(
    ActorReader actors,
    BranchWatches branches,
    ParticipationWatches participation,
    ReflectionWatches reflections,
    ReadingReports reading,
    InboxService inbox,
    TimeProvider time
)
{
    /// <summary>Starts or stops the <c>branch</c> events, which say how many members of a branch are online.</summary>
    public async Task<IHubAnswer> WatchBranch(LiveConnection caller, string? node, bool on)
    {
        if (!Shape.Id(node))
        {
            return new BranchWatched(null) { Refusal = CommonRefusals.Invalid };
        }

        if (!on)
        {
            branches.Unwatch(caller, node);
            return new BranchWatched(new BranchLive(node, 0, time.GetUtcNow()));
        }

        var live = await branches.Watch(caller, await actors.Get(caller), node);
        // Cached rights may be stale right after a member founds or joins a branch, so reload them.
        if (live is null && OutsideTree.IsId(node) && await actors.Reload(caller.Member) is { } fresh)
        {
            live = await branches.Watch(caller, caller.Actor = fresh, node);
        }

        return live is not null
            ? new BranchWatched(live)
            : new BranchWatched(null) { Refusal = CommonRefusals.NotFound };
    }

    /// <summary>Starts or stops the <c>participation</c> events of an organisation. The first is sent at once.</summary>
    public async Task<IHubAnswer> WatchParticipation(LiveConnection caller, string? node, bool on)
    {
        if (!Shape.Id(node))
        {
            return new Done(CommonRefusals.Invalid);
        }

        if (!on)
        {
            participation.Unwatch(caller, node);
            return new Done();
        }

        if (await participation.Watch(caller, await actors.Get(caller), node) is not { } live)
        {
            return new Done(CommonRefusals.NotFound);
        }

        caller.Push(Events.Participation(live));
        return new Done();
    }

    /// <summary>Starts or stops the <c>reflections</c> events, which carry what members write below a study item.</summary>
    public async Task<IHubAnswer> WatchStudyItem(LiveConnection caller, string? item, bool on)
    {
        if (!Shape.Id(item))
        {
            return new Done(CommonRefusals.Invalid);
        }

        if (on)
        {
            return new Done(await reflections.Watch(caller, await actors.Get(caller), item));
        }

        reflections.Unwatch(caller, item);
        return new Done();
    }

    /// <summary>
    /// Records that the member is looking at a study item or, with <paramref name="isPlaying"/>, that its sound or video is
    /// playing. The answer is the same whatever the item is.
    /// </summary>
    public async Task<IHubAnswer> RecordReading(LiveConnection caller, string? item, bool isPlaying)
    {
        if (!Shape.Id(item))
        {
            return new Done(CommonRefusals.Invalid);
        }

        await reading.RecordHeartbeat(caller, item, isPlaying);
        return new Done();
    }

    /// <summary>
    /// Records that a page has shown the summons to a gathering, so the member's phone need not ring. Thousands report this within
    /// seconds, and an HTTP request for each would saturate the processor.
    /// </summary>
    public async Task<IHubAnswer> MarkSummonsShown(LiveConnection caller, string? gathering, long until) =>
        new Done(
            Shape.Id(gathering) && Moments.Is(until)
                ? await inbox.Read(caller.Member, gathering, DateTimeOffset.FromUnixTimeMilliseconds(until))
                : CommonRefusals.Invalid
        );
}
