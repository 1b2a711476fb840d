namespace Grains.Gatherings;

/// <summary>
/// What a feed shows. A feed is one member's live video in a gathering. The names are sent in camelCase; never rename
/// one.
/// </summary>
public enum FeedKind
{
    Screen,
    Camera,
}

/// <summary>
/// Opens a feed for the member who sends the command; no command opens another member's. The answer's <c>Seq</c> is the
/// feed's number, as in <see cref="CloseFeed.Number"/> and <see cref="SharedScreen.Feed"/>.
/// </summary>
/// <param name="Tap">The id that the page gave to the member's tap on the button. It identifies retries.</param>
/// <param name="Resume">
/// The page is reopening a feed that it had before the hub restarted. This is refused if the feed was closed meanwhile.
/// </param>
/// <param name="WithSound">The shared screen includes the sound of its browser tab.</param>
[GenerateSerializer, Immutable, Alias("open-feed")]
public sealed record OpenFeed(
    Actor Actor,
    [property: Id(0)] FeedKind Kind,
    [property: Id(1)] string Tap,
    [property: Id(2)] bool Resume = false,
    [property: Id(3)] bool WithSound = false
) : RoomCommand(Actor)
{
    /// <summary>
    /// True if the page may send a newer video frame while the last is still on its way to the viewers. The grain paces
    /// a page by delaying its answer to each frame: briefly if true, and otherwise until the frame is delivered.
    /// </summary>
    [Id(4)]
    public bool Overtakes { get; init; }

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Feeds.DecideOpen(this, work);
}

/// <summary>Closes one's own feed, or as an officer or the lecturer anyone's.</summary>
[GenerateSerializer, Immutable, Alias("close-feed")]
public sealed record CloseFeed(Actor Actor, [property: Id(0)] int Number) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Feeds.DecideClose(this, work);
}

/// <summary>Asks whether the sender is in the room now, and so may see its feeds. It changes nothing.</summary>
[GenerateSerializer, Immutable, Alias("see-feeds")]
public sealed record SeeFeeds(Actor Actor) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Feeds.DecideSee(this);
}

/// <summary>The screen that everybody sees, with the id (<c>By</c>) and name of the member who shares it.</summary>
/// <param name="Feed">The number of its feed.</param>
/// <param name="Since">Unix milliseconds.</param>
[GenerateSerializer, Immutable, Alias("shared-screen")]
public sealed record SharedScreen(
    [property: Id(0)] int Feed,
    [property: Id(1)] string By,
    [property: Id(2)] string Name,
    [property: Id(3)] long Since
);
