using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Implemented by a grain that owns an append-only log, such as a gathering or a chat. Its
/// <see cref="RoomTurn{TState, TWork}"/> calls these methods to load the state and, for each change, to begin a unit of work,
/// build the writes and publish the result.
/// </summary>
public interface ILogOwner<TState, TWork> : IGrainBase
    where TState : class
{
    /// <summary>Loads the state from the database. Returns null if the log does not exist.</summary>
    /// <param name="discarded">
    /// The state before a reload, or null. Take from it only what is never stored, such as the connected devices.
    /// </param>
    /// <param name="takesFence">
    /// Whether to raise the fencing token, which keeps older activations from writing. It is false while the disk is
    /// full: the method must then write nothing, and nothing is committed from the state that it returns.
    /// </param>
    Task<TState?> Load(TState? discarded, bool takesFence, CancellationToken cancellation);

    /// <summary>Creates the unit of work in which a turn collects its changes.</summary>
    /// <param name="node">The web node that sent the commands, or an empty string.</param>
    TWork Begin(TState state, string node);

    /// <summary>
    /// Completes the unit of work after the turn's decisions. Returns the batch to commit, or null if there is nothing to
    /// store.
    /// </summary>
    WriteBatch? Seal(TState state, TWork work);

    /// <summary>
    /// Sends the turn's results to subscribers and members. It is called after the commit, and also if there was
    /// nothing to store.
    /// </summary>
    ValueTask Publish(TState state, TWork work);
}
