namespace Grains.Gatherings;

/// <summary>What a feed of live pictures shows. The names are sent in camelCase; never rename one.</summary>
public enum FeedKind
{
    Screen,
    Camera,
}

/// <summary>The sender opens a feed of their own; no command opens another's. The answer's <c>Seq</c> is its number.</summary>
/// <param name="Tap">The page's id of the tap that opened it.</param>
/// <param name="Resume">The page still holds it after a restart of the hub. Refused if it was closed meanwhile.</param>
/// <param name="WithSound">A screen brings the sound of its tab.</param>
[GenerateSerializer, Immutable, Alias("open-feed")]
public sealed record OpenFeed(
    Actor Actor,
    [property: Id(0)] FeedKind Kind,
    [property: Id(1)] string Tap,
    [property: Id(2)] bool Resume = false,
    [property: Id(3)] bool WithSound = false
) : RoomCommand(Actor)
{
    /// <summary>The sender replaces a picture that is still on its way, so the answer to a frame is held only briefly.</summary>
    [Id(4)]
    public bool Overtakes { get; init; }

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Feeds.DecideOpen(this, draft);
}

/// <summary>Closes one's own feed, or as an officer or the lecturer anyone's.</summary>
[GenerateSerializer, Immutable, Alias("close-feed")]
public sealed record CloseFeed(Actor Actor, [property: Id(0)] int Number) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Feeds.DecideClose(this, draft);
}

/// <summary>Asks whether the sender is in the room now, and so may see its feeds. It changes nothing.</summary>
[GenerateSerializer, Immutable, Alias("see-feeds")]
public sealed record SeeFeeds(Actor Actor) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Feeds.DecideSee(this);
}

/// <summary>The screen that everybody sees.</summary>
/// <param name="Feed">The number of its feed.</param>
/// <param name="Since">Unix milliseconds.</param>
[GenerateSerializer, Immutable, Alias("shared-screen")]
public sealed record SharedScreen(
    [property: Id(0)] int Feed,
    [property: Id(1)] string By,
    [property: Id(2)] string Name,
    [property: Id(3)] long Since
);
