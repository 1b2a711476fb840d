using System.Runtime.ExceptionServices;

namespace Platform.Storage;

/// <summary>The thread of one piece of <see cref="HeavyWork"/>. The work comes back to it after every await.</summary>
internal sealed class Lane(RoomLoad rooms) : SynchronizationContext
{
    /// <summary>However busy the rooms are, the work gets a <see cref="Slice"/> after so long, and so it finishes.</summary>
    public static readonly TimeSpan MaxRest = TimeSpan.FromMilliseconds(100);
    public static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(8);

    /// <summary>
    /// A collection stops every thread while it moves what is still alive. So the work's garbage is collected in portions of
    /// this size, in the rooms' pauses, before a large collection falls due.
    /// </summary>
    public const long PortionBytes = 2 << 20;

    /// <summary>The work goes on for so long before it looks at the rooms again.</summary>
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(0.5);

    [ThreadStatic]
    private static Lane? _current;

    private readonly Queue<(SendOrPostCallback Act, object? State)> _steps = new();
    private ThreadTime? _time;
    private (long From, TimeSpan Length) _turn;
    private long _collectedAt;
    private int _hurries;
    private bool _hasEnded;

    public static new Lane? Current => _current;

    public Task<T> Run<T>(Func<Task<T>> work)
    {
        var done = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        new Thread(() => Serve(work, done)) { IsBackground = true, Name = "heavy work" }.Start();
        return done.Task;
    }

    /// <summary>What the work has started and not waited for goes on in the pool.</summary>
    public override void Post(SendOrPostCallback d, object? state)
    {
        lock (_steps)
        {
            if (!_hasEnded)
            {
                _steps.Enqueue((d, state));
                Monitor.Pulse(_steps);
                return;
            }
        }

        base.Post(d, state);
    }

    public void GiveWay()
    {
        if (rooms.Time.GetElapsedTime(_turn.From) < _turn.Length)
        {
            return;
        }

        _time?.Report();
        var length = Glance;
        if (Volatile.Read(ref _hurries) == 0 && rooms.IsLive)
        {
            length = WaitForPause() ? Glance : Slice;
            CollectPortion(GC.GetAllocatedBytesForCurrentThread(), ref _collectedAt);
        }

        _turn = (rooms.Time.GetTimestamp(), length);
    }

    /// <summary>For the time in which the work holds what rooms wait for, such as the database's writer.</summary>
    public IDisposable Hurry()
    {
        GiveWay();
        Interlocked.Increment(ref _hurries);
        return new Haste(this);
    }

    /// <inheritdoc cref="HeavyWork.Compute"/>
    public T Compute<T>(Func<T> work)
    {
        if (!rooms.IsLive)
        {
            return work();
        }

        var (result, fault, time) = (default(T), (ExceptionDispatchInfo?)null, (ThreadTime?)null);
        // Only root may raise a priority again, so the thread ends with the work.
        var thread = new Thread(() =>
        {
            using var own = time = ThreadTime.OfThisThread();
            ThreadNiceness.Lower();
            try
            {
                result = work();
            }
            catch (Exception thrown)
            {
                fault = ExceptionDispatchInfo.Capture(thrown);
            }
        })
        {
            IsBackground = true,
            Name = "heavy compute",
        };
        // Another thread's allocations can be read only in the total.
        var collectedAt = GC.GetTotalAllocatedBytes();
        thread.Start();
        while (!thread.Join(millisecondsTimeout: 2))
        {
            time?.Report();
            if (!rooms.NeedsEveryCore)
            {
                CollectPortion(GC.GetTotalAllocatedBytes(), ref collectedAt);
            }
        }

        fault?.Throw();
        return result!;
    }

    private void CollectPortion(long allocated, ref long collectedAt)
    {
        if (allocated - collectedAt >= PortionBytes)
        {
            collectedAt = allocated;
            rooms.CollectGarbage();
        }
    }

    private bool WaitForPause()
    {
        for (var began = rooms.Time.GetTimestamp(); rooms.NeedsEveryCore; rooms.Nap())
        {
            if (rooms.Time.GetElapsedTime(began) >= MaxRest)
            {
                return false;
            }
        }

        return true;
    }

    private void Serve<T>(Func<Task<T>> work, TaskCompletionSource<T> done)
    {
        using var time = _time = ThreadTime.OfThisThread();
        SetSynchronizationContext(_current = this);
        var working = Work();
        while (NextStep() is var (act, state))
        {
            GiveWay();
            act(state);
        }

        done.SetFromTask(working);

        async Task<T> Work()
        {
            try
            {
                return await work();
            }
            finally
            {
                _hasEnded = true;
            }
        }
    }

    /// <summary>Null once the work has ended and nothing is queued.</summary>
    private (SendOrPostCallback, object?)? NextStep()
    {
        lock (_steps)
        {
            while (_steps.Count == 0 && !_hasEnded)
            {
                Monitor.Wait(_steps);
            }

            return _steps.TryDequeue(out var step) ? step : null;
        }
    }

    private sealed class Haste(Lane lane) : IDisposable
    {
        public void Dispose() => Interlocked.Decrement(ref lane._hurries);
    }
}
