using System.Collections.Concurrent;

namespace Platform.Core;

/// <summary>
/// One run of a background job, which the job's code reaches through the static methods. They process items so that an
/// exception in one is logged and marks the run as failed, while the other items still run. Outside a run, as when a
/// request calls the same code, the work is simply awaited and its exception is thrown.
/// </summary>
public sealed class JobTurn
{
    private static readonly AsyncLocal<JobTurn?> Ambient = new();

    private readonly ConcurrentQueue<Task> _background = new();
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly JobRunner _runner;
    private readonly CancellationToken _stopping;

    internal JobTurn(JobRunner runner, long startedAt, CancellationToken stopping) =>
        (_runner, StartedAt, _stopping) = (runner, startedAt, stopping);

    internal long StartedAt { get; }

    internal Task Ended => _ended.Task;

    internal bool HasFailed { get; private set; }

    /// <summary>Whether it skipped work that an earlier run is still doing, and so cannot be a success.</summary>
    internal bool IsPartial { get; private set; }

    internal string? FaultId { get; private set; }

    internal static bool IsActive => Current is not null;

    private static JobTurn? Current => Ambient.Value is { Ended.IsCompleted: false } turn ? turn : null;

    /// <summary>Runs the work. Returns false if it threw.</summary>
    public static async Task<bool> Try(Func<Task> work)
    {
        if (Current is { } turn)
        {
            return await turn.RunAndCatch(work);
        }

        await work();
        return true;
    }

    /// <summary>Processes the items one after another. Returns false if any of them threw.</summary>
    public static async Task<bool> Each<T>(IEnumerable<T> items, Func<T, Task> work)
    {
        var isComplete = true;
        foreach (var item in items)
        {
            isComplete &= await Try(() => work(item));
        }

        return isComplete;
    }

    /// <summary>Processes all items concurrently, so that they share commits.</summary>
    public static Task All<T>(IEnumerable<T> items, Func<T, Task> work) =>
        Task.WhenAll(items.Select(item => Try(() => work(item))));

    public static Task All<T>(IEnumerable<T> items, int atOnce, Func<T, Task> work) =>
        Parallel.ForEachAsync(items, new ParallelOptions { MaxDegreeOfParallelism = atOnce }, async (item, _) =>
            await Try(() => work(item))
        );

    /// <summary>
    /// Starts work in the background, so that it does not delay the job's next run. Its outcome still counts for this
    /// run.
    /// </summary>
    /// <param name="key">The work is skipped while other work with the same key is running.</param>
    public static Task RunInBackground(Func<Task> work, string? key = null)
    {
        if (Current is not { } turn)
        {
            return work();
        }

        turn.Start(work, key);
        return Task.CompletedTask;
    }

    /// <summary>
    /// Marks the run as failed without a second alarm, for a failure that the feature's own <see cref="IWatch"/>
    /// reports.
    /// </summary>
    public static void FailWithOwnAlarm() => Current?.Fail(null);

    /// <summary>
    /// Marks the run as failed. A failed commit returns a refusal instead of throwing, and would otherwise pass for a
    /// success.
    /// </summary>
    public static void CommitFailed(string? faultId) => Current?.NoteCommit(faultId);

    internal void Enter() => Ambient.Value = this;

    internal Task WhenBackgroundDone() => Task.WhenAll(_background);

    internal void End() => _ended.SetResult();

    private void NoteCommit(string? faultId) => Fail(_runner.LogFailedCommit(faultId));

    private void Fail(string? faultId)
    {
        HasFailed = true;
        FaultId ??= faultId;
    }

    private void Start(Func<Task> work, string? key)
    {
        if (key is not null && !_runner.BusyKeys.TryAdd(key, true))
        {
            IsPartial = true;
            return;
        }

        _background.Enqueue(
            Task.Run(
                async () =>
                {
                    await RunAndCatch(work);
                    if (key is not null)
                    {
                        _runner.BusyKeys.TryRemove(key, out _);
                    }
                },
                CancellationToken.None
            )
        );
    }

    private async Task<bool> RunAndCatch(Func<Task> work)
    {
        try
        {
            _stopping.ThrowIfCancellationRequested();
            await work();
            return true;
        }
        catch (Exception fault)
        {
            if (!_stopping.IsCancellationRequested)
            {
                Fail(_runner.Log(fault));
            }

            return false;
        }
    }
}
