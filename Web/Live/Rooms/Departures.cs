using Grains.Gatherings;
using Modules.Meetings;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// Takes a member out of their rooms when they leave on purpose but cannot say so over the connection that joined: they
/// have signed out, or pressed "leave" while offline.
/// </summary>
public sealed class Departures(RelayDirectory relays, ActorReader actors, VisitedRooms visited) : ISignOutListener
{
    public async Task SignedOutAsync(string member, string[] sessions)
    {
        string[] rooms = [.. await visited.GetAll(member)];
        if (rooms.Length > 0 && await actors.Find(member) is { } actor)
        {
            await Task.WhenAll(rooms.Select(room => Submit(room, actor, new Departure(sessions, SignedOut: true))));
        }
    }

    /// <summary>Applies a leave that was made offline. Returns null if the session held a seat.</summary>
    public async Task<Refusal?> LeaveAsync(LiveConnection connection, string gathering)
    {
        if (connection.IsProgram || !(await visited.GetAll(connection.Member)).Contains(gathering))
        {
            return GatheringRefusals.NotInside;
        }

        return (
            await Submit(gathering, connection.Actor, new Departure([connection.Session], SignedOut: false))
        ).Refusal;
    }

    private Task<RoomAnswer> Submit(string gathering, Actor actor, Departure departure) =>
        relays.GetBatcher(gathering).Submit(new Exit(actor, Device: "", Lost: false) { Departure = departure });
}
