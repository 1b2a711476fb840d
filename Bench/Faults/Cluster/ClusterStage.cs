using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Platform.Storage;
using Silo.Hosting;

namespace Bench.Faults.Cluster;

/// <summary>Several processes on one PostgreSQL server of their own, and an open gathering of many members.</summary>
internal sealed class ClusterStage : IStage, IAsyncDisposable
{
    private const string Name = "hub";
    private readonly string _folder = Directory.CreateTempSubdirectory("hub-cluster-").FullName;
    private PostgresServer? _postgres;
    private ClusterNode[] _webs = [];

    public string[] Tokens { get; private set; } = [];
    public string Gathering { get; private set; } = "";
    public StorageOptions Storage { get; private set; } = new();
    public ClusterNode[] Nodes { get; private set; } = [];
    public PostgresServer Postgres => _postgres!;

    /// <param name="roles">Of each process, such as <c>silo,web</c>.</param>
    public static Task<ClusterStage> SetAsync(
        FaultPlan plan,
        int members,
        string[] roles,
        CancellationToken cancellation
    ) => SetAsync(plan.Hub, roles, Stage.Lifted, async stage =>
        {
            stage.Tokens = await Provision.FillAsync(stage.Storage, members);
            await stage.StartAsync();
            stage.Gathering = await Summons.OpenAsync(stage.UrlOf(0), stage.Tokens[0], cancellation, Provision.Node);
        });

    /// <summary>An empty database and processes that wait for <see cref="StartAsync"/>.</summary>
    public static Task<ClusterStage> SetAsync(
        string hub,
        string[] roles,
        IReadOnlyDictionary<string, string> settings
    ) => SetAsync(hub, roles, settings, static _ => Task.CompletedTask);

    /// <summary>
    /// As on any database that has run for a day. The planner would otherwise guess, and learn better in the middle of
    /// a measurement.
    /// </summary>
    public async Task AnalyseAsync(CancellationToken cancellation)
    {
        await using var database = await HubDatabase.OpenAsync(Storage, cancellation);
        await database.Execute($"analyze member, node, session, credential, office, membership", cancellation);
    }

    public async Task StartAsync()
    {
        foreach (var node in Nodes)
        {
            await node.StartAsync();
        }
    }

    private static async Task<ClusterStage> SetAsync(
        string hub,
        string[] roles,
        IReadOnlyDictionary<string, string> settings,
        Func<ClusterStage, Task> dress
    )
    {
        var stage = new ClusterStage();
        try
        {
            stage._postgres = await PostgresServer.StartAsync();
            var database = await stage._postgres.CreateDatabaseAsync();
            stage.Storage = new StorageOptions { Data = stage._folder, Postgres = database };
            stage.Nodes = [.. roles.Select(role => new ClusterNode(hub, stage._folder, database, role, settings))];
            stage._webs = [.. stage.Nodes.Where(static n => n.IsWeb)];
            await dress(stage);
            return stage;
        }
        catch
        {
            await stage.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public string UrlOf(int member) => _webs[member % _webs.Length].Url;

    /// <summary>What a load balancer does: whoever connects to a node from now on gets another one.</summary>
    public void Divert(ClusterNode from, Crowd crowd)
    {
        var others = _webs.Where(w => w != from).ToArray();
        var turn = 0;
        foreach (var member in crowd.Members.Where(m => m.Url == from.Url))
        {
            member.Move(others[turn++ % others.Length].Url);
        }
    }

    /// <summary>The process in which the gathering lives now, as the cluster itself says it.</summary>
    public Task<ClusterNode> HostAsync(CancellationToken cancellation) =>
        HostAsync(grains => grains.GetGrain<IGatheringGrain>(Gathering), cancellation);

    /// <summary>The process in which another grain lives now.</summary>
    public Task<ClusterNode> HostAsync(Func<IGrainFactory, IAddressable> grain, CancellationToken cancellation) =>
        HostAsync(Storage, Nodes, grain, cancellation);

    /// <summary>The same in any cluster.</summary>
    public static async Task<ClusterNode> HostAsync(
        StorageOptions storage,
        IReadOnlyList<ClusterNode> nodes,
        Func<IGrainFactory, IAddressable> grain,
        CancellationToken cancellation
    )
    {
        await using var database = await HubDatabase.OpenAsync(storage, cancellation);
        var seal = await ClusterSeal.OpenAsync(database, cancellation);
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.UseOrleansClient(client =>
            client
                .UseStaticClustering([
                    .. nodes
                        .Where(static n => n.IsSilo)
                        .Select(static n => new IPEndPoint(IPAddress.Parse(n.Address), n.GatewayPort)),
                ])
                .UseTls(seal.Apply)
                .Configure<ClusterOptions>(static options => (options.ClusterId, options.ServiceId) = (Name, Name))
        );
        using var host = builder.Build();
        await host.StartAsync(cancellation);
        var grains = host.Services.GetRequiredService<IGrainFactory>();
        var address = await grains.GetGrain<IManagementGrain>(0).GetActivationAddress(grain(grains), cancellation)
            ?? throw new InvalidOperationException("The grain lives nowhere.");
        await host.StopAsync(cancellation);
        return nodes.Single(n => n.IsSilo && n.SiloPort == address.Endpoint.Port);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in Nodes)
        {
            await node.DisposeAsync();
        }

        if (_postgres is not null)
        {
            await _postgres.DisposeAsync();
        }

        Directory.Delete(_folder, recursive: true);
    }
}
