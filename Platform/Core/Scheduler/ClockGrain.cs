using System.Data.Common;

namespace Platform.Core;

/// <summary>
/// The single grain that runs the background jobs, so that they run in one silo of the cluster. Every silo calls it
/// every two seconds, and it has <see cref="JobScheduler"/> start the jobs that are due.
/// </summary>
internal sealed class ClockGrain(
    IEnumerable<IJob> jobs,
    PartSwitches parts,
    TimeProvider clock,
    IServiceProvider services
) : Grain, IClockGrain, IDisposable
{
    /// <summary>Every silo calls the grain, so a call this soon after the last round is ignored.</summary>
    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(5);

    private readonly JobScheduler _scheduler = new(services, jobs);

    /// <summary>Which optional parts of Hub are switched on. The jobs of the others are skipped.</summary>
    private PartStates _parts = new(Enum.GetValues<OptionalPart>());
    private long? _lastRoundAt;

    public async Task Tick()
    {
        if (_lastRoundAt is { } last && clock.GetElapsedTime(last) < MinInterval)
        {
            return;
        }

        _lastRoundAt = clock.GetTimestamp();
        await ReadParts();
        await _scheduler.Next(GrainFactory, _parts);
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        _scheduler.Stop();

    public void Dispose() => _scheduler.Dispose();

    private async Task ReadParts()
    {
        try
        {
            _parts = await parts.Read().WaitAsync(ReadTimeout);
        }
        catch (Exception fault) when (fault is DatabaseUnavailableException or DbException or TimeoutException)
        {
            // Some jobs raise the alarm about this very outage, so the round goes on with the states that were read
            // last.
        }
    }
}
