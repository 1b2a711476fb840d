using System.Diagnostics;
using Grains.Gatherings;
using Microsoft.Extensions.Logging;
using Platform.Http;

namespace Web.Live;

/// <summary>
/// Sends this web node's commands, in batches, to the grain of one room or of one study item's comment thread. One
/// batch is in flight while the next fills, so a burst costs few calls and a lone command does not wait. A failed batch
/// is retried under the same id, so the grain repeats its first answers; after the last attempt the callers get a
/// refusal. When the queue is full, new commands are refused at once, which bounds memory.
/// </summary>
public sealed class CommandBatcher(
    string gathering,
    string node,
    Func<string, RoomCommand[], BatchId, Task<RoomAnswer[]>> submit,
    ILogger logger
)
{
    /// <summary>Commands that may wait for the batch in flight.</summary>
    public const int MaxWaiting = 16_384;

    /// <summary>
    /// How long the first and the last attempt wait. A call to a dead silo is never answered, and by this time the
    /// grain is being activated elsewhere. A grain that was merely slow answers the second attempt.
    /// </summary>
    public static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long the second and third attempts wait. They may go to the dead silo again, because a web node is the last
    /// to learn that a silo has died.
    /// </summary>
    public static readonly TimeSpan ShortTimeout = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan[] AttemptTimeouts = [LongTimeout, ShortTimeout, ShortTimeout, LongTimeout];

    /// <summary>
    /// A batcher that pauses between batches aims to use at most this share of the grain's time, within
    /// <see cref="MaxPause"/>.
    /// </summary>
    private const double BusyShare = 0.1;

    private readonly Lock _gate = new();
    private Queue<Waiter> _waiting = new();
    private BatchId _lastBatchId = new(Guid.NewGuid(), 0);
    private bool _running;
    private Action? _afterAnswers;

    private TimeSpan MaxPause { get; init; }

    public bool IsIdle
    {
        get
        {
            lock (_gate)
            {
                return !_running;
            }
        }
    }

    /// <summary>
    /// Creates a second batcher to the same room, for costly commands. It pauses between batches, so that messages do
    /// not wait behind them.
    /// </summary>
    public CommandBatcher CreateThrottled(TimeSpan maxPause) =>
        new(gathering, node, submit, logger) { MaxPause = maxPause };

    public Task<RoomAnswer> Submit(RoomCommand command)
    {
        var waiter = new Waiter(command);
        lock (_gate)
        {
            if (_waiting.Count >= MaxWaiting)
            {
                return Task.FromResult(new RoomAnswer(CommonRefusals.Busy));
            }

            _waiting.Enqueue(waiter);
            if (_running)
            {
                return waiter.Task;
            }

            _running = true;
        }

        _ = Run();
        return waiter.Task;
    }

    /// <summary>
    /// Runs the action once the batch in flight is answered, or returns false if there is none. The relay uses it to
    /// answer a poster before it sends to the whole room. A second action replaces the first.
    /// </summary>
    public bool TryRunAfterAnswers(Action act)
    {
        lock (_gate)
        {
            if (_running)
            {
                _afterAnswers = act;
            }

            return _running;
        }
    }

    private async Task Run()
    {
        // Yield, so that commands submitted at the same moment join the first batch.
        await Task.Yield();
        while (TakeBatch() is { } batch)
        {
            var started = Stopwatch.GetTimestamp();
            var answers = await Send(batch);
            // The action comes first so that its work runs last: a pool thread takes its most recently queued work
            // first, and that will be the answers below.
            Interlocked.Exchange(ref _afterAnswers, null)?.Invoke();
            for (var i = 0; i < batch.Length; i++)
            {
                batch[i].SetResult(i < answers.Length ? answers[i] : new RoomAnswer(CommonRefusals.Busy));
            }

            if (MaxPause > TimeSpan.Zero)
            {
                var pause = Stopwatch.GetElapsedTime(started) / BusyShare;
                await Task.Delay(pause < MaxPause ? pause : MaxPause, TimeProvider.System);
            }
        }

        // An action may have been registered between the last answers and the end of the loop.
        Interlocked.Exchange(ref _afterAnswers, null)?.Invoke();
    }

    private async Task<RoomAnswer[]> Send(Waiter[] batch)
    {
        using var activity = batch[0].Trace is { } first
            ? LiveMeter.Source.StartActivity("batch", ActivityKind.Internal, first, links: Links(batch))
            : null;
        var commands = Array.ConvertAll(batch, static w => w.Command);
        _lastBatchId = _lastBatchId with { Number = _lastBatchId.Number + 1 };
        string? faultId = null;
        foreach (var timeout in AttemptTimeouts)
        {
            try
            {
                var answers = await submit(node, commands, _lastBatchId).WaitAsync(timeout);
                if (!RoomAnswer.AreOvertaken(answers))
                {
                    return answers;
                }

                // Another activation of the grain has taken over, and the next call reaches it.
                faultId ??= answers[0].Refusal!.FaultId;
            }
            catch (DiskFullException)
            {
                return [.. Enumerable.Repeat(new RoomAnswer(CommonRefusals.DiskFull), batch.Length)];
            }
            catch (Exception fault)
            {
                faultId = logger.Fault(fault, $"Submitting to {gathering}", LogLevel.Warning);
            }
        }

        var refusal = faultId is null ? CommonRefusals.Busy : CommonRefusals.BrokenOff(faultId);
        return [.. Enumerable.Repeat(new RoomAnswer(refusal), batch.Length)];
    }

    // A batch belongs to the trace of its first command; the others point to it.
    private static IEnumerable<ActivityLink> Links(Waiter[] batch) =>
        batch.Skip(1).Where(static w => w.Trace is not null).Select(static w => new ActivityLink(w.Trace!.Value));

    private Waiter[]? TakeBatch()
    {
        lock (_gate)
        {
            if (_waiting.Count == 0)
            {
                _running = false;
                // Drop the queue if a burst has made its array large. EnsureCapacity(0) only reads the capacity.
                if (_waiting.EnsureCapacity(0) > RoomLimits.BatchCommands)
                {
                    _waiting = new Queue<Waiter>();
                }

                return null;
            }

            var batch = new Waiter[Math.Min(_waiting.Count, RoomLimits.BatchCommands)];
            for (var i = 0; i < batch.Length; i++)
            {
                batch[i] = _waiting.Dequeue();
            }

            return batch;
        }
    }

    private sealed class Waiter(RoomCommand command)
        : TaskCompletionSource<RoomAnswer>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public RoomCommand Command { get; } = command;
        public ActivityContext? Trace { get; } = Activity.Current?.Context;
    }
}
