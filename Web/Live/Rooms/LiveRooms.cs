using Grains.Gatherings;
using Web.Gatherings;

namespace Web.Live;

/// <summary>Lets HTTP routes use the relays of this node.</summary>
public sealed class LiveRooms(RelayDirectory relays) : IFeature, ILiveRooms
{
    public Task<RoomAnswer> Submit(string gathering, RoomCommand command) => relays.Gate(gathering).Submit(command);

    public async Task<(GatheringCharter Charter, RoomState State)?> Read(string gathering) =>
        await relays.Open(gathering) is { Room: { Charter: { } charter } room } ? (charter, room.State()) : null;
}
