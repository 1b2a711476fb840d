using Microsoft.Extensions.DependencyInjection;

namespace Platform.Core;

/// <summary>A background job as operators see it.</summary>
/// <param name="EverySeconds">How often it checks for work.</param>
/// <param name="Alarm">Whether it keeps failing, hangs, or has stopped reporting.</param>
/// <param name="SucceededAt">
/// Its last run without a fault, whether or not anything was due. It can be up to a minute behind.
/// </param>
/// <param name="FaultId">The id under which the failure is logged.</param>
/// <param name="Node">For a job that every process runs: the process in which it is doing worst.</param>
public sealed record JobLine(
    string Id,
    string Zh,
    string En,
    int EverySeconds,
    JobState State,
    bool Alarm,
    DateTimeOffset? SucceededAt,
    DateTimeOffset? FailingSince,
    string? FaultId,
    string? Node
);

/// <summary>
/// Reads the stored state of the background jobs of all processes, for the operators' page and the metrics, and raises
/// an alarm for jobs that keep failing, hang or stop reporting.
/// </summary>
public sealed class JobMonitor(JobStore store, IServiceProvider services, TimeProvider clock) : IFeature, IWatch
{
    internal const string Page = "/admin/jobs";
    private static readonly TimeSpan SilentAfter = TimeSpan.FromMinutes(5);

    private readonly long _startedAt = clock.GetTimestamp();

    /// <summary>The result of the last read, for metric gauges, which cannot wait for the database.</summary>
    public IReadOnlyList<JobLine> Latest { get; private set; } = [];

    /// <summary>Returns the state of every job that is not confidential, the worst first.</summary>
    public async Task<IReadOnlyList<JobLine>> Read(CancellationToken cancellation = default)
    {
        var rows = (await store.Read(cancellation)).ToLookup(static it => it.Job);

        // The jobs are resolved here and not injected, because the job that sends alarms depends on this class.
        var jobs = services
            .GetServices<IJob>()
            .Select(static it => it.Info)
            .Where(static it => !it.IsConfidential)
            .Concat(NodeJobs.All.Where(it => rows[it.Id].Any(IsRecent)));
        return Latest = [
            .. jobs.Select(it => ToLine(it, rows[it.Id]))
                .OrderByDescending(static it => it.State)
                .ThenBy(static it => it.Id, StringComparer.Ordinal),
        ];
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        (await Read(cancellation)).Where(static it => it.Alarm).Select(ToTrouble).OfType<Trouble>().Distinct();

    private static Trouble? ToTrouble(JobLine job) =>
        job switch
        {
            { State: JobState.Silent } => new Trouble(
                "jobs",
                "后台任务已超过 5 分钟没有运行记录。请检查 silo 进程是否在运行、数据库能否写入。",
                "Background jobs have not reported for over 5 minutes. Check that a silo is running and that the database takes writes.",
                Page,
                Rings: false
            ),
            { State: JobState.Stuck } => new Trouble(
                $"job/{job.Id}",
                $"后台任务“{job.Zh}”长时间没有结束。请检查数据库和外部服务，必要时重启系统。",
                $"The background job \"{job.En}\" is taking too long. Check the database and outside services, and restart the hub if it stays stuck.",
                Page
            ),
            { FaultId: { } fault } => new Trouble(
                $"job/{job.Id}",
                $"后台任务“{job.Zh}”持续失败，系统会继续重试。请在日志中查找故障编号 {fault}。",
                $"The background job \"{job.En}\" keeps failing, and is being retried. Search the log for fault {fault}.",
                Page
            ),
            _ => null,
        };

    private bool IsRecent(JobRow row) => (clock.Now() - row.ReportedAt).Duration() <= SilentAfter;

    private JobLine ToLine(JobInfo job, IEnumerable<JobRow> rows)
    {
        var row = rows.MaxBy(it => (IsRecent(it), it.Record.IsAlarming, it.State, it.ReportedAt));
        var record = row?.Record;

        // Just after a start, an old report only shows that Hub was off, so the job does not count as silent yet.
        if (row is not null && !IsRecent(row) && clock.GetElapsedTime(_startedAt) > SilentAfter)
        {
            record = row.Record with { State = JobState.Silent };
        }

        return new JobLine(
            job.Id,
            job.Zh,
            job.En,
            (int)job.Every.TotalSeconds,
            record?.State ?? JobState.Waiting,
            record?.IsAlarming == true,
            record?.SucceededAt,
            record?.FailingSince,
            record?.FaultId,
            row is { Node.Length: > 0 } ? row.Node : null
        );
    }
}
