namespace Grains.Gatherings;

/// <summary>
/// A request that a member or officer sends to a room's grain, such as posting a message. The web node has
/// authenticated <see cref="Actor"/> and read their rights, and the grain decides. A batch of commands that is sent
/// again is recognised by its <see cref="BatchId"/>, but only by the same activation, so a command should also be safe
/// to run twice.
/// </summary>
[GenerateSerializer, Immutable, Alias("room-command")]
public abstract record RoomCommand([property: Id(0)] Actor Actor)
{
    /// <summary>The phases of a gathering in which the command is allowed.</summary>
    internal virtual Phase AllowedPhases => Phase.Open;

    /// <summary>
    /// Passes the command to the part of the meeting that handles it. The room has already checked the phase, and that
    /// an <see cref="IOfficerCommand"/> comes from an officer.
    /// </summary>
    internal abstract RoomAnswer DecideIn(Room room, UnitOfWork work);
}

/// <summary>Marks a command that only officers may give.</summary>
public interface IOfficerCommand;

/// <summary>Marks a ballot. An account that was reset cannot cast one until its owner is confirmed.</summary>
internal interface IBallot;

/// <summary>The phases of a gathering.</summary>
[Flags]
internal enum Phase
{
    Planned = 1,
    Open = 2,
    Over = 4,
}
