namespace Grains.Gatherings;

/// <summary>The limits of live video in a gathering: shared screens and cameras, both called feeds.</summary>
public static class FeedLimits
{
    /// <summary>Cameras that are open at once in one room.</summary>
    public const int MaxCameras = 4;

    /// <summary>The largest frame that level 4.0 of H.264 allows.</summary>
    public const int MaxPixels = 1920 * 1088;

    /// <summary>
    /// The size of a frame with its header. The browser's WebAssembly decoder has a buffer of this size.
    /// </summary>
    public const int MaxFrameBytes = 1024 * 1024;
    public const int MaxCameraFrameBytes = 128 * 1024;

    /// <summary>A feed is closed when its page has sent nothing for this long.</summary>
    public static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(10);

    /// <summary>
    /// For this long after such a close, the page may resume the feed without the member tapping again.
    /// </summary>
    public static readonly TimeSpan MaxLapse = TimeSpan.FromMinutes(2);

    /// <summary>The answer to a frame is delayed to pace the sender, but never for longer than this.</summary>
    public static readonly TimeSpan MaxHold = TimeSpan.FromSeconds(2);

    /// <summary>How long a web node's subscription to the frames lasts. It is renewed every second.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(5);
}
