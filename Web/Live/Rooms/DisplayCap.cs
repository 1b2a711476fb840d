using Grains.Gatherings;

namespace Web.Live;

/// <summary>
/// Limits how many messages a second a large room shows live, because nobody could read more. A message that is left
/// out is still in the log, and clients get its sequence number, so that they see no gap. Messages of those who lead
/// (the chair, the lecturer) and all other kinds of entry are always sent. Not thread-safe: the lock of its
/// <see cref="RelayRoom"/> guards it.
/// </summary>
public sealed class DisplayCap(LiveOptions options)
{
    private const long WindowMilliseconds = 1_000;

    // The times of the messages shown within the last second.
    private readonly Queue<long> _shown = new();

    /// <summary>Whether a new entry is left out, with <paramref name="inside"/> people in the room.</summary>
    public bool LeavesOut(Entry entry, int inside, long now)
    {
        var isOrdinaryMessage = entry is { Kind: EntryKind.Message, Byline: null or { Leads: not true } };
        var isCapOn = options.WholeRoomMost > 0;
        var isLargeRoom = inside > options.WholeRoomMost;
        if (!isOrdinaryMessage || !isCapOn || !isLargeRoom)
        {
            return false;
        }

        while (_shown.TryPeek(out var first) && now - first >= WindowMilliseconds)
        {
            _shown.Dequeue();
        }

        if (_shown.Count >= options.ShownASecond)
        {
            return true;
        }

        _shown.Enqueue(now);
        return false;
    }
}
