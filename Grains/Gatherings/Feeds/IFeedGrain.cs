namespace Grains.Gatherings;

/// <summary>
/// The live video of a gathering: shared screens and cameras, called feeds (docs/api/pictures.md). Frames pass through
/// the gathering's grain, which decides who may send. The calls interleave, so they never wait for a database commit.
/// The key is the gathering's id.
/// </summary>
[Alias("feeds")]
public interface IFeedGrain : IGrainWithStringKey
{
    /// <summary>
    /// Passes a frame on to the web nodes if it is of this person's open feed. The answer is held back until the next
    /// frame may come, for at most <see cref="FeedLimits.MaxHold"/>, so that a page in the background needs no timer.
    /// </summary>
    /// <param name="frame">
    /// An empty frame means that the sender has nothing new, and is waiting to be asked for a key frame.
    /// </param>
    [Alias("show"), AlwaysInterleave]
    Task<FeedAnswer> SendFrame(string member, int feed, byte[] frame);

    /// <summary>Takes or renews a node's lease on the frames. Null where the gathering is not open.</summary>
    [Alias("watch"), AlwaysInterleave]
    Task<OpenFeeds?> Watch(string node, IFeedObserver observer, FeedAudience audience);

    /// <summary>Counts the viewers. Null if the gathering is not open.</summary>
    [Alias("crowd"), AlwaysInterleave]
    Task<FeedCrowd?> GetCrowd();
}

/// <summary>How many would receive a screen or an uploaded video: all in the room who attend remotely.</summary>
[GenerateSerializer, Immutable, Alias("feed-crowd")]
public sealed record FeedCrowd([property: Id(0)] int Viewers, [property: Id(1)] int OnFullestNode);

/// <summary>A web node with viewers. After a lost frame it asks for a key frame.</summary>
[Alias("feed-observer")]
public interface IFeedObserver : IGrainObserver
{
    [Alias("changed"), OneWay]
    Task Changed(OpenFeeds feeds);

    [Alias("frame"), OneWay]
    Task Frame([Immutable] byte[] frame);
}

/// <summary>An open feed, with the id and name of the member who sends it.</summary>
[GenerateSerializer, Immutable, Alias("feed")]
public sealed record Feed(
    [property: Id(0)] int Number,
    [property: Id(1)] FeedKind Kind,
    [property: Id(2)] string Member,
    [property: Id(3)] string Name
);

/// <param name="Version">Rises with each change, also across a room's activations.</param>
[GenerateSerializer, Immutable, Alias("open-feeds")]
public sealed record OpenFeeds([property: Id(0)] long Version, [property: Id(1)] Feed[] All);

/// <summary>A web node's report of its viewers. The rates are the bytes a second that it can send to each.</summary>
/// <param name="CameraRate">For each camera; 0 while the node has paused cameras to save traffic.</param>
/// <param name="WantedKeys">The feeds for which a viewer on that node needs a key frame.</param>
/// <param name="Backlog">
/// How long the node needs, within its traffic budget, to send the screen's frames that viewers still lack.
/// </param>
[GenerateSerializer, Immutable, Alias("feed-audience")]
public sealed record FeedAudience(
    [property: Id(0)] int Viewers,
    [property: Id(1)] int ScreenRate,
    [property: Id(2)] int CameraRate,
    [property: Id(3)] int[] WantedKeys,
    [property: Id(4)] TimeSpan Backlog
);

[GenerateSerializer, Immutable, Alias("feed-answer")]
public sealed record FeedAnswer([property: Id(0)] Refusal? Refusal, [property: Id(1)] FeedStatus? Status = null);

/// <summary>The answer to a frame: what the sender should do next, and how well the viewers are served.</summary>
/// <param name="Ready">The next frame may be sent. Otherwise ask again without one.</param>
/// <param name="Key">The next frame has to be a key frame, even if nothing has changed.</param>
/// <param name="Delay">Milliseconds that the budget for traffic needs to bring the last frame to every viewer.</param>
/// <param name="Slowed">The budget holds the frame rate down.</param>
/// <param name="Paused">For a camera: it has been paused to save traffic, so some or all viewers do not get it.</param>
/// <param name="Microphone">The microphone id that a screen's sound is sent under; absent in a text-only room.</param>
[GenerateSerializer, Immutable, Alias("feed-status")]
public sealed record FeedStatus(
    [property: Id(0)] bool Ready,
    [property: Id(1)] bool Key,
    [property: Id(2)] int Viewers,
    [property: Id(3)] int Delay,
    [property: Id(4)] bool Slowed,
    [property: Id(5)] bool Paused,
    [property: Id(6)] int? Microphone
)
{
    /// <summary>Bytes a second that each viewer can be sent; absent without a limit, or before the first viewer.</summary>
    [Id(7)]
    public int? Rate { get; init; }
}
