using System.Data.Common;
using Platform.Storage;

namespace Platform.Core;

/// <summary>
/// The single grain that runs the background jobs, so that they run in one silo of the cluster. Every silo calls it
/// every two seconds, and it has <see cref="JobScheduler"/> start the jobs that are due.
/// </summary>
internal sealed class ClockGrain(
    IEnumerable<IJob> sources,
    PartSwitches parts,
    TimeProvider clock,
    IServiceProvider services
) : Grain, IClockGrain, IDisposable
{
    /// <summary>Every silo calls the grain, so a call this soon after the last round is ignored.</summary>
    private static readonly TimeSpan Min = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly JobScheduler _rounds = new(services, sources);

    /// <summary>Which optional parts of Hub are switched on. The jobs of the others are skipped.</summary>
    private PartStates _parts = new(Enum.GetValues<OptionalPart>());
    private long? _last;

    public async Task Wake()
    {
        if (_last is { } last && clock.GetElapsedTime(last) < Min)
        {
            return;
        }

        _last = clock.GetTimestamp();
        await ReadParts();
        await _rounds.Next(GrainFactory, _parts);
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        _rounds.Stop();

    public void Dispose() => _rounds.Dispose();

    private async Task ReadParts()
    {
        try
        {
            _parts = await parts.Read().WaitAsync(Patience);
        }
        catch (Exception fault) when (fault is DatabaseUnavailableException or DbException or TimeoutException)
        {
            // Some jobs raise the alarm about this very outage, so the round goes on with the states that were read
            // last.
        }
    }
}
