using Orleans.Configuration;

namespace Silo.Cluster;

/// <summary>
/// How silos find out that one of them has failed. One that sends nothing at all for 4.5 s is declared dead. Any message
/// counts as a sign of life, so a silo that is too busy to answer probes in time stays.
/// </summary>
internal static class FailureDetection
{
    /// <summary>How often a silo probes the others, writes its heartbeat and reads the table.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(1);

    /// <summary>After so long without a heartbeat a silo's vote is no longer needed.</summary>
    public static readonly TimeSpan Stale = Period * HeartbeatsMissed;

    /// <summary>For a silo that has been slow lately, and from one that is slow itself.</summary>
    private static readonly TimeSpan LongestProbe = Period * 1.5;

    private const int ProbesMissed = 3;
    private const int HeartbeatsMissed = 4;

    /// <summary>Orleans makes do with one where there are only two silos.</summary>
    private const int VotesForDeath = 2;

    public static void Add(ISiloBuilder silo)
    {
        silo.Configure<ClusterMembershipOptions>(static options =>
        {
            (options.ProbeTimeout, options.MinProbeTimeout, options.MaxProbeTimeout) = (Period, Period, LongestProbe);
            (options.NumMissedProbesLimit, options.NumVotesForDeathDeclaration) = (ProbesMissed, VotesForDeath);
            (options.IAmAliveTablePublishTimeout, options.NumMissedTableIAmAliveLimit) = (Period, HeartbeatsMissed);
            options.TableRefreshTimeout = Period;
        });
        silo.Services.AddSingleton<IFatalErrorHandler, ExitAtOnce>();
        silo.Services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>, CrashedSilos>();
        silo.Services.AddSingleton<Peers>();
        silo.Services.AddSingleton<LeftBehind>();
        silo.Services.AddHostedService(static services => services.GetRequiredService<Peers>());
        silo.AddGrainService<PeerService>();
        silo.AddIncomingGrainCallFilter<CutOffGrains>();
        silo.Services.AddSingleton<IConfigureGrainContextProvider, CutOffGrains>();
        silo.AddPlacementDirector<ConnectedPlacement, ConnectedPlacementDirector>();
        silo.Services.AddSingleton<PlacementStrategy, ConnectedPlacement>();
    }
}
