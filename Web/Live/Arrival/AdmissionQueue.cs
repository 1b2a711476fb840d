using System.Diagnostics;
using Platform.Sockets;

namespace Web.Live;

/// <summary>The lanes of the <see cref="AdmissionQueue"/>. Visits that are further on come first, so what is begun gets finished.</summary>
public enum Lane
{
    /// <summary>The handshake of a browser that was here a moment ago, such as the chair's. It alternates with the next.</summary>
    Returning,

    /// <summary>The handshake of a live socket, or of a program.</summary>
    Socket,

    /// <summary>A page that is connected, and asks for a seat.</summary>
    Seat,

    /// <summary>A page that has loaded, and has yet to open its socket.</summary>
    Page,

    /// <summary>A browser that has had its handshake, and has yet to load the page.</summary>
    Anteroom,

    /// <summary>A browser's first handshake.</summary>
    New,
}

/// <summary>
/// Lets arrivals in as fast as the node gets its work done: a few pass, and the next wait behind everything that the thread
/// pool has to do meanwhile. So the pool's queue stays short for those inside, and the processor stays busy.
/// </summary>
/// <remarks>
/// Nobody holds a place after passing, so a client that is slow or silent delays nobody. An idle node lets each through at once.
/// </remarks>
/// <param name="time">Real time.</param>
/// <param name="afterOtherWork">Completes once the work that is queued now has had its turn.</param>
public sealed class AdmissionQueue(LiveOptions options, TimeProvider time, int cores, Func<Task> afterOtherWork)
{
    /// <summary>Those who pass together share their reads and commits. With more, the chair would wait behind them.</summary>
    public const int PassesPerCore = 24;

    /// <summary>However much else there is to do, each core lets one pass this often. A step costs less than half of it.</summary>
    public static readonly TimeSpan Slowest = TimeSpan.FromMilliseconds(10);

    /// <summary>A turn that took longer was a stall, which no burst should follow.</summary>
    public const int MaxPasses = 48;

    /// <summary>
    /// Chromium gives a handshake up after 30 s. One that has waited this long goes before the loaded pages, and then waits
    /// in the <see cref="WaitingPage"/>, where nothing times out.
    /// </summary>
    public static readonly TimeSpan Overdue = TimeSpan.FromSeconds(15);

    /// <summary>Of <see cref="LiveOptions.HandshakesPerCore"/>. The rest is left to those who reconnect.</summary>
    private const double ShareOfSockets = 0.9;

    /// <summary>Pages may pass together for this much of their rate.</summary>
    private const double BurstSeconds = 0.1;
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(2);

    private readonly Lock _gate = new();
    private readonly Queue<Waiter>[] _lanes = [.. Enum.GetValues<Lane>().Select(static _ => new Queue<Waiter>())];
    private bool _isTurning;
    private bool _wasReturning;
    private double _pagesSpent;
    private long _filledAt = time.GetTimestamp();

    public int Waiting => _lanes.Sum(static lane => lane.Count);

    public static AdmissionQueue OfThisNode(LiveOptions options, Pace pace) =>
        new(options, TimeProvider.System, Environment.ProcessorCount, () => AfterOtherWorkAsync(pace));

    /// <summary>Completes when it is the caller's turn, and never fails.</summary>
    /// <param name="gone">A caller who has gone is let through without using up a turn.</param>
    public Task PassAsync(Lane lane, CancellationToken gone = default)
    {
        var waiter = new Waiter(time.GetTimestamp(), gone);
        lock (_gate)
        {
            _lanes[(int)lane].Enqueue(waiter);
            if (_isTurning)
            {
                return waiter.Task;
            }

            _isTurning = true;
        }

        // The loop serves everybody, and must not keep the first caller's request alive.
        using (ExecutionContext.SuppressFlow())
        {
            _ = TurnAsync();
        }

        return waiter.Task;
    }

    // Work leads to more work, which would otherwise have newcomers before it at every step.
    private static async Task AfterOtherWorkAsync(Pace pace)
    {
        var began = Stopwatch.GetTimestamp();
        await Task.Yield();
        // Yielding again would not do: while the shared queue has anything, no thread takes what lies in another's own.
        while (
            (ThreadPool.PendingWorkItemCount > 0 || pace.IsSoundLate)
            && Stopwatch.GetElapsedTime(began) < Slowest * PassesPerCore
        )
        {
            await Task.Delay(Glance);
        }
    }

    private async Task TurnAsync()
    {
        for (var owed = 0.0; LetSomePass((int)Math.Clamp(owed, PassesPerCore, MaxPasses) * cores) is { } passed; )
        {
            var began = time.GetTimestamp();
            await (passed > 0 ? afterOtherWork() : Task.Delay(Slowest, time));
            owed = time.GetElapsedTime(began) / Slowest;
        }
    }

    /// <summary>Null where nobody waits. 0 where pages wait for their rate.</summary>
    private int? LetSomePass(int max)
    {
        lock (_gate)
        {
            if (Waiting == 0)
            {
                _isTurning = false;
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

    // The last pass of a turn is not for the overdue, so that the pages' line never stands still.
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

    // A page's socket comes a round trip later, when it is too late to hold it back, and SocketAdmission would refuse it.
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
