namespace Bench.Faults.Cluster;

/// <summary>One process of a cluster. It comes back at the ports that it had.</summary>
internal sealed class ClusterNode(
    string hub,
    string folder,
    string? database,
    string roles,
    IReadOnlyDictionary<string, string> settings
) : IAsyncDisposable
{
    private readonly int[] _ports = [FreePort.Find(), FreePort.Find(), FreePort.Find()];
    private ServerProcess? _process;

    public string Address { get; init; } = "127.0.0.1";

    /// <summary>The network namespace in which it runs.</summary>
    public string? Space { get; init; }

    /// <summary>A file of settings. It names the database, if that is not given here.</summary>
    public string? Config { get; init; }

    /// <summary>It joins no cluster, and runs on core 0 as the single process of other scenarios does.</summary>
    public bool IsAlone { get; init; }

    public string Url => $"http://{Address}:{_ports[0]}";
    public int SiloPort => _ports[1];
    public int GatewayPort => _ports[2];
    public bool IsSilo => roles.Contains("silo", StringComparison.Ordinal);
    public bool IsWeb => roles.Contains("web", StringComparison.Ordinal);
    public string Roles => roles;
    public ServerProcess Process => _process!;

    /// <summary>The build that it starts next.</summary>
    public string Hub { get; set; } = hub;

    public async Task StartAsync() =>
        _process = await ServerProcess.StartAsync(
            Hub,
            [
                "run",
                .. IsAlone
                    ? Array.Empty<string>()
                    :
                    [
                        "--cluster-join",
                        "--roles",
                        roles,
                        "--cluster-silo-port",
                        $"{SiloPort}",
                        "--cluster-gateway-port",
                        $"{GatewayPort}",
                    ],
                "--port",
                $"{_ports[0]}",
                "--data",
                folder,
                "--log",
                Environment.GetEnvironmentVariable("HUB__Log") ?? "Critical",
                .. Config is null ? Array.Empty<string>() : ["--config", Config],
            ],
            database is null ? settings : new Dictionary<string, string>(settings) { ["HUB__Database"] = database },
            Space,
            anywhere: !IsAlone
        );

    /// <summary>At its next start the others find it at a new address, as they do a new pod.</summary>
    public void MoveClusterPorts() => (_ports[1], _ports[2]) = (FreePort.Find(), FreePort.Find());

    /// <summary>Waits until it takes visitors.</summary>
    public async Task OpensAsync(CancellationToken patience)
    {
        using var http = new HttpClient();
        while (!(await http.GetAsync($"{Url}/health/ready", patience)).IsSuccessStatusCode)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(250), patience);
        }
    }

    public async Task KillAsync()
    {
        _process!.Kill();
        await _process.DisposeAsync();
    }

    public Task FreezeAsync() => _process!.FreezeAsync();

    /// <summary>Goes on, finds that the others have declared it dead, and ends by itself.</summary>
    public async Task ThawAsync(CancellationToken patience)
    {
        await _process!.ThawAsync();
        await EndsAsync(patience);
    }

    public async Task EndsAsync(CancellationToken patience)
    {
        await _process!.EndsAsync(patience);
        await _process.DisposeAsync();
    }

    /// <summary>As a supervisor stops it: with a signal, and it takes its time.</summary>
    public async Task StopAsync()
    {
        await _process!.StopAsync();
        await _process.DisposeAsync();
    }

    public ValueTask DisposeAsync() => _process?.DisposeAsync() ?? ValueTask.CompletedTask;
}
