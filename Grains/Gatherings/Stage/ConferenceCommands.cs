namespace Grains.Gatherings;

/// <summary>Sets a gathering's link to an external video conference; an empty text removes it.</summary>
/// <param name="Text">The link, or the whole invitation as the conference's app copies it.</param>
[GenerateSerializer, Immutable, Alias("set-conference")]
public sealed record SetConference(Actor Actor, [property: Id(0)] string Text) : RoomCommand(Actor), IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Conference.DecideConference(this, work);
}

/// <summary>
/// The member is following the link to the conference. Switching to the conference's app may disconnect this
/// application's page, so they keep counting as present.
/// </summary>
[GenerateSerializer, Immutable, Alias("follow-conference")]
public sealed record FollowConference(Actor Actor) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Conference.DecideFollow(this, work);
}
