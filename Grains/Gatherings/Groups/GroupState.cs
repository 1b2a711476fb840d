namespace Grains.Gatherings;

/// <summary>
/// The state of a breakout group that its members see besides its messages. Its visitors are listed in the room's
/// <see cref="Proceedings"/> as observers.
/// </summary>
/// <param name="Summary">The summary that the group writes for the chair.</param>
/// <param name="Writer">Who writes it, or wrote it last.</param>
[GenerateSerializer, Immutable, Alias("group-state")]
public sealed record GroupState(
    [property: Id(0)] NamedPerson[] People,
    [property: Id(1)] string Summary = "",
    [property: Id(2)] NamedPerson? Writer = null,
    [property: Id(3)] bool IsWriting = false,
    [property: Id(4)] bool HandedIn = false
)
{
    /// <summary>Since when the group has been calling for the chair, in Unix milliseconds.</summary>
    [Id(5)]
    public long? CalledAt { get; init; }
}

/// <summary>What a member does with the group's summary, which only one of them can write at a time.</summary>
public enum SummaryStep
{
    /// <summary>Begins to write, or goes on. Nobody else can meanwhile.</summary>
    Write,

    /// <summary>Lets somebody else write.</summary>
    Pause,

    /// <summary>Stops writing and shows the summary to the chair.</summary>
    HandIn,
}

/// <summary>Writes the summary. This command is for a group's grain, and the main gathering refuses it.</summary>
/// <param name="Text">Null keeps the text. A new one is accepted only from the member who began to write last.</param>
[GenerateSerializer, Immutable, Alias("write-summary")]
public sealed record WriteSummary(Actor Actor, [property: Id(0)] SummaryStep Step, [property: Id(1)] string? Text)
    : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => new(CommonRefusals.NotFound);
}

/// <summary>
/// A group's members call for the chair, or cancel the call. Anybody who may visit the group can dismiss it. The main
/// gathering refuses this command.
/// </summary>
[GenerateSerializer, Immutable, Alias("call-chair")]
public sealed record CallChair(Actor Actor, [property: Id(0)] bool On) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => new(CommonRefusals.NotFound);
}
