using Grains.Admin;
using Storage;

namespace Silo.Hosting;

/// <summary>Asks every minute whether the daily backup is due.</summary>
internal sealed class BackupClock(DailyBackups backups, TimeProvider time, ILogger<BackupClock> logger)
    : BackgroundService
{
    public static readonly TimeSpan Period = TimeSpan.FromMinutes(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Period, time);
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await timer.WaitForNextTickAsync(stoppingToken);
                await backups.RunIfDue(stoppingToken);
            }
            catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
            {
                logger.Fault(fault, "Starting the daily backup", LogLevel.Warning);
            }
            catch (Exception) when (stoppingToken.IsCancellationRequested)
            {
                // The host stops. The backup has removed its partial file, and is made up after the start.
            }
        }
    }
}
