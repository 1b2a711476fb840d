namespace Grains.Gatherings;

/// <summary>
/// Lets tests inject an exception at each step of a <see cref="RoomTurn{TState, TWork}"/>. None is registered in
/// production.
/// </summary>
internal interface ITurnProbe
{
    /// <param name="command">Set if the step concerns one command of a batch.</param>
    void Reached(string room, TurnStep step, RoomCommand? command = null);
}

/// <summary>The points at which a turn calls the probe, in order.</summary>
internal enum TurnStep
{
    Loaded,
    Prepared,
    Decided,
    Sealed,
    Committed,
    Publishing,
}
