using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Platform.Storage;

namespace Platform.Core;

/// <summary>Runs one job: one turn at a time, at its interval, with growing pauses while it throws.</summary>
internal sealed partial class JobRunner(IJob source, RestoreHold hold, TimeProvider clock, ILogger log)
{
    public static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(30);

    private readonly long _createdAt = clock.GetTimestamp();
    private readonly ConcurrentDictionary<JobTurn, bool> _turns = new();
    private readonly Lock _gate = new();
    private JobRecord _record = new(source.Info.Id, JobState.Waiting, null, null, null, 0, null);
    private Task _waking = Task.CompletedTask;
    private (DateTimeOffset From, TimeSpan Length) _pause;
    private bool _hasRecounted;
    private bool _isStuck;

    public ConcurrentDictionary<string, bool> BusyKeys { get; } = new();

    public JobInfo Job { get; } = source.Info;

    public JobRecord Record => _isStuck ? _record with { State = JobState.Stuck } : _record;

    public Task Idle => Task.WhenAll(_turns.Keys.Select(static it => it.Ended));

    /// <summary>Starts a turn if one is due. The task ends when the job is free for the next.</summary>
    public Task StartIfDue(IGrainFactory grains, PartStates parts, CancellationToken stopping)
    {
        WatchForHang();
        var now = clock.Now();
        if (!_waking.IsCompleted || clock.GetElapsedTime(_createdAt) < Job.StartsAfter || IsPaused(now))
        {
            return Task.CompletedTask;
        }

        var turn = new JobTurn(this, clock.GetTimestamp(), stopping);
        _turns[turn] = true;
        var waking = Task.Run(() => Wake(turn, grains, parts, now, stopping), CancellationToken.None);
        _ = Task.Run(() => Finish(turn, waking, stopping), CancellationToken.None);
        return _waking = waking;
    }

    /// <summary>Takes over what the job's previous process knew.</summary>
    public void Resume(JobRecord stored) => Change(it => it.After(stored));

    public string Log(Exception fault) => log.Fault(fault, $"The job {Job.Id}", LogLevel.Warning);

    public string LogCommit(string? faultId)
    {
        if (faultId is null)
        {
            return Log(new DatabaseUnavailableException("The journal took no more changes."));
        }

        if (faultId != _record.FaultId)
        {
            NotStored(Job.Id, faultId);
        }

        return faultId;
    }

    // Rounds are not exact, so a pause of one round is none. A clock that is set back ends the pause.
    private bool IsPaused(DateTimeOffset now) =>
        _pause.Length > JobInfo.Round && now >= _pause.From && now < _pause.From + _pause.Length;

    private async Task<JobState> Wake(
        JobTurn turn,
        IGrainFactory grains,
        PartStates parts,
        DateTimeOffset now,
        CancellationToken stopping
    )
    {
        turn.Enter();
        var state = JobState.Ok;
        var hasReturned = await JobTurn.Try(async () =>
        {
            if (!parts.Runs(source) || !await source.IsEnabled())
            {
                state = JobState.Off;
            }
            else if (Job.SendsOut && await hold.IsOn())
            {
                state = JobState.Held;
            }
            else
            {
                _hasRecounted = _hasRecounted || (await JobTurn.Try(source.RecountDeadlines) && !turn.HasFailed);
                await (
                    Job.IsHeavy
                        ? HeavyWork.Run(() => source.Run(grains, now, stopping))
                        : source.Run(grains, now, stopping)
                );
            }
        });

        // A bad item causes no pause, which would make the good ones late.
        _pause = hasReturned || Job.Priority != JobPriority.Normal ? (now, Job.Every) : (clock.Now(), BackOff());
        return state;
    }

    private TimeSpan BackOff() =>
        TimeSpan.FromSeconds(
            Math.Min(JobInfo.Round.TotalSeconds * Math.Pow(2, _record.Failures), MaxPause.TotalSeconds)
        );

    private async Task Finish(JobTurn turn, Task<JobState> waking, CancellationToken stopping)
    {
        var state = await waking;
        await turn.WorkBeside();
        if (!stopping.IsCancellationRequested)
        {
            Change(record => Outcome(record, turn, state, clock.Now()));
        }

        _turns.TryRemove(turn, out _);
        turn.End();
    }

    private JobRecord Outcome(JobRecord record, JobTurn turn, JobState state, DateTimeOffset now)
    {
        if (turn.HasFailed)
        {
            return record.Failed(now, turn.FaultId);
        }

        if (state != JobState.Ok)
        {
            return record.WithoutFailure(state);
        }

        if (turn.IsPartial || (now - record.FailedAt)?.Duration() < Job.RetriesWithin)
        {
            return record;
        }

        if (record.State == JobState.Failing)
        {
            Recovered(Job.Id);
        }

        return record.WithoutFailure(JobState.Ok) with
        {
            SucceededAt = now,
        };
    }

    private void Change(Func<JobRecord, JobRecord> change)
    {
        lock (_gate)
        {
            _record = change(_record);
        }
    }

    private void WatchForHang()
    {
        var isStuck = _turns.Any(it => clock.GetElapsedTime(it.Key.StartedAt) > Job.Patience);
        if (isStuck && !_isStuck)
        {
            Stuck(Job.Id, Job.Patience);
        }

        _isStuck = isStuck;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The job {Job} failed to store a change (fault {FaultId})")]
    private partial void NotStored(string job, string faultId);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The job {Job} has been running for over {Patience}")]
    private partial void Stuck(string job, TimeSpan patience);

    [LoggerMessage(Level = LogLevel.Information, Message = "The job {Job} works again")]
    private partial void Recovered(string job);
}
