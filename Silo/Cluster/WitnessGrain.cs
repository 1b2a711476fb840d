using Orleans.Concurrency;

namespace Silo.Cluster;

/// <summary>Answers in the caller's own silo, or for a web node in the silo that its key leads through.</summary>
[Alias("witness")]
internal interface IWitnessGrain : IGrainWithIntegerKey
{
    /// <inheritdoc cref="Peers.IsAnySteady"/>
    [Alias("is-any-steady")]
    Task<bool> IsAnySteady();
}

[StatelessWorker(1), GrainType("witness")]
internal sealed class WitnessGrain(Peers peers) : Grain, IWitnessGrain
{
    public Task<bool> IsAnySteady() => Task.FromResult(peers.IsAnySteady);
}
