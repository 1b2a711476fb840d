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
