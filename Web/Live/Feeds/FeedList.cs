using System.Text.Json;
using Grains.Gatherings;
using Platform.Http;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The message that tells viewers which video feeds (shared screen and cameras) are open in a room. It contains no
/// member ids, because guests and hall screens get it too.
/// </summary>
internal sealed class FeedList(OpenFeeds feeds, bool camerasPaused, bool isBehind = false)
{
    /// <summary>Changes whenever the list does.</summary>
    public string Tag { get; } =
        FormattableString.Invariant($"{feeds.Version}{(camerasPaused ? "p" : "")}{(isBehind ? "b" : "")}");

    public bool CamerasPaused => camerasPaused;

    /// <summary>The same list, marked for a viewer whose picture of the screen is out of date.</summary>
    public FeedList Behind => field ??= new FeedList(feeds, camerasPaused, isBehind: true);

    public ReadyMessage Message => field ??= Encode();

    private ReadyMessage Encode()
    {
        var list = new
        {
            Tag,
            Feeds = feeds.All.Select(static it => new
            {
                it.Number,
                it.Kind,
                it.Name,
            }),
            CamerasPaused,
            Behind = isBehind ? true : (bool?)null,
        };
        var header = default(FrameHeader) with { Traits = FrameTraits.List };
        return ReadyMessage.FromBytes(header.WithPayload(JsonSerializer.SerializeToUtf8Bytes(list, ApiJson.Options)));
    }
}
