using System.Data.Common;
using Platform.Core;
using Platform.Storage;
using Silo.Commands;
using Silo.Hosting;

namespace Silo.Check;

/// <summary>The background jobs that failed or hung when the hub last reported on them.</summary>
internal static class JobCheck
{
    private static readonly Bilingual Subject = new("后台任务", "jobs");

    /// <summary>A process whose last report is so much older than the newest has left.</summary>
    private static readonly TimeSpan GoneAfter = TimeSpan.FromMinutes(5);

    /// <returns>Nothing where no job has run yet, or the database cannot be asked, which has a finding of its own.</returns>
    public static async Task<IReadOnlyList<Finding>> RunAsync(RunSettings settings, CancellationToken cancellation)
    {
        var reports = await ReadAsync(DataOptions.Storage(settings.Data, settings.Database), cancellation);
        if (reports.Count == 0)
        {
            return [];
        }

        var newest = reports.Max(static it => it.ReportedAt);
        var failing = reports
            .Where(it => it.State is JobState.Failing or JobState.Stuck && newest - it.ReportedAt <= GoneAfter)
            .Select(FindingOf)
            .ToList();
        return failing.Count > 0
            ? failing
            : [Finding.Ok(Subject, new($"截至 {newest:u} 没有任务失败", $"none was failing at {newest:u}"))];
    }

    private static async Task<IReadOnlyList<Report>> ReadAsync(StorageOptions storage, CancellationToken cancellation)
    {
        try
        {
            await using var database = HubDatabase.MayExist(storage) ? HubDatabase.Connect(storage) : null;
            return database is null || !await database.HasTableAsync("job_state", cancellation)
                ? []
                : await database.Query<Report>(
                    $"select job, node, state, reported_at, failing_since, fault_id from job_state order by job, node",
                    cancellation
                );
        }
        catch (Exception fault) when (fault is DbException or TimeoutException or DatabaseUnavailableException)
        {
            return [];
        }
    }

    // A warning, so that a script which checks before a start still starts the hub that has to try again.
    private static Finding FindingOf(Report report)
    {
        var job = report.Node.Length == 0 ? report.Job : $"{report.Job} ({report.Node})";
        if (report.State == JobState.Stuck)
        {
            return Finding.Warn(
                Subject,
                new($"{job} 长时间没有结束", $"{job} is taking too long"),
                new(
                    "请检查数据库和外部服务，必要时重启系统",
                    "check the database and outside services, and restart the hub if it stays stuck"
                )
            );
        }

        var since = report.FailingSince ?? report.ReportedAt;
        return Finding.Warn(
            Subject,
            new($"{job} 从 {since:u} 起一直失败", $"{job} has been failing since {since:u}"),
            report.FaultId is { } fault
                ? new($"请在日志中查找故障编号 {fault}", $"search the log for fault {fault}")
                : new("原因见 /admin 的概况", "the overview at /admin names the cause")
        );
    }

    private sealed record Report(
        string Job,
        string Node,
        JobState State,
        DateTimeOffset ReportedAt,
        DateTimeOffset? FailingSince,
        string? FaultId
    );
}
