using Platform.Organisation;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The server's state for one client's hub connection: who it is, which rooms it has joined (its seats) and whether a
/// write is in progress. At most one write is in flight. A room skips a busy connection, and personal events wait in a
/// short queue. A failed write aborts the connection, and the disconnect that follows gives up its seats.
/// </summary>
public sealed class LiveConnection
{
    /// <summary>
    /// The most personal events that may be queued. Further ones are dropped, and the client recovers them when it next
    /// connects and calls <c>Hello</c>.
    /// </summary>
    public const int MaxWaiting = 32;

    /// <summary>Rooms one connection may be in at once.</summary>
    public const int MaxRooms = 8;

    private readonly Outlet _outlet;
    private readonly TimeProvider _time;
    private readonly Action _onWriteCompleted;
    private readonly Lock _gate = new();

    // Allocated only while something waits, which on most connections is never.
    private Queue<ReadyMessage>? _waiting;
    private ValueTask _write;

    // The start time of the write in progress plus one, or 0 if there is none. Flag and time are one value, so that no
    // thread sees a write without its start time.
    private long _busySincePlusOne;
    private long _abortAt;
    private Task _lastJoinOrLeave = Task.CompletedTask;

    public LiveConnection(Outlet outlet, string session, Actor actor, TimeProvider time)
    {
        (_outlet, Session, Actor, _time) = (outlet, session, actor, time);
        Errors = new ErrorBudget(time);
        _onWriteCompleted = OnWriteCompleted;
    }

    public string Id => _outlet.Id;
    public string Member => Actor.Member;
    public string Session { get; }

    /// <summary>
    /// Until this time, the session is checked again only if the database lists it as recently ended.
    /// </summary>
    public DateTimeOffset SessionGoodUntil { get; set; }

    /// <summary>
    /// The scopes of a program's API token, or null for a person. For a program, <see cref="Session"/> is the token's
    /// id.
    /// </summary>
    public TokenScope[]? Scopes { get; init; }

    /// <summary>False for long polling, which cannot carry binary messages.</summary>
    public bool IsWebSocket { get; init; }

    /// <summary>
    /// Whether the client uses an API token. A program does not make its owner online or present, and gets no private
    /// events.
    /// </summary>
    public bool IsProgram => Scopes is not null;

    /// <summary>The member's identity and rights, as last loaded.</summary>
    public Actor Actor { get; set; }
    public ErrorBudget Errors { get; }
    public SeatMap Seats { get; } = new();

    /// <summary>When the connection will be aborted, in monotonic milliseconds, or 0 if that is not planned.</summary>
    public long AbortAt => Volatile.Read(ref _abortAt);

    public bool IsClosing => AbortAt != 0;

    /// <summary>Whether the connection has ended or was aborted.</summary>
    public bool Gone { get; set; }

    /// <summary>Whether its page wants the change notices of <see cref="OpenPages"/>.</summary>
    public bool WatchesPages { get; set; }

    /// <summary>The audio state, which is null until the client listens or speaks.</summary>
    public ConnectionVoice? Voice { get; set; }

    /// <summary>Whether writes can still reach the client. The transport says so, whereas the hub sets Gone.</summary>
    public bool IsOpen => _outlet.IsOpen;
    public bool IsBusy => Volatile.Read(ref _busySincePlusOne) != 0;

    /// <summary>
    /// Runs a join or leave after the previous one has finished. Hub calls run concurrently, and a leave must not
    /// overtake its join.
    /// </summary>
    public async Task<T> RunJoinOrLeave<T>(Func<Task<T>> joinOrLeave)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await Interlocked.Exchange(ref _lastJoinOrLeave, done.Task);
        try
        {
            return await joinOrLeave();
        }
        finally
        {
            done.SetResult();
        }
    }

    /// <summary>How many milliseconds the write in progress has taken, or 0 if there is none.</summary>
    public long BusyFor(long now) =>
        Volatile.Read(ref _busySincePlusOne) is not 0 and var since ? Math.Max(0, now + 1 - since) : 0;

    /// <summary>
    /// Starts a write, or returns false if one is in progress. It allocates nothing. <paramref name="now"/> is a recent
    /// time in monotonic milliseconds.
    /// </summary>
    public bool TryWrite(ReadyMessage message, long now)
    {
        if (!TryMarkBusy(now))
        {
            return false;
        }

        StartWrite(message);
        return true;
    }

    /// <summary>Writes the message now or queues it. It is dropped if the queue is full.</summary>
    public void Push(ReadyMessage message)
    {
        if (Volatile.Read(ref _waiting) is null && TryWrite(message, _time.Milliseconds()))
        {
            return;
        }

        lock (_gate)
        {
            var waiting = _waiting ?? new Queue<ReadyMessage>(1);
            if (waiting.Count < MaxWaiting)
            {
                waiting.Enqueue(message);
            }

            Volatile.Write(ref _waiting, waiting);
        }

        Flush();
    }

    /// <summary>Marks the seat as ready for frames once the answer to Join has been sent.</summary>
    public void MarkReadyAfterFlush(RelaySeat seat) => _outlet.MarkReadyAfterFlush(seat);

    /// <summary>Plans the abort, or returns false if one is planned already.</summary>
    public bool TryScheduleAbort(long at) => Interlocked.CompareExchange(ref _abortAt, at, 0) == 0;

    /// <summary>
    /// Ends the connection. It never throws, because it is called in loops over many connections and from write
    /// callbacks, where nothing would catch.
    /// </summary>
    public void Abort()
    {
        Gone = true;
        try
        {
            if (IsBusy)
            {
                // Abort would first send what was written, and this write may be stuck.
                _outlet.Cut();
            }
            else
            {
                _outlet.Abort();
            }
        }
        catch (Exception)
        {
            // The connection has already ended.
        }
    }

    private bool TryMarkBusy(long now) => Interlocked.CompareExchange(ref _busySincePlusOne, now + 1, 0) == 0;

    private void StartWrite(ReadyMessage message)
    {
        try
        {
#pragma warning disable CA2012 // One write at a time is kept here and consumed once: awaiting it would cost an allocation a write.
            _write = _outlet.WriteAsync(message);
#pragma warning restore CA2012
            var awaiter = _write.GetAwaiter();
            if (!awaiter.IsCompleted)
            {
                awaiter.UnsafeOnCompleted(_onWriteCompleted);
                return;
            }

            awaiter.GetResult();
        }
        catch (Exception)
        {
            Abort();
        }

        EndWrite();
    }

    private void OnWriteCompleted()
    {
        try
        {
            _write.GetAwaiter().GetResult();
        }
        catch (Exception)
        {
            Abort();
        }

        EndWrite();
    }

    private void EndWrite()
    {
        _write = default;
        // This is a memory fence, so the check below sees any message that was queued while the connection was busy.
        Interlocked.Exchange(ref _busySincePlusOne, 0);
        if (Volatile.Read(ref _waiting) is not null)
        {
            Flush();
        }
    }

    private void Flush()
    {
        while (Volatile.Read(ref _waiting) is not null && TryMarkBusy(_time.Milliseconds()))
        {
            if (DequeueWaiting() is { } next)
            {
                StartWrite(next);
            }
            else
            {
                Interlocked.Exchange(ref _busySincePlusOne, 0);
            }
        }
    }

    private ReadyMessage? DequeueWaiting()
    {
        lock (_gate)
        {
            if (_waiting is not { } waiting)
            {
                return null;
            }

            var next = waiting.Dequeue();
            if (waiting.Count == 0)
            {
                Volatile.Write(ref _waiting, null);
            }

            return next;
        }
    }
}
