namespace Grains.Gatherings;

/// <summary>An open feed: when its next frame may come, and whether that has to be a key frame.</summary>
public sealed class HeldFeed(Feed shown, OpenFeed opened, DateTimeOffset openedAt)
{
    /// <summary>Calls and bytes a second. Hub's own page, which waits for each answer, stays below half of both.</summary>
    private const int MaxCalls = 40;
    private const int MaxBytes = 1024 * 1024;
    private const double BurstSeconds = 3;

    /// <summary>A latecomer and the replay start at a key frame, so the way from one is kept short.</summary>
    private const int MaxBytesAfterKey = 3 * 1024 * 1024;
    private const int MaxFramesAfterKey = 600;

    /// <summary>Key frames for a recording take at most a tenth of the room's traffic.</summary>
    private const int SpreadsBetweenKeys = 10;
    private static readonly TimeSpan RecordedKeyEvery = TimeSpan.FromSeconds(10);

    /// <summary>A sender that overtakes may send so often, however long the round takes. The hall's screen gets each frame.</summary>
    private static readonly TimeSpan OvertakeEvery = TimeSpan.FromMilliseconds(300);

    private TaskCompletionSource _stirred = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private uint? _last;
    private DateTimeOffset _overtakeAt;
    private (DateTimeOffset At, TimeSpan Spread) _key;
    private (int Bytes, int Frames) _afterKey;

    /// <summary>Seconds of the allowance that are spent.</summary>
    private double _spent;

    public Feed Shown => shown;
    public string Tap => opened.Tap;
    public bool WithSound => opened.WithSound;
    public Actor Owner { get; set; } = opened.Actor;
    public DateTimeOffset HeardAt { get; private set; } = openedAt;
    public DateTimeOffset DueAt { get; private set; } = openedAt;

    /// <summary>Until when the answer to the last frame is held.</summary>
    public DateTimeOffset AnswerAt => opened.Overtakes && _overtakeAt < DueAt ? _overtakeAt : DueAt;

    public bool WantsKey { get; private set; } = true;

    /// <summary>How long the last frame takes to reach every viewer.</summary>
    public TimeSpan Spread { get; private set; }
    public bool IsSlowed { get; private set; }

    /// <summary>Completes when a key frame is wanted, or the feed is closed.</summary>
    public Task Stirred => _stirred.Task;

    public void Stir()
    {
        _stirred.SetResult();
        _stirred = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    public void WantKey()
    {
        WantsKey = true;
        Stir();
    }

    /// <summary>Without ffmpeg, a cut costs a recorded screen up to its next key frame, so those are kept close.</summary>
    public void KeepKeysClose(DateTimeOffset now)
    {
        var age = now - _key.At;
        WantsKey |= _afterKey.Frames > 0 && age >= RecordedKeyEvery && age >= _key.Spread * SpreadsBetweenKeys;
    }

    /// <summary>A node is still busy with earlier frames, as when many have just come.</summary>
    public void Postpone(TimeSpan backlog, DateTimeOffset now)
    {
        if (backlog > TimeSpan.Zero && now + backlog > DueAt)
        {
            DueAt = now + backlog;
            Spread = backlog > Spread ? backlog : Spread;
            IsSlowed |= backlog > FeedLimits.MaxHold;
        }
    }

    /// <summary>Counts a call. False if there are too many, or they carry too much.</summary>
    public bool TryHear(int bytes, DateTimeOffset now)
    {
        var cost = Math.Max(1.0 / MaxCalls, (double)bytes / MaxBytes);
        _spent = Math.Max(0, _spent - Math.Max(0, (now - HeardAt).TotalSeconds)) + cost;
        HeardAt = now;
        return _spent <= BurstSeconds;
    }

    /// <summary>False for a frame that nobody could decode, because the one before it was lost.</summary>
    /// <param name="rate">Bytes a second that each viewer can be sent.</param>
    /// <param name="interval">Between frames, if the rate allows it.</param>
    public bool TryTake(FrameHeader frame, int rate, TimeSpan interval, DateTimeOffset now)
    {
        if (!frame.IsKey && frame.Number != _last + 1)
        {
            (_last, WantsKey) = (null, true);
            return false;
        }

        _last = frame.Number;
        _afterKey = frame.IsKey ? default : (_afterKey.Bytes + frame.Length, _afterKey.Frames + 1);
        WantsKey =
            !frame.IsKey && (WantsKey || _afterKey.Bytes > MaxBytesAfterKey || _afterKey.Frames > MaxFramesAfterKey);
        Spread = TimeSpan.FromSeconds((double)frame.Length / rate);
        IsSlowed = Spread > interval;
        _key = frame.IsKey ? (now, Spread) : _key;
        var upload = TimeSpan.FromSeconds(2.0 * frame.Length / MaxBytes);
        // The way from the answer to the next frame counts towards the interval.
        var from = DueAt > now - interval ? DueAt : now - interval;
        // A key frame replaces whatever the nodes have not sent yet.
        from = frame.IsKey && from > now ? now : from;
        DueAt = from + new[] { interval, Spread, upload }.Max();
        _overtakeAt = now + (upload > OvertakeEvery ? upload : OvertakeEvery);
        return true;
    }
}
