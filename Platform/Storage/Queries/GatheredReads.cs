namespace Platform.Storage.Queries;

/// <summary>
/// Reads many keys together that are asked for one by one. A lone question is asked at once; those that come soon after it
/// share the next read. An answer is always read after its question, so it is never stale. A read that fails fails for all who
/// waited for it.
/// </summary>
/// <param name="read">
/// Reads the values of distinct keys; keys without one are left out. At most <see cref="MaxKeys"/> at a time.
/// </param>
/// <param name="time">Real time: what waits here waits for a moment's company, not for a deadline of the hub.</param>
public sealed class GatheredReads<T>(
    Func<IReadOnlyCollection<string>, Task<IReadOnlyDictionary<string, T>>> read,
    TimeProvider? time = null
)
    where T : class
{
    public const int MaxKeys = 500;

    /// <summary>From one read to the next, while many ask.</summary>
    public static readonly TimeSpan Spacing = TimeSpan.FromMilliseconds(20);

    private readonly TimeProvider _time = time ?? TimeProvider.System;
    private readonly Batching _company = new(Spacing, time ?? TimeProvider.System);
    private readonly Lock _gate = new();
    private Dictionary<string, TaskCompletionSource<T?>> _waiting = new(StringComparer.Ordinal);
    private bool _running;

    private int Waiting
    {
        get
        {
            lock (_gate)
            {
                return _waiting.Count;
            }
        }
    }

    /// <summary>The value of a key; null where there is none. Giving up does not end the read.</summary>
    public Task<T?> OfAsync(string key, CancellationToken cancellation = default)
    {
        TaskCompletionSource<T?> mine;
        bool first;
        lock (_gate)
        {
            if (!_waiting.TryGetValue(key, out mine!))
            {
                _waiting.Add(
                    key,
                    mine = new TaskCompletionSource<T?>(TaskCreationOptions.RunContinuationsAsynchronously)
                );
            }

            first = !_running;
            _running = true;
        }

        if (first)
        {
            _ = RunAsync();
        }

        return mine.Task.WaitAsync(cancellation);
    }

    // It outlives its first caller, which may be a grain, so it leaves that scheduler.
    private async Task RunAsync()
    {
        while (Next() is { Count: > 0 } batch)
        {
            await AnswerAsync(batch).ConfigureAwait(false);
            if (_company.IsLikely && Waiting < MaxKeys)
            {
                await Task.Delay(Spacing, _time).ConfigureAwait(false);
                _company.Found(Waiting);
            }
        }
    }

    private async Task AnswerAsync(Dictionary<string, TaskCompletionSource<T?>> batch)
    {
        try
        {
            var found = await Reads.Together(() => read(batch.Keys));
            foreach (var (key, waiter) in batch)
            {
                waiter.SetResult(found.GetValueOrDefault(key));
            }
        }
        catch (Exception fault)
        {
            foreach (var waiter in batch.Values)
            {
                waiter.SetException(fault);
                // Whoever gave up does not look at it.
                _ = waiter.Task.Exception;
            }
        }
    }

    private Dictionary<string, TaskCompletionSource<T?>> Next()
    {
        lock (_gate)
        {
            var batch = _waiting;
            if (batch.Count > MaxKeys)
            {
                batch = new Dictionary<string, TaskCompletionSource<T?>>(
                    _waiting.Take(MaxKeys),
                    StringComparer.Ordinal
                );
                foreach (var key in batch.Keys)
                {
                    _waiting.Remove(key);
                }
            }
            else
            {
                _waiting = new Dictionary<string, TaskCompletionSource<T?>>(StringComparer.Ordinal);
            }

            _running = batch.Count > 0;
            return batch;
        }
    }
}
