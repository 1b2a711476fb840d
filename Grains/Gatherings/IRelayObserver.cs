namespace Grains.Gatherings;

/// <summary>
/// The callback through which a room's grain sends frames and sound to a web node, which relays them to its
/// connections. The calls are one-way and can be lost. The node sees a gap at the next frame, which an open room sends
/// at least once a second, and then reads the missing entries.
/// </summary>
[Alias("relay-observer")]
public interface IRelayObserver : IGrainObserver
{
    [Alias("deliver"), OneWay]
    Task Deliver(RoomFrame frame);

    /// <summary>Delivers sound packets. Lost packets are not sent again.</summary>
    [Alias("play"), OneWay]
    Task Play(SoundRun run);
}

/// <summary>
/// What has changed in a room since the last frame. A frame without entries is a heartbeat, which still reports <paramref name="Head"/>.
/// </summary>
/// <param name="Epoch">Identifies the log. Sequence numbers from another epoch mean nothing.</param>
/// <param name="Head">
/// The sequence number of the last committed entry, with which <paramref name="Entries"/> ends unless it is empty.
/// </param>
/// <param name="Incarnation">
/// The room's fencing token, which rises each time a grain loads the room. A relay that sees a different value than at
/// its subscription subscribes again, and sends <see cref="Enter"/> for all its devices.
/// </param>
/// <param name="Roster">The roster lines that changed. They are for officers, and never go to the whole room.</param>
[GenerateSerializer, Immutable, Alias("room-frame")]
public sealed record RoomFrame(
    [property: Id(0)] string Gathering,
    [property: Id(1)] string Epoch,
    [property: Id(2)] long Head,
    [property: Id(3)] Entry[] Entries,
    [property: Id(4)] Counts Counts,
    [property: Id(5)] RosterStatus[] Roster,
    [property: Id(6)] DateTimeOffset At,
    [property: Id(7)] long Incarnation
)
{
    /// <summary>The members who no longer belong to the chat or group. They get nothing from this frame on.</summary>
    [Id(8)]
    public string[] Gone { get; init; } = [];

    /// <summary>The open microphones, or null if none has been opened yet.</summary>
    [Id(9)]
    public OpenMicrophones? Microphones { get; init; }

    /// <summary>The seats by organisation, if they have changed and an officer watches them.</summary>
    [Id(10)]
    public RoomUnits? Units { get; init; }
}

/// <summary>What somebody who joins late needs: the room's current state, with its latest messages.</summary>
[GenerateSerializer, Immutable, Alias("room-snapshot")]
public sealed record RoomSnapshot(
    [property: Id(0)] GatheringInfo Info,
    [property: Id(1)] string Epoch,
    [property: Id(2)] RoomState State,
    [property: Id(3)] Counts Counts,
    [property: Id(4)] long Incarnation
);
