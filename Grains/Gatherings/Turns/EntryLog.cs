namespace Grains.Gatherings;

/// <summary>The log of a meeting, a chat or a group, which all its parts write to and follow.</summary>
/// <param name="from">The state before the first entry that will be loaded.</param>
public sealed class EntryLog(string id, string epoch, long fence, RoomState from)
{
    private static readonly Counts Uncounted = new(0, 0, 0, 0, 0, 0);

    /// <summary>An entry was loaded or written.</summary>
    public event Action<Entry>? Applied;

    /// <summary>A new entry was written.</summary>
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

    public void Write(Draft draft, Entry entry)
    {
        draft.Add(entry);
        Load(entry);
        Written?.Invoke(draft, entry);
    }

    /// <summary>Writes what an officer ordered, with its line in the audit.</summary>
    public RoomAnswer Order(Draft draft, Entry entry, string action)
    {
        Write(draft, entry);
        return draft.Ordered(entry, action);
    }

    /// <param name="counts">Only a meeting counts its people.</param>
    public RoomFrame ToFrame(Draft draft, Counts? counts = null, RosterStatus[]? roster = null) =>
        new(id, epoch, Head, [.. draft.Entries], counts ?? Uncounted, roster ?? [], draft.At, fence);

    public RoomSnapshot ToSnapshot(GatheringInfo info) => new(info, epoch, Fold.ToState(), Uncounted, fence);
}
