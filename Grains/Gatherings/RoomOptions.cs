namespace Grains.Gatherings;

/// <summary>
/// The operator's settings for live rooms: rate limits on messages, and what counts as attendance. A benchmark may lift
/// the limits, and says so when it does.
/// </summary>
[Section("Room", Applies.AtOnce)]
public sealed class RoomOptions
{
    /// <summary>Messages a member may send per second once the burst is spent. Default 1; 0 lifts the limit.</summary>
    public double MemberRate { get; set; } = 1;

    /// <summary>Messages a member may send at once. Default 3.</summary>
    [Between(1, 10_000)]
    public int MemberBurst { get; set; } = 3;

    /// <summary>
    /// Messages a second in one room before it refuses with <c>room.busy</c>. Default 50; 0 lifts the limit.
    /// </summary>
    public double RoomRate { get; set; } = 50;

    /// <summary>Share of the session a member must have been inside to count as attended. Default 0.6.</summary>
    [Between(0, 1)]
    public double AttendedShare { get; set; } = 0.6;
}
