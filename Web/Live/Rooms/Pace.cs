namespace Web.Live;

/// <summary>
/// Chooses how long the rooms on this web node wait between frames (pushes of new messages or sound), from the node's
/// load, and detects a rush of arrivals. While the node has time to spare, every message is sent at once. Under load,
/// messages are collected, because a frame with forty of them costs about as much as a frame with one. The first
/// message after a quiet spell never waits.
/// </summary>
/// <remarks>
/// The interval depends on what sending at once <em>would</em> cost, not on what sending costs now. A slower pace
/// therefore does not make the node look idle, and the pace cannot oscillate. The actual cost only chooses between a
/// short ("brisk") interval and the longest. A send round is one pass over a room's connections, and <c>members</c> is their
/// number. Each pair of constants <c>…Easy</c> and <c>…Full</c> gives the loads at which a slowdown begins and is complete. Thread-safe.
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
    /// Shares of a core that sending at once would take. Below the first, nothing waits; from the second on, the full
    /// interval applies.
    /// </summary>
    private const double WouldSendEasy = 0.25,
        WouldSendFull = 0.75;

    /// <summary>
    /// The share of a core that one busy room may take on an idle node, and the least of it that is kept for sending.
    /// </summary>
    private const double BriskShare = 0.42,
        MinShareForFrames = 0.25;

    /// <summary>Processor time of checking, storing and answering one message.</summary>
    private const double EntrySeconds = 0.6e-3;
    private const long MinBriskMilliseconds = 50;

    /// <summary>
    /// As the actual sending of all rooms rises between these shares of a core, the interval goes from brisk to
    /// longest.
    /// </summary>
    private const double ActualSendEasy = 0.46,
        ActualSendFull = 0.8;

    /// <summary>Shares of a core for sending and all other work together.</summary>
    private const double NodeEasy = 0.6,
        NodeFull = 0.9;

    /// <summary>The share of a core that one large room's sound takes on a node with time to spare.</summary>
    private const double SoundShare = 1 / 3.0;

    /// <summary>How much longer frames of sound are on a full node.</summary>
    private const int SoundStretchMilliseconds = 60;

    /// <summary>On a full node, the share of a core that one study item's reflections may take, and their longest wait.</summary>
    private const double ReflectionShare = 0.01;
    private const long MaxReflectionMilliseconds = 5_000;

    /// <summary>This many arrivals per second and core start a rush. It ends at half that rate.</summary>
    private const double RushFrom = 30;

    /// <summary>
    /// The length of sound frames during a rush. It changes in one step, because listeners hear a gap each time that
    /// frames get longer.
    /// </summary>
    private const int RushSoundMilliseconds = 200;

    /// <summary>An admission queue of this length also counts as a rush, however few are admitted.</summary>
    private const int RushQueue = 100;

    /// <summary>
    /// A send round with sound is late once it has taken <c>LateMilliseconds</c>. Each report of that keeps
    /// <see cref="IsSoundLate"/> true for <c>LateForMilliseconds</c>.
    /// </summary>
    private const long LateMilliseconds = 100,
        LateForMilliseconds = 20;

    private readonly Lock _gate = new();

    // The first four rates are processor seconds per second, that is, shares of a core.
    private readonly MovingRate _sendAtOnceLoad = new(time.Milliseconds());
    private readonly MovingRate _otherLoad = new(time.Milliseconds());
    private readonly MovingRate _soundLoad = new(time.Milliseconds());
    private readonly MovingRate _actualSendLoad = new(time.Milliseconds());
    private readonly MovingRate _newcomers = new(time.Milliseconds());
    private volatile bool _isRush;
    private long _lateUntil = long.MinValue;
    private TimeSpan? _lastProcessorTime;

    /// <summary>From 0 (send at once) to 1 (wait the whole interval).</summary>
    private double _waitFraction;

    /// <summary>From 0 (the interval is the brisk one) to 1 (it is the longest).</summary>
    private double _briskToLongest;
    private double _soundStretchFraction;

    /// <summary>The share of this node's sockets that it encrypts itself. Such a send costs a quarter more.</summary>
    public double Encrypted { get; set; }

    /// <summary>Whether a crowd is joining a gathering right now.</summary>
    public bool IsRush => _isRush;

    /// <summary>
    /// Whether sound is being sent late. Arrivals then wait, or each part of a large room's send round would queue
    /// behind them.
    /// </summary>
    public bool IsSoundLate => time.Milliseconds() < Volatile.Read(ref _lateUntil);

    private double SecondsPerSend => SendSeconds * (1 + (Encrypted / 4));

    /// <summary>Returns the milliseconds between frames, or 0 to send at once. <paramref name="rate"/> is the room's entries a second.</summary>
    public long Interval(int members, double rate)
    {
        // One room is sent by one thread, however many cores the node has.
        var waitFraction = Math.Max(
            Volatile.Read(ref _waitFraction),
            FractionBetween(members * rate * SecondsPerSend, WouldSendEasy, WouldSendFull)
        );
        var longest = MaxInterval(members);
        var shareForFrames = Math.Max(MinShareForFrames, BriskShare - (rate * EntrySeconds));
        var brisk = Math.Min(
            longest,
            Math.Max(MinBriskMilliseconds, members * SecondsPerSend / shareForFrames * 1_000)
        );
        return (long)Math.Round(waitFraction * double.Lerp(brisk, longest, Volatile.Read(ref _briskToLongest)));
    }

    /// <summary>
    /// The interval on a full node. People notice a quarter of a second; only very large rooms wait longer.
    /// </summary>
    public static long MaxInterval(int members) =>
        members switch
        {
            <= SmallRoom => SmallMilliseconds,
            <= MiddleRoom => MinMiddleMilliseconds
                + ((MaxMiddleMilliseconds - MinMiddleMilliseconds) * (members - SmallRoom) / (MiddleRoom - SmallRoom)),
            _ => Math.Clamp(
                (long)Math.Round(members * SendSeconds / WouldSendEasy * 1_000),
                LargeMilliseconds,
                HugeMilliseconds
            ),
        };

    /// <summary>Milliseconds between pushes of reflections to so many readers of one item; 0 on a node with time to spare.</summary>
    public long ReflectionInterval(int readers) =>
        (long)
            Math.Round(
                Volatile.Read(ref _waitFraction)
                    * Math.Min(readers * SecondsPerSend / ReflectionShare * 1_000, MaxReflectionMilliseconds)
            );

    /// <summary>Milliseconds of sound in one frame for a room with so many connections.</summary>
    public long SoundInterval(int members) =>
        Math.Max(
            ShortestSound(members)
                + (long)Math.Round(Volatile.Read(ref _soundStretchFraction) * SoundStretchMilliseconds),
            _isRush && members > SmallRoom ? RushSoundMilliseconds : 0
        );

    /// <summary>Milliseconds of sound in one frame on a node with time to spare.</summary>
    public static long ShortestSound(int members) =>
        members switch
        {
            <= 50 => 20,
            <= 500 => 40,
            _ => Math.Clamp((long)Math.Round(members * SendSeconds / SoundShare * 1_000), 60, 300),
        };

    /// <summary>Records that a room with this many connections played sound for this long.</summary>
    public void RecordSound(int members, long milliseconds)
    {
        lock (_gate)
        {
            _soundLoad.Add(members * SendSeconds * milliseconds / ShortestSound(members));
        }
    }

    /// <summary>Records that an unfinished send round with sound has taken this long so far.</summary>
    public void RecordUnfinishedSoundRound(long milliseconds)
    {
        if (milliseconds >= LateMilliseconds)
        {
            Volatile.Write(ref _lateUntil, time.Milliseconds() + LateForMilliseconds);
        }
    }

    /// <summary>Records that somebody has joined a gathering.</summary>
    public void RecordArrival()
    {
        lock (_gate)
        {
            _newcomers.Add(1);
        }
    }

    /// <summary>Records a send round's entries, connections and socket writes.</summary>
    public void RecordRound(long entries, int members, int sends)
    {
        lock (_gate)
        {
            _sendAtOnceLoad.Add(entries * members * SecondsPerSend);
            // Adjust adds the node's whole processor time, so taking the sends off leaves the other work.
            _otherLoad.Add(-sends * SecondsPerSend);
            _actualSendLoad.Add(sends * SecondsPerSend);
        }
    }

    /// <summary>Updates the pace. Call it a few times a second with the node's total processor time.</summary>
    /// <param name="waiting">The number of clients in the <see cref="AdmissionQueue"/>.</param>
    public void Adjust(TimeSpan processor, int waiting = 0)
    {
        lock (_gate)
        {
            _otherLoad.Add((processor - (_lastProcessorTime ?? processor)).TotalSeconds);
            _lastProcessorTime = processor;
            var now = time.Milliseconds();
            var rushThreshold = _isRush ? RushFrom / 2 : RushFrom;
            _isRush = _newcomers.Update(now) / cores >= rushThreshold || waiting >= RushQueue;
            var (sendAtOnce, other) = (_sendAtOnceLoad.Update(now) / cores, _otherLoad.Update(now) / cores);
            var nodeFullness = FractionBetween(
                sendAtOnce + other + (_soundLoad.Update(now) / cores),
                NodeEasy,
                NodeFull
            );
            Volatile.Write(
                ref _waitFraction,
                Math.Max(FractionBetween(sendAtOnce, WouldSendEasy, WouldSendFull), nodeFullness)
            );
            Volatile.Write(ref _soundStretchFraction, nodeFullness);
            var sent = _actualSendLoad.Update(now) / cores;
            var strain = Math.Max(
                FractionBetween(sent, ActualSendEasy, ActualSendFull),
                FractionBetween(sent + other, NodeEasy, NodeFull)
            );
            Volatile.Write(ref _briskToLongest, _isRush ? 1 : strain);
        }
    }

    /// <summary>Where a share lies between the two limits, from 0 to 1.</summary>
    private static double FractionBetween(double share, double easy, double full) =>
        Math.Clamp((share - easy) / (full - easy), 0, 1);
}
