using Grains.Gatherings;
using Modules.Meetings;

namespace Web.Live;

/// <summary>
/// The person for whom a room's entries are encoded. Some entries are only for officers or for one member, and in a
/// chat the reader sees nothing up to the sequence number <paramref name="From"/>.
/// </summary>
/// <param name="Unnamed">
/// The members whose names are withheld from this reader (<see cref="UnnamedParts"/>). Null for nearly everybody.
/// </param>
public readonly record struct Reader(string Member, bool Officer, long From = 0, IReadOnlySet<string>? Unnamed = null);

/// <summary>
/// One connection's membership of a live room on this node. It holds the connection's position in the room's log
/// instead of a queue of messages. Only the room's sender, <see cref="RelayFan"/>, writes it, except for the volatile
/// fields and where noted.
/// </summary>
public sealed class RelaySeat(
    LiveConnection connection,
    string gathering,
    bool officer,
    bool watching = false,
    long from = 0
)
{
    private readonly string _member = connection.Member;
    private volatile bool _ready;
    private volatile bool _left;
    private volatile bool _watchesRoster;
    private volatile SoundListener? _listener;

    public LiveConnection Connection { get; } = connection;
    public string Gathering { get; } = gathering;

    /// <summary>Whether the device follows from the officers' console (<see cref="Enter.Watching"/>).</summary>
    public bool Watching { get; } = watching;
    public Reader Reader => new(_member, Officer, from, Unnamed);

    /// <summary>The members whose names are withheld from this reader, or null.</summary>
    public IReadOnlySet<string>? Unnamed { get; init; }

    /// <summary>Whether the member is an officer of the room. <see cref="SeatReview"/> keeps it up to date.</summary>
    public bool Officer { get; set; } = officer;

    /// <summary>The member's rights when <see cref="SeatReview"/> last checked this seat.</summary>
    public Actor CheckedActor { get; set; } = connection.Actor;

    /// <summary>
    /// Whether <see cref="SeatReview"/> has yet to notify the device that its permissions have changed.
    /// </summary>
    public bool IsOutdated { get; set; }

    /// <summary>The sequence number of the last entry written to the connection.</summary>
    public long Cursor { get; set; }

    /// <summary>
    /// The cursor is valid only until the room restarts from a snapshot, which raises its generation.
    /// </summary>
    public int Generation { get; set; }

    /// <summary>
    /// Whether the next frame must carry the attendance counts. It must if the seat was skipped when they were sent,
    /// and after a snapshot, whose counts may be outdated.
    /// </summary>
    public bool NeedsCounts { get; set; } = true;

    /// <summary>
    /// Whether the seat was more than <see cref="RelayFan.BehindMilliseconds"/> behind and has been sent only the
    /// counts.
    /// </summary>
    public bool WasSentCountsOnly { get; set; }

    /// <summary>The version of the attendance list that was last sent, if <see cref="WatchesRoster"/> is set.</summary>
    public long RosterCursor { get; set; }

    /// <summary>Whether the answer to Join has been written, so that frames may follow.</summary>
    public bool Ready
    {
        get => _ready;
        set => _ready = value;
    }
    public bool Left
    {
        get => _left;
        set => _left = value;
    }

    /// <summary>Null unless the client has asked for sound.</summary>
    public SoundListener? Listener
    {
        get => _listener;
        set => _listener = value;
    }

    public bool WatchesRoster
    {
        get => _watchesRoster;
        set => _watchesRoster = value;
    }
}
