namespace Grains.Gatherings;

/// <summary>
/// The pacing state of one open video feed (a shared screen or a camera): when its next frame may be sent, whether that
/// has to be a key frame, and the sender's rate limit. The sender is paced by holding back the answer to its call.
/// </summary>
public sealed class PacedFeed(Feed shown, OpenFeed opened, DateTimeOffset openedAt)
{
    /// <summary>
    /// The rate limit, in calls and bytes a second. Hub's own page waits for each answer, and stays below half of both.
    /// </summary>
    private const int MaxCalls = 40;
    private const int MaxBytes = 1024 * 1024;
    private const double BurstSeconds = 3;

    /// <summary>
    /// Latecomers and the replay start decoding at a key frame, so the run of frames after one is kept short.
    /// </summary>
    private const int MaxBytesAfterKey = 3 * 1024 * 1024;
    private const int MaxFramesAfterKey = 600;

    /// <summary>
    /// Key frames for a recording are this many delivery times apart, so they take a tenth of the traffic.
    /// </summary>
    private const int DeliveriesBetweenKeys = 10;
    private static readonly TimeSpan RecordedKeyEvery = TimeSpan.FromSeconds(10);

    /// <summary>
    /// A sender that replaces undelivered frames may send this often, however long delivery to everybody takes. Slow
    /// viewers skip frames, but the hall's screen, which is served first, gets all of them.
    /// </summary>
    private static readonly TimeSpan OvertakeEvery = TimeSpan.FromMilliseconds(300);

    private TaskCompletionSource _signal = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private uint? _lastNumber;
    private DateTimeOffset _overtakeAt;
    private (DateTimeOffset At, TimeSpan DeliveryTime) _lastKey;
    private (int Bytes, int Frames) _afterKey;

    /// <summary>How many seconds of the rate limit's allowance are used up.</summary>
    private double _spent;

    /// <summary>The feed as it is listed to viewers.</summary>
    public Feed Shown => shown;

    /// <summary>The id that the page gave to the tap on the button which opened the feed.</summary>
    public string Tap => opened.Tap;
    public bool WithSound => opened.WithSound;
    public Actor Owner { get; set; } = opened.Actor;
    public DateTimeOffset LastCallAt { get; private set; } = openedAt;

    /// <summary>When the next frame is due, so that the last has time to reach every viewer.</summary>
    public DateTimeOffset DueAt { get; private set; } = openedAt;

    /// <summary>The answer to the last frame is delayed until then.</summary>
    public DateTimeOffset AnswerAt => opened.Overtakes && _overtakeAt < DueAt ? _overtakeAt : DueAt;

    public bool NeedsKeyFrame { get; private set; } = true;

    /// <summary>How long the last frame takes to reach every viewer.</summary>
    public TimeSpan DeliveryTime { get; private set; }
    public bool IsSlowed { get; private set; }

    /// <summary>Completes when a key frame is wanted, or the feed is closed.</summary>
    public Task Signalled => _signal.Task;

    public void Signal()
    {
        _signal.SetResult();
        _signal = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    public void RequestKeyFrame()
    {
        NeedsKeyFrame = true;
        Signal();
    }

    /// <summary>
    /// Requests key frames regularly during a recording. If a part of it is cut out later and ffmpeg is not installed,
    /// the screen is lost from the cut up to the next key frame.
    /// </summary>
    public void RequestKeyFrameIfDue(DateTimeOffset now)
    {
        var age = now - _lastKey.At;
        NeedsKeyFrame |=
            _afterKey.Frames > 0 && age >= RecordedKeyEvery && age >= _lastKey.DeliveryTime * DeliveriesBetweenKeys;
    }

    /// <summary>
    /// Delays the next frame because a web node is still busy with earlier ones, as when many viewers have just
    /// arrived.
    /// </summary>
    public void Postpone(TimeSpan backlog, DateTimeOffset now)
    {
        if (backlog > TimeSpan.Zero && now + backlog > DueAt)
        {
            DueAt = now + backlog;
            DeliveryTime = backlog > DeliveryTime ? backlog : DeliveryTime;
            IsSlowed |= backlog > FeedLimits.MaxHold;
        }
    }

    /// <summary>
    /// Counts a call against the rate limit. False if there are too many calls, or they carry too many bytes.
    /// </summary>
    public bool TryCountCall(int bytes, DateTimeOffset now)
    {
        var cost = Math.Max(1.0 / MaxCalls, (double)bytes / MaxBytes);
        _spent = Math.Max(0, _spent - Math.Max(0, (now - LastCallAt).TotalSeconds)) + cost;
        LastCallAt = now;
        return _spent <= BurstSeconds;
    }

    /// <summary>
    /// Accepts a frame and computes when the next is due. False for a frame that nobody could decode, because the one
    /// before it was lost.
    /// </summary>
    /// <param name="rate">Bytes a second that each viewer can be sent.</param>
    /// <param name="interval">Between frames, if the rate allows it.</param>
    public bool TryAccept(FrameHeader frame, int rate, TimeSpan interval, DateTimeOffset now)
    {
        if (!frame.IsKey && frame.Number != _lastNumber + 1)
        {
            (_lastNumber, NeedsKeyFrame) = (null, true);
            return false;
        }

        _lastNumber = frame.Number;
        _afterKey = frame.IsKey ? default : (_afterKey.Bytes + frame.Length, _afterKey.Frames + 1);
        NeedsKeyFrame =
            !frame.IsKey
            && (NeedsKeyFrame || _afterKey.Bytes > MaxBytesAfterKey || _afterKey.Frames > MaxFramesAfterKey);
        DeliveryTime = TimeSpan.FromSeconds((double)frame.Length / rate);
        IsSlowed = DeliveryTime > interval;
        _lastKey = frame.IsKey ? (now, DeliveryTime) : _lastKey;
        // The sender is paced to half of the rate limit.
        var uploadTime = TimeSpan.FromSeconds(2.0 * frame.Length / MaxBytes);
        // The time between the last answer and this frame counts towards the interval.
        var earliestStart = DueAt > now - interval ? DueAt : now - interval;
        // A key frame replaces whatever the nodes have not sent yet.
        var start = frame.IsKey && earliestStart > now ? now : earliestStart;
        DueAt = start + new[] { interval, DeliveryTime, uploadTime }.Max();
        _overtakeAt = now + (uploadTime > OvertakeEvery ? uploadTime : OvertakeEvery);
        return true;
    }
}
