using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>One organisation's seats in a running gathering, with those of all below it.</summary>
/// <param name="Above">Absent for the host.</param>
/// <param name="Revision">Changes whenever the list of its people does, such as by a reminder.</param>
[GenerateSerializer, Immutable, Alias("unit-seats")]
public sealed record UnitSeats(
    [property: Id(0)] string Node,
    [property: Id(1)] string Name,
    [property: Id(2)] NodeKind Kind,
    [property: Id(3)] string? Above,
    [property: Id(4)] SeatCounts Seats,
    [property: Id(5)] long Revision
);

/// <summary>A running gathering by organisation. It is for officers, and never goes to the whole room.</summary>
/// <param name="Units">In the order of the tree, so the host is first.</param>
/// <param name="IsArriving">See <see cref="ArrivingCrowd"/>.</param>
[GenerateSerializer, Immutable, Alias("room-units")]
public sealed record RoomUnits([property: Id(0)] UnitSeats[] Units, [property: Id(1)] bool IsArriving);

/// <summary>An expected person, as the officer who asked may act on them.</summary>
/// <param name="RemindFrom">From when that officer may remind them again.</param>
/// <param name="IsExcusedByOfficer">Only such an excuse can be taken back by an officer.</param>
[GenerateSerializer, Immutable, Alias("unit-person")]
public sealed record UnitPerson(
    [property: Id(0)] RosterStatus Status,
    [property: Id(1)] DateTimeOffset? RemindFrom,
    [property: Id(2)] bool IsExcusedByOfficer
);

/// <summary>The people of one organisation, before names and reasons are withheld.</summary>
/// <param name="Post">The asker's own post over them, and the kind of organisation in which it is held.</param>
[GenerateSerializer, Immutable, Alias("unit-roster")]
public sealed record UnitRoster(
    [property: Id(0)] Refusal? Refusal,
    [property: Id(1)] UnitPerson[] People,
    [property: Id(2)] Office? Post = null,
    [property: Id(3)] NodeKind? PostKind = null
);
