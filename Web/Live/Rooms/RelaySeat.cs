using Grains.Gatherings;
using Modules.Meetings;

namespace Web.Live;

/// <summary>
/// Who reads: some entries are told to some alone, and of a chat nothing up to <paramref name="From"/>.
/// </summary>
/// <param name="Unnamed">See <see cref="UnnamedParts"/>. Null for nearly everybody.</param>
public readonly record struct Reader(string Member, bool Officer, long From = 0, IReadOnlySet<string>? Unnamed = null);

/// <summary>
/// A connection's place in a room: a position in the ring, no queue. Written by the room's fan alone, except for what
/// is marked volatile.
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
    private volatile Ear? _ear;

    public LiveConnection Connection { get; } = connection;
    public string Gathering { get; } = gathering;

    /// <summary>Follows from the console (<see cref="Enter.Watching"/>).</summary>
    public bool Watching { get; } = watching;
    public Reader Reader => new(_member, Officer, from, Unnamed);

    /// <inheritdoc cref="UnnamedParts.For"/>
    public IReadOnlySet<string>? Unnamed { get; init; }

    /// <summary>Changed by the <see cref="SeatReview"/>, as are the next two.</summary>
    public bool Officer { get; set; } = officer;

    /// <summary>The standing by which the room last judged it.</summary>
    public Actor GivenTo { get; set; } = connection.Actor;

    /// <summary>The device has yet to be told that it may do other things now.</summary>
    public bool IsOutdated { get; set; }

    /// <summary>Seq of the last entry handed to the connection.</summary>
    public long Cursor { get; set; }

    /// <summary>Which of the room's histories the cursor belongs to.</summary>
    public int Generation { get; set; }

    /// <summary>
    /// It was skipped when the counts went out, or has only those of a snapshot, which is shared for a while and may be
    /// older.
    /// </summary>
    public bool NeedsCounts { get; set; } = true;

    /// <summary>It was more than <see cref="RelayFan.BehindMilliseconds"/> behind and got counters only.</summary>
    public bool Probed { get; set; }
    public long RosterCursor { get; set; }

    /// <summary>The answer to Join is written: frames may follow.</summary>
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
    public Ear? Ear
    {
        get => _ear;
        set => _ear = value;
    }

    public bool WatchesRoster
    {
        get => _watchesRoster;
        set => _watchesRoster = value;
    }
}
