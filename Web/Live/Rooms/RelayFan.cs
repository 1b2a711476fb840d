using System.Runtime.InteropServices;
using Platform.Http;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Carries one room to its connections on this node: who is up to date gets the one frame that was encoded for all,
/// who has a write under way is skipped and later gets one merged frame, who is past the ring a snapshot. Nothing
/// waits for a reader. Called by one thread at a time; joins and leaves reach it through a line.
/// </summary>
public sealed partial class RelayFan(string gathering, RelayRoom room, TimeProvider time, LiveMeter meter, Pace pace)
{
    /// <summary>After something was told, the head is told once more within this time.</summary>
    public const long BeatMilliseconds = 1_000;

    /// <summary>
    /// In a silent room the head is told this often: it keeps the connection alive, and a phone asleep.
    /// </summary>
    public const long SilentMilliseconds = 10_000;

    /// <summary>Counts and roster changes are told at most this often.</summary>
    public const long CountsMilliseconds = 1_000;

    /// <summary>Who is further behind than this gets counters before it gets text again.</summary>
    public const long BehindMilliseconds = 2_000;

    /// <summary>Connections that are written to before other work has a turn.</summary>
    public const int MaxPart = 256;
    private const int LookAhead = 32;

    private readonly Lock _gate = new();
    private readonly List<RelaySeat> _coming = [];
    private readonly List<RelaySeat> _seats = [];
    private readonly Dictionary<(long After, bool Merged, bool Counts), EncodedFrame> _frames = [];
    private readonly Dictionary<(bool Officer, bool Muted, long From), ReadyMessage> _resyncs = [];
    private readonly Trend _entries = new(time.Milliseconds());
    private long _nextAt;
    private long _lateAt;
    private long _beatAt;
    private long _countsAt;
    private long _rosterAt;
    private long _toldHead;
    private long _toldCounts = -1;
    private bool _late;
    private bool _silent;
    private (long Head, long First, int Generation, long CountsVersion) _round;

    /// <summary>The last entry that this part of the round carries.</summary>
    private long _newest;
    private bool _countsDue;
    private bool _beatDue;
    private long _now;
    private long _bytes;
    private long _leftOut;
    private int _sent;
    private int _at;

    public int Members { get; private set; }

    /// <summary>Entries a second, over the last seconds.</summary>
    public double Rate => _entries.PerSecond;

    /// <summary>Least milliseconds from one frame with entries to the next; 0: they go out at once.</summary>
    public long Interval => pace.Interval(Members, Rate);

    /// <summary>A seat takes part from the next round on in which it is ready.</summary>
    public void Add(RelaySeat seat)
    {
        lock (_gate)
        {
            _coming.Add(seat);
            Members++;
            _late = true;
        }
    }

    /// <summary>A seat left; it is let go at the next round.</summary>
    public void Remove()
    {
        lock (_gate)
        {
            Members--;
        }
    }

    /// <summary>Those who sit here now.</summary>
    public RelaySeat[] Snapshot()
    {
        lock (_gate)
        {
            return [.. _seats.Concat(_coming).Where(static s => !s.Left)];
        }
    }

    /// <summary>
    /// Does what is due; answers in how many milliseconds something is due again. 0: the round goes on, after the
    /// sockets had a turn.
    /// </summary>
    public long Round()
    {
        if (_at < _seats.Count && !SendSome())
        {
            return 0;
        }

        _now = time.Milliseconds();
        _round = room.Round();
        _entries.Update(_now);
        _countsDue = _toldCounts != _round.CountsVersion && _now - _countsAt >= CountsMilliseconds;
        _beatDue = _now - _beatAt >= BeatEvery;
        var hasNews = _round.Head != _toldHead || IsVoiceDue;
        var due = _countsDue || _beatDue || (hasNews && _now >= _nextAt) || (_late && _now >= _lateAt);
        if (due)
        {
            Begin();
            if (!SendSome())
            {
                return 0;
            }
        }

        SendRoster();
        var next =
            room.Head != _toldHead || IsVoiceDue ? OverdueAt
            : _late ? _lateAt
            : _beatAt + BeatEvery;
        if (_toldCounts != room.CountsVersion)
        {
            next = Math.Min(next, _countsAt + CountsMilliseconds);
        }

        return Math.Clamp(next - time.Milliseconds(), 1, BeatMilliseconds);
    }

    private long BeatEvery => _silent ? SilentMilliseconds : BeatMilliseconds;

    private void Begin()
    {
        // Before the seats are taken in: who comes right after is late for the next round, not forgotten until the next beat.
        (_late, _bytes, _sent, _at, _newest) = (false, 0, 0, 0, _round.Head);
        BeginVoice();
        Seat();
        _frames.Clear();
        _resyncs.Clear();
    }

    // Part of a round; true when it is over. The kernel sends on this thread: thousands without a pause would
    // keep answers and acknowledgements waiting for a whole round.
    private bool SendSome()
    {
        TakeNewestAlong();
        BeginSoundPart();
        var until = Math.Min(_seats.Count, _at + MaxPart);
        using (SendBatch.Gather())
        {
            while (_at < until)
            {
                var some = CollectionsMarshal.AsSpan(_seats)[_at..Math.Min(until, _at + LookAhead)];
                _at += some.Length;
                Send(some);
            }
        }

        if (_at < _seats.Count)
        {
            if (_isSoundRound)
            {
                pace.StillPlaying(time.Milliseconds() - _now);
            }

            return false;
        }

        // What was said before this node came to the room is no load.
        var entries = Math.Max(0, _round.Head - Math.Max(_toldHead, _round.First - 1));
        _entries.Add(entries);
        // Beside sound, entries cost no writes of their own.
        pace.Told(_isSoundRound ? 0 : entries, _seats.Count, _sent);
        var news = _countsDue || _round.Head != _toldHead;
        if (_beatDue || news)
        {
            (_beatAt, _silent) = (_now, !news);
        }

        var told = _round.Head != _toldHead ? room.Age(_toldHead, time.Milliseconds()) : 0;
        _toldHead = _round.Head;
        if (_countsDue)
        {
            (_toldCounts, _countsAt) = (_round.CountsVersion, _now);
        }

        // A round that takes long on this machine spaces the next one, so that the relay never takes more than half.
        var took = time.Milliseconds() - _now;
        // Sound may take more: a late frame would lengthen every listener's buffer.
        _nextAt = _now + (_isSoundRound ? Math.Max(EndSoundRound(), 5 * took / 4) : Math.Max(Interval, 2 * took));
        // Newcomers and slow readers get the slowest pace: otherwise each of them would set off one round after another.
        _lateAt = Math.Max(_nextAt, _now + Pace.Longest(_seats.Count));
        meter.Round(_sent, _bytes, took, told);
        meter.LeftOut(room.LeftOut - _leftOut);
        _leftOut = room.LeftOut;
        return true;
    }

    // Otherwise the last seats of a large room would wait for the rest of this round and for the whole of the next.
    private void TakeNewestAlong()
    {
        if (
            _at > 0
            && room.Round() is var (head, _, generation, _)
            && generation == _round.Generation
            && head > _newest
        )
        {
            _newest = head;
            _frames.Clear();
        }
    }

    // From a seat to its socket are seven objects, and since the last round all have dropped out of the processor's cache.
    // In a loop without system calls it fetches those of many seats side by side, instead of waiting for each in turn.
    private void Send(ReadOnlySpan<RelaySeat> seats)
    {
        Span<bool> open = stackalloc bool[LookAhead];
        for (var i = 0; i < seats.Length; i++)
        {
            open[i] = !seats[i].Left && seats[i].Connection.IsOpen;
        }

        for (var i = 0; i < seats.Length; i++)
        {
            if (open[i] && !seats[i].Left)
            {
                _sent += seats[i].Ear is { } ear ? SendWithSound(seats[i], ear) : Send(seats[i]);
            }
        }
    }

    private int Send(RelaySeat seat)
    {
        var connection = seat.Connection;
        // Noted first: the counts go out once, and this seat may be skipped.
        seat.NeedsCounts |= _countsDue;
        if (!seat.Ready || connection.IsBusy)
        {
            _late = true;
            return 0;
        }

        if (seat.Generation != _round.Generation || seat.Cursor < _round.First - 1)
        {
            return Resync(seat);
        }

        var sent = 0;
        var behind = seat.Cursor < _toldHead;
        if (behind && !seat.Probed && room.Age(seat.Cursor, _now) > BehindMilliseconds)
        {
            seat.Probed = true;
            _late = true;
            meter.Behind();
            return Write(seat, entries: 0, merged: true) ? 1 : 0;
        }

        while (seat.Cursor < _newest)
        {
            if (!Write(seat, entries: 1, merged: behind))
            {
                _late = true;
                return sent;
            }

            sent++;
            if (connection.IsBusy)
            {
                _late |= seat.Cursor < _newest;
                return sent;
            }
        }

        seat.Probed = false;
        return sent == 0 && (_beatDue || seat.NeedsCounts) && Write(seat, entries: 1, merged: false) ? 1 : sent;
    }

    /// <summary>
    /// Writes what follows the seat's position, or with no entries a beat; false where the connection turned out busy.
    /// </summary>
    private bool Write(RelaySeat seat, int entries, bool merged)
    {
        var counts = _countsDue || merged || seat.NeedsCounts;
        var key = (seat.Cursor, merged && entries > 0, counts);
        if (entries == 0)
        {
            key.Cursor = -1 - seat.Cursor;
        }

        if (!_frames.TryGetValue(key, out var frame))
        {
            var max =
                entries == 0 ? 0
                : merged ? RelayRoom.CatchUpEntries
                : RelayRoom.FrameEntries;
            var encoded = room.Frame(seat.Cursor, max, merged ? RelayRoom.CatchUpBytes : RelayRoom.FrameBytes, counts);
            if (encoded is null)
            {
                return false;
            }

            frame = encoded.Value;
            _frames.Add(key, frame);
            meter.Encoded();
        }

        if (
            (seat.Cursor < seat.Reader.From || !frame.IsFor(seat.Reader))
            && room.Frame(seat.Cursor, (int)(frame.Last - seat.Cursor), int.MaxValue, counts, seat.Reader) is { } own
        )
        {
            frame = own;
            meter.Encoded();
        }

        if (!seat.Connection.TryWrite(WithSound(frame.Message), _now))
        {
            return false;
        }

        NoteSoundWritten();
        _bytes += frame.Bytes;
        seat.Cursor = frame.Last;
        seat.NeedsCounts = false;
        return true;
    }

    private int Resync(RelaySeat seat)
    {
        var (snapshot, generation) = room.Snapshot(seat.Reader.From, seat.Unnamed);
        var muted = Array.Exists(snapshot.State.Muted, m => m.Member == seat.Connection.Member);
        if (!_resyncs.TryGetValue((seat.Reader.Officer, muted, seat.Reader.From), out var message))
        {
            message = Events.Resync(gathering, room.Epoch, snapshot, seat.Connection.Member, seat.Reader.Officer);
            _resyncs.Add((seat.Reader.Officer, muted, seat.Reader.From), message);
        }

        _late = true;
        if (!seat.Connection.TryWrite(message, _now))
        {
            return 0;
        }

        (seat.Cursor, seat.Generation, seat.Probed, seat.NeedsCounts) = (snapshot.State.Head, generation, false, true);
        meter.Resync();
        return 1;
    }

    // Takes in who came and lets go who left.
    private void Seat()
    {
        lock (_gate)
        {
            _seats.AddRange(_coming);
            _coming.Clear();
            _seats.RemoveAll(static s => s.Left);
        }
    }
}
