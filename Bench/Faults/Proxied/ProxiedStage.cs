using System.Net.Http.Json;
using System.Net.Sockets;
using Bench.Faults.Cluster;
using Grains.Gatherings;
using Npgsql;
using Platform.Storage;

namespace Bench.Faults.Proxied;

/// <summary>
/// The set-up of the samples: nginx with TLS, several nodes, and PostgreSQL with a synchronous standby. A branch meeting is
/// open, and may vote on phones.
/// </summary>
internal sealed class ProxiedStage : IStage, IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("hub-proxied-").FullName;
    private readonly SampleProxy _proxy = new();
    private readonly HttpClient _http = new(LoopbackTls.Handler());
    private readonly List<PostgresServer> _servers = [];
    private readonly Dictionary<ClusterNode, FaultProxy[]> _links = [];

    public string[] Tokens { get; private set; } = [];
    public string Gathering => "g-BenchBehindTheProxy001";
    public StorageOptions Storage { get; private set; } = new();
    public List<ClusterNode> Nodes { get; } = [];
    public Mesh? Mesh { get; private set; }
    public PostgresServer Primary => _servers[0];

    public string UrlOf(int member) => _proxy.Url;

    /// <param name="isMeshed">Nodes can be cut off from each other. Otherwise they can be cut off from the database.</param>
    public async Task SetAsync(string hub, string[] roles, int members, bool isMeshed)
    {
        _servers.Add(await PostgresServer.StartAsync());
        var database = await Primary.CreateDatabaseAsync();
        Tokens = await Provision.FillAsync(new StorageOptions { Data = _folder, Postgres = database }, members);
        _servers.Add(await Primary.StartStandbyAsync());
        Storage = new() { Data = _folder, Postgres = At(database, _servers.Select(static server => server.Folder)) };
        Mesh = isMeshed ? new Mesh(roles.Length) : null;
        await (Mesh?.BuildAsync() ?? Task.CompletedTask);
        foreach (var role in roles)
        {
            Nodes.Add(await NodeAsync(hub, role));
        }

        await StartAsync();
        await _proxy.StartAsync([.. Nodes.Where(static node => node.IsWeb).Select(static node => node.Url)]);
        var until = DateOnly.FromDateTime(TestDate.Now.UtcDateTime.AddDays(2));
        await PostAsync($"nodes/{Provision.Node}/phone-votes", new AllowPhones("bench", "压测", until));
        await PostAsync(
            "gatherings",
            new
            {
                id = Gathering,
                node = Provision.Node,
                type = "branchMeeting",
                topic = "压测",
                minutes = 240,
            }
        );
    }

    public Task StartAsync() => Task.WhenAll(Nodes.Select(static node => node.StartAsync()));

    /// <summary>The silo in which the meeting lives now.</summary>
    public Task<ClusterNode> HostAsync(CancellationToken cancellation) =>
        ClusterStage.HostAsync(Storage, Nodes, grains => grains.GetGrain<IGatheringGrain>(Gathering), cancellation);

    /// <summary>What happens to the bytes between a node and both servers.</summary>
    public void SetLink(ClusterNode node, Wire wire) => Array.ForEach(_links[node], link => link.Wire = wire);

    public async Task PromoteAsync()
    {
        _servers.Reverse();
        await Primary.PromoteAsync();
    }

    /// <summary>Makes the server that has failed the standby of its successor.</summary>
    public Task RenewStandbyAsync() => _servers[1].FollowAsync(Primary);

    /// <summary>As the secretary.</summary>
    public async Task PostAsync(string path, object body)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{_proxy.Url}/api/{path}")
        {
            Content = JsonContent.Create(body),
            Headers =
            {
                { "Cookie", $"hub-session={Tokens[0]}" },
                { "X-Hub-Client", "1" },
                { "Origin", _proxy.Url },
            },
        };
        using var answer = await _http.SendAsync(request);
        if (!answer.IsSuccessStatusCode)
        {
            throw new InvalidOperationException($"{path}: {await answer.Content.ReadAsStringAsync()}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        IAsyncDisposable?[] parts = [_proxy, .. Nodes, .. _links.Values.SelectMany(static it => it), .. _servers, Mesh];
        foreach (var part in parts)
        {
            await (part?.DisposeAsync() ?? ValueTask.CompletedTask);
        }

        Directory.Delete(_folder, recursive: true);
    }

    private static string At(string database, IEnumerable<string> hosts) =>
        $"{new NpgsqlConnectionStringBuilder(database) { Host = string.Join(',', hosts) }}";

    private async Task<ClusterNode> NodeAsync(string hub, string roles)
    {
        var nth = Nodes.Count;
        FaultProxy[] links = Mesh is null
            ?
            [
                .. _servers.Select(static it => new FaultProxy(new UnixDomainSocketEndPoint(it.Socket))
                {
                    HidesEnds = true,
                }),
            ]
            : [];
        var (secret, settings) = ($"{_folder}/database-{nth}", $"{_folder}/hub-{nth}.json");
        var address = Mesh is null ? "127.0.0.1" : Mesh.Address(nth);
        await File.WriteAllTextAsync(
            secret,
            Mesh is null
                ? At(Storage.Postgres!, links.Select(static it => new Uri(it.Url).Authority))
                : Storage.Postgres
        );
        await File.WriteAllTextAsync(
            settings,
            SampleProxy.Sample(
                "hub-cluster.json",
                ("https://hub.example.cn", _proxy.Url),
                ("10.0.0.11", address),
                ("10.0.0.10", Mesh is null ? "127.0.0.1" : Mesh.Outside),
                ("/etc/hub/database", secret)
            )
        );
        var node = new ClusterNode(hub, _folder, database: null, roles, Stage.Lifted)
        {
            Address = address,
            Space = Mesh is null ? null : Mesh.Space(nth),
            Config = settings,
        };
        _links[node] = links;
        return node;
    }
}
