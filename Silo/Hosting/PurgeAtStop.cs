using Platform.Core;
using Platform.Storage;

namespace Silo.Hosting;

/// <summary>Leaves nothing erased in the data folder of a hub that is stopped, which is when people copy it.</summary>
internal sealed class PurgeAtStop(ErasedData erased, ILogger<PurgeAtStop> log) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        try
        {
            await erased.Purge(CancellationToken.None);
        }
        catch (Exception fault) when (fault is System.Data.Common.DbException or IOException)
        {
            log.Fault(fault, "Removing erased data at the stop");
        }
    }
}
