using System.Diagnostics;
using System.Text;
using Amazon.Runtime;
using Amazon.S3;
using Platform.Core;

namespace Testing;

/// <summary>SeaweedFS on loopback, as a real S3 server that checks signatures. It starts with the first bucket.</summary>
public sealed class SeaweedServer : IDisposable
{
    private const string KeyId = "hub-tests",
        Secret = "a-secret-of-the-tests";

    private static readonly string[] Servers = ["master", "volume", "filer", "s3"];

    private readonly string _folder = Directory.CreateTempSubdirectory("hub-seaweed-").FullName;
    private readonly Lazy<Task<Uri>> _endpoint;
    private readonly List<string> _sockets = [];
    private Process? _process;

    public SeaweedServer() => _endpoint = new(StartAsync);

    /// <summary>The settings of a new, empty folder in its bucket.</summary>
    public async Task<BucketOptions> FolderAsync() =>
        new()
        {
            Endpoint = await _endpoint.Value.WaitAsync(Timing.Hang),
            Bucket = "hub",
            Prefix = $"tests/{Guid.NewGuid():N}",
            KeyId = KeyId,
            Secret = Secret,
            PathStyle = true,
        };

    public void Dispose()
    {
        if (_process is not null)
        {
            _process.Kill();
            _process.WaitForExit();
            _process.Dispose();
        }

        _sockets.ForEach(File.Delete);
        Directory.Delete(_folder, recursive: true);
    }

    private async Task<Uri> StartAsync()
    {
        var program = Tools.Require("weed");
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "s3.json"),
            $$"""{"identities":[{"name":"hub","credentials":[{"accessKey":"{{KeyId}}","secretKey":"{{Secret}}"}],"actions":["Admin","Read","Write","List"]}]}"""
        );
        var ports = new Queue<int>(
            Enumerable.Range(0, int.MaxValue).Select(static _ => FreePort.Find()).Distinct().Take(2 * Servers.Length)
        );
        List<string> arguments =
        [
            .. "server -ip=127.0.0.1 -ip.bind=127.0.0.1 -dir=. -master.peers=none -master.telemetry=false".Split(' '),
            .. "-master.volumeSizeLimitMB=64 -volume.max=100 -volume.minFreeSpace=0".Split(' '),
            .. "-s3 -s3.config=s3.json -s3.port.iceberg=0".Split(' '),
        ];
        var port = 0;
        foreach (var server in Servers)
        {
            (port, var calls) = (ports.Dequeue(), ports.Dequeue());
            arguments.AddRange([$"-{server}.port={port}", $"-{server}.port.grpc={calls}"]);
            _sockets.AddRange([$"/tmp/seaweedfs-{server}-{port}.sock", $"/tmp/seaweedfs-{server}-grpc-{calls}.sock"]);
        }

        _process = Process.Start(
            new ProcessStartInfo(program, arguments) { RedirectStandardError = true, WorkingDirectory = _folder }
        )!;
        List<string> awaited = ["added volume server", "Start Seaweed S3 API Server"];
        for (var log = new StringBuilder(); awaited.Count > 0; )
        {
            var line = await _process.StandardError.ReadLineAsync()
                ?? throw new InvalidOperationException($"SeaweedFS did not start:\n{log}");
            log.AppendLine(line);
            awaited.RemoveAll(sign => line.Contains(sign, StringComparison.Ordinal));
        }

        _ = _process.StandardError.BaseStream.CopyToAsync(Stream.Null);
        var endpoint = new Uri($"http://127.0.0.1:{port}");
        using var client = new AmazonS3Client(
            new BasicAWSCredentials(KeyId, Secret),
            new AmazonS3Config
            {
                ServiceURL = endpoint.OriginalString,
                AuthenticationRegion = "us-east-1",
                DefaultConfigurationMode = DefaultConfigurationMode.Standard,
                ForcePathStyle = true,
            }
        );
        await client.PutBucketAsync("hub");
        return endpoint;
    }
}
