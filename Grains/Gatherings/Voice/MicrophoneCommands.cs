namespace Grains.Gatherings;

/// <summary>
/// The command with which a member opens their own microphone in a gathering; no command opens another member's. The
/// answer's <c>Seq</c> is the microphone's number.
/// </summary>
/// <param name="Tap">The id that the page gave to the member's tap on the button. It identifies retries.</param>
/// <param name="Resume">
/// The page is reopening the microphone after a lost connection. This is refused if it was closed meanwhile.
/// </param>
[GenerateSerializer, Immutable, Alias("open-microphone")]
public sealed record OpenMicrophone(
    Actor Actor,
    [property: Id(0)] string Device,
    [property: Id(1)] string Tap,
    [property: Id(2)] bool Resume
) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Stage.Microphones.Open(this, work);
}

/// <summary>Closes one's own microphone, or as an officer anyone's.</summary>
[GenerateSerializer, Immutable, Alias("close-microphone")]
public sealed record CloseMicrophone(Actor Actor, [property: Id(0)] int Number) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Stage.Microphones.Close(this, work);
}

/// <summary>An open microphone, as the room sees it.</summary>
/// <param name="OnSite">Its owner is physically in the hall, so devices there do not play it.</param>
[GenerateSerializer, Immutable, Alias("microphone")]
public sealed record Microphone(
    [property: Id(0)] int Number,
    [property: Id(1)] string Name,
    [property: Id(2)] bool OnSite
)
{
    /// <summary>Its owner, whose own devices do not play it.</summary>
    [Id(3)]
    public string? Member { get; init; }

    /// <summary>True while playable sound comes from it, and otherwise absent. Each web node sets it by what it relays.</summary>
    [Id(4)]
    public bool? Sounding { get; init; }

    /// <summary>
    /// True for the sound of a shared screen, which does not count towards the limit of four microphones.
    /// </summary>
    [Id(5)]
    public bool? Screen { get; init; }
}

/// <param name="Version">Rises with each change within one activation.</param>
[GenerateSerializer, Immutable, Alias("open-microphones")]
public sealed record OpenMicrophones([property: Id(0)] long Version, [property: Id(1)] Microphone[] All);
