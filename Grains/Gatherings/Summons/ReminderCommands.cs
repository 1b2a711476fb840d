using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>Notifies the absent members again. It is allowed once a minute.</summary>
[GenerateSerializer, Immutable, Alias("summon-again")]
public sealed record SummonAgain(Actor Actor) : RoomCommand(Actor), IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Reminding.DecideSummonAgain(this, work);
}

/// <summary>Privately reminds one absent member. The meeting's officers may, and the member's own. It is audited.</summary>
[GenerateSerializer, Immutable, Alias("remind")]
public sealed record Remind(Actor Actor, [property: Id(0)] string Member) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Reminding.DecideRemind(this, work);
}

/// <summary>Does the same for all absent people of one organisation. See <see cref="UnitSeating.PeopleOf"/>.</summary>
[GenerateSerializer, Immutable, Alias("remind-unit")]
public sealed record RemindUnit(Actor Actor, [property: Id(0)] string Node, [property: Id(1)] bool WithBelow = false)
    : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Reminding.DecideRemindUnit(this, work);
}

/// <summary>Stores when a member was last reminded.</summary>
[method: ExplicitConstructor]
public sealed record Reminder(string Member, DateTimeOffset At) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.May($"update roster_line set reminded_at = {At} where gathering = {gathering} and member = {Member}");
}
