using Grains.Gatherings;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// One browser page that watches a room's live video, by WebSocket or long poll. It holds a position in each feed
/// (shared screen or camera) instead of a queue. Only <see cref="FeedFan"/> sends to it.
/// </summary>
internal abstract class FeedViewer(FeedPass pass)
{
    private volatile bool _isOver;

    public FeedPass Pass => pass;

    /// <summary>The number of the last frame sent, by feed number.</summary>
    public Dictionary<int, uint> Seen { get; } = [];

    /// <summary>The tag of the last feed list that it was sent.</summary>
    public string? SentListTag { get; set; }

    /// <summary>When it started to watch, in monotonic milliseconds.</summary>
    public long CameAt { get; set; }

    /// <summary>When it was last sent anything.</summary>
    public long SentAt { get; set; }

    /// <summary>The renewal of its pass that is under way.</summary>
    public Task Renewal { get; set; } = Task.CompletedTask;

    /// <summary>Since when it has lacked a change of the shared screen, or null if it is up to date.</summary>
    public long? LacksSince { get; set; }

    public bool IsOver => _isOver;

    public uint? GetLastFrame(Feed feed) => Seen.TryGetValue(feed.Number, out var number) ? number : null;

    /// <summary>False while it has not consumed what it was sent before.</summary>
    public abstract bool IsReady(long now);

    public abstract void Send(ReadyMessage message, long now);

    /// <summary>Called when it has been sent everything that is available for now.</summary>
    public virtual void Served() { }

    public virtual void End() => _isOver = true;
}
