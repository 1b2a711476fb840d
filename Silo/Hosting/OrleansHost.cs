using System.Data.Common;
using System.Net;
using Microsoft.AspNetCore.Connections;
using Modules.Admin;
using Orleans.Configuration;
using Orleans.Dashboard;
using Orleans.Serialization.Configuration;
using Orleans.Storage;
using Platform.Core;
using Platform.Storage;
using Silo.Cluster;
using Silo.Commands;

namespace Silo.Hosting;

/// <summary>
/// Runs the grains: a silo with or without the web node beside it, or the web node alone as a client. A hub of one process
/// opens no port for it, so that nobody else can call a grain. With <see cref="ClusterSettings.Join"/>, silos and clients
/// meet in PostgreSQL and let in nobody without the cluster's certificate.
/// </summary>
internal static class OrleansHost
{
    private const string Postgres = "Npgsql";

    /// <summary>
    /// A call into a silo that died waits this long; every command may be sent again, so a short wait costs nothing.
    /// </summary>
    private static readonly TimeSpan Response = TimeSpan.FromSeconds(8);

    /// <summary>
    /// Places of grains that a silo remembers. The dashboard walks through all of this room each second, taken or not,
    /// and Orleans would make it for a million.
    /// </summary>
    private const int GrainsRemembered = 100_000;

    /// <summary>A web node's second try must not meet a silo that the others have given up.</summary>
    private static readonly TimeSpan GatewayRefresh = TimeSpan.FromSeconds(1);

    /// <exception cref="CommandException">The settings cannot work together.</exception>
    public static void Check(RunSettings settings)
    {
        if (settings.IsInCluster && string.IsNullOrWhiteSpace(settings.Database))
        {
            throw new CommandException(
                ExitCode.BadOption,
                "several processes share a PostgreSQL database: give --database"
            );
        }

        if (settings.Roles == Roles.Silo && !settings.Cluster.Join)
        {
            throw new CommandException(ExitCode.BadOption, "a silo alone serves others: give --cluster-join");
        }
    }

    public static async Task AddAsync(
        WebApplicationBuilder builder,
        RunSettings settings,
        HubDatabase database,
        CancellationToken cancellation
    )
    {
        if (settings.IsInCluster)
        {
            // The machine's own clock, because Orleans stamps its heartbeats with that.
            NodeJob.Add(builder.Services, NodeJobs.Clock, static (services, stopping) =>
                services
                    .GetRequiredService<ClockWatch>()
                    .Compare(services.GetRequiredService<NodeName>().Text, TimeProvider.System, stopping)
            );
        }

        // By a clock that is not the machine's, a silo can declare itself dead and end the process.
        builder.Services.AddKeyedSingleton(Orleans.Runtime.TimeProviderNames.Membership, TimeProvider.System);
        // Once its clock has been set back, Orleans' collector of idle grains lets no grain become active.
        builder.Services.AddSingleton<SteadyClock>();
        foreach (var area in new[] { TimeProviderNames.ActivationManagement, TimeProviderNames.Grains })
        {
            builder.Services.AddKeyedSingleton<TimeProvider>(area, static (services, _) =>
                services.GetRequiredService<SteadyClock>()
            );
        }

        var cluster = settings.Cluster;
        if (settings.Roles == Roles.Web)
        {
            var seal = await ClusterSeal.OpenAsync(database, cancellation);
            builder.UseOrleansClient(client =>
            {
                client.Configure<ClusterOptions>(options => NameIt(options, cluster));
                client.Configure<ClientMessagingOptions>(static options => options.ResponseTimeout = Response);
                client.Configure<GatewayOptions>(static options => options.GatewayListRefreshPeriod = GatewayRefresh);
                client.Services.Configure<TypeManifestOptions>(AllowOwnTypesOnly);
                client.UseAdoNetClustering(options =>
                    (options.Invariant, options.DataSource) = (Postgres, database.MembershipSource)
                );
                client.UseConnectionRetryFilter<GatewayRetry>();
                client.UseTls(seal.Apply);
                client.AddDashboard();
                if (OtlpExport.IsAsked(builder))
                {
                    client.AddActivityPropagation();
                }
            });
            return;
        }

        var members = cluster.Join ? await ClusterSeal.OpenAsync(database, cancellation) : null;
        builder.UseOrleans(silo =>
        {
            silo.Configure<ClusterOptions>(options => NameIt(options, cluster));
            silo.Configure<SiloMessagingOptions>(static options => options.ResponseTimeout = Response);
            silo.Services.Configure<TypeManifestOptions>(AllowOwnTypesOnly);
            silo.Configure<GrainDirectoryOptions>(static options => options.CacheSize = GrainsRemembered);
            if (OtlpExport.IsAsked(builder))
            {
                silo.AddActivityPropagation();
            }

            OrleansDashboard.Add(silo, alone: !cluster.Join);
            silo.Services.AddSingleton<IGrainStorage, JournalGrainStorage>();
            if (members is not null)
            {
                Join(silo, cluster, database.MembershipSource);
                silo.UseTls(members.Apply);
            }
            else
            {
                Alone(silo, cluster);
            }
        });
    }

    // The port is a part of the silo's name; nothing listens at it.
    private static void Alone(ISiloBuilder silo, ClusterSettings cluster)
    {
        silo.UseLocalhostClustering(ClusterSettings.UsualSiloPort, gatewayPort: 0, null, cluster.Service, cluster.Id);
        foreach (
            var listener in silo
                .Services.Where(static s => s.IsKeyedService && s.ServiceType == typeof(IConnectionListenerFactory))
                .ToList()
        )
        {
            silo.Services.AddKeyedSingleton<IConnectionListenerFactory>(listener.ServiceKey, new NoListener());
        }
    }

    private static void Join(ISiloBuilder silo, ClusterSettings cluster, DbDataSource? source)
    {
        silo.UseAdoNetClustering(options => (options.Invariant, options.DataSource) = (Postgres, source));
        silo.ConfigureEndpoints(
            cluster.Advertise,
            cluster.SiloPort,
            cluster.GatewayPort,
            listenOnAnyHostAddress: !IPAddress.IsLoopback(cluster.Advertise)
        );
        FailureDetection.Add(silo);
    }

    private static void NameIt(ClusterOptions options, ClusterSettings cluster) =>
        (options.ClusterId, options.ServiceId) = (cluster.Id, cluster.Service);

    // Only types that carry [GenerateSerializer] of ours cross the wire; names of any other type are refused.
    private static void AllowOwnTypesOnly(TypeManifestOptions options) => options.AllowAllTypes = false;

    /// <summary>Listens to nobody.</summary>
    private sealed class NoListener : IConnectionListenerFactory, IConnectionListener
    {
        private readonly TaskCompletionSource<ConnectionContext?> _ended = new();

        public EndPoint EndPoint { get; private set; } = new IPEndPoint(IPAddress.None, 0);

        public ValueTask<IConnectionListener> BindAsync(
            EndPoint endpoint,
            CancellationToken cancellationToken = default
        ) => new(new NoListener { EndPoint = endpoint });

        public ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default) =>
            new(_ended.Task);

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default) => DisposeAsync();

        public ValueTask DisposeAsync()
        {
            _ended.TrySetResult(null);
            return default;
        }
    }
}
