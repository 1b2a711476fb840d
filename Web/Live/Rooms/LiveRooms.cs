using Grains.Gatherings;
using Modules.Meetings;

namespace Web.Live;

/// <summary>
/// Gives HTTP routes access to live rooms through this node's relays (its in-memory copies of the rooms): they can
/// submit a command, read a room's state and poll its sound.
/// </summary>
public sealed class LiveRooms(RelayDirectory relays, HubConnections connections) : IWebFeature, ILiveRooms
{
    public Task<RoomAnswer> Submit(string gathering, RoomCommand command) =>
        relays.GetBatcher(gathering).Submit(command);

    public async Task<(GatheringInfo Charter, RoomState State)?> Read(string gathering) =>
        await relays.Open(gathering) is { Room: { Info: { } info } room } ? (info, room.State()) : null;

    /// <summary>
    /// Returns the meeting's agenda, roles and stage if the member has joined it on this node, else null.
    /// </summary>
    public Proceedings? SeatedIn(string gathering, string member) =>
        relays.Find(gathering) is { Room: { IsClosed: false } room }
        && Array.Exists(connections.GetAll(member), connection => connection.Seats.Find(gathering) is not null)
            ? room.Proceedings
            : null;

    /// <summary>
    /// Returns the open microphones, and the sound since the batch numbered <paramref name="after"/>. A first poll
    /// passes 0 and gets only the number to continue from. Returns null if the room is not live.
    /// </summary>
    public async Task<SoundView?> Hear(string gathering, long after)
    {
        if (await relays.Open(gathering) is not { Room.IsClosed: false } relay)
        {
            return null;
        }

        relay.KeepAlive();
        var voice = relay.Fan.Voice;
        // This node may be slightly behind the node that answered the previous poll.
        var last = Math.Max(after, voice.Head);
        var packets = after > 0 ? voice.Between(after, last) : [];
        return new SoundView(last, voice.Open, Convert.ToBase64String(packets));
    }
}
