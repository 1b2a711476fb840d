using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>现场 or 离场. An officer marks anyone on the roster; a member can only say that they have left.</summary>
[GenerateSerializer, Immutable, Alias("mark-on-site")]
public sealed record MarkOnSite(Actor Actor, [property: Id(0)] string Member, [property: Id(1)] bool On)
    : RoomCommand(Actor)
{
    /// <summary>The member was marked 现场 by mistake, so that stay does not count.</summary>
    [Id(2)]
    public bool WasMistaken { get; init; }

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.RollCall.DecideOnSite(this, draft);
}

/// <summary>A member marks themselves 现场. The sender has checked the hall's code.</summary>
[GenerateSerializer, Immutable, Alias("check-in")]
public sealed record CheckIn(Actor Actor) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) =>
        room.RollCall.SetOnSite(Actor, Actor.Member, on: true, draft, byCode: true);
}

/// <summary>An officer ticks the people in the hall whenever there is time, so the moment does not make anybody late.</summary>
internal sealed record TickedOnSite(string Member) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.May($"update roster_line set ticked = 1 where gathering = {gathering} and member = {Member}");
}

internal sealed record OnSiteMark(string Member, bool On) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must($"update roster_line set on_site = {On} where gathering = {gathering} and member = {Member}");
}
