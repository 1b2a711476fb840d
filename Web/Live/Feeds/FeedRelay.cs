using Grains.Gatherings;
using Microsoft.Extensions.Logging;

namespace Web.Live;

/// <summary>
/// Relays one room's live video (shared screen and cameras) from its grain to the viewers on this node. Its loop renews
/// the subscription (lease) with the grain, renews the viewers' permissions and has <see cref="Fan"/> send the frames.
/// </summary>
internal sealed class FeedRelay(
    string gathering,
    string node,
    IGrainFactory grains,
    TrafficBudget budget,
    TimeProvider time,
    ILogger log
) : IFeedObserver
{
    /// <summary>A send round (one pass over all viewers) runs at least this often, for viewers who have become ready meanwhile.</summary>
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(200);
    private const long LeaseMilliseconds = 1_000;

    private TaskCompletionSource _signal = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Task _leasing = Task.CompletedTask;
    private long _leasedAt = -LeaseMilliseconds;

    /// <summary>The numbers of the feeds whose key frame was requested, in the report that renews the lease.</summary>
    private int[] _requestedKeyFrames = [];
    private long _passesCheckedAt;

    public FeedFan Fan { get; } = new(gathering, budget, time);

    public Task Changed(OpenFeeds feeds)
    {
        Fan.Take(feeds);
        SignalLoop();
        return Task.CompletedTask;
    }

    public Task Frame(byte[] frame)
    {
        Fan.Take(frame);
        SignalLoop();
        return Task.CompletedTask;
    }

    public void SignalLoop() => Volatile.Read(ref _signal).TrySetResult();

    /// <summary>Runs until <paramref name="isDone"/> says so.</summary>
    public async Task RunAsync(Func<bool> isDone)
    {
        var observer = grains.CreateObjectReference<IFeedObserver>(this);
        while (!isDone())
        {
            try
            {
                await RoundAsync(observer);
            }
            catch (Exception fault)
            {
                log.Fault(fault, $"A round of pictures in {gathering}");
            }

            await _signal.Task.WaitAsync(Tick, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        grains.DeleteObjectReference<IFeedObserver>(observer);
    }

    private async Task RoundAsync(IFeedObserver observer)
    {
        RoundStep step;
        BeginRound();
        do
        {
            // A frame arrived during a long round. Extend the round, so that the viewers already visited get it too.
            if (_signal.Task.IsCompleted)
            {
                BeginRound();
            }

            step = Fan.SendPart();
            RenewWhatIsDue(observer);
            if (step == RoundStep.OutOfBudget)
            {
                await Task.Delay(TrafficBudget.Retry, time);
            }
            else if (step == RoundStep.More)
            {
                await Task.Yield();
            }
        } while (step != RoundStep.Done);
    }

    /// <summary>Resets the signal, and starts or extends the round.</summary>
    private void BeginRound()
    {
        if (_signal.Task.IsCompleted)
        {
            Volatile.Write(ref _signal, new(TaskCreationOptions.RunContinuationsAsynchronously));
        }

        Fan.BeginRound();
    }

    /// <summary>Renews the lease if it is due or a key frame is wanted, and the viewers' passes (permissions) that are due.</summary>
    private void RenewWhatIsDue(IFeedObserver observer)
    {
        var (now, wanted) = (time.Milliseconds(), Fan.FeedsNeedingKeyFrame);
        _requestedKeyFrames = [.. _requestedKeyFrames.Intersect(wanted)];
        var hasUnrequestedKeyFrame = wanted.Length > _requestedKeyFrames.Length;
        if (_leasing.IsCompleted && (now - _leasedAt >= LeaseMilliseconds || hasUnrequestedKeyFrame))
        {
            (_leasedAt, _requestedKeyFrames) = (now, wanted);
            _leasing = LeaseAsync(observer);
        }

        if (now - _passesCheckedAt < Tick.TotalMilliseconds)
        {
            return;
        }

        _passesCheckedAt = now;
        foreach (var viewer in Fan.Viewers)
        {
            if (viewer.Renewal.IsCompleted && viewer.Pass.NeedsRenewal(now))
            {
                viewer.Renewal = RenewAsync(viewer, now);
            }
        }
    }

    private async Task LeaseAsync(IFeedObserver observer)
    {
        try
        {
            var subscribing = grains.GetGrain<IFeedGrain>(gathering).Watch(node, observer, Fan.MeasureAudience());
            if (await subscribing.WaitAsync(CommandBatcher.LongTimeout) is { } open)
            {
                await Changed(open);
                return;
            }
        }
        catch (Exception fault)
        {
            log.Fault(fault, $"Renewing the lease on the pictures of {gathering}", LogLevel.Warning);
        }

        // The room has ended or cannot be reached. Pages that still want to watch will reconnect.
        Array.ForEach(Fan.Viewers, static viewer => viewer.End());
    }

    private async Task RenewAsync(FeedViewer viewer, long now)
    {
        try
        {
            // The viewer stays if the pass is renewed (null), or if it cannot be checked right now.
            if (await viewer.Pass.Renew(now) is null or { Status: StatusCodes.Status503ServiceUnavailable })
            {
                return;
            }
        }
        catch (Exception fault)
        {
            log.Fault(fault, $"Renewing a pass to the pictures of {gathering}", LogLevel.Warning);
        }

        viewer.End();
    }
}
