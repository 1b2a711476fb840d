namespace Grains.Gatherings;

/// <summary>
/// The in-memory side of the append-only log of a meeting, a chat or a breakout group. The parts of the room append
/// entries to it and follow it through its events. It keeps no history, only the state that the entries result in
/// (<see cref="Fold"/>).
/// </summary>
/// <param name="epoch">Identifies the log. Sequence numbers from another epoch mean nothing.</param>
/// <param name="fence">The fencing token that each commit must match.</param>
/// <param name="from">The state before the first entry that will be loaded.</param>
public sealed class EntryLog(string id, string epoch, long fence, RoomState from)
{
    private static readonly Counts Uncounted = new(0, 0, 0, 0, 0, 0);

    /// <summary>Raised for every entry, whether it is loaded from the database or new.</summary>
    public event Action<Entry>? Applied;

    /// <summary>Raised for new entries only, after <see cref="Applied"/>.</summary>
    public event Action<Draft, Entry>? Written;

    public string Id => id;
    public string Epoch => epoch;
    public long Fence => fence;
    public long Head => Fold.Head;
    public RoomFold Fold { get; } = new(from);

    /// <summary>Applies an entry that is committed already.</summary>
    public void Load(Entry entry)
    {
        Fold.Apply(entry);
        Applied?.Invoke(entry);
    }

    public Draft Begin(DateTimeOffset now, string node, bool isTrial = false) =>
        new(id, fence, Head, now, node) { IsTrial = isTrial };

    /// <summary>Adds a new entry to the turn's draft, and applies it at once, before it is committed.</summary>
    public void Write(Draft draft, Entry entry)
    {
        draft.Add(entry);
        Load(entry);
        Written?.Invoke(draft, entry);
    }

    /// <summary>Writes and audits the entry of an officer's command, and returns the answer to that command.</summary>
    public RoomAnswer WriteAudited(Draft draft, Entry entry, string action)
    {
        Write(draft, entry);
        return draft.AuditAndAnswer(entry, action);
    }

    /// <summary>Builds the frame that sends the draft's entries to the web nodes.</summary>
    /// <param name="counts">The attendance figures, which only a meeting has.</param>
    public RoomFrame ToFrame(Draft draft, Counts? counts = null, RosterStatus[]? roster = null) =>
        new(id, epoch, Head, [.. draft.Entries], counts ?? Uncounted, roster ?? [], draft.At, fence);

    public RoomSnapshot ToSnapshot(GatheringInfo info) => new(info, epoch, Fold.ToState(), Uncounted, fence);
}
