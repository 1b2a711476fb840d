using Grains.Gatherings;
using Modules.Meetings;

namespace Web.Live;

/// <summary>
/// A ring buffer of the latest log entries of one room, each encoded once as the JSON that every reader may see. A
/// connection holds only a position in it, never a queue of its own. It is trimmed by count, bytes and age, and a
/// connection that falls behind it restarts from a snapshot. Not thread-safe: the lock of its <see cref="RelayRoom"/>
/// guards it.
/// </summary>
public sealed class RelayRing
{
    public const int MaxEntries = 4_096;
    public const int MaxBytes = 4 * 1024 * 1024;
    public static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(5);

    private const int MinSlots = 64;
    private readonly Retractions _retractions = new();
    private Slot[] _slots = new Slot[MinSlots];
    private int _start;
    private int _count;
    private long _bytes;

    /// <summary>The sequence number of the oldest entry, or <see cref="Head"/> + 1 if the ring is empty.</summary>
    public long First => Head - _count + 1;

    /// <summary>The sequence number of the newest entry.</summary>
    public long Head { get; private set; }

    public long Bytes => _bytes;

    /// <summary>Forgets everything; the next entry is <paramref name="head"/> + 1.</summary>
    public void Reset(long head)
    {
        Array.Clear(_slots);
        _retractions.Clear();
        (_start, _count, _bytes, Head) = (0, 0, 0, head);
    }

    /// <summary>
    /// Appends the next entry. Returns true if it hides or edits earlier entries, which are then encoded again.
    /// <paramref name="leftOut"/> says that the display cap keeps it from being shown live.
    /// </summary>
    public bool Add(Entry entry, long now, bool leftOut = false)
    {
        GrowIfFull();
        At(_count) = CreateSlot(entry, now, leftOut);
        _count++;
        Head = entry.Seq;
        var changed = _retractions.Note(entry);
        foreach (var seq in changed)
        {
            Reencode(seq);
        }

        return changed.Count > 0;
    }

    /// <summary>
    /// Puts entries that were read from the database before the oldest; they must end right before it.
    /// </summary>
    public void AddBefore(IReadOnlyList<Entry> entries, long now)
    {
        // An entry that hides or edits one of these is newer, so it is in this page or has been seen already.
        foreach (var entry in entries)
        {
            _retractions.Note(entry);
        }

        for (var i = entries.Count - 1; i >= 0; i--)
        {
            GrowIfFull();
            _start = (_start - 1 + _slots.Length) & (_slots.Length - 1);
            _slots[_start] = CreateSlot(entries[i], now, leftOut: false);
            _count++;
        }
    }

    public byte[] Json(long seq) => At((int)(seq - First)).Json;

    /// <summary>Returns the entry's JSON as this reader may see it.</summary>
    public byte[] Json(long seq, Reader reader)
    {
        ref var slot = ref At((int)(seq - First));
        // An entry with the meeting's state is no message, so it only needs the names removed that this reader may not
        // see.
        if (reader.Unnamed is { } unnamed && slot.Entry.Proceedings is { } proceedings)
        {
            return EntryJson.Encode(
                slot.Entry with
                {
                    Proceedings = UnnamedParts.In(proceedings, unnamed),
                },
                hidden: false
            );
        }

        // The entry answers or mentions ("calls") the reader, and is marked for them.
        if (slot.Entry.Calls(reader.Member))
        {
            return EntryJson.EncodeForCalled(_retractions.ApplyTo(slot.Entry));
        }

        // A chat's reader may not see what was written up to reader.From, before they joined, nor a repetition of such
        // a text. Repeats is the sequence number of the repeated entry.
        var predatesReader = seq <= reader.From || (slot.Entry.Repeats > 0 && slot.Entry.Repeats <= reader.From);
        return slot.Entry.IsPrivate || predatesReader
            ? EntryJson.Encode(
                _retractions.ApplyTo(slot.Entry).RedactFor(reader.Member, reader.Officer, reader.From),
                hidden: false
            )
            : slot.Json;
    }

    /// <summary>Returns the entry's subject if only they and the officers may see it, or else null.</summary>
    public string? GetPrivateSubject(long seq)
    {
        ref var slot = ref At((int)(seq - First));
        return slot.Entry.IsPrivate ? slot.Entry.Subject : null;
    }

    /// <summary>The sequence number of the earlier entry whose text this one repeats, or 0.</summary>
    public long Repeats(long seq) => At((int)(seq - First)).Entry.Repeats;

    public Entry EntryAt(long seq) => At((int)(seq - First)).Entry;

    /// <summary>Whether the display cap of a large room hides the entry from this reader. Its author and those mentioned always get it.</summary>
    public bool IsLeftOut(long seq, string? reader)
    {
        ref var slot = ref At((int)(seq - First));
        return slot.LeftOut && slot.Entry.Author != reader && !slot.Entry.Calls(reader);
    }

    public long AddedAt(long seq) => At((int)(seq - First)).AddedAt;

    /// <summary>Drops entries beyond the size limits or added before <paramref name="oldest"/>.</summary>
    public void Trim(long oldest)
    {
        while (_count > 0 && (_count > MaxEntries || _bytes > MaxBytes || _slots[_start].AddedAt < oldest))
        {
            _bytes -= _slots[_start].Json.Length;
            _slots[_start] = default;
            _start = (_start + 1) & (_slots.Length - 1);
            _count--;
        }
    }

    /// <summary>
    /// Returns the last sequence number of the run that starts after <paramref name="after"/> and fits both limits. The
    /// run has at least one entry, if any exists.
    /// </summary>
    public long FindRunEnd(long after, int entries, int bytes)
    {
        var last = after;
        var left = bytes;
        while (last < Head && last - after < entries)
        {
            left -= Json(last + 1).Length;
            if (left < 0 && last > after)
            {
                break;
            }

            last++;
        }

        return last;
    }

    private void Reencode(long seq)
    {
        if (seq < First || seq > Head)
        {
            return;
        }

        ref var slot = ref At((int)(seq - First));
        _bytes -= slot.Json.Length;
        slot = CreateSlot(slot.Entry, slot.AddedAt, slot.LeftOut);
    }

    private Slot CreateSlot(Entry entry, long now, bool leftOut)
    {
        // ApplyTo has already removed what a later entry hid, so the encoder need not (hidden: false).
        var json = EntryJson.Encode(_retractions.ApplyTo(entry).RedactFor(reader: null, officer: false), hidden: false);
        _bytes += json.Length;
        return new Slot(entry, json, now, leftOut);
    }

    /// <summary>Returns the slot at this offset from the oldest. The array's length is a power of two, so the mask wraps around.</summary>
    private ref Slot At(int index) => ref _slots[(_start + index) & (_slots.Length - 1)];

    private void GrowIfFull()
    {
        if (_count < _slots.Length)
        {
            return;
        }

        var larger = new Slot[_slots.Length * 2];
        for (var i = 0; i < _count; i++)
        {
            larger[i] = At(i);
        }

        (_slots, _start) = (larger, 0);
    }

    private record struct Slot(Entry Entry, byte[] Json, long AddedAt, bool LeftOut);
}
