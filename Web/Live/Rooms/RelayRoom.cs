using Grains.Gatherings;

namespace Web.Live;

/// <summary>The result of applying a frame from the room's grain.</summary>
public enum FrameOutcome
{
    Applied,

    /// <summary>Earlier entries are missing and must be read from the database.</summary>
    Gap,

    /// <summary>The frame is from another epoch or grain activation, so the relay must subscribe again.</summary>
    OtherHistory,
}

/// <summary>
/// This web node's copy of one live room (a gathering or a chat): the state folded from its log, a ring of recent
/// encoded entries and the attendance counts. <see cref="GatheringRelay"/> feeds it with the grain's frames, and
/// <see cref="RelayFan"/> reads frames for clients from it. It all derives from the log, so anything lost can be read
/// again. Thread-safe; nothing waits inside its lock. RelayRoom.Resume.cs builds the snapshot for joining clients, with
/// the times of opening and closing.
/// </summary>
public sealed partial class RelayRoom(string gathering, TimeProvider time, DisplayCap? cap = null)
{
    /// <summary>The limits of a frame for connections that are up to date.</summary>
    public const int FrameEntries = 64;
    public const int FrameBytes = 32 * 1024;

    /// <summary>The limits of the merged frame for a connection that fell behind.</summary>
    public const int CatchUpEntries = 300;
    public const int CatchUpBytes = 256 * 1024;

    /// <summary>The most out-of-order frames that are held until the gap before them is closed.</summary>
    public const int MaxEarly = 32;

    private readonly Lock _gate = new();
    private readonly RelayRing _ring = new();
    private readonly FrameWriter _frames = new(gathering);
    private readonly RosterChanges _roster = new();
    private readonly SortedList<long, RoomFrame> _heldFrames = [];
    private LogProjection? _projection;
    private GatheringInfo? _info;
    private DateTimeOffset? _openedAt;
    private DateTimeOffset? _closedAt;
    private long _countsHead;

    public string Gathering { get; } = gathering;
    public GatheringInfo? Info => _info;

    /// <summary>The version of the room's log. Sequence numbers of different epochs cannot be compared.</summary>
    public string Epoch { get; private set; } = "";

    /// <summary>The number of the grain activation that the relay has subscribed to.</summary>
    public long Incarnation { get; private set; }

    /// <summary>Rises when the room restarts from a snapshot, which invalidates all positions.</summary>
    public int Generation { get; private set; }
    public Counts Counts { get; private set; } = new(0, 0, 0, 0, 0, 0);

    /// <summary>
    /// Rises with each change of <see cref="Counts"/>, also one that undoes the last: a newcomer may have seen the
    /// state between.
    /// </summary>
    public long CountsVersion { get; private set; }

    /// <summary>The sequence number of the newest entry that this node has.</summary>
    public long Head => _ring.Head;

    /// <summary>
    /// The highest sequence number that the grain has announced. If it is above <see cref="Head"/>, entries are
    /// missing.
    /// </summary>
    public long AnnouncedHead { get; private set; }
    public bool IsClosed => _projection?.State is GatheringState.Closed or GatheringState.Signed;

    /// <summary>The meeting's current procedural state, such as who chairs it.</summary>
    public Proceedings? Proceedings => _projection?.Proceedings;

    /// <summary>The last entry that hid or edited a message. Earlier reads may contain outdated text.</summary>
    public long LastRetraction { get; private set; }
    public int RosterWatchers { get; set; }

    /// <summary>The number of messages that were not shown live (<see cref="DisplayCap"/>).</summary>
    public long LeftOut { get; private set; }

    /// <summary>
    /// Applies the snapshot that a subscription returned. The room restarts from it if it is the first, is of another
    /// epoch or is too far ahead.
    /// </summary>
    public void Start(RoomSnapshot snapshot)
    {
        lock (_gate)
        {
            (Incarnation, _info) = (snapshot.Incarnation, snapshot.Info);
            if (
                _projection is null
                || snapshot.Epoch != Epoch
                || snapshot.State.Head - _ring.Head > RelayRing.MaxEntries
            )
            {
                Generation++;
                Epoch = snapshot.Epoch;
                _projection = new LogProjection(snapshot.State);
                _openedAt = snapshot.Info.OpensAt;
                _ring.Reset(snapshot.State.Head);
                _snapshot = null;
                LastRetraction = AnnouncedHead = snapshot.State.Head;
                SetCounts(snapshot.Counts, snapshot.State.Head);
            }

            AnnouncedHead = Math.Max(AnnouncedHead, snapshot.State.Head);
            ApplyHeldFrames();
        }
    }

    /// <summary>Records that the room's organisation has moved to another path in the organisation tree.</summary>
    public void Move(string path) => _info = _info! with { NodePath = path };

    /// <summary>Applies, holds or drops a frame from the grain. The result says what else to do.</summary>
    public FrameOutcome Take(RoomFrame frame)
    {
        lock (_gate)
        {
            if (_projection is null)
            {
                Hold(frame);
                return FrameOutcome.Applied;
            }

            if (frame.Epoch == Epoch && frame.Incarnation < Incarnation)
            {
                // This is a late frame of a replaced activation. Whatever it really committed will arrive again.
                return FrameOutcome.Applied;
            }

            if (frame.Epoch != Epoch || frame.Incarnation != Incarnation)
            {
                Hold(frame);
                return FrameOutcome.OtherHistory;
            }

            AnnouncedHead = Math.Max(AnnouncedHead, frame.Head);
            TakeCounts(frame);
            TakeRoster(frame.Roster);
            TakeEntries(frame.Entries);
            if (frame.Entries.Length > 0 && frame.Entries[0].Seq > _ring.Head + 1)
            {
                Hold(frame);
            }

            ApplyHeldFrames();
            return AnnouncedHead > _ring.Head ? FrameOutcome.Gap : FrameOutcome.Applied;
        }
    }

    /// <summary>Takes entries read from the database to close a gap.</summary>
    public void Take(IReadOnlyList<Entry> page)
    {
        lock (_gate)
        {
            TakeEntries(page);
            ApplyHeldFrames();
        }
    }

    /// <summary>Returns the current state. The shared snapshot, in contrast, may be a little older.</summary>
    public RoomState State()
    {
        lock (_gate)
        {
            return _projection!.ToState();
        }
    }

    /// <summary>Assumes that there is one more entry than was announced, so that the relay reads the log.</summary>
    public void ExpectMoreEntries()
    {
        lock (_gate)
        {
            AnnouncedHead = Math.Max(AnnouncedHead, _ring.Head + 1);
        }
    }

    /// <summary>Stops expecting entries that the database lacks, until a frame announces them again.</summary>
    public void StopExpectingEntries()
    {
        lock (_gate)
        {
            AnnouncedHead = _ring.Head;
        }
    }

    /// <summary>Drops expired entries from the ring, and returns the positions that a send round needs.</summary>
    public (long Head, long First, int Generation, long CountsVersion) PrepareRound()
    {
        lock (_gate)
        {
            _ring.Trim(time.Milliseconds() - (long)RelayRing.MaxAge.TotalMilliseconds);
            return (_ring.Head, _ring.First, Generation, CountsVersion);
        }
    }

    /// <summary>
    /// Encodes a frame of the entries after <paramref name="after"/>, within both limits, or a heartbeat if there are
    /// none to send. Returns null if the ring does not cover the position. With a <paramref name="reader"/>, the frame
    /// is personal and includes their own capped messages and the private entries that they may see.
    /// </summary>
    public EncodedFrame? EncodeFrame(long after, int maxEntries, int maxBytes, bool withCounts, Reader? reader = null)
    {
        lock (_gate)
        {
            if (after < _ring.First - 1 || after > _ring.Head)
            {
                return null;
            }

            var last = maxEntries == 0 ? after : _ring.FindRunEnd(after, maxEntries, maxBytes);
            return _frames.Encode(_ring, Epoch, after, last, withCounts ? Counts : null, time.GetUtcNow(), reader);
        }
    }

    /// <summary>
    /// Monotonic milliseconds since the entry after <paramref name="cursor"/> came in; 0 where there is none.
    /// </summary>
    public long Age(long cursor, long now)
    {
        lock (_gate)
        {
            return cursor < _ring.First - 1 || cursor >= _ring.Head ? 0 : now - _ring.AddedAt(cursor + 1);
        }
    }

    /// <summary>
    /// Returns the lines of the roster (attendance list) that changed after <paramref name="version"/>, and the version that they lead to.
    /// </summary>
    public (RosterStatus[] Lines, long Version, Counts Counts) Roster(long version)
    {
        lock (_gate)
        {
            var (lines, reached) = _roster.After(version);
            return (lines, reached, Counts);
        }
    }

    /// <summary>
    /// Adds or removes a watcher of the roster (the attendance list), and returns the version to watch from. Changes
    /// are kept only while somebody watches.
    /// </summary>
    public long WatchRoster(bool on)
    {
        lock (_gate)
        {
            RosterWatchers = Math.Max(0, RosterWatchers + (on ? 1 : -1));
            if (RosterWatchers == 0)
            {
                _roster.Clear();
            }

            return _roster.Version;
        }
    }

    private void TakeEntries(IReadOnlyList<Entry> entries)
    {
        foreach (var entry in entries)
        {
            if (entry.Seq != _ring.Head + 1)
            {
                continue;
            }

            _projection!.Apply(entry);
            var now = time.Milliseconds();
            var leftOut = cap?.LeavesOut(entry, Counts.Inside, now) ?? false;
            LeftOut += leftOut ? 1 : 0;
            var hidesOrEditsEarlierEntries = _ring.Add(entry, now, leftOut);
            if (hidesOrEditsEarlierEntries)
            {
                (_snapshot, LastRetraction) = (null, entry.Seq);
            }

            switch (entry.Kind)
            {
                case EntryKind.Opened:
                    // Only a reopening has an author. It does not change the time at which the room first opened.
                    (_openedAt, _closedAt) = (entry.Author is null ? entry.At : _openedAt, null);
                    break;
                case EntryKind.Closed:
                    _closedAt = entry.At;
                    break;
            }
        }
    }

    // Applies held frames whose gap has closed, and drops those of another epoch.
    private void ApplyHeldFrames()
    {
        while (
            _projection is not null
            && _heldFrames.Count > 0
            && (_heldFrames.Keys[0] <= _ring.Head + 1 || _heldFrames.Values[0].Epoch != Epoch)
        )
        {
            var frame = _heldFrames.Values[0];
            _heldFrames.RemoveAt(0);
            if (frame.Epoch == Epoch)
            {
                AnnouncedHead = Math.Max(AnnouncedHead, frame.Head);
                TakeCounts(frame);
                TakeEntries(frame.Entries);
            }
        }
    }

    private void Hold(RoomFrame frame)
    {
        if (frame.Entries.Length == 0 || _heldFrames.Count >= MaxEarly)
        {
            return;
        }

        _heldFrames[frame.Entries[0].Seq] = frame;
    }

    // Counts are ordered by the log's head, not by time, because a clock can be set back.
    private void TakeCounts(RoomFrame frame)
    {
        if (frame.Head >= _countsHead)
        {
            SetCounts(frame.Counts, frame.Head);
        }
    }

    private void SetCounts(Counts counts, long head)
    {
        CountsVersion += counts == Counts ? 0 : 1;
        (Counts, _countsHead) = (counts, head);
    }

    /// <summary>Whether the actor may read the roster's reasons for absence. False until the room is loaded.</summary>
    public bool ReadsReasons(Actor actor) => _info is { } info && RosterScope.ReadsReasons(info, actor);

    public Refusal? AuthorizeRoster(Actor actor) =>
        _info is { } info ? RosterScope.AuthorizeRoster(info, actor) : RightRefusals.OfficerOnly;

    private void TakeRoster(RosterStatus[] lines)
    {
        if (RosterWatchers == 0)
        {
            return;
        }

        foreach (var line in lines)
        {
            _roster.Add(line);
        }
    }
}
