using Grains.Gatherings;
using Platform.Sockets;

namespace Web.Live;

/// <param name="BytesSinceKey">The total bytes of the frames after the key frame, up to and including this one.</param>
internal sealed record CachedFrame(uint Number, ReadyMessage Message, long BytesSinceKey);

/// <summary>
/// Caches one video feed (a shared screen or a camera) on this node: its last key frame and all later frames, so that a
/// latecomer sees even a static screen at once. One thread adds frames while <see cref="FeedFan"/> reads them.
/// </summary>
internal sealed class FeedCache(Feed feed)
{
    /// <summary>
    /// Beyond these limits the cache is emptied, so a sender that supplies no key frame on request is no longer
    /// relayed.
    /// </summary>
    private const long MaxBytes = 8 * 1024 * 1024;
    private const int MaxFrames = 2_000;

    /// <summary>
    /// A viewer who is behind by a key frame's size plus these bytes, or by these frames, is better off with a new key
    /// frame.
    /// </summary>
    private const int CatchUpBytes = 128 * 1024;
    private const int CatchUpFrames = 30;

    private volatile CachedFrame[] _frames = [];
    private volatile bool _wantsKey;
    private volatile uint _lastChangedFrame;
    private long _keyAt;
    private long _received;

    public Feed Feed => feed;

    public CachedFrame[] Frames => _frames;

    /// <summary>The total bytes of all frames received.</summary>
    public long Received => Interlocked.Read(ref _received);

    public bool WantsKey => _wantsKey || _frames.Length == 0;

    /// <summary>Adds a frame. After a gap in the numbers, nothing is kept until the next key frame.</summary>
    public void Add(byte[] frame, long now)
    {
        var (header, frames) = (FrameHeader.From(frame), _frames);
        Interlocked.Add(ref _received, frame.Length);
        if (!header.Traits.HasFlag(FrameTraits.Unchanged))
        {
            _lastChangedFrame = header.Number;
        }

        if (header.IsKey)
        {
            Volatile.Write(ref _keyAt, now);
            (_frames, _wantsKey) = ([new CachedFrame(header.Number, ReadyMessage.FromBytes(frame), 0)], false);
            return;
        }

        if (
            frames is [.., { BytesSinceKey: < MaxBytes } last]
            && frames.Length < MaxFrames
            && last.Number + 1 == header.Number
        )
        {
            var cached = new CachedFrame(
                header.Number,
                ReadyMessage.FromBytes(frame),
                last.BytesSinceKey + frame.Length
            );
            _frames = [.. frames, cached];
        }
        else
        {
            _frames = [];
        }
    }

    /// <summary>Whether the picture has changed since that frame, and not merely become sharper.</summary>
    public bool HasChangedSince(uint? seen) => seen < _lastChangedFrame;

    /// <summary>Returns the index of a viewer's next frame. One who is before the key frame skips to it.</summary>
    /// <param name="seen">The number of the last frame that they were sent, or null.</param>
    public static int Next(CachedFrame[] frames, uint? seen) =>
        // For a frame before the key frame, the unsigned offset wraps around and is too large.
        frames.Length > 0
        && seen - frames[0].Number is { } offset
        && offset < frames.Length
            ? (int)offset + 1
            : 0;

    /// <summary>
    /// Returns the bytes that these viewers still lack. If a new key frame for everybody would be clearly smaller, it
    /// requests one and returns 0.
    /// </summary>
    public long MeasureBacklogOrRequestKeyFrame(IEnumerable<uint?> seen, int viewers)
    {
        var frames = _frames;
        if (frames is not [var key, ..])
        {
            return 0;
        }

        var keyBytes = key.Message.Payload.Length;
        var afterKey = frames[^1].BytesSinceKey;
        var bytes = seen.Select(it => Next(frames, it))
            .Sum(next => next == 0 ? keyBytes + afterKey : afterKey - frames[next - 1].BytesSinceKey);
        var isKeyCheaper = bytes > 1.5 * viewers * keyBytes;
        // If a frame has arrived meanwhile, it may be the key frame, so none is requested.
        _wantsKey |= isKeyCheaper && frames == _frames;
        return isKeyCheaper ? 0 : bytes;
    }

    /// <summary>
    /// Whether a viewer should wait for a new key frame instead of catching up, which this then requests. A key frame
    /// goes to everybody, so it is requested only if the budget can deliver it within two seconds, and at most every
    /// ten seconds for a slow viewer of a screen.
    /// </summary>
    /// <param name="rate">Bytes a second that each viewer can be sent.</param>
    public bool ShouldAwaitKeyFrame(CachedFrame[] frames, int next, bool isNewcomer, int rate, long now)
    {
        var keyBytes = frames[0].Message.Payload.Length;
        var behind = frames[^1].BytesSinceKey - frames[Math.Max(0, next - 1)].BytesSinceKey;
        var canCatchUp = behind <= keyBytes + CatchUpBytes && frames.Length - next <= CatchUpFrames;
        var keyTakesOverTwoSeconds = keyBytes / 2 > rate;
        if (canCatchUp || keyTakesOverTwoSeconds)
        {
            return false;
        }

        var minKeyIntervalMilliseconds = isNewcomer || feed.Kind == FeedKind.Camera ? 1_000 : 10_000;
        _wantsKey |= frames == _frames && now - Volatile.Read(ref _keyAt) >= minKeyIntervalMilliseconds;
        return true;
    }
}
