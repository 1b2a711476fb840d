using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The command that marks a member as physically in a meeting's hall (现场), or as having left it (离场). An officer
/// can mark anyone on the roster, and a branch's officer their own people; members can only mark themselves as having left.
/// </summary>
[GenerateSerializer, Immutable, Alias("mark-on-site")]
public sealed record MarkOnSite(Actor Actor, [property: Id(0)] string Member, [property: Id(1)] bool On)
    : RoomCommand(Actor)
{
    /// <summary>The member was marked on site by mistake, so that stay does not count.</summary>
    [Id(2)]
    public bool WasMistaken { get; init; }

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.RollCall.DecideOnSite(this, work);
}

/// <summary>A member marks themselves on site. The sender has already checked the code shown in the hall.</summary>
[GenerateSerializer, Immutable, Alias("check-in")]
public sealed record CheckIn(Actor Actor) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) =>
        room.RollCall.SetOnSite(Actor, Actor.Member, on: true, work, byCode: true);
}

/// <summary>Stores that an officer set the mark. Officers do so at leisure, so its time makes nobody late.</summary>
internal sealed record TickedOnSite(string Member) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.May($"update roster_line set ticked = 1 where gathering = {gathering} and member = {Member}");
}

/// <summary>Stores on the roster whether the member is in the hall.</summary>
internal sealed record OnSiteMark(string Member, bool On) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must($"update roster_line set on_site = {On} where gathering = {gathering} and member = {Member}");
}
