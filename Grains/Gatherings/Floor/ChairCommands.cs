namespace Grains.Gatherings;

/// <summary>
/// An officer's command that makes <paramref name="To"/> the chair of a planned or open meeting. Senders name
/// themselves to take the chair over.
/// </summary>
[GenerateSerializer, Immutable, Alias("pass-chair")]
public sealed record PassChair(Actor Actor, [property: Id(0)] Actor To) : RoomCommand(Actor), IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Chairing.DecideChair(this, work);
}

/// <summary>Names the minute-taker (记录人), who need not hold a post. Null removes them.</summary>
[GenerateSerializer, Immutable, Alias("name-recorder")]
public sealed record NameRecorder(Actor Actor, [property: Id(0)] NamedPerson? Recorder)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Chairing.DecideRecorder(this, work);
}
