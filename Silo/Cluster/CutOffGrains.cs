using System.Diagnostics.CodeAnalysis;
using Modules;
using Orleans.Metadata;

namespace Silo.Cluster;

/// <summary>Hub's grains leave a silo that is cut off from the database, and none opens there.</summary>
internal sealed class CutOffGrains(Peers peers, GrainClassMap classes)
    : IIncomingGrainCallFilter,
        IConfigureGrainContextProvider,
        IConfigureGrainContext
{
    private const string Cause = "This silo cannot reach the database.";

    /// <summary>A grain leaves at its next call.</summary>
    public Task Invoke(IIncomingGrainCallContext context)
    {
        if (!peers.IsOwnCutOff || context.Grain is not IGrainBase grain || !IsHubs(grain.GetType()))
        {
            return context.Invoke();
        }

        grain.DeactivateOnIdle();
        throw new SiloUnavailableException(Cause);
    }

    public bool TryGetConfigurator(
        GrainType grainType,
        GrainProperties properties,
        [NotNullWhen(true)] out IConfigureGrainContext? configurator
    )
    {
        // A stateless worker has no other place than its caller's silo.
        var isWorker =
            properties.Properties.GetValueOrDefault(WellKnownGrainTypeProperties.PlacementStrategy)
            == "StatelessWorkerPlacement";
        configurator = !isWorker && classes.TryGetGrainClass(grainType, out var type) && IsHubs(type) ? this : null;
        return configurator is not null;
    }

    /// <summary>
    /// Callers cache a grain's address, and Orleans reactivates it wherever a call arrives. If it deactivates before
    /// taking the call, Orleans places it again, forwards the call and updates the caller's cache.
    /// </summary>
    public void Configure(IGrainContext context)
    {
        if (peers.IsOwnCutOff)
        {
            context.ObservableLifecycle.Subscribe<CutOffGrains>(GrainLifecycleStage.First, _ =>
            {
                context.Deactivate(new DeactivationReason(DeactivationReasonCode.ApplicationRequested, Cause), default);
                return Task.CompletedTask;
            });
        }
    }

    private static bool IsHubs(Type grain) => HubModules.Assemblies.Contains(grain.Assembly);
}
