namespace Grains.Gatherings;

/// <summary>
/// What web nodes need from any live room: a gathering, a breakout group, or the chat of a branch or group. A web node
/// submits its users' commands, and subscribes to the frames of new log entries, which it relays to their connections.
/// The key is the room's id.
/// </summary>
[Alias("room")]
public interface IRoomGrain : IGrainWithStringKey
{
    /// <summary>
    /// Decides the commands in order, commits them, and returns an answer for each. A sender has one batch in flight,
    /// of at most <see cref="RoomLimits.BatchCommands"/> commands.
    /// </summary>
    /// <param name="node">The name of the calling web node.</param>
    /// <param name="id">
    /// Makes a retry idempotent: the same activation returns the first answers for a repeated id.
    /// </param>
    [Alias("submit")]
    Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands, BatchId id = default);

    /// <summary>
    /// Subscribes a web node to the room's frames for <see cref="RoomLimits.RelayLease"/>, or renews that lease.
    /// Returns a snapshot of the room, or null if the room does not exist or is not open.
    /// </summary>
    [Alias("subscribe")]
    Task<RoomSnapshot?> Subscribe(string node, IRelayObserver relay);

    /// <summary>Ends a web node's lease. The devices on that node count as disconnected.</summary>
    [Alias("unsubscribe")]
    Task Unsubscribe(string node);

    /// <summary>
    /// Reloads the room unless it already has this path for its organisation. Call it after the organisation has moved
    /// in the tree, because other officers are then above it.
    /// </summary>
    [Alias("moved")]
    Task Moved(string path);
}
