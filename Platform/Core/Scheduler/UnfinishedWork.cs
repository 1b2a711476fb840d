using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Platform.Core;

/// <summary>
/// Makes long work that a person waits for, such as converting a film, survive a crash. It stores the work with its
/// input file, and a heartbeat while it runs. Work that returns is finished, whatever its result. If it throws or its
/// process dies, the heartbeat stops, and the feature's background job restarts it through <see cref="Resume"/>.
/// </summary>
public sealed class UnfinishedWork(
    HubDatabase database,
    MediaStore media,
    TimeProvider clock,
    ILogger<UnfinishedWork> log
) : IFeature
{
    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(10);

    /// <summary>Limits the attempts, so that work which crashes its process does not do so all day.</summary>
    private const int MaxAttempts = 3;

    /// <summary>Hub owns the input file, so that it counts against nobody's upload quota.</summary>
    private const string Owner = "hub";
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(45);

    private readonly ConcurrentDictionary<string, Lazy<Task>> _running = new(StringComparer.Ordinal);

    public bool IsRunningHere(string id) => _running.ContainsKey(id);

    /// <summary>Completes when all the work that this process has started has ended.</summary>
    internal Task Idle() => Task.WhenAll(_running.Keys.Select(WhenFinished));

    private Task WhenFinished(string id) =>
        _running.TryGetValue(id, out var run) ? Task.WhenAny(run.Value) : Task.CompletedTask;

    /// <summary>Stores the work and its input. Call it before the work is run or acknowledged.</summary>
    public async Task Record(JobInfo job, string id, Stream? input = null)
    {
        // Wait for an earlier attempt with this id, because it deletes the row when it ends.
        await WhenFinished(id);
        var newMedia = new NewMedia(Owner, null, MediaPurpose.Input, null, "application/octet-stream", 0, 0);
        var file = input is { Length: > 0 } ? await media.SaveAsync(newMedia with { Max = input.Length }, input) : null;
        await database.Execute(
            $"""
            insert into unfinished_work (id, job, media, attempts, alive_at)
            values ({id}, {job.Id}, {file?.Id}, 1, {clock.Now()})
            on conflict (id) do update set media = excluded.media, attempts = 1, alive_at = excluded.alive_at
            """
        );
    }

    /// <summary>Runs the work with a heartbeat, or returns its task if this process is already running it.</summary>
    public Task Run(string id, Func<Task> work) => _running.GetOrAdd(id, new Lazy<Task>(() => Attempt(id, work))).Value;

    /// <summary>Runs the work in the background, for a request that does not wait for it.</summary>
    public void Start(string id, Func<Task> work) => _ = LogFailure(Run(id, work), "Work that a person waits for");

    /// <summary>Claims and restarts the job's work whose heartbeat has stopped. Call it in each run.</summary>
    /// <param name="restart">Gets the id and the stored input file, if there is one.</param>
    /// <param name="giveUp">Called after the last attempt, to mark the work as failed where the person sees it.</param>
    public async Task Resume(JobInfo job, Func<string, Stream?, Task> restart, Func<string, Task> giveUp)
    {
        Sql isAbandoned = $"job = {job.Id} and alive_at < {clock.Now() - MaxSilence}";
        var found = await database.Query<(string Id, string? Media, long Attempts)>(
            $"select id, media, attempts from unfinished_work where {isAbandoned}"
        );
        foreach (var (id, file, attempts) in found.Where(it => !IsRunningHere(it.Id)))
        {
            Sql claim =
                $"update unfinished_work set attempts = attempts + 1, alive_at = {clock.Now()} where id = {id} and {isAbandoned}";
            if (await database.Execute(claim) == 1)
            {
                await JobTurn.RunInBackground(() =>
                    Run(id, () => attempts < MaxAttempts ? Restart(id, file) : giveUp(id))
                );
            }
        }

        async Task Restart(string id, string? file)
        {
            await using var input =
                file is not null && await media.FindAsync(file) is { } row ? await media.OpenAsync(row) : null;
            await restart(id, input);
        }
    }

    private async Task Attempt(string id, Func<Task> work)
    {
        try
        {
            var working = HeavyWork.Run(work);
            while (await Task.WhenAny(working, Task.Delay(HeartbeatInterval, clock)) != working)
            {
                await LogFailure(KeepAlive(id), "Recording that work goes on");
            }

            await working;
            Sql input = $"id in (select media from unfinished_work where id = {id})";
            await database.Execute(MediaStore.Remove(input));
            await database.Execute($"delete from unfinished_work where id = {id}");
        }
        finally
        {
            _running.TryRemove(id, out _);
        }
    }

    private async Task KeepAlive(string id) =>
        await database.Execute($"update unfinished_work set alive_at = {clock.Now()} where id = {id}");

    private async Task LogFailure(Task task, string doing)
    {
        try
        {
            await task;
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            log.Fault(fault, doing, LogLevel.Warning);
        }
    }
}
