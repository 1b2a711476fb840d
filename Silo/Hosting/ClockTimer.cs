using Platform.Core;
using Platform.Storage;

namespace Silo.Hosting;

/// <summary>
/// Wakes the clock grain, or a job of this process, every <see cref="Period"/>. One turn at a time: a slow one makes the next late, never double.
/// A failed one is logged once until one succeeds again, and made good by the next.
/// </summary>
internal sealed class ClockTimer(Func<Task> wake, TimeProvider time, ILogger<ClockTimer> logger) : BackgroundService
{
    public static readonly TimeSpan Period = JobInfo.Round;

    public ClockTimer(IGrainFactory grains, TimeProvider time, ILogger<ClockTimer> logger)
        : this(() => grains.GetGrain<IClockGrain>(IClockGrain.Key).Tick(), time, logger) { }

    /// <summary>Nothing is woken for so long after the start.</summary>
    public TimeSpan Grace { get; init; }

    /// <summary>The jobs that stop with this timer.</summary>
    public JobScheduler? Rounds { get; init; }

    /// <summary>While set, nothing is woken. Tests run the jobs themselves.</summary>
    public bool IsHeld { get; set; }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Period, time);
        var failing = false;
        try
        {
            await Task.Delay(Grace, time, stoppingToken);
            while (await timer.WaitForNextTickAsync(stoppingToken))
            {
                try
                {
                    await (IsHeld ? Task.CompletedTask : wake()).WaitAsync(stoppingToken);
                    failing = false;
                }
                catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
                {
                    if (!failing)
                    {
                        logger.Fault(fault, "Starting scheduled work", LogLevel.Warning);
                    }
                    failing = true;
                }
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The host stops.
        }
        finally
        {
            await (Rounds?.Stop() ?? Task.CompletedTask);
        }
    }
}
