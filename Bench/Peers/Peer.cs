using System.Diagnostics;
using System.Reflection;

namespace Bench.Peers;

/// <summary>
/// Something else that one could carry a room with. Each does the same job as the hub on the wire (a message of the
/// same size to every member over a WebSocket, an answer to the poster) and none of the rest: nothing is stored, nobody
/// is counted, nothing is asked for rights.
/// </summary>
internal abstract class Peer
{
    public static readonly string[] Names = ["stock", "nchan", "bun"];

    /// <summary>The peer of a name.</summary>
    public static Peer Of(string name) =>
        name switch
        {
            "nchan" => new Nchan(),
            "bun" => new Bun(),
            _ => new Stock(),
        };

    public abstract string Name { get; }

    /// <summary>
    /// The most seconds of warming up that it has use for. One that can't keep up would take minutes over the posts of
    /// a longer time.
    /// </summary>
    public virtual int MaxWarmup => 3;

    /// <summary>Starts it on core 0.</summary>
    /// <exception cref="InvalidOperationException">It is not installed here; the message says what to do.</exception>
    public abstract Task<ServerProcess> StartAsync(bool tls, CancellationToken cancellation);

    public abstract IRoomMember Member(Tally tally, string url);

    /// <summary>A plain SignalR hub: a group, one send a message.</summary>
    private sealed class Stock : Peer
    {
        public override string Name => "plain SignalR";

        public override int MaxWarmup => int.MaxValue;

        public override Task<ServerProcess> StartAsync(bool tls, CancellationToken cancellation) =>
            ServerProcess.StartAsync(
                Assembly.GetExecutingAssembly().Location,
                ["stock-server", .. BenchTls.Arguments(tls)]
            );

        public override IRoomMember Member(Tally tally, string url) => new LeanClient(tally);
    }

    /// <summary>nginx with nchan: written in C, publishes over HTTP.</summary>
    private sealed class Nchan : Peer
    {
        private const string Module = "/usr/lib/nginx/modules/ngx_nchan_module.so";

        /// <summary>A peer that answers later than this counts as one that did not.</summary>
        private static readonly TimeSpan MaxAnswer = TimeSpan.FromSeconds(30);
        private HttpClient? _publish;

        public override string Name => "nginx + nchan";

        public override async Task<ServerProcess> StartAsync(bool tls, CancellationToken cancellation)
        {
            if (!File.Exists(Module))
            {
                throw new InvalidOperationException("nchan is not installed: apt-get install libnginx-mod-nchan");
            }

            var folder = Directory.CreateTempSubdirectory("hub-bench-nchan-").FullName;
            var port = FreePort.Find();
            var (certificate, key) = BenchTls.Files;
            var config = Path.Combine(folder, "nginx.conf");
            await File.WriteAllTextAsync(
                config,
                $$"""
                load_module {{Module}};
                daemon off; master_process off; worker_processes 1; worker_rlimit_nofile 20000;
                pid {{folder}}/pid; error_log stderr crit;
                events { worker_connections 19000; }
                http {
                  access_log off; client_body_temp_path {{folder}}/body; proxy_temp_path {{folder}}/proxy;
                  fastcgi_temp_path {{folder}}/fastcgi; uwsgi_temp_path {{folder}}/uwsgi; scgi_temp_path {{folder}}/scgi;
                  server {
                    listen 127.0.0.1:{{port}} backlog=4096 {{(tls ? "ssl" : "")}};
                    ssl_certificate {{certificate}}; ssl_certificate_key {{key}}; ssl_protocols TLSv1.3;
                    location = /pub { nchan_publisher; nchan_channel_id room; nchan_message_buffer_length 500; nchan_message_timeout 60s; }
                    location = /sub { nchan_subscriber websocket; nchan_channel_id room; nchan_subscriber_first_message newest; nchan_websocket_ping_interval 15s; }
                  }
                }
                """,
                cancellation
            );
            return await ServerProcess.StartAsync(
                "nginx",
                ["-p", folder, "-c", config],
                $"{(tls ? "https" : "http")}://127.0.0.1:{port}",
                cancellation
            );
        }

        public override IRoomMember Member(Tally tally, string url) =>
            new PlainMember(
                tally,
                "/sub",
                _publish ??= new HttpClient(LoopbackTls.Handler()) { BaseAddress = new Uri(url), Timeout = MaxAnswer }
            );
    }

    /// <summary>Bun's built-in publish and subscribe, which is uWebSockets.</summary>
    private sealed class Bun : Peer
    {
        public override string Name => "Bun";

        public override async Task<ServerProcess> StartAsync(bool tls, CancellationToken cancellation)
        {
            var folder = Path.Combine(Repository.Root(), "Bench", "Peers", "bun");
            if (!Directory.Exists(Path.Combine(folder, "node_modules")))
            {
                using var install = Process.Start(
                    new ProcessStartInfo("npm", ["ci", "--no-audit", "--no-fund"])
                    {
                        WorkingDirectory = folder,
                        RedirectStandardOutput = true,
                    }
                )!;
                await install.WaitForExitAsync(cancellation);
            }

            return await ServerProcess.StartAsync(
                Path.Combine(folder, "node_modules", ".bin", "bun"),
                [Path.Combine(folder, "server.mjs"), .. BenchTls.Arguments(tls)],
                null,
                cancellation
            );
        }

        public override IRoomMember Member(Tally tally, string url) => new PlainMember(tally, "/");
    }
}
