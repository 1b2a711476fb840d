using System.Data.Common;
using System.Diagnostics.Metrics;
using Microsoft.Extensions.Hosting;

namespace Modules.Admin;

/// <summary>
/// Meter <c>hub.backups</c>. Every node tells the age of the last backup, whoever made it, and counts its own failures.
/// </summary>
public sealed class BackupMeter(
    IMeterFactory meters,
    BackupQueries backups,
    DailyBackups daily,
    MediaDamage damage,
    TimeProvider clock
) : BackgroundService
{
    private static readonly TimeSpan Period = TimeSpan.FromMinutes(1);

    /// <summary>Unix milliseconds; 0 where there is none.</summary>
    private long _last;
    private int _damaged;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        var meter = meters.Create("hub.backups");
        meter.CreateObservableGauge("hub.backup.age", Age, "s", "Time since the last good backup");
        meter.CreateObservableCounter(
            "hub.backup.failures",
            () => daily.Failures,
            description: "Daily backups that failed on this node"
        );
        meter.CreateObservableGauge(
            "hub.media.damaged",
            () => Volatile.Read(ref _damaged),
            description: "Uploads that are missing or damaged"
        );
        await Refresh(cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    internal async Task Refresh(CancellationToken cancellation)
    {
        try
        {
            Volatile.Write(ref _last, (await backups.Last(cancellation))?.ToUnixTimeMilliseconds() ?? 0);
            Volatile.Write(ref _damaged, (await damage.Uploads(cancellation)).Count(static it => !it.IsGivenUp));
        }
        catch (Exception fault) when (fault is DbException or TimeoutException)
        {
            // The last backup that is known goes on ageing.
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Period, clock);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
            {
                await Refresh(stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The host stops.
        }
    }

    private IEnumerable<Measurement<long>> Age() =>
        Volatile.Read(ref _last) is > 0 and var last
            ? [new Measurement<long>(Math.Max(0, clock.GetUtcNow().ToUnixTimeMilliseconds() - last) / 1000)]
            : [];
}
