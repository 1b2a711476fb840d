using Orleans.Runtime.Services;
using Orleans.Services;
using Platform.Core;
using Platform.Storage;

namespace Silo.Cluster;

/// <summary>What one silo asks of another process, whichever grains that holds.</summary>
[Alias("peer")]
internal interface IPeerService : IGrainService
{
    [Alias("reach")]
    Task<Reach> DatabaseReach(SiloAddress asking, Reach own);

    /// <inheritdoc cref="SpareKeys.PutBack"/>
    [Alias("put-back")]
    Task PutKeyBack(string owner, string seal);
}

internal sealed class PeerService(
    GrainId id,
    Orleans.Runtime.Silo silo,
    ILoggerFactory loggers,
    HubDatabase database,
    LeftBehind behind,
    SpareKeys keys
) : GrainService(id, silo, loggers), IPeerService
{
    public Task<Reach> DatabaseReach(SiloAddress asking, Reach own)
    {
        behind.Hear(asking, own, database.Reach);
        return Task.FromResult(database.Reach);
    }

    public Task PutKeyBack(string owner, string seal) => keys.PutBack(owner, seal);
}

internal sealed class PeerClient(IServiceProvider services) : GrainServiceClient<IPeerService>(services)
{
    public IPeerService At(SiloAddress silo) => GetGrainService(silo);
}
