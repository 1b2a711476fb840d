using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Platform.Storage;

namespace Platform.Core;

/// <summary>
/// Records work that a person waits for, with the file that it starts from. Work that returns is over, whatever its result.
/// Work that throws or loses its process falls silent, and its job starts it again.
/// </summary>
public sealed class UnfinishedWork(
    HubDatabase database,
    MediaStore media,
    TimeProvider clock,
    ILogger<UnfinishedWork> log
) : IFeature
{
    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(10);

    /// <summary>Work that brings its process down must not do so all day.</summary>
    private const int MaxAttempts = 3;

    /// <summary>The file uses up nobody's allowance for uploads.</summary>
    private const string Owner = "hub";
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(45);

    private readonly ConcurrentDictionary<string, Lazy<Task>> _running = new(StringComparer.Ordinal);

    public bool IsRunningHere(string id) => _running.ContainsKey(id);

    /// <summary>Ends once this process has stopped working on everything that it has begun.</summary>
    internal Task Idle() => Task.WhenAll(_running.Keys.Select(Finished));

    private Task Finished(string id) =>
        _running.TryGetValue(id, out var run) ? Task.WhenAny(run.Value) : Task.CompletedTask;

    /// <summary>Comes before the work is run or acknowledged.</summary>
    public async Task Record(JobInfo job, string id, Stream? input = null)
    {
        // An earlier try under this id deletes its record as it ends.
        await Finished(id);
        var described = new NewMedia(Owner, null, MediaPurpose.Input, null, "application/octet-stream", 0, 0);
        var file = input is { Length: > 0 }
            ? await media.SaveAsync(described with { Max = input.Length }, input)
            : null;
        await database.Execute(
            $"""
            insert into unfinished_work (id, job, media, attempts, alive_at)
            values ({id}, {job.Id}, {file?.Id}, 1, {clock.Now()})
            on conflict (id) do update set media = excluded.media, attempts = 1, alive_at = excluded.alive_at
            """
        );
    }

    public Task Run(string id, Func<Task> work) => _running.GetOrAdd(id, new Lazy<Task>(() => Attempt(id, work))).Value;

    /// <summary>Runs it for a request that does not wait.</summary>
    public void Start(string id, Func<Task> work) => _ = Logged(Run(id, work), "Work that a person waits for");

    /// <summary>A job's turn: takes over its work that has fallen silent.</summary>
    /// <param name="restart">Gets the id and the recorded file, if there is one.</param>
    /// <param name="giveUp">Marks the work as failed, where the person sees it.</param>
    public async Task Resume(JobInfo job, Func<string, Stream?, Task> restart, Func<string, Task> giveUp)
    {
        Sql silent = $"job = {job.Id} and alive_at < {clock.Now() - MaxSilence}";
        var found = await database.Query<(string Id, string? Media, long Attempts)>(
            $"select id, media, attempts from unfinished_work where {silent}"
        );
        foreach (var (id, file, attempts) in found.Where(it => !IsRunningHere(it.Id)))
        {
            Sql claim =
                $"update unfinished_work set attempts = attempts + 1, alive_at = {clock.Now()} where id = {id} and {silent}";
            if (await database.Execute(claim) == 1)
            {
                await JobTurn.Beside(() => Run(id, () => attempts < MaxAttempts ? Restart(id, file) : giveUp(id)));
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
                await Logged(KeepAlive(id), "Recording that work goes on");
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

    private async Task Logged(Task task, string doing)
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
