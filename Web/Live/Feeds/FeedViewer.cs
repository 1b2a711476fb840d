using Grains.Gatherings;
using Platform.Sockets;

namespace Web.Live;

/// <summary>One page that takes a room's pictures. It has positions in the feeds and no queue. Only the fan sends to it.</summary>
internal abstract class FeedViewer(FeedPass pass)
{
    private volatile bool _isOver;

    public FeedPass Pass => pass;

    /// <summary>By feed, the number of the last frame that it was sent.</summary>
    public Dictionary<int, uint> Seen { get; } = [];

    /// <summary>The tag of the last list of feeds that it was told.</summary>
    public string? Told { get; set; }

    /// <summary>In monotonic milliseconds.</summary>
    public long CameAt { get; set; }

    /// <summary>When it was last sent anything.</summary>
    public long SentAt { get; set; }

    /// <summary>The renewal of its pass that is under way.</summary>
    public Task Renewal { get; set; } = Task.CompletedTask;

    /// <summary>Since when it lacks a change of the screen.</summary>
    public long? LacksSince { get; set; }

    public bool IsOver => _isOver;

    public uint? LastOf(Feed feed) => Seen.TryGetValue(feed.Number, out var number) ? number : null;

    /// <summary>False while it has not taken what it was sent before.</summary>
    public abstract bool IsReady(long now);

    public abstract void Send(ReadyMessage message, long now);

    /// <summary>It has been sent all that there is for now.</summary>
    public virtual void Served() { }

    public virtual void End() => _isOver = true;
}
