using System.Diagnostics;
using Grains.Gatherings;
using Microsoft.Extensions.Logging;
using Platform.Http;
using Platform.Storage;

namespace Web.Live;

/// <summary>
/// Brings commands to one gathering, or to the thread below an item: one batch in flight, the next gathers meanwhile, so that a burst costs few calls
/// and a lone command no wait. A batch that fails is sent again under its id, and gets its first answers; then its callers
/// are told that the hub is busy. When too many wait, the next is refused at once and memory stays flat.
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
    /// How long an attempt waits for its answer: a call into a silo that died has none, and by then the gathering opens
    /// again elsewhere. One that was merely slow is answered at the second attempt.
    /// </summary>
    public static readonly TimeSpan MaxAttempt = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The attempts after the first. A web node may have sent one through the dead silo again, because it hears of the
    /// death last.
    /// </summary>
    public static readonly TimeSpan MaxRetry = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan[] Attempts = [MaxAttempt, MaxRetry, MaxRetry, MaxAttempt];

    /// <summary>A gate that rests takes this part of the room's time at most, until the rest is as long as it may be.</summary>
    private const double BusyShare = 0.1;

    private readonly Lock _gate = new();
    private Queue<Waiter> _waiting = new();
    private BatchId _last = new(Guid.NewGuid(), 0);
    private bool _running;
    private Action? _answered;

    private TimeSpan MaxRest { get; init; }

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

    /// <summary>A second gate to the room for costly batches. It rests between them, so that messages don't wait behind them.</summary>
    public CommandBatcher Beside(TimeSpan maxRest) => new(gathering, node, submit, logger) { MaxRest = maxRest };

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

    /// <summary>Has one thing done once the batch in flight is answered; false: none is in flight.</summary>
    public bool AfterAnswers(Action act)
    {
        lock (_gate)
        {
            if (_running)
            {
                _answered = act;
            }

            return _running;
        }
    }

    private async Task Run()
    {
        // Whoever comes in the same moment joins the first batch.
        await Task.Yield();
        while (Next() is { } batch)
        {
            var started = Stopwatch.GetTimestamp();
            var answers = await Send(batch);
            // A thread takes up first what it queued last, so this comes after the answers.
            Interlocked.Exchange(ref _answered, null)?.Invoke();
            for (var i = 0; i < batch.Length; i++)
            {
                batch[i].SetResult(i < answers.Length ? answers[i] : new RoomAnswer(CommonRefusals.Busy));
            }

            if (MaxRest > TimeSpan.Zero)
            {
                var rest = Stopwatch.GetElapsedTime(started) / BusyShare;
                await Task.Delay(rest < MaxRest ? rest : MaxRest, TimeProvider.System);
            }
        }

        // It came between the last answers and the end.
        Interlocked.Exchange(ref _answered, null)?.Invoke();
    }

    private async Task<RoomAnswer[]> Send(Waiter[] batch)
    {
        using var activity = batch[0].Trace is { } first
            ? LiveMeter.Source.StartActivity("batch", ActivityKind.Internal, first, links: Links(batch))
            : null;
        var commands = Array.ConvertAll(batch, static w => w.Command);
        _last = _last with { Number = _last.Number + 1 };
        string? faultId = null;
        foreach (var patience in Attempts)
        {
            try
            {
                var answers = await submit(node, commands, _last).WaitAsync(patience);
                if (!RoomAnswer.AreOvertaken(answers))
                {
                    return answers;
                }

                // An activation that gave up its place; the next call finds its successor.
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

    private Waiter[]? Next()
    {
        lock (_gate)
        {
            if (_waiting.Count == 0)
            {
                _running = false;
                // A burst must not leave its array behind.
                _waiting = _waiting.EnsureCapacity(0) > RoomLimits.BatchCommands ? new Queue<Waiter>() : _waiting;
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
