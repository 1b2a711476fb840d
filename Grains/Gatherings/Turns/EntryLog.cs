namespace Grains.Gatherings;

/// <summary>
/// The in-memory side of the append-only log of a meeting, a chat or a breakout group. The parts of the room append
/// entries to it and follow it through its events. It keeps no history, only the state that the entries result in
/// (<see cref="Projection"/>).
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
    public event Action<UnitOfWork, Entry>? Written;

    public string Id => id;
    public string Epoch => epoch;
    public long Fence => fence;
    public long Head => Projection.Head;
    public LogProjection Projection { get; } = new(from);

    /// <summary>Applies an entry that is committed already.</summary>
    public void Load(Entry entry)
    {
        Projection.Apply(entry);
        Applied?.Invoke(entry);
    }

    public UnitOfWork Begin(DateTimeOffset now, string node, bool isTrial = false) =>
        new(id, fence, Head, now, node) { IsTrial = isTrial };

    /// <summary>Adds a new entry to the turn's unit of work, and applies it at once, before it is committed.</summary>
    public void Write(UnitOfWork work, Entry entry)
    {
        work.Add(entry);
        Load(entry);
        Written?.Invoke(work, entry);
    }

    /// <summary>Writes and audits the entry of an officer's command, and returns the answer to that command.</summary>
    public RoomAnswer WriteAudited(UnitOfWork work, Entry entry, string action)
    {
        Write(work, entry);
        return work.AuditAndAnswer(entry, action);
    }

    /// <summary>Builds the frame that sends the unit of work's entries to the web nodes.</summary>
    /// <param name="counts">The attendance figures, which only a meeting has.</param>
    public RoomFrame ToFrame(UnitOfWork work, Counts? counts = null, RosterStatus[]? roster = null) =>
        new(id, epoch, Head, [.. work.Entries], counts ?? Uncounted, roster ?? [], work.At, fence);

    public RoomSnapshot ToSnapshot(GatheringInfo info) => new(info, epoch, Projection.ToState(), Uncounted, fence);
}
