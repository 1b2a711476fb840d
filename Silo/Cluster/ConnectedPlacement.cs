using Grains.Core;
using Orleans.Runtime;
using Orleans.Runtime.Placement;

namespace Silo.Cluster;

/// <summary>Orleans' usual placement, but never on a silo that is cut off from the database.</summary>
[GenerateSerializer, Immutable, Alias("connected-placement")]
internal sealed class ConnectedPlacement : PlacementStrategy;

internal sealed class ConnectedPlacementDirector(
    [FromKeyedServices(typeof(ResourceOptimizedPlacement))] IPlacementDirector usual,
    Peers peers
) : IPlacementDirector
{
    public async Task<SiloAddress> OnAddActivation(
        PlacementStrategy strategy,
        PlacementTarget target,
        IPlacementContext context
    )
    {
        var chosen = await usual.OnAddActivation(strategy, target, context);
        return peers.IsCutOff(chosen)
            ? context.GetCompatibleSilos(target).Where(silo => !peers.IsCutOff(silo)).Shuffle().FirstOrDefault(chosen)
            : chosen;
    }
}

/// <summary>On a silo that is cut off, a grain leaves at its next call. The caller's next try finds it elsewhere.</summary>
internal sealed class CutOffFilter(Peers peers) : IIncomingGrainCallFilter
{
    public Task Invoke(IIncomingGrainCallContext context)
    {
        if (
            !peers.IsOwnCutOff
            || context.Grain is not IGrainBase grain
            || grain.GetType().Assembly != typeof(SpareKeys).Assembly
        )
        {
            return context.Invoke();
        }

        grain.DeactivateOnIdle();
        throw new SiloUnavailableException("This silo cannot reach the database.");
    }
}
