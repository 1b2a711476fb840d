using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The priority lanes of the <see cref="AdmissionQueue"/>. Arrivals that are further along go first, so that what was
/// begun gets finished.
/// </summary>
public enum Lane
{
    /// <summary>
    /// The handshake of a browser that was here a moment ago, such as the chair's. It alternates with
    /// <see cref="Socket"/>.
    /// </summary>
    Returning,

    /// <summary>The handshake of a live socket, or of a program.</summary>
    Socket,

    /// <summary>A connected page that wants to join a room.</summary>
    Seat,

    /// <summary>A page that has loaded, and has yet to open its socket.</summary>
    Page,

    /// <summary>A browser that has had its handshake, and has yet to load the page.</summary>
    Anteroom,

    /// <summary>A browser's first handshake.</summary>
    New,
}

/// <summary>
/// Admits arriving clients only as fast as this web node gets its work done, when a crowd opens a gathering at once. A
/// batch passes, and the next waits until the thread pool has done the work queued meanwhile. The pool's queue thus
/// stays short for the people already inside, and the processor stays busy.
/// </summary>
/// <remarks>
/// Nobody holds a slot after passing, so a slow or silent client delays nobody. An idle node admits each client at
/// once.
/// </remarks>
/// <param name="time">The real clock, never a simulated one.</param>
/// <param name="afterOtherWork">Completes once the work that is queued now has had its turn.</param>
[SuppressMessage("Naming", "CA1711", Justification = "It is a queue, although no collection.")]
public sealed class AdmissionQueue(LiveOptions options, TimeProvider time, int cores, Func<Task> afterOtherWork)
{
    /// <summary>A batch shares its reads and commits, but a larger one would make the chair wait.</summary>
    public const int PassesPerCore = 24;

    /// <summary>
    /// However busy the node is, each core admits one client this often. An admission step costs less than half of this
    /// time.
    /// </summary>
    public static readonly TimeSpan MaxPassInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>The largest batch per core, so that no burst follows a stall.</summary>
    public const int MaxPasses = 48;

    /// <summary>
    /// Chromium abandons a handshake after 30 s. One that has waited this long goes before the loaded pages, and its
    /// browser then waits on the <see cref="WaitingPage"/>, where nothing times out.
    /// </summary>
    public static readonly TimeSpan Overdue = TimeSpan.FromSeconds(15);

    /// <summary>The share of the handshake rate for new pages. The rest is left for reconnects.</summary>
    private const double ShareOfSockets = 0.9;

    /// <summary>Pages may pass in a burst of this many seconds' worth of their rate.</summary>
    private const double BurstSeconds = 0.1;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(2);

    private readonly Lock _gate = new();
    private readonly Queue<Waiter>[] _lanes = [.. Enum.GetValues<Lane>().Select(static _ => new Queue<Waiter>())];
    private bool _isAdmitting;
    private bool _wasReturning;
    private double _pagesSpent;
    private long _filledAt = time.GetTimestamp();

    public int Waiting => _lanes.Sum(static lane => lane.Count);

    public static AdmissionQueue CreateForThisNode(LiveOptions options, Pace pace) =>
        new(options, TimeProvider.System, Environment.ProcessorCount, () => AfterOtherWorkAsync(pace));

    /// <summary>Completes when it is the caller's turn, and never fails.</summary>
    /// <param name="gone">
    /// Signals that the caller has disconnected. It is then released without counting towards a batch.
    /// </param>
    public Task PassAsync(Lane lane, CancellationToken gone = default)
    {
        var waiter = new Waiter(time.GetTimestamp(), gone);
        lock (_gate)
        {
            _lanes[(int)lane].Enqueue(waiter);
            if (_isAdmitting)
            {
                return waiter.Task;
            }

            _isAdmitting = true;
        }

        // The loop serves everybody, and must not keep the first caller's request alive.
        using (ExecutionContext.SuppressFlow())
        {
            _ = AdmitUntilEmptyAsync();
        }

        return waiter.Task;
    }

    // Waits until the thread pool is idle, because work leads to more work, which would otherwise queue behind new
    // arrivals at every step.
    private static async Task AfterOtherWorkAsync(Pace pace)
    {
        var began = Stopwatch.GetTimestamp();
        await Task.Yield();
        // Poll instead of yielding again: while the global queue has items, no thread steals from another's local
        // queue.
        while (
            (ThreadPool.PendingWorkItemCount > 0 || pace.IsSoundLate)
            && Stopwatch.GetElapsedTime(began) < MaxPassInterval * PassesPerCore
        )
        {
            await Task.Delay(PollInterval);
        }
    }

    private async Task AdmitUntilEmptyAsync()
    {
        for (var owed = 0.0; LetSomePass((int)Math.Clamp(owed, PassesPerCore, MaxPasses) * cores) is { } passed; )
        {
            var began = time.GetTimestamp();
            await (passed > 0 ? afterOtherWork() : Task.Delay(MaxPassInterval, time));
            owed = time.GetElapsedTime(began) / MaxPassInterval;
        }
    }

    /// <summary>Admits a batch and returns its size: null if nobody waits, 0 if pages must wait.</summary>
    private int? LetSomePass(int max)
    {
        lock (_gate)
        {
            if (Waiting == 0)
            {
                _isAdmitting = false;
                return null;
            }

            var passed = 0;
            while (passed < max && NextLane(isLast: passed == max - 1) is { } lane)
            {
                var waiter = _lanes[(int)lane].Dequeue();
                waiter.SetResult();
                _wasReturning = lane == Lane.Returning;
                passed += waiter.IsGone ? 0 : 1;
            }

            return passed;
        }
    }

    // The last place in a batch is not given to overdue handshakes, so that the lane of pages always moves.
    private Lane? NextLane(bool isLast) =>
        First(Lane.Returning) is not null && !(_wasReturning && First(Lane.Socket) is not null) ? Lane.Returning
        : First(Lane.Socket) is not null ? Lane.Socket
        : First(Lane.Seat) is not null ? Lane.Seat
        : !isLast && First(Lane.New) is { } oldest && time.GetElapsedTime(oldest.CameAt) >= Overdue ? Lane.New
        : First(Lane.Page) is not null && TrySpendPage() ? Lane.Page
        : First(Lane.Anteroom) is not null ? Lane.Anteroom
        : First(Lane.New) is not null ? Lane.New
        : null;

    private Waiter? First(Lane lane) => _lanes[(int)lane].TryPeek(out var first) ? first : null;

    // Pages are rate-limited here, because a page's socket comes a round trip later, when SocketAdmission could only
    // refuse it.
    private bool TrySpendPage()
    {
        var (now, rate) = (time.GetTimestamp(), ShareOfSockets * options.HandshakesPerCore * cores);
        _pagesSpent = Math.Max(0, _pagesSpent - (rate * time.GetElapsedTime(_filledAt, now).TotalSeconds));
        _filledAt = now;
        if (rate == 0)
        {
            return true;
        }

        var hasRoom = _pagesSpent < rate * BurstSeconds;
        _pagesSpent += hasRoom ? 1 : 0;
        return hasRoom;
    }

    private sealed class Waiter(long cameAt, CancellationToken gone)
        : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public long CameAt => cameAt;
        public bool IsGone => gone.IsCancellationRequested;
    }
}
