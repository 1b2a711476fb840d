using System.Data.Common;
using Platform.Storage;

namespace Platform.Core;

/// <summary>Runs the background jobs, in one silo for the whole hub.</summary>
internal sealed class ClockGrain(
    IEnumerable<IJob> sources,
    PartSwitches parts,
    TimeProvider clock,
    IServiceProvider services
) : Grain, IClockGrain, IDisposable
{
    /// <summary>Every silo wakes it; the work is done at most this often.</summary>
    private static readonly TimeSpan Min = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly JobScheduler _rounds = new(services, sources);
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
            // Some sources raise the alarm about this very fault, so the round goes on with what was read last.
        }
    }
}
