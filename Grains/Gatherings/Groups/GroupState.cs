namespace Grains.Gatherings;

/// <summary>What the room of a group has beside its messages. Its visitors are the proceedings' observers.</summary>
/// <param name="Summary">小结</param>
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
    /// <summary>Since when the group calls the chair, in Unix milliseconds.</summary>
    [Id(5)]
    public long? CalledAt { get; init; }
}

public enum SummaryStep
{
    /// <summary>Begins to write, or goes on. Nobody else can meanwhile.</summary>
    Write,

    /// <summary>Lets somebody else write.</summary>
    Pause,

    /// <summary>The same, and the chair sees it.</summary>
    HandIn,
}

/// <param name="Text">Null keeps the text. A new one is taken only from the person who began to write last.</param>
[GenerateSerializer, Immutable, Alias("write-summary")]
public sealed record WriteSummary(Actor Actor, [property: Id(0)] SummaryStep Step, [property: Id(1)] string? Text)
    : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => new(CommonRefusals.NotFound);
}

/// <summary>A group's people call the chair and take the call back. Whoever may visit can dismiss it.</summary>
[GenerateSerializer, Immutable, Alias("call-chair")]
public sealed record CallChair(Actor Actor, [property: Id(0)] bool On) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => new(CommonRefusals.NotFound);
}
