using Grains.Gatherings;
using Microsoft.Extensions.Logging;

namespace Web.Live;

/// <summary>
/// The part of the relay (this node's copy of a live room) that seats connections and reads the room's log from the
/// database: entries lost between the grain and this node, and older entries that a reconnecting client missed.
/// Concurrent callers share one read. A seat is a connection's place in the room, a position is a sequence number in the log, and
/// the ring is the in-memory buffer of the latest entries.
/// </summary>
public sealed partial class GatheringRelay
{
    private readonly Lock _readsGate = new();
    private Task? _loadingOlder;

    /// <summary>
    /// Gives a seat to a connection that the grain has admitted, and returns the entries that it missed or else a
    /// snapshot. Returns null if the relay has ended meanwhile.
    /// </summary>
    /// <param name="you">The member's rights and history in the room, as the grain returned them.</param>
    /// <param name="epoch">The version of the log to which <paramref name="lastSeq"/> refers. Both are null unless the client resumes.</param>
    /// <param name="watching">Whether an officer follows the room from the console.</param>
    /// <param name="unnamed">The members whose names are withheld from this reader, if any.</param>
    public async Task<Joined?> Join(
        LiveConnection connection,
        EntranceView you,
        string? epoch,
        long? lastSeq,
        bool watching = false,
        IReadOnlySet<string>? unnamed = null
    )
    {
        // The grain has admitted somebody, so the room was reopened. The relay of a closed room does not renew its
        // subscription, and may have missed that.
        if (Room.IsClosed && await Subscribe())
        {
            await FillGap();
        }

        var seat = new RelaySeat(connection, _gathering, you.Officer, watching, you.From) { Unnamed = unnamed };
        Joined? joined = null;
        if (lastSeq is { } last && await IsValidPosition(epoch, last) && await LoadBackTo(last))
        {
            joined = Resume(seat, you, last);
        }

        joined ??= StartFromSnapshot(seat, you);
        if (connection.Seats.Put(seat) is { } replacedSeat)
        {
            Leave(replacedSeat);
        }

        Fan.Add(seat);
        SignalLoop();
        return Ended ? null : joined;
    }

    /// <summary>Returns the entries after a position, or null if they are too old to be replayed from memory.</summary>
    public async Task<Replayed?> Replay(RelaySeat seat, long after, int count)
    {
        if (after < 0 || !await LoadBackTo(after))
        {
            return null;
        }

        // Nothing follows a position at or beyond the head.
        var at = Math.Min(after, Room.Head);
        return Room.Replay(at, count, whole: false, seat.Reader) is { } page
            ? new Replayed
            {
                Entries = page.Entries,
                Head = page.Head,
                Epoch = Room.Epoch,
            }
            : null;
    }

    /// <summary>Stops sending to a seat.</summary>
    public void Leave(RelaySeat seat)
    {
        seat.Left = true;
        if (seat.WatchesRoster)
        {
            seat.WatchesRoster = false;
            Room.WatchRoster(false);
        }

        // The sender only lowers its count, and drops the seat when it next sees Left.
        Fan.Remove();
        SignalLoop();
    }

    private Joined? Resume(RelaySeat seat, EntranceView you, long last)
    {
        if (Room.Replay(last, RelayRoom.MaxResume, whole: true, seat.Reader) is not { } page)
        {
            return null;
        }

        // The generation counts how often this node's copy restarted from a snapshot. A cursor is valid only in one.
        (seat.Cursor, seat.Generation) = (page.Last, page.Generation);
        return new Joined
        {
            Seat = seat,
            You = you,
            Recovered = true,
            Epoch = Room.Epoch,
            Head = page.Last,
            Entries = page.Entries,
        };
    }

    private Joined StartFromSnapshot(RelaySeat seat, EntranceView you)
    {
        var (snapshot, generation) = Room.Snapshot(seat.Reader.From, seat.Unnamed);
        (seat.Cursor, seat.Generation) = (snapshot.State.Head, generation);
        return new Joined
        {
            Seat = seat,
            You = you,
            Epoch = Room.Epoch,
            Head = snapshot.State.Head,
            Snapshot = snapshot,
        };
    }

    // A client that comes from another node may hold an entry that has not arrived here yet. Read the log before
    // rejecting its position.
    private async Task<bool> IsValidPosition(string? epoch, long last)
    {
        if (Room.IsBehind(epoch, last))
        {
            Room.ExpectMoreEntries();
            await FillGap();
        }

        return Room.IsValidPosition(epoch, last);
    }

    // Loads older entries into the ring, a page at a time, until it covers the position. Returns false if that is too
    // far back or a read fails.
    private async Task<bool> LoadBackTo(long after)
    {
        while (Room.CountMissingEntries(after) is > 0 and var missing)
        {
            if (missing > RelayRoom.MaxReach)
            {
                return false;
            }

            Task reading;
            lock (_readsGate)
            {
                reading = _loadingOlder ??= ReadBefore(after);
            }

            await reading;
            if (Room.CountMissingEntries(after) >= missing)
            {
                return false;
            }
        }

        return true;
    }

    private async Task ReadBefore(long after)
    {
        await Task.Yield();
        var (from, count) = Room.PageBefore(after);
        try
        {
            if (count > 0)
            {
                Room.TakeBefore(await _services.Store.Entries(_gathering, from, count, _stop.Token));
                _services.Meter.Heal(); // Counts a read from the database.
            }
        }
        catch (Exception fault)
        {
            _logger.Fault(fault, $"Reading the log of {_gathering}", LogLevel.Warning);
        }
        finally
        {
            lock (_readsGate)
            {
                _loadingOlder = null;
            }
        }
    }

    /// <summary>Reads the announced entries that this node lacks, or joins the read in progress.</summary>
    private Task FillGap()
    {
        lock (_readsGate)
        {
            if (_fillingGap.IsCompleted)
            {
                _fillingGap = Task.Run(ReadMissingEntries);
            }

            return _fillingGap;
        }
    }

    private async Task ReadMissingEntries()
    {
        while (Room.AnnouncedHead > Room.Head && !_stop.IsCancellationRequested)
        {
            var after = Room.Head;
            try
            {
                Room.Take(await _services.Store.Entries(_gathering, after, PageEntries, _stop.Token));
                _services.Meter.Heal(); // Counts a read from the database.
            }
            catch (Exception fault)
            {
                _logger.Fault(fault, $"Reading the log of {_gathering}", LogLevel.Warning);
                return;
            }

            if (Room.Head == after)
            {
                Room.StopExpectingEntries();
                return;
            }

            SignalLoop();
        }
    }
}
