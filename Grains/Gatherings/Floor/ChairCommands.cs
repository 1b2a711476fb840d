namespace Grains.Gatherings;

/// <summary>Hands the chair over, or takes it if <paramref name="To"/> is the sender.</summary>
[GenerateSerializer, Immutable, Alias("pass-chair")]
public sealed record PassChair(Actor Actor, [property: Id(0)] Actor To) : RoomCommand(Actor), IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Chairing.DecideChair(this, draft);
}

/// <summary>Names the 记录人, who needs no post; null for none.</summary>
[GenerateSerializer, Immutable, Alias("name-recorder")]
public sealed record NameRecorder(Actor Actor, [property: Id(0)] NamedPerson? Recorder) : RoomCommand(Actor), IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Chairing.DecideRecorder(this, draft);
}
