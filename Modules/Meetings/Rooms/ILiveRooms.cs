using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>The rooms as this web node relays them.</summary>
public interface ILiveRooms
{
    /// <summary>Hands a command to the room, in order with those of live connections.</summary>
    Task<RoomAnswer> Submit(string gathering, RoomCommand command);

    /// <summary>Null if the room is not live.</summary>
    Task<(GatheringInfo Charter, RoomState State)?> Read(string gathering);

    /// <summary>The room's proceedings if the member sits in it on this node; otherwise null.</summary>
    Proceedings? SeatedIn(string gathering, string member);

    /// <summary>For a page without a live connection. Null if the room is not live.</summary>
    Task<SoundView?> Hear(string gathering, long after);
}
