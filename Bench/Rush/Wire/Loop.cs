using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Bench.Rush;

/// <summary>One thread for the sockets, timers and continuations of many people, who therefore need no locks.</summary>
internal sealed class Loop : SynchronizationContext
{
    private const int Batch = 256;

    /// <summary>Timers and other threads wait so long at most, which saves waking for each of them.</summary>
    private const int NapMs = 4;
    private readonly int _poll = Libc.CreatePoll(Libc.CloseOnExec);
    private readonly ConcurrentQueue<(SendOrPostCallback Act, object? State)> _posted = new();
    private readonly PriorityQueue<Action, double> _timers = new();

    /// <summary>In milliseconds.</summary>
    public static double Now => Stopwatch.GetTimestamp() * 1_000.0 / Stopwatch.Frequency;
    public Dictionary<int, TlsConnection> Connections { get; } = [];
    public byte[] Incoming { get; } = new byte[128 * 1024];
    public byte[] Decrypted { get; } = new byte[17 * 1024];

    /// <summary>How long it has had nothing to do.</summary>
    public double IdleMs { get; private set; }

    /// <summary>When the work ends, its connections are closed and whatever still waits is dropped.</summary>
    public static Task<T> RunAsync<T>(Func<Loop, Task<T>> work, CancellationToken cancellation) =>
        Task
            .Factory.StartNew(
                () => new Loop().Run(work, cancellation),
                cancellation,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
            .Unwrap();

    /// <summary>Whoever waits for it goes on in a turn of their own, and not in the middle of a read.</summary>
    public static TaskCompletionSource<T> Promise<T>() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    public override void Post(SendOrPostCallback d, object? state) => _posted.Enqueue((d, state));

    public void After(double milliseconds, Action act) => _timers.Enqueue(act, Now + milliseconds);

    public Task DelayAsync(double milliseconds)
    {
        if (milliseconds <= 0)
        {
            return Task.CompletedTask;
        }

        var due = new TaskCompletionSource();
        After(milliseconds, due.SetResult);
        return due.Task;
    }

    public void Watch(int handle, uint before, uint wanted)
    {
        Span<uint> entry = [wanted, 0, 0, 0];
        entry[Libc.EventWords - 2] = (uint)handle;
        if (
            before != wanted
            && Libc.ControlPoll(
                _poll,
                before == 0 ? Libc.Add
                    : wanted == 0 ? Libc.Remove
                    : Libc.Change,
                handle,
                entry
            ) != 0
        )
        {
            throw new InvalidOperationException($"epoll: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    private Task<T> Run<T>(Func<Loop, Task<T>> work, CancellationToken cancellation)
    {
        SetSynchronizationContext(this);
        try
        {
            var (running, events) = (work(this), new uint[Batch * Libc.EventWords]);
            while (!running.IsCompleted)
            {
                cancellation.ThrowIfCancellationRequested();
                Turn(events);
            }

            return running;
        }
        finally
        {
            foreach (var connection in Connections.Values.ToArray())
            {
                connection.Close("the run ended");
                connection.Dispose();
            }

            Libc.Close(_poll);
        }
    }

    private void Turn(uint[] events)
    {
        var before = Now;
        var ready = Libc.Wait(_poll, events, Batch, NapMs);
        var now = Now;
        IdleMs += Math.Min(now - before, NapMs + 1);
        for (var nth = 1; nth <= ready; nth++)
        {
            Connections.GetValueOrDefault((int)events[(nth * Libc.EventWords) - 2])?.Pump();
        }

        while (_timers.TryPeek(out _, out var due) && due <= now)
        {
            _timers.Dequeue()();
        }

        while (_posted.TryDequeue(out var posted))
        {
            posted.Act(posted.State);
        }
    }
}
