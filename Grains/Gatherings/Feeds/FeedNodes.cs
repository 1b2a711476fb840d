namespace Grains.Gatherings;

/// <summary>
/// The web nodes that have viewers of a gathering's live video. Each holds a lease that it must renew, and reports how
/// much traffic it can afford. The gathering's grain forwards frames and changes to them through this class.
/// </summary>
internal sealed class FeedNodes
{
    private readonly Dictionary<string, (IFeedObserver Observer, FeedAudience Audience, DateTimeOffset Until)> _nodes =
    [];
    private OpenFeeds? _lastPushed;

    public int Viewers => Audiences.Sum(static it => it.Viewers);

    /// <summary>A node that has paused cameras to save traffic reports a camera rate of 0.</summary>
    public bool AnyPausesCameras => Audiences.Any(static it => it.CameraRate == 0);

    private IEnumerable<FeedAudience> Audiences =>
        _nodes.Values.Select(static it => it.Audience).Where(static it => it.Viewers > 0);

    public void Renew(string node, IFeedObserver observer, FeedAudience audience, DateTimeOffset now) =>
        _nodes[node] = (observer, audience, now + FeedLimits.Lease);

    /// <summary>
    /// The bytes a second that the most constrained node can send to each viewer. Without viewers there is no limit.
    /// Nodes that have paused cameras are left out, so 0 means that all have. A screen is never paused.
    /// </summary>
    public int RateOf(FeedKind kind) =>
        !Audiences.Any() ? int.MaxValue
        : kind == FeedKind.Screen ? Audiences.Min(static it => it.ScreenRate)
        : Audiences.Select(static it => it.CameraRate).Where(static it => it > 0).DefaultIfEmpty().Min();

    /// <summary>
    /// Pushes the list of open feeds if it has changed, and then drops the nodes whose lease has run out.
    /// </summary>
    public void Notify(OpenFeeds feeds, DateTimeOffset now)
    {
        foreach (var (node, (observer, _, until)) in _nodes)
        {
            if (feeds != _lastPushed)
            {
                observer.Changed(feeds).Ignore();
            }

            if (until < now)
            {
                _nodes.Remove(node);
            }
        }

        _lastPushed = feeds;
    }

    public void Forward(byte[] frame)
    {
        foreach (var (observer, _, _) in _nodes.Values)
        {
            observer.Frame(frame).Ignore();
        }
    }
}
