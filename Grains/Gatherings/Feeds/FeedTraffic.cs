namespace Grains.Gatherings;

/// <summary>
/// Implements <see cref="IFeedGrain"/> for a gathering's grain. It forwards video frames of shared screens and cameras
/// to the web nodes and the recorder. It paces each sender by delaying the answer until the next frame is due.
/// </summary>
/// <param name="state">Returns the room's current state, which may be replaced while a sender waits.</param>
internal sealed class FeedTraffic(
    Func<Room?> state,
    Func<DateTimeOffset> now,
    SoundRecorder recorder,
    TimeProvider clock
)
{
    /// <summary>
    /// Up to this many viewers, pages capture ten frames of a screen a second instead of five. The hub accepts slightly
    /// more than that, so that no frame has to wait.
    /// </summary>
    private const int FewViewers = 200;

    private readonly FeedNodes _nodes = new();

    public void Report(Room room) => _nodes.Notify(room.Feeds.State.Snapshot, now());

    public OpenFeeds? Watch(string node, IFeedObserver observer, FeedAudience audience)
    {
        if (state() is not { IsOpen: true } room)
        {
            return null;
        }

        _nodes.Renew(node, observer, audience, now());
        // The screen's next frame waits until this node has sent what its viewers still lack.
        room.Feeds.State.Screen?.Postpone(audience.Backlog, now());
        foreach (var feed in audience.WantedKeys)
        {
            room.Feeds.State.Find(feed)?.RequestKeyFrame();
        }

        return room.Feeds.State.Snapshot;
    }

    public FeedCrowd? GetCrowd()
    {
        if (state() is not { IsOpen: true } room)
        {
            return null;
        }

        var viewers = room.Attendance.People.Where(static it => it is { Inside: true, OnSite: false }).ToArray();
        var perNode = viewers
            .SelectMany(static it => it.Nodes)
            .CountBy(static node => node)
            .Select(static it => it.Value);
        // Guests have no connection, and may ask any node.
        var onFullestNode = perNode.DefaultIfEmpty().Max() + viewers.Count(static it => !it.Connected);
        return new FeedCrowd(viewers.Length, onFullestNode);
    }

    public async Task<FeedAnswer> SendFrame(string member, int feed, byte[] frame)
    {
        if (state() is not { } room || room.Feeds.State.Find(feed) is not { } paced || paced.Owner.Member != member)
        {
            return new FeedAnswer(FeedRefusals.Closed);
        }

        if (AcceptFrame(room, paced, frame) is { } refusal)
        {
            // The gathering's log records the close at the next tick.
            room.Feeds.State.Close(paced);
            Report(room);
            return new FeedAnswer(refusal);
        }

        if (paced.Shown.Kind == FeedKind.Screen && room.Recording.IsRecording)
        {
            paced.RequestKeyFrameIfDue(now());
        }

        await DelayAnswer(paced, isIdle: frame.Length == 0);
        return state() is { } after && after.Feeds.State.Find(feed) == paced
            ? new FeedAnswer(null, StatusOf(after, paced))
            : new FeedAnswer(FeedRefusals.Closed);
    }

    private Refusal? AcceptFrame(Room room, PacedFeed feed, byte[] frame)
    {
        var (at, kind) = (now(), feed.Shown.Kind);
        if (frame.Length > (kind == FeedKind.Screen ? FeedLimits.MaxFrameBytes : FeedLimits.MaxCameraFrameBytes))
        {
            return FeedRefusals.TooLarge;
        }

        if (!feed.TryCountCall(frame.Length, at))
        {
            return FeedRefusals.TooFast;
        }

        if (FrameHeader.Check(frame) is not { } sent)
        {
            return frame.Length == 0 ? null : FeedRefusals.Malformed;
        }

        var header = sent with { Feed = feed.Shown.Number, At = at.ToUnixTimeMilliseconds() };
        // The rate is in bytes a second. At 0 the feed is paused on every node: its frames cost no traffic, and
        // DelayAnswer holds the sender back instead.
        var rate = _nodes.RateOf(kind) is > 0 and var allowed ? allowed : int.MaxValue;
        if (feed.TryAccept(header, rate, IntervalOf(kind), at))
        {
            var stamped = header.WithPayload(frame.AsSpan(FrameHeader.Bytes));
            _nodes.Forward(stamped);
            if (
                kind == FeedKind.Screen
                && room.Recording.IsRecording
                && !recorder.AddScreen(feed.Owner.Member, stamped)
            )
            {
                feed.RequestKeyFrame();
            }
        }

        return null;
    }

    /// <summary>
    /// Waits until the sender's next frame is due. An idle sender, who sent an empty frame, waits until a key frame is
    /// wanted. No wait is longer than <see cref="FeedLimits.MaxHold"/>.
    /// </summary>
    private async Task DelayAnswer(PacedFeed feed, bool isIdle)
    {
        // AnswerAt is DueAt, or earlier for a sender whose frames may overtake each other.
        var untilDue = (isIdle ? feed.DueAt : feed.AnswerAt) - now();
        var hasNothingToDo = IsPaused(feed) || (isIdle && !feed.NeedsKeyFrame && untilDue <= TimeSpan.Zero);
        var wait = hasNothingToDo || untilDue > FeedLimits.MaxHold ? FeedLimits.MaxHold : untilDue;
        if (wait > TimeSpan.Zero)
        {
            // A request for a key frame, or closing the feed, ends the wait early. Timers round down, and the answer
            // must not come before its time.
            var timed = feed.Signalled.WaitAsync(wait + TimeSpan.FromMilliseconds(1), clock);
            await timed.ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
            );
        }
    }

    private bool IsPaused(PacedFeed feed) => _nodes.RateOf(feed.Shown.Kind) == 0;

    private TimeSpan IntervalOf(FeedKind kind) =>
        kind == FeedKind.Camera ? TimeSpan.FromSeconds(1.0 / 15)
        : _nodes.Viewers <= FewViewers ? TimeSpan.FromSeconds(1.0 / 12)
        : TimeSpan.FromSeconds(1.0 / 6);

    private FeedStatus StatusOf(Room room, PacedFeed feed) =>
        new(
            // The next frame may come a quarter of an interval early. Paused means on any node, and IsPaused on all.
            Ready: !IsPaused(feed) && feed.DueAt - now() < IntervalOf(feed.Shown.Kind) / 4,
            feed.NeedsKeyFrame,
            _nodes.Viewers,
            (int)feed.DeliveryTime.TotalMilliseconds,
            feed.IsSlowed,
            Paused: feed.Shown.Kind == FeedKind.Camera && _nodes.AnyPausesCameras,
            // A screen's sound is sent like that of a microphone.
            Microphone: feed.Shown.Kind == FeedKind.Screen ? room.Stage.Microphones.State.ScreenNumber : null
        )
        {
            Rate = _nodes.RateOf(feed.Shown.Kind) is < int.MaxValue and var rate ? rate : null,
        };
}
