namespace Modules.Meetings;

/// <summary>This node's budget for traffic, for planning what a room is sent.</summary>
public interface IRoomTraffic
{
    /// <summary>Null if there is no limit.</summary>
    /// <param name="voice">Bytes a second to set aside for voices, even if nobody speaks now.</param>
    RoomRates? RatesOf(string room, double voice = 0);
}

/// <summary>Bytes a second that a room can count on.</summary>
/// <param name="Hall">The part with which the hall's screen goes first.</param>
/// <param name="Sound">The part that its music takes now.</param>
public sealed record RoomRates(double All, double Hall, double Sound)
{
    /// <summary>For each viewer of a screen and cameras; at least 1.</summary>
    public int ForPictures(int viewers) => (int)Math.Clamp((All - Sound) / Math.Max(1, viewers), 1, int.MaxValue);
}
