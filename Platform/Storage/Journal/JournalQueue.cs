using System.Diagnostics;
using Platform.Storage.Queries;

namespace Platform.Storage.Journal;

/// <summary>A batch and the caller who waits for it.</summary>
internal sealed class Pending(WriteBatch batch)
    : TaskCompletionSource<Commit>(TaskCreationOptions.RunContinuationsAsynchronously)
{
    public WriteBatch Batch { get; } = batch;

    /// <summary>The trace of whoever hands it over, where somebody listens.</summary>
    public ActivityContext? Trace { get; } = Activity.Current?.Context;

    /// <summary>When it was handed over, in ticks of the monotonic clock.</summary>
    public long QueuedAt { get; } = TimeProvider.System.GetTimestamp();
}

/// <summary>
/// The bounded queue between the callers and the writer's thread. Refuses, never blocks, when full or shut.
/// </summary>
internal sealed class JournalQueue(int capacity)
{
    private readonly Queue<Pending> _waiting = new();
    private readonly HashSet<string> _sequences = [];
    private readonly object _gate = new();
    private readonly Batching _company = new(JournalLimits.Spacing, TimeProvider.System);
    private long _takenAt;
    private int _callers;
    private bool _isDue;
    private bool _open = true;
    private bool _ended;

    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _waiting.Count;
            }
        }
    }

    public bool TryAdd(Pending pending)
    {
        lock (_gate)
        {
            if (!_open || _ended || _waiting.Count >= capacity)
            {
                return false;
            }

            _waiting.Enqueue(pending);
            JournalMetrics.Queued(1);
            _callers += pending.Batch.Callers;
            _isDue |= !pending.Batch.CanWait || _callers >= JournalLimits.EnoughCallers;
            if (_isDue || _waiting.Count == 1)
            {
                Monitor.Pulse(_gate);
            }

            return true;
        }
    }

    /// <summary>
    /// Waits for work and fills <paramref name="group"/>; false at the end. Two batches of one sequence never share
    /// a group.
    /// </summary>
    public bool Take(List<Pending> group)
    {
        lock (_gate)
        {
            while (_waiting.Count == 0)
            {
                if (_ended)
                {
                    return false;
                }

                Monitor.Wait(_gate);
            }

            WaitForCompany();
            _sequences.Clear();
            var entries = 0;
            while (
                group.Count < JournalLimits.Group
                && entries < JournalLimits.GroupEntries
                && _waiting.TryPeek(out var next)
                && Joins(next.Batch, ref entries)
            )
            {
                group.Add(_waiting.Dequeue());
            }

            (_takenAt, _callers, _isDue) = (Stopwatch.GetTimestamp(), 0, _waiting.Count > 0);
            JournalMetrics.Queued(-group.Count);

            return true;
        }
    }

    /// <summary>Refuses newcomers and hands out those who wait: the database is away.</summary>
    public Pending[] Shut()
    {
        lock (_gate)
        {
            _open = false;
            var waiting = _waiting.ToArray();
            _waiting.Clear();
            JournalMetrics.Queued(-waiting.Length);
            return waiting;
        }
    }

    public void Reopen()
    {
        lock (_gate)
        {
            _open = true;
        }
    }

    /// <summary>No newcomers; <see cref="Take"/> hands out what waits and then ends.</summary>
    public void End()
    {
        lock (_gate)
        {
            _ended = true;
            Monitor.PulseAll(_gate);
        }
    }

    private void WaitForCompany()
    {
        var left = JournalLimits.Spacing - Stopwatch.GetElapsedTime(_takenAt);
        if (!_isDue && !_ended && left > TimeSpan.Zero && _company.IsLikely)
        {
            Monitor.Wait(_gate, left);
            _company.Found(_callers);
        }
    }

    private bool Joins(WriteBatch batch, ref int entries)
    {
        entries += batch.Growth;
        return batch.Sequence is not { } sequence || _sequences.Add(sequence);
    }
}
