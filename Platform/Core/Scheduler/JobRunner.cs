using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Platform.Core;

/// <summary>
/// Runs one background job for <see cref="JobScheduler"/> and tracks its health. It starts one run (a
/// <see cref="JobTurn"/>) at a time, at the job's interval, and backs off exponentially while a job of normal priority
/// throws.
/// </summary>
internal sealed partial class JobRunner(IJob job, RestoreHold hold, TimeProvider clock, ILogger log)
{
    public static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(30);

    private readonly long _createdAt = clock.GetTimestamp();

    /// <summary>
    /// The runs that have not ended. There can be several, because a run's background work may outlast the job's
    /// method.
    /// </summary>
    private readonly ConcurrentDictionary<JobTurn, bool> _turns = new();
    private readonly Lock _lock = new();
    private JobRecord _record = new(job.Info.Id, JobState.Waiting, null, null, null, 0, null);
    private Task _running = Task.CompletedTask;
    private (DateTimeOffset From, TimeSpan Length) _pause;
    private bool _hasRecountedDeadlines;
    private bool _isStuck;

    /// <summary>The keys of the background work that is running. See <see cref="JobTurn.RunInBackground"/>.</summary>
    public ConcurrentDictionary<string, bool> BusyKeys { get; } = new();

    public JobInfo Job { get; } = job.Info;

    public JobRecord Record => _isStuck ? _record with { State = JobState.Stuck } : _record;

    public Task Idle => Task.WhenAll(_turns.Keys.Select(static it => it.Ended));

    /// <summary>
    /// Starts a run if one is due. The task completes when the job's method has returned, so that the next run may
    /// start.
    /// </summary>
    public Task StartIfDue(IGrainFactory grains, PartStates parts, CancellationToken stopping)
    {
        WatchForHang();
        var now = clock.Now();
        if (!_running.IsCompleted || clock.GetElapsedTime(_createdAt) < Job.StartsAfter || IsPaused(now))
        {
            return Task.CompletedTask;
        }

        var turn = new JobTurn(this, clock.GetTimestamp(), stopping);
        _turns[turn] = true;
        var running = Task.Run(() => RunJob(turn, grains, parts, now, stopping), CancellationToken.None);
        _ = Task.Run(() => Finish(turn, running, stopping), CancellationToken.None);
        return _running = running;
    }

    /// <summary>Merges in the record that the previous process stored.</summary>
    public void Resume(JobRecord stored) => UpdateRecord(it => it.MergeWithEarlier(stored));

    public string Log(Exception fault) => log.Fault(fault, $"The job {Job.Id}", LogLevel.Warning);

    /// <summary>
    /// Logs a failed commit, unless the last run had the same fault, and returns the id of its log entry.
    /// <paramref name="faultId"/> is the journal's own entry for it. Without one, a new fault is logged here.
    /// </summary>
    public string LogFailedCommit(string? faultId)
    {
        if (faultId is null)
        {
            return Log(new DatabaseUnavailableException("The journal took no more changes."));
        }

        if (faultId != _record.FaultId)
        {
            LogNotStored(Job.Id, faultId);
        }

        return faultId;
    }

    // The scheduler checks for due jobs about once per JobInfo.Round, but not exactly, so a pause of that length is ignored.
    // Setting the clock back ends a pause.
    private bool IsPaused(DateTimeOffset now) =>
        _pause.Length > JobInfo.Round && now >= _pause.From && now < _pause.From + _pause.Length;

    private async Task<JobState> RunJob(
        JobTurn turn,
        IGrainFactory grains,
        PartStates parts,
        DateTimeOffset now,
        CancellationToken stopping
    )
    {
        // This makes the run ambient, so that JobTurn.Try records failures on it.
        turn.Enter();
        var state = JobState.Ok;
        var didNotThrow = await JobTurn.Try(async () =>
        {
            // The job is off if it belongs to an optional feature that is switched off.
            if (!parts.Runs(job) || !await job.IsEnabled())
            {
                state = JobState.Off;
            }
            else if (Job.SendsOut && await hold.IsOn())
            {
                // After a restore, nothing is sent out of Hub until an operator confirms that this is the real system.
                state = JobState.Held;
            }
            else
            {
                if (!_hasRecountedDeadlines)
                {
                    // This is done once, because holidays that move deadlines may have been entered since Hub last ran.
                    _hasRecountedDeadlines = await JobTurn.Try(job.RecountDeadlines) && !turn.HasFailed;
                }

                await (
                    Job.IsHeavy ? HeavyWork.Run(() => job.Run(grains, now, stopping)) : job.Run(grains, now, stopping)
                );
            }
        });

        // Back off only if the job itself threw. Backing off for a failed item would delay the other items.
        _pause = didNotThrow || Job.Priority != JobPriority.Normal ? (now, Job.Every) : (clock.Now(), GetBackOff());
        return state;
    }

    private TimeSpan GetBackOff() =>
        TimeSpan.FromSeconds(
            Math.Min(JobInfo.Round.TotalSeconds * Math.Pow(2, _record.Failures), MaxPause.TotalSeconds)
        );

    private async Task Finish(JobTurn turn, Task<JobState> running, CancellationToken stopping)
    {
        var state = await running;
        await turn.WhenBackgroundDone();
        if (!stopping.IsCancellationRequested)
        {
            UpdateRecord(record => ApplyOutcome(record, turn, state, clock.Now()));
        }

        _turns.TryRemove(turn, out _);
        turn.End();
    }

    private JobRecord ApplyOutcome(JobRecord record, JobTurn turn, JobState state, DateTimeOffset now)
    {
        if (turn.HasFailed)
        {
            return record.Failed(now, turn.FaultId);
        }

        if (state != JobState.Ok)
        {
            return record.WithoutFailure(state);
        }

        // A clean run proves nothing if it skipped work, or if the items that failed earlier may not have been retried yet.
        if (turn.IsPartial || (now - record.FailedAt)?.Duration() < Job.RetriesWithin)
        {
            return record;
        }

        if (record.State == JobState.Failing)
        {
            LogRecovered(Job.Id);
        }

        return record.WithoutFailure(JobState.Ok) with
        {
            SucceededAt = now,
        };
    }

    private void UpdateRecord(Func<JobRecord, JobRecord> change)
    {
        lock (_lock)
        {
            _record = change(_record);
        }
    }

    private void WatchForHang()
    {
        var isStuck = _turns.Any(it => clock.GetElapsedTime(it.Key.StartedAt) > Job.Patience);
        if (isStuck && !_isStuck)
        {
            LogStuck(Job.Id, Job.Patience);
        }

        _isStuck = isStuck;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The job {Job} failed to store a change (fault {FaultId})")]
    private partial void LogNotStored(string job, string faultId);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The job {Job} has been running for over {Patience}")]
    private partial void LogStuck(string job, TimeSpan patience);

    [LoggerMessage(Level = LogLevel.Information, Message = "The job {Job} works again")]
    private partial void LogRecovered(string job);
}
