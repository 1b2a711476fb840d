using System.Data.Common;
using Microsoft.Extensions.Logging;
using Storage;

namespace Grains.Core;

/// <summary>Finds work that is due, and starts it. It stores nothing: a round repeats what failed.</summary>
internal sealed class ClockGrain(
    IEnumerable<IDueSource> sources,
    PartSwitches parts,
    TimeProvider clock,
    ILogger<ClockGrain> log
) : Grain, IClockGrain
{
    /// <summary>Every silo wakes it; the work is done at most this often.</summary>
    private static readonly TimeSpan Least = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly DueRounds _rounds = new(sources.OrderBy(static source => source.Priority), log);
    private PartStates _parts = new(Enum.GetValues<OptionalPart>());
    private long? _last;

    public async Task Wake()
    {
        if (_last is { } last && clock.GetElapsedTime(last) < Least)
        {
            return;
        }

        _last = clock.GetTimestamp();
        await ReadParts();
        await _rounds.Next(GrainFactory, clock.Now(), _parts);
    }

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
