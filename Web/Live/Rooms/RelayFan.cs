using System.Runtime.InteropServices;
using Platform.Http;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Fans one room's log entries out to its seats (joined connections) on this web node, in send rounds. Seats that are
/// up to date share one encoded frame. A seat with a write in progress is skipped and later gets one merged frame, and
/// a seat that is behind the ring of recent entries gets a snapshot, so nothing waits for a slow client. One thread at
/// a time runs the rounds; any thread may add or remove seats. Other parts send sound (voice) and roster changes.
/// </summary>
public sealed partial class RelayFan(string gathering, RelayRoom room, TimeProvider time, LiveMeter meter, Pace pace)
{
    /// <summary>A heartbeat with the head (the newest sequence number) follows this long after the last news.</summary>
    public const long HeartbeatMilliseconds = 1_000;

    /// <summary>
    /// The heartbeat interval in a silent room: short enough to keep the connection alive, long enough to let a phone
    /// sleep.
    /// </summary>
    public const long SilentMilliseconds = 10_000;

    /// <summary>Attendance counts and changes of the roster (the attendance list) are sent at most this often.</summary>
    public const long CountsMilliseconds = 1_000;

    /// <summary>A seat further behind than this first gets a frame with only the counts.</summary>
    public const long BehindMilliseconds = 2_000;

    /// <summary>A round writes to at most this many connections before it lets other work run.</summary>
    public const int MaxPart = 256;
    private const int LookAhead = 32;

    private readonly Lock _gate = new();
    private readonly List<RelaySeat> _joiningSeats = [];
    private readonly List<RelaySeat> _seats = [];
    private readonly Dictionary<(long After, bool Merged, bool Counts, bool HasEntries), EncodedFrame> _frames = [];
    private readonly Dictionary<
        (bool Officer, bool Muted, long From, IReadOnlySet<string>? Unnamed),
        ReadyMessage
    > _resyncs = [];
    private readonly MovingRate _entryRate = new(time.Milliseconds());

    /// <summary>The earliest time for the next round with news. All times are monotonic milliseconds.</summary>
    private long _nextRoundAt;
    private long _lateRoundAt;
    private long _lastHeartbeatAt;
    private long _countsSentAt;
    private long _rosterSentAt;

    /// <summary>The head that the last finished round began with.</summary>
    private long _sentHead;
    private long _sentCountsVersion = -1;

    /// <summary>Whether some seat is new or was skipped, and so needs another round even without news.</summary>
    private bool _hasLateSeats;
    private bool _isRoomSilent;

    // The remaining fields describe the round in progress. This one is the room's state when it began: the newest and
    // oldest entry in memory, and the generation, which rises when the room restarts from a snapshot.
    private (long Head, long First, int Generation, long CountsVersion) _round;

    /// <summary>The last entry that this part of the round carries. It may be newer than the round.</summary>
    private long _newest;
    private bool _countsDue;
    private bool _heartbeatDue;
    private long _now;
    private long _bytesSent;
    private long _reportedCappedMessages;
    private int _framesSent;
    private int _nextSeat;

    /// <summary>The number of seats.</summary>
    public int SeatCount { get; private set; }

    /// <summary>Entries a second, over the last seconds.</summary>
    public double Rate => _entryRate.PerSecond;

    /// <summary>The minimum milliseconds between frames with entries. Zero means that they are sent at once.</summary>
    public long Interval => pace.Interval(SeatCount, Rate);

    /// <summary>Adds a seat. It is sent frames from the first round in which it is ready.</summary>
    public void Add(RelaySeat seat)
    {
        lock (_gate)
        {
            _joiningSeats.Add(seat);
            SeatCount++;
            _hasLateSeats = true;
        }
    }

    /// <summary>Counts a seat as gone. The next round drops it from the list.</summary>
    public void Remove()
    {
        lock (_gate)
        {
            SeatCount--;
        }
    }

    /// <summary>Returns a copy of the current seats.</summary>
    public RelaySeat[] GetSeats()
    {
        lock (_gate)
        {
            return [.. _seats.Concat(_joiningSeats).Where(static s => !s.Left)];
        }
    }

    /// <summary>
    /// Sends what is due and returns the milliseconds until the next call. Zero means that the round is unfinished, and
    /// should go on once the sockets have had their turn.
    /// </summary>
    public long SendDue()
    {
        if (_nextSeat < _seats.Count && !SendPartOfRound())
        {
            return 0;
        }

        _now = time.Milliseconds();
        _round = room.PrepareRound();
        _entryRate.Update(_now);
        _countsDue = _sentCountsVersion != _round.CountsVersion && _now - _countsSentAt >= CountsMilliseconds;
        _heartbeatDue = _now - _lastHeartbeatAt >= HeartbeatInterval;
        var hasNews = _round.Head != _sentHead || IsVoiceDue;
        var due =
            _countsDue || _heartbeatDue || (hasNews && _now >= _nextRoundAt) || (_hasLateSeats && _now >= _lateRoundAt);
        if (due)
        {
            BeginRound();
            if (!SendPartOfRound())
            {
                return 0;
            }
        }

        SendRoster();
        var next = _hasLateSeats ? _lateRoundAt : _lastHeartbeatAt + HeartbeatInterval;
        if (room.Head != _sentHead || IsVoiceDue)
        {
            // A sound packet may start the next round earlier. This is when the timer must.
            next = OverdueAt;
        }

        if (_sentCountsVersion != room.CountsVersion)
        {
            next = Math.Min(next, _countsSentAt + CountsMilliseconds);
        }

        return Math.Clamp(next - time.Milliseconds(), 1, HeartbeatMilliseconds);
    }

    private long HeartbeatInterval => _isRoomSilent ? SilentMilliseconds : HeartbeatMilliseconds;

    private void BeginRound()
    {
        // Clear the late flag before taking in new seats. A seat added just afterwards then sets it again, and need not
        // wait for the next heartbeat.
        (_hasLateSeats, _bytesSent, _framesSent, _nextSeat, _newest) = (false, 0, 0, 0, _round.Head);
        BeginVoice();
        UpdateSeats();
        _frames.Clear();
        _resyncs.Clear();
    }

    // Sends one part of a round, and returns true if the round is over. The kernel sends on this thread, so thousands
    // of writes without a pause would keep answers and acknowledgements waiting for a whole round.
    private bool SendPartOfRound()
    {
        IncludeNewEntries();
        BeginSoundPart();
        var until = Math.Min(_seats.Count, _nextSeat + MaxPart);
        using (SendBatch.Gather())
        {
            while (_nextSeat < until)
            {
                var nextSeats = CollectionsMarshal.AsSpan(_seats)[_nextSeat..Math.Min(until, _nextSeat + LookAhead)];
                _nextSeat += nextSeats.Length;
                Send(nextSeats);
            }
        }

        if (_nextSeat < _seats.Count)
        {
            if (_isSoundRound)
            {
                pace.RecordUnfinishedSoundRound(time.Milliseconds() - _now);
            }

            return false;
        }

        // Entries from before this node subscribed do not count as load.
        var entries = Math.Max(0, _round.Head - Math.Max(_sentHead, _round.First - 1));
        _entryRate.Add(entries);
        // Entries that travel with sound cost no writes of their own.
        pace.RecordRound(_isSoundRound ? 0 : entries, _seats.Count, _framesSent);
        var news = _countsDue || _round.Head != _sentHead;
        if (_heartbeatDue || news)
        {
            (_lastHeartbeatAt, _isRoomSilent) = (_now, !news);
        }

        var delay = _round.Head != _sentHead ? room.Age(_sentHead, time.Milliseconds()) : 0;
        _sentHead = _round.Head;
        if (_countsDue)
        {
            (_sentCountsVersion, _countsSentAt) = (_round.CountsVersion, _now);
        }

        // A slow round delays the next one, so that the relay never takes more than half of the time.
        var took = time.Milliseconds() - _now;
        // Sound may take more than half, because a late frame would lengthen every listener's buffer.
        _nextRoundAt = _now + (_isSoundRound ? Math.Max(EndSoundRound(), 5 * took / 4) : Math.Max(Interval, 2 * took));
        // Newcomers and slow readers get the slowest pace: otherwise each of them would set off one round after another.
        _lateRoundAt = Math.Max(_nextRoundAt, _now + Pace.MaxInterval(_seats.Count));
        meter.Round(_framesSent, _bytesSent, took, delay);
        meter.LeftOut(room.LeftOut - _reportedCappedMessages);
        _reportedCappedMessages = room.LeftOut;
        return true;
    }

    // Includes entries that arrived during the round. Otherwise the last seats of a large room would wait for the rest
    // of this round and for the whole of the next.
    private void IncludeNewEntries()
    {
        if (
            _nextSeat > 0
            && room.PrepareRound() is var (head, _, generation, _)
            && generation == _round.Generation
            && head > _newest
        )
        {
            _newest = head;
            _frames.Clear();
        }
    }

    // A seat reaches its socket through seven objects, which have all left the processor's cache since the last round.
    // The first loop makes no system calls, so the processor fetches those of many seats in parallel.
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
                _framesSent += seats[i].Listener is { } listener ? SendWithSound(seats[i], listener) : Send(seats[i]);
            }
        }
    }

    /// <summary>Sends one seat what it lacks, and returns the number of frames written.</summary>
    private int Send(RelaySeat seat)
    {
        var connection = seat.Connection;
        // Note this first, because the counts are sent only once and this seat may be skipped.
        seat.NeedsCounts |= _countsDue;
        if (!seat.Ready || connection.IsBusy)
        {
            _hasLateSeats = true;
            return 0;
        }

        if (seat.Generation != _round.Generation || seat.Cursor < _round.First - 1)
        {
            return Resync(seat);
        }

        var sent = 0;
        var behind = seat.Cursor < _sentHead;
        if (behind && !seat.WasSentCountsOnly && room.Age(seat.Cursor, _now) > BehindMilliseconds)
        {
            seat.WasSentCountsOnly = true;
            _hasLateSeats = true;
            meter.Behind();
            return TryWriteFrame(seat, withEntries: false, merged: true) ? 1 : 0;
        }

        while (seat.Cursor < _newest)
        {
            if (!TryWriteFrame(seat, withEntries: true, merged: behind))
            {
                _hasLateSeats = true;
                return sent;
            }

            sent++;
            if (connection.IsBusy)
            {
                _hasLateSeats |= seat.Cursor < _newest;
                return sent;
            }
        }

        seat.WasSentCountsOnly = false;
        if (sent == 0 && (_heartbeatDue || seat.NeedsCounts))
        {
            // The seat is up to date, so this frame is a heartbeat, perhaps with counts.
            return TryWriteFrame(seat, withEntries: true, merged: false) ? 1 : 0;
        }

        return sent;
    }

    /// <summary>
    /// Writes one frame from the seat's position on. A <paramref name="merged"/> frame is a larger one, for catching up. Returns
    /// false if the connection is busy or the position has left the ring.
    /// </summary>
    private bool TryWriteFrame(RelaySeat seat, bool withEntries, bool merged)
    {
        var counts = _countsDue || merged || seat.NeedsCounts;
        var key = (seat.Cursor, merged && withEntries, counts, withEntries);
        if (!_frames.TryGetValue(key, out var frame))
        {
            var entryLimit = merged ? RelayRoom.CatchUpEntries : RelayRoom.FrameEntries;
            var max = withEntries ? entryLimit : 0;
            var encoded = room.EncodeFrame(
                seat.Cursor,
                max,
                merged ? RelayRoom.CatchUpBytes : RelayRoom.FrameBytes,
                counts
            );
            if (encoded is null)
            {
                return false;
            }

            frame = encoded.Value;
            _frames.Add(key, frame);
            meter.Encoded();
        }

        // A reader who may see more or less than the shared frame holds gets a personal one.
        var needsPersonalFrame = seat.Cursor < seat.Reader.From || !frame.IsFor(seat.Reader);
        if (
            needsPersonalFrame
            && room.EncodeFrame(seat.Cursor, (int)(frame.Last - seat.Cursor), int.MaxValue, counts, seat.Reader)
                is { } personal
        )
        {
            frame = personal;
            meter.Encoded();
        }

        if (!seat.Connection.TryWrite(WithSound(frame.Message), _now))
        {
            return false;
        }

        NoteSoundWritten();
        _bytesSent += frame.Bytes;
        seat.Cursor = frame.Last;
        seat.NeedsCounts = false;
        return true;
    }

    /// <summary>Sends a snapshot to a seat that cannot continue from its position. Returns the number of frames written.</summary>
    private int Resync(RelaySeat seat)
    {
        var (snapshot, generation) = room.Snapshot(seat.Reader.From, seat.Unnamed);
        var muted = Array.Exists(snapshot.State.Muted, m => m.Member == seat.Connection.Member);
        var key = (seat.Reader.Officer, muted, seat.Reader.From, seat.Unnamed);
        if (!_resyncs.TryGetValue(key, out var message))
        {
            message = Events.Resync(gathering, room.Epoch, snapshot, seat.Connection.Member, seat.Reader.Officer);
            _resyncs.Add(key, message);
        }

        _hasLateSeats = true;
        if (!seat.Connection.TryWrite(message, _now))
        {
            return 0;
        }

        (seat.Cursor, seat.Generation, seat.WasSentCountsOnly, seat.NeedsCounts) = (
            snapshot.State.Head,
            generation,
            false,
            true
        );
        meter.Resync();
        return 1;
    }

    // Adds the seats that have joined and drops those that have left.
    private void UpdateSeats()
    {
        lock (_gate)
        {
            _seats.AddRange(_joiningSeats);
            _joiningSeats.Clear();
            _seats.RemoveAll(static s => s.Left);
        }
    }
}
