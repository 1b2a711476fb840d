using Grains.Gatherings;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Fans the frames of one room's video feeds (a shared screen and cameras) out to the viewers on this node, within the
/// traffic budget. It works in rounds, each of which visits every viewer. A viewer who is not ready is skipped, and
/// nothing is queued for them. A viewer is one browser page, and a "hall" is the page on the screen in the meeting hall. Any thread
/// may add frames and viewers; one thread runs the rounds.
/// </summary>
internal sealed class FeedFan(string room, TrafficBudget budget, TimeProvider time)
{
    /// <summary>The most pages of one person on this node. A further page replaces the oldest.</summary>
    private const int MaxPerHolder = 4;

    /// <summary>Idle viewers are written to, so that proxies keep them and dead ones are noticed.</summary>
    private const long KeepAliveMilliseconds = 15_000;

    /// <summary>A round yields to voice and messages after this cost: the bytes sent, plus <see cref="WriteOverheadBytes"/> per write.</summary>
    private const int PartBytes = 256 * 1024;
    private const int WriteOverheadBytes = 8 * 1024;

    /// <summary>The most latecomers who are sent a new key frame before everybody else.</summary>
    private const int MaxAwaitingKey = 16;

    /// <summary>A viewer who lacks a change of the screen for this long is notified of that.</summary>
    private const long BehindMilliseconds = 1_500;

    /// <summary>A smaller backlog is only the round in progress, and is reported as zero.</summary>
    private static readonly TimeSpan MinBacklog = TimeSpan.FromSeconds(0.5);

    private readonly Lock _gate = new();
    private readonly CameraShare _cameraShare = new();
    private readonly HashSet<FeedViewer> _awaitingKey = [];
    private readonly Queue<FeedViewer> _behind = [];
    private volatile FeedViewer[] _viewers = [];
    private volatile FeedViewer[] _halls = [];
    private volatile FeedCache[] _feeds = [];
    private volatile FeedList? _list;

    /// <summary>The bytes a second that each viewer can be sent, or <c>int.MaxValue</c> if there is no limit.</summary>
    private volatile int _ratePerViewer = int.MaxValue;
    private OpenFeeds _open = new(-1, []);

    /// <summary>
    /// The index of the next viewer. It carries over between rounds, so that a short budget does not always skip the
    /// same people.
    /// </summary>
    private int _next;

    /// <summary>The number of viewers who have not been visited since the last frame arrived.</summary>
    private int _unserved;

    public FeedViewer[] Viewers => _viewers;

    /// <summary>The numbers of the feeds that need a key frame.</summary>
    public int[] FeedsNeedingKeyFrame =>
        [.. _feeds.Where(static it => it.WantsKey).Select(static it => it.Feed.Number)];

    public void Add(FeedViewer viewer)
    {
        viewer.SentAt = viewer.CameAt = time.Milliseconds();
        // Each long poll is a new viewer, which brings the tag of the feed list that it got last. If that was the
        // variant for viewers who are behind, it is still behind.
        viewer.LacksSince =
            _list is { } list && viewer.SentListTag == list.Behind.Tag ? viewer.CameAt - BehindMilliseconds : null;
        FeedViewer[] holdersViewers;
        lock (_gate)
        {
            holdersViewers = Array.FindAll(_viewers, it => it.Pass.Holder == viewer.Pass.Holder && !it.IsOver);
            // A new viewer is served next, even in a round that a short budget makes long.
            var next = Math.Min(_next, _viewers.Length);
            _viewers = [.. _viewers[..next], viewer, .. _viewers[next..]];
            if (viewer.Pass.IsHall)
            {
                _halls = [.. _halls, viewer];
            }
        }

        if (holdersViewers.Length >= MaxPerHolder)
        {
            holdersViewers.MinBy(static it => it.CameAt)!.End();
        }
    }

    public void Remove(FeedViewer viewer)
    {
        lock (_gate)
        {
            _viewers = Array.FindAll(_viewers, it => it != viewer);
            _halls = Array.FindAll(_halls, it => it != viewer);
        }
    }

    /// <summary>
    /// Updates the list of open feeds. The frames of a closed feed are dropped, even if some viewers have yet to get
    /// them.
    /// </summary>
    public void Take(OpenFeeds open)
    {
        lock (_gate)
        {
            if (open.Version > _open.Version)
            {
                _open = open;
                _feeds =
                [
                    .. open
                        .All.OrderBy(static it => it.Kind)
                        .Select(feed => Array.Find(_feeds, it => it.Feed == feed) ?? new FeedCache(feed)),
                ];
                _list = new FeedList(open, _list?.CamerasPaused ?? false);
            }
        }
    }

    public void Take(byte[] frame)
    {
        var number = FrameHeader.From(frame).Feed;
        lock (_gate)
        {
            Array.Find(_feeds, it => it.Feed.Number == number)?.Add(frame, time.Milliseconds());
        }
    }

    /// <summary>
    /// Measures the viewers and the rate that each can be sent, as a report for the grain. It also pauses or resumes
    /// cameras, and queues the viewers who are behind. Call it only from the thread that runs the rounds.
    /// </summary>
    public FeedAudience MeasureAudience()
    {
        _ratePerViewer = budget.RatesOf(room)?.ForPictures(_viewers.Length) ?? int.MaxValue;
        lock (_gate)
        {
            var screen = Array.Find(_feeds, static it => it.Feed.Kind == FeedKind.Screen);
            var cameras = _feeds.Length - (screen is null ? 0 : 1);
            var cameraRate = _cameraShare.Measure(_ratePerViewer, screen?.Received ?? 0, cameras, time.Milliseconds());
            if (_list is { } list && list.CamerasPaused != (cameraRate == 0))
            {
                _list = new FeedList(_open, cameraRate == 0);
            }

            QueueViewersBehind(screen);
            var people = _viewers.DistinctBy(static it => it.Pass.Holder).Count();
            var backlog = screen is null ? TimeSpan.Zero : BacklogOf(screen);
            return new FeedAudience(people, _ratePerViewer, cameraRate, FeedsNeedingKeyFrame, backlog);
        }
    }

    private void QueueViewersBehind(FeedCache? screen)
    {
        var now = time.Milliseconds();
        _behind.Clear();
        foreach (var viewer in _viewers)
        {
            var lacks = screen is not null && screen.HasChangedSince(viewer.GetLastFrame(screen.Feed));
            viewer.LacksSince = lacks ? viewer.LacksSince ?? now : null;
            if (now - viewer.LacksSince >= BehindMilliseconds && viewer.SentListTag != _list?.Behind.Tag)
            {
                _behind.Enqueue(viewer);
            }
        }
    }

    /// <summary>Returns how long it would take to send the average viewer the frames of the screen that they lack.</summary>
    private TimeSpan BacklogOf(FeedCache screen)
    {
        var (viewers, now) = (_viewers, time.Milliseconds());
        if (_ratePerViewer == int.MaxValue || viewers.Length == 0)
        {
            return TimeSpan.Zero;
        }

        var seen = viewers
            .Where(it => it.IsReady(now) && it.Pass.IsValid(now))
            .Select(it => it.GetLastFrame(screen.Feed));
        var backlog = TimeSpan.FromSeconds(
            (double)screen.MeasureBacklogOrRequestKeyFrame(seen, viewers.Length) / viewers.Length / _ratePerViewer
        );
        return backlog < MinBacklog ? TimeSpan.Zero : backlog;
    }

    /// <summary>Starts or extends the round, so that it visits every viewer from now.</summary>
    public void BeginRound() => _unserved = _viewers.Length;

    /// <summary>
    /// Sends the next part of the round. Hall screens go first, then notices to viewers who are behind, then
    /// latecomers, then the rest.
    /// </summary>
    public RoundStep SendPart()
    {
        var (viewers, now, cost) = (_viewers, time.Milliseconds(), 0L);
        foreach (var hall in _halls)
        {
            Visit(hall, now, ref cost);
        }

        // These notices take at most half of a part, so that the round keeps moving.
        while (cost < PartBytes / 2 && _behind.TryDequeue(out var waiting))
        {
            if (_list is { } list && MayBeSent(waiting, now))
            {
                SendFeedList(waiting, list, now, ref cost);
                waiting.Served();
            }
        }

        foreach (var latecomer in _awaitingKey.ToArray())
        {
            _awaitingKey.Remove(latecomer);
            Visit(latecomer, now, ref cost);
        }

        for (; _unserved > 0 && viewers.Length > 0; _unserved--, _next++)
        {
            if (cost >= PartBytes)
            {
                return RoundStep.More;
            }

            _next %= viewers.Length;
            if (!viewers[_next].Pass.IsHall && !Visit(viewers[_next], now, ref cost))
            {
                return RoundStep.OutOfBudget;
            }
        }

        return RoundStep.Done;
    }

    /// <summary>Sends the viewer what they lack, if they are ready. Returns false if the budget ran out before they had the screen.</summary>
    private bool Visit(FeedViewer viewer, long now, ref long cost)
    {
        if (!MayBeSent(viewer, now))
        {
            return true;
        }

        var isWithinBudget = TrySendAllFeeds(viewer, now, ref cost);
        viewer.Served();
        return isWithinBudget;
    }

    private bool TrySendAllFeeds(FeedViewer viewer, long now, ref long cost)
    {
        if (_list is not { } list)
        {
            return true;
        }

        SendFeedList(viewer, list, now, ref cost);
        foreach (var feed in _feeds)
        {
            if (feed.Feed.Kind == FeedKind.Screen)
            {
                if (!TrySendFeed(viewer, feed, viewer.Pass.IsHall ? Traffic.Hall : Traffic.Stage, now, ref cost))
                {
                    return false;
                }

                if (!feed.HasChangedSince(viewer.GetLastFrame(feed.Feed)))
                {
                    // The viewer has caught up, so they get the list without the mark of being behind.
                    viewer.LacksSince = null;
                    SendFeedList(viewer, list, now, ref cost);
                }
            }
            else if (!list.CamerasPaused && feed.Feed.Member != viewer.Pass.Holder)
            {
                TrySendFeed(viewer, feed, Traffic.Camera, now, ref cost);
            }
        }

        return true;
    }

    private bool TrySendFeed(FeedViewer viewer, FeedCache feed, Traffic kind, long now, ref long cost)
    {
        var frames = feed.Frames;
        var seen = viewer.GetLastFrame(feed.Feed);
        var next = FeedCache.Next(frames, seen);
        if (
            next == frames.Length
            || feed.ShouldAwaitKeyFrame(frames, next, isNewcomer: seen is null, _ratePerViewer, now)
        )
        {
            // Nothing is sent now. A newcomer who waits for a key frame is among the first to get it.
            if (seen is null && next < frames.Length && _awaitingKey.Count < MaxAwaitingKey)
            {
                _awaitingKey.Add(viewer);
            }

            return true;
        }

        foreach (var frame in frames.AsSpan(next))
        {
            if (!budget.TrySpend(room, frame.Message.Frame.Length, kind))
            {
                return false;
            }

            viewer.Seen[feed.Feed.Number] = frame.Number;
            Send(viewer, frame.Message, now, ref cost);
        }

        return true;
    }

    /// <summary>Sends the list of open feeds, marked if the viewer is behind, when it has changed or a keep-alive is due.</summary>
    private void SendFeedList(FeedViewer viewer, FeedList open, long now, ref long cost)
    {
        var list = now - viewer.LacksSince >= BehindMilliseconds ? open.Behind : open;
        if (viewer.SentListTag == list.Tag && now - viewer.SentAt < KeepAliveMilliseconds)
        {
            return;
        }

        viewer.SentListTag = list.Tag;
        Send(viewer, list.Message, now, ref cost);
        foreach (var closed in viewer.Seen.Keys.Where(seen => !Array.Exists(_feeds, it => it.Feed.Number == seen)))
        {
            viewer.Seen.Remove(closed);
        }
    }

    private static bool MayBeSent(FeedViewer viewer, long now) =>
        !viewer.IsOver && viewer.IsReady(now) && viewer.Pass.IsValid(now);

    private static void Send(FeedViewer viewer, ReadyMessage message, long now, ref long cost)
    {
        viewer.Send(message, now);
        viewer.SentAt = now;
        cost += message.Frame.Length + WriteOverheadBytes;
    }
}

internal enum RoundStep
{
    More,
    OutOfBudget,
    Done,
}
