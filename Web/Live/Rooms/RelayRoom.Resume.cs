using System.Buffers;
using Grains.Gatherings;
using Modules.Meetings;

namespace Web.Live;

/// <summary>
/// The part of this node's copy of a room that brings a joining connection up to date. It replays the entries after the
/// client's last position (a sequence number in the room's log) if they all fit in one answer, and otherwise supplies a
/// snapshot of the room. The ring is the in-memory buffer of the latest entries. Both answers name the generation,
/// which rises when this copy restarts and makes earlier positions invalid.
/// </summary>
public sealed partial class RelayRoom
{
    /// <summary>The most entries that one answer replays. A client that is further behind gets a snapshot.</summary>
    public const int MaxResume = 500;

    /// <summary>The most older entries that are loaded from the database into the ring for one client.</summary>
    public const int MaxReach = RelayRing.MaxEntries - MaxResume;

    /// <summary>One snapshot serves everyone who comes within this time.</summary>
    public const long SnapshotMilliseconds = 100;

    /// <summary>
    /// The shared snapshot. The other part of the class clears it when a message is hidden or edited.
    /// </summary>
    private SharedSnapshot? _snapshot;
    private long _snapshotAt;
    private Counts? _snapshotCounts;

    /// <summary>How many older entries must be loaded for the ring to cover a position.</summary>
    public long CountMissingEntries(long after)
    {
        lock (_gate)
        {
            return Math.Max(0, _ring.First - 1 - after);
        }
    }

    /// <summary>Whether a client's position is in the current epoch (version of the log) and exists.</summary>
    public bool IsValidPosition(string? epoch, long seq)
    {
        lock (_gate)
        {
            return epoch == Epoch && seq >= 0 && seq <= _ring.Head;
        }
    }

    /// <summary>Whether this node is slightly behind a client's position, which another node delivered.</summary>
    public bool IsBehind(string? epoch, long seq)
    {
        lock (_gate)
        {
            return epoch == Epoch && seq > _ring.Head && seq - _ring.Head <= MaxResume;
        }
    }

    /// <summary>
    /// Returns at most <paramref name="max"/> entries after a position, as a JSON array for one reader. Returns null if
    /// the ring does not cover the position, or if <paramref name="whole"/> is set and not all entries fit.
    /// </summary>
    public (byte[] Entries, long Last, long Head, int Generation)? Replay(
        long after,
        int max,
        bool whole,
        Reader reader
    )
    {
        lock (_gate)
        {
            if (after < _ring.First - 1 || after > _ring.Head || (whole && _ring.Head - after > max))
            {
                return null;
            }

            var last = _ring.FindRunEnd(after, max, CatchUpBytes);
            if (whole && last < _ring.Head)
            {
                return null;
            }

            var buffer = new ArrayBufferWriter<byte>(256);
            buffer.Write("["u8);
            for (var seq = after + 1; seq <= last; seq++)
            {
                buffer.Write(_ring.Json(seq, reader));
                buffer.Write(seq < last ? ","u8 : []);
            }

            buffer.Write("]"u8);
            return (buffer.WrittenSpan.ToArray(), last, _ring.Head, Generation);
        }
    }

    /// <summary>
    /// Returns a snapshot, whose head is the position to continue from. The shared one is encoded at most once per
    /// <see cref="SnapshotMilliseconds"/>. A reader gets a personal one if it has messages up to the sequence number
    /// <paramref name="from"/>, which they may not see, or if the names of the <paramref name="unnamed"/> members are
    /// withheld from them.
    /// </summary>
    public (SharedSnapshot Snapshot, int Generation) Snapshot(long from = 0, IReadOnlySet<string>? unnamed = null)
    {
        lock (_gate)
        {
            if (unnamed is not null)
            {
                var whole = _projection!.ToState();
                var withoutNames = whole with { Proceedings = UnnamedParts.In(whole.Proceedings, unnamed) };
                return (CreatePersonalSnapshot(withoutNames, from), Generation);
            }

            var now = time.Milliseconds();
            var changed = _snapshot is null || _snapshot.State.Head != _ring.Head || _snapshotCounts != Counts;
            var stale =
                _snapshot is null
                || now - _snapshotAt >= SnapshotMilliseconds
                || _snapshot.State.Head < _ring.First - 1;
            if (changed && stale)
            {
                var state = _projection!.ToState();
                _snapshot = SharedSnapshot.From(_info!, GetTerms(state), state, Counts);
                (_snapshotAt, _snapshotCounts) = (now, Counts);
                SnapshotsEncoded++;
            }

            var canShare = from == 0 || IsEntirelyAfter(_snapshot!.State, from);
            return (canShare ? _snapshot! : CreatePersonalSnapshot(_projection!.ToState(), from), Generation);
        }
    }

    /// <summary>
    /// Whether the state, its messages and the entries whose text they repeat all come after this one.
    /// </summary>
    private static bool IsEntirelyAfter(RoomState state, long seq) =>
        seq < state.Head
        && !Array.Exists(state.Messages, m => m.Entry.Seq <= seq || (m.Entry.Repeats > 0 && m.Entry.Repeats <= seq));

    private SharedSnapshot CreatePersonalSnapshot(RoomState state, long from)
    {
        var later = state with
        {
            Messages =
            [
                .. state
                    .Messages.Where(m => m.Entry.Seq > from)
                    .Select(m => m with { Entry = m.Entry.RedactFor(reader: null, officer: false, from) }),
            ],
        };
        return SharedSnapshot.From(_info!, GetTerms(later), later, Counts);
    }

    /// <summary>How often a snapshot was encoded.</summary>
    public long SnapshotsEncoded { get; private set; }

    /// <summary>Prepends a page of older entries. A page that does not end right before the ring is ignored.</summary>
    public void TakeBefore(IReadOnlyList<Entry> page)
    {
        lock (_gate)
        {
            if (page.Count == 0 || page[^1].Seq != _ring.First - 1 || page[^1].Seq - page[0].Seq != page.Count - 1)
            {
                return;
            }

            _ring.AddBefore(page, time.Milliseconds());
        }
    }

    /// <summary>Returns the next page to read, right before the ring, to reach back to a position.</summary>
    public (long After, int Count) PageBefore(long after)
    {
        lock (_gate)
        {
            var from = Math.Max(after, Math.Max(0, _ring.First - 1 - MaxResume));
            return (from, (int)(_ring.First - 1 - from));
        }
    }

    private GatheringTerms GetTerms(RoomState state) =>
        new(state.State, _openedAt, state.ClosesAt, _closedAt, state.SlowSeconds);
}
