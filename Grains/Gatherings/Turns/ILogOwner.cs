using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>What a grain tells its <see cref="RoomTurn{TState, TDraft}"/> about its kind of log.</summary>
public interface ILogOwner<TState, TDraft> : IGrainBase
    where TState : class
{
    /// <summary>Reads what is stored. Null if there is no such log.</summary>
    /// <param name="discarded">
    /// The state before a reload. Only what is never stored, such as devices, may be taken from it.
    /// </param>
    /// <param name="takesFence">False while the disk is full: it writes nothing, and nothing is committed from that state.</param>
    Task<TState?> Load(TState? discarded, bool takesFence, CancellationToken cancellation);

    /// <param name="node">The web node whose commands are decided, or empty.</param>
    TDraft Begin(TState state, string node);

    /// <summary>Ends the deciding. Null if there is nothing to store.</summary>
    WriteBatch? Seal(TState state, TDraft draft);

    /// <summary>Tells others what has been committed.</summary>
    ValueTask Publish(TState state, TDraft draft);
}
