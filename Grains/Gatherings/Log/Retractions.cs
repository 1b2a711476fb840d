namespace Grains.Gatherings;

/// <summary>
/// Tracks which messages of a room's append-only log were later hidden or edited, so that their old text is not sent
/// again. That covers a hidden message with its edits and quotes, and text that an edit replaced. Code that sends old
/// entries, from a buffer or from the database, must pass each through <see cref="ApplyTo"/>. It is not thread-safe.
/// </summary>
public sealed class Retractions
{
    private readonly Dictionary<long, Entry> _hiddenBy = [];
    private readonly Dictionary<long, long> _restoredBy = [];
    private readonly Dictionary<long, Entry> _latestEdit = [];
    private readonly Dictionary<long, List<long>> _dependents = [];

    /// <summary>Records an entry, and returns the numbers of earlier ones whose redacted form it changes.</summary>
    public IReadOnlyList<long> Note(Entry entry)
    {
        if (entry.Target is not { } target)
        {
            return [];
        }

        switch (entry.Kind)
        {
            case EntryKind.Hidden:
                return _hiddenBy.TryAdd(target, entry) ? [target, .. GetDependents(target)] : [];
            case EntryKind.Restored:
                _restoredBy[target] = entry.Seq;
                return [target, .. GetDependents(target)];
            case EntryKind.Message:
                GetDependents(target).Add(entry.Seq);
                return [];
            case EntryKind.Edited:
                GetDependents(target).Add(entry.Seq);
                return NoteEdit(target, entry);
            default:
                return [];
        }
    }

    /// <summary>Returns the entry as it may be sent now: without hidden content, and with its latest text.</summary>
    public Entry ApplyTo(Entry entry) =>
        entry.Kind switch
        {
            EntryKind.Message when IsHidden(entry.Seq) => WithoutHiddenQuote(entry) with
            {
                Text = null,
                Picture = null,
                Clip = null,
                File = null,
                TakenBack = _hiddenBy[entry.Seq].TakenBack,
            },
            EntryKind.Question when IsHidden(entry.Seq) => entry with { Text = null },
            EntryKind.Message => WithLatestEdit(WithoutHiddenQuote(entry), entry.Seq),
            EntryKind.Restored when entry.Target is { } target => WithLatestEdit(entry, target),
            EntryKind.Edited
                when entry.Target is { } target
                    && (IsHidden(target) || _latestEdit.GetValueOrDefault(target)?.Seq > entry.Seq) => entry with
            {
                Text = null,
            },
            _ => entry,
        };

    /// <summary>Returns the entry that hid the message, or null if the message is not hidden now.</summary>
    public Entry? HidingOf(long seq) => IsHidden(seq) ? _hiddenBy[seq] : null;

    public void Clear()
    {
        _hiddenBy.Clear();
        _restoredBy.Clear();
        _latestEdit.Clear();
        _dependents.Clear();
    }

    private IReadOnlyList<long> NoteEdit(long target, Entry edit)
    {
        var before = _latestEdit.GetValueOrDefault(target);
        if (before?.Seq > edit.Seq)
        {
            return [];
        }

        _latestEdit[target] = edit;
        return
        [
            target,
            .. before is null ? [] : new[] { before.Seq },
            .. _restoredBy.TryGetValue(target, out var restored) ? [restored] : Array.Empty<long>(),
        ];
    }

    // A restored message is never hidden again, so the order of the two entries does not matter.
    private bool IsHidden(long seq) => _hiddenBy.ContainsKey(seq) && !_restoredBy.ContainsKey(seq);

    // Hiding a message removes the earlier quotes of it for good. A reply written after it was restored keeps its
    // quote.
    private Entry WithoutHiddenQuote(Entry reply) =>
        reply.Target is { } target && _hiddenBy.TryGetValue(target, out var hidden) && reply.Seq < hidden.Seq
            ? reply with
            {
                Quote = null,
            }
            : reply;

    private Entry WithLatestEdit(Entry entry, long message) =>
        _latestEdit.TryGetValue(message, out var edit) ? entry.ChangedBy(edit) : entry;

    /// <summary>Returns the mutable list of the replies to a message and its edits.</summary>
    private List<long> GetDependents(long target) =>
        _dependents.TryGetValue(target, out var known) ? known : _dependents[target] = [];
}
