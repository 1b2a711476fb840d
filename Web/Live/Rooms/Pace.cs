namespace Web.Live;

/// <summary>
/// How often the rooms of this node are told something. While the node has time to spare, every message goes out at once.
/// As it fills up, messages wait for each other, because a frame costs about as much with forty of them as with one.
/// The first message after a quiet spell never waits: the interval only spaces what follows.
/// </summary>
/// <remarks>
/// It goes by what sending at once <em>would</em> cost, not by what sending costs now. A slower pace therefore doesn't make
/// the node look idle, and the pace can't swing back and forth. What the node really spends decides only between a brisk
/// interval and the longest. Thread-safe.
/// </remarks>
public sealed class Pace(TimeProvider time, int cores = 1)
{
    public const long SmallMilliseconds = 50;
    private const int SmallRoom = 200,
        MiddleRoom = 2_000;
    private const long MinMiddleMilliseconds = 100,
        MaxMiddleMilliseconds = 220,
        LargeMilliseconds = 250,
        HugeMilliseconds = 500;

    /// <summary>Processor time of one send to a socket, nearly all of it the kernel's.</summary>
    private const double SendSeconds = 10e-6;

    /// <summary>
    /// Shares of a core. Sending at once may take the first; where it would take the second, frames are as few as they
    /// get.
    /// </summary>
    private const double SendingEasy = 0.25,
        SendingFull = 0.75;

    /// <summary>The share of a core that one busy room takes on a node with time to spare, and the least of it for frames.</summary>
    private const double BriskShare = 0.42,
        MinBriskFrames = 0.25;

    /// <summary>Processor time of checking, storing and answering one message.</summary>
    private const double EntrySeconds = 0.6e-3;
    private const long MinBriskMilliseconds = 50;

    /// <summary>Between these shares, which the frames of all rooms really take, the rooms go from brisk to slowest.</summary>
    private const double SentEasy = 0.46,
        SentFull = 0.8;

    /// <summary>Shares of a core for sending and all other work together.</summary>
    private const double NodeEasy = 0.6,
        NodeFull = 0.9;

    /// <summary>The share of a core that one large room's sound takes on a node with time to spare.</summary>
    private const double SoundShare = 1 / 3.0;

    /// <summary>How much longer frames of sound are on a full node.</summary>
    private const int SoundStretchMilliseconds = 60;

    /// <summary>Newcomers a second and core from which a crowd streams in. That lasts until they are half as many.</summary>
    private const double RushFrom = 30;

    /// <summary>Frames of sound meanwhile. It is one step, because listeners hear a gap each time that frames get longer.</summary>
    private const int RushSoundMilliseconds = 200;

    /// <summary>With so many in the queue it is a rush, however few get their seats.</summary>
    private const int RushQueue = 100;

    /// <summary>A round of sound that has taken this long is late, and counts so for a moment after each of its parts.</summary>
    private const long LateMilliseconds = 100,
        LateForMilliseconds = 20;

    private readonly Lock _gate = new();
    private readonly Trend _wanted = new(time.Milliseconds());
    private readonly Trend _other = new(time.Milliseconds());
    private readonly Trend _sound = new(time.Milliseconds());
    private readonly Trend _sent = new(time.Milliseconds());
    private readonly Trend _newcomers = new(time.Milliseconds());
    private volatile bool _isRush;
    private long _lateUntil = long.MinValue;
    private TimeSpan? _processor;
    private double _fill;
    private double _strain;
    private double _soundFill;

    /// <summary>The share of this node's sockets that it encrypts itself. Such a send costs a quarter more.</summary>
    public double Encrypted { get; set; }

    /// <summary>A crowd is streaming into a gathering.</summary>
    public bool IsRush => _isRush;

    /// <summary>Newcomers then wait, or each part of a large room's round would stand behind them.</summary>
    public bool IsSoundLate => time.Milliseconds() < Volatile.Read(ref _lateUntil);

    private double Cost => SendSeconds * (1 + (Encrypted / 4));

    /// <summary>
    /// Milliseconds from one frame to the next in a room with so many connections and entries a second; 0: at once.
    /// </summary>
    public long Interval(int members, double rate)
    {
        // One room is sent by one thread, however many cores the node has.
        var fill = Math.Max(Volatile.Read(ref _fill), Between(members * rate * Cost, SendingEasy, SendingFull));
        var longest = Longest(members);
        var forFrames = Math.Max(MinBriskFrames, BriskShare - (rate * EntrySeconds));
        var brisk = Math.Min(longest, Math.Max(MinBriskMilliseconds, members * Cost / forFrames * 1_000));
        return (long)Math.Round(fill * double.Lerp(brisk, longest, Volatile.Read(ref _strain)));
    }

    /// <summary>
    /// The interval on a full node. People notice a quarter of a second; only very large rooms wait longer.
    /// </summary>
    public static long Longest(int members) =>
        members switch
        {
            <= SmallRoom => SmallMilliseconds,
            <= MiddleRoom => MinMiddleMilliseconds
                + ((MaxMiddleMilliseconds - MinMiddleMilliseconds) * (members - SmallRoom) / (MiddleRoom - SmallRoom)),
            _ => Math.Clamp(
                (long)Math.Round(members * SendSeconds / SendingEasy * 1_000),
                LargeMilliseconds,
                HugeMilliseconds
            ),
        };

    /// <summary>Milliseconds of sound in one frame for a room with so many connections.</summary>
    public long SoundInterval(int members) =>
        Math.Max(
            ShortestSound(members) + (long)Math.Round(Volatile.Read(ref _soundFill) * SoundStretchMilliseconds),
            _isRush && members > SmallRoom ? RushSoundMilliseconds : 0
        );

    /// <summary>The same on a node with time to spare.</summary>
    public static long ShortestSound(int members) =>
        members switch
        {
            <= 50 => 20,
            <= 500 => 40,
            _ => Math.Clamp((long)Math.Round(members * SendSeconds / SoundShare * 1_000), 60, 300),
        };

    /// <summary>A room with so many connections had sound for so long.</summary>
    public void Played(int members, long milliseconds)
    {
        lock (_gate)
        {
            _sound.Add(members * SendSeconds * milliseconds / ShortestSound(members));
        }
    }

    /// <summary>A round of sound has taken so long, and is not over.</summary>
    public void StillPlaying(long milliseconds)
    {
        if (milliseconds >= LateMilliseconds)
        {
            Volatile.Write(ref _lateUntil, time.Milliseconds() + LateForMilliseconds);
        }
    }

    /// <summary>Somebody has come into a gathering.</summary>
    public void Arrived()
    {
        lock (_gate)
        {
            _newcomers.Add(1);
        }
    }

    /// <summary>A round brought so many entries to so many connections, and took so many sends for it.</summary>
    public void Told(long entries, int members, int sends)
    {
        lock (_gate)
        {
            _wanted.Add(entries * members * Cost);
            _other.Add(-sends * Cost);
            _sent.Add(sends * Cost);
        }
    }

    /// <summary>Updates the pace. Call it a few times a second with the node's total processor time.</summary>
    /// <param name="waiting">At the <see cref="AdmissionQueue"/>.</param>
    public void Adjust(TimeSpan processor, int waiting = 0)
    {
        lock (_gate)
        {
            _other.Add((processor - (_processor ?? processor)).TotalSeconds);
            _processor = processor;
            var now = time.Milliseconds();
            _isRush = _newcomers.Update(now) / cores >= (_isRush ? RushFrom / 2 : RushFrom) || waiting >= RushQueue;
            var (wanted, other) = (_wanted.Update(now) / cores, _other.Update(now) / cores);
            var full = Between(wanted + other + (_sound.Update(now) / cores), NodeEasy, NodeFull);
            Volatile.Write(ref _fill, Math.Max(Between(wanted, SendingEasy, SendingFull), full));
            Volatile.Write(ref _soundFill, full);
            var sent = _sent.Update(now) / cores;
            Volatile.Write(
                ref _strain,
                _isRush ? 1 : Math.Max(Between(sent, SentEasy, SentFull), Between(sent + other, NodeEasy, NodeFull))
            );
        }
    }

    private static double Between(double share, double easy, double full) =>
        Math.Clamp((share - easy) / (full - easy), 0, 1);
}
