using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Platform.Core;

/// <summary>
/// Starts the background jobs that are due, in rounds, and stores their state for operators. <see cref="ClockGrain"/>
/// has one for the cluster's jobs, and each process has one for its <see cref="NodeJobs"/>. No job waits for another to
/// finish, or for the state to be stored.
/// </summary>
public sealed class JobScheduler : IDisposable
{
    /// <summary>
    /// How long a job runs before the next one is started. Most finish within it, so a round uses few database
    /// connections at once.
    /// </summary>
    private static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan ReportEvery = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan StopWithin = TimeSpan.FromSeconds(3);

    private readonly CancellationTokenSource _stopping = new();
    private readonly JobRunner[] _runners;
    private readonly JobStore _store;
    private readonly TimeProvider _clock;
    private readonly ILogger _log;
    private readonly string _node;
    private Task _reporting = Task.CompletedTask;
    private (JobState State, bool IsAlarming, long Failures)[] _reported = [];
    private DateTimeOffset _reportedAt;
    private bool _hasResumed;

    /// <param name="node">Names this process, for jobs that each process runs for itself.</param>
    public JobScheduler(IServiceProvider services, IEnumerable<IJob> jobs, string node = "")
    {
        var logs = services.GetRequiredService<ILoggerFactory>();
        var hold = services.GetRequiredService<RestoreHold>();
        _store = services.GetRequiredService<JobStore>();
        _clock = services.GetRequiredService<TimeProvider>();
        _log = logs.CreateLogger<JobScheduler>();
        _node = node;
        _runners =
        [
            .. jobs.OrderBy(static it => it.Info.Priority)
                .Select(it => new JobRunner(it, hold, _clock, LogOf(it.Info))),
        ];

        // Repeated faults are counted per logger. Each job has its own, so that its fault does not hide the same fault
        // in another job. A confidential job leaves no trace, because that could reveal that a confidential report
        // exists.
        ILogger LogOf(JobInfo job) =>
            job.IsConfidential ? NullLogger.Instance : logs.CreateLogger($"Grains.Jobs.{job.Id}");
    }

    /// <summary>
    /// Runs one round. The task completes when every job that is due has been started. <paramref name="parts"/> says
    /// which optional features are switched on.
    /// </summary>
    public async Task Next(IGrainFactory grains, PartStates parts)
    {
        var stopping = _stopping.Token;
        foreach (var runner in _runners)
        {
            if (runner.StartIfDue(grains, parts, stopping) is { IsCompleted: false } turn)
            {
                await Task.WhenAny(turn, Task.Delay(HeadStart, stopping));
            }
        }

        if (_reporting.IsCompleted)
        {
            _reporting = Task.Run(() => StoreStates(stopping), CancellationToken.None);
        }
    }

    /// <summary>Cancels the running jobs, and gives them a moment to clean up.</summary>
    public async Task Stop()
    {
        await _stopping.CancelAsync();
        await Task.WhenAny(Task.WhenAll(Idle(), _reporting), Task.Delay(StopWithin));
    }

    public void Dispose() => _stopping.Dispose();

    internal Task Idle() => Task.WhenAll(_runners.Select(static it => it.Idle));

    /// <summary>Stores the jobs' state now, as the next round would.</summary>
    internal async Task Flush()
    {
        await _reporting;
        await StoreStates(_stopping.Token);
    }

    private async Task StoreStates(CancellationToken stopping)
    {
        try
        {
            if (!_hasResumed)
            {
                await LoadStoredStates(stopping);
            }

            var now = _clock.Now();
            JobRecord[] records =
            [
                .. _runners.Where(static it => !it.Job.IsConfidential).Select(static it => it.Record),
            ];
            // These values only detect a change, which is stored at once. Until the alarm is raised they include the
            // failure count, because a restart would otherwise lose it.
            var states = Array.ConvertAll(records, static it =>
                (it.State, it.IsAlarming, it.IsAlarming ? 0L : it.Failures)
            );
            if ((now - _reportedAt).Duration() >= ReportEvery || !states.SequenceEqual(_reported))
            {
                await _store.Write(_node, records, now, stopping);
                (_reported, _reportedAt) = (states, now);
            }
        }
        catch (Exception fault)
        {
            if (!stopping.IsCancellationRequested)
            {
                _log.Fault(fault, "Recording the state of background jobs", LogLevel.Warning);
            }
        }
    }

    /// <summary>Loads the previously stored state, so that a series of failures survives a restart.</summary>
    private async Task LoadStoredStates(CancellationToken stopping)
    {
        await _store.ForgetGoneNodes(_clock.Now(), stopping);
        foreach (var row in (await _store.Read(stopping)).Where(it => it.Node == _node))
        {
            Array.Find(_runners, it => it.Job.Id == row.Job)?.Resume(row.Record);
        }

        _hasResumed = true;
    }
}
