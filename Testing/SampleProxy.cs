using System.Diagnostics;

namespace Testing;

/// <summary>A real nginx that runs the samples of <c>deploy/</c>, with other addresses and with its files in one folder.</summary>
public sealed class SampleProxy : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("hub-nginx-").FullName;
    private readonly string _address = $"127.0.0.1:{FreePort.Find()}";
    private bool _isRunning;

    /// <summary>It has a certificate of <see cref="LoopbackTls"/>.</summary>
    public string Url => $"https://{_address}";

    /// <summary>Its access log and its error log.</summary>
    public string Logged => File.ReadAllText($"{_folder}/access.log") + File.ReadAllText($"{_folder}/error.log");

    /// <summary>Processor time of all its processes so far, in seconds.</summary>
    public double Cpu() => PostgresServer.Cpu(File.ReadAllText($"{_folder}/nginx.pid").Trim());

    /// <summary>A sample with some of its words replaced. Each has to be there.</summary>
    public static string Sample(string file, params (string Shipped, string Here)[] changes) =>
        changes.Aggregate(File.ReadAllText(Path.Combine(Repository.Root(), "deploy", file)), (text, change) =>
            text.Contains(change.Shipped, StringComparison.Ordinal)
                ? text.Replace(change.Shipped, change.Here, StringComparison.Ordinal)
                : throw new InvalidOperationException($"deploy/{file} no longer has {change.Shipped}.")
        );

    public Task StartAsync(string hub) => StartAsync("nginx.conf", ("127.0.0.1:5080", new Uri(hub).Authority));

    /// <summary>Before two nodes or more.</summary>
    public Task StartAsync(IReadOnlyList<string> hubs)
    {
        const string Site = "nginx-cluster.conf",
            Second = "10.0.0.12:5080";
        var lines = Sample(Site).Split('\n').Where(static line => line.Contains(Second, StringComparison.Ordinal));
        return StartAsync(
            Site,
            [("10.0.0.11:5080", new Uri(hubs[0]).Authority), .. lines.Select(line => (line, ForTheOthers(line)))]
        );

        string ForTheOthers(string line) =>
            string.Join(
                '\n',
                hubs.Skip(1)
                    .Select(
                        (hub, nth) =>
                            line.Replace(Second, new Uri(hub).Authority, StringComparison.Ordinal)
                                .Replace("hub_2", $"hub_{nth + 2}", StringComparison.Ordinal)
                    )
            );
    }

    public async ValueTask DisposeAsync()
    {
        if (_isRunning)
        {
            await RunAsync("-s", "stop");
        }

        Directory.Delete(_folder, recursive: true);
    }

    private async Task StartAsync(string site, params (string Shipped, string Here)[] hubs)
    {
        var (certificate, key) = LoopbackTls.Write(_folder);
        await File.WriteAllTextAsync(
            $"{_folder}/site.conf",
            Sample(
                site,
                [
                    .. hubs,
                    ("listen 443 ssl", $"listen {_address} ssl"),
                    ("listen 80;", $"listen 127.0.0.1:{FreePort.Find()};"),
                    ("/etc/ssl/hub/fullchain.pem", certificate),
                    ("/etc/ssl/hub/privkey.pem", key),
                ]
            )
        );
        string[] spools = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
        await File.WriteAllTextAsync(
            $"{_folder}/nginx.conf",
            Sample(
                "nginx-main.conf",
                ("user www-data;", ""),
                ("/run/", ""),
                ("/var/log/nginx/", ""),
                ("include /etc/nginx/modules-enabled/*.conf;", ""),
                ("include /etc/nginx/mime.types;", string.Concat(spools.Select(static it => $"{it}_temp_path {it};"))),
                ("/etc/nginx/conf.d/*.conf", "site.conf"),
                ("include /etc/nginx/sites-enabled/*;", "")
            )
        );
        // It goes into the background once it listens.
        await RunAsync();
        _isRunning = true;
    }

    private async Task RunAsync(params string[] told)
    {
        using var nginx = Process.Start(
            Tools.Require("nginx"),
            ["-p", _folder, "-e", "error.log", "-c", "nginx.conf", .. told]
        );
        await nginx.WaitForExitAsync();
        if (nginx.ExitCode != 0)
        {
            throw new InvalidOperationException(await File.ReadAllTextAsync($"{_folder}/error.log"));
        }
    }
}
