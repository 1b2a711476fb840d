using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Microsoft.Extensions.Options;

namespace Platform.Core;

/// <summary>Where the hub may call although the address lies within the own network.</summary>
[Section("Outside", Applies.OnServer)]
public sealed class OutsideOptions : IChannelSettings
{
    /// <summary>Names or addresses, with commas.</summary>
    public string Trusted { get; set; } = "";

    internal string[] Hosts =>
        Trusted.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    IEnumerable<Bilingual> IChannelSettings.Faults(string name) =>
        Hosts
            .Where(static host => Uri.CheckHostName(host) == UriHostNameType.Unknown)
            .Select(host => new Bilingual(
                $"{name}:{nameof(Trusted)} 只能填主机名或 IP 地址，不能填 {host}",
                $"{name}:{nameof(Trusted)} takes names and addresses of hosts, not {host}"
            ));
}

/// <summary>
/// Calls to addresses that people have set. They are https and lead out of the own network: the name is looked up once, and
/// what was looked at is what is called. Redirects are not followed, and only <see cref="Reading"/> reads an answer beyond its status.
/// </summary>
public sealed class Outside : IFeature, IDisposable
{
    private static readonly IPNetwork[] Own =
    [
        .. new[]
        {
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.168.0.0/16",
            "198.18.0.0/15",
            "224.0.0.0/3",
            "::/96",
            "::ffff:0:0:0/96",
            "64:ff9b::/96",
            "64:ff9b:1::/48",
            "2001::/32",
            "2002::/16",
            "fc00::/7",
            "fe80::/10",
            "fec0::/10",
            "ff00::/8",
        }.Select(IPNetwork.Parse),
    ];

    private readonly OutsideOptions _settings;
    private readonly Func<IPAddress[]> _machine;

    /// <param name="proxy">Null: the one that the environment names.</param>
    /// <param name="machine">The addresses of this machine; null: those of its network interfaces.</param>
    public Outside(IOptions<OutsideOptions> options, IWebProxy? proxy = null, Func<IPAddress[]>? machine = null)
    {
        _settings = options.Value;
        _machine = machine ?? Machine;
        Http = ProviderCalls.Create(
            new SocketsHttpHandler { ConnectCallback = Connect, Proxy = proxy },
            statusOnly: true
        );
        Reading = ProviderCalls.Create(
            new SocketsHttpHandler
            {
                ConnectCallback = Connect,
                Proxy = proxy,
                UseCookies = false,
            }
        );
    }

    public HttpClient Http { get; }

    /// <summary>For addresses that an operator has set. What it reads is never shown.</summary>
    public HttpClient Reading { get; }

    /// <summary>Whether an address has the shape of one outside. Where its name leads is seen at each call.</summary>
    public Uri? Read(string? typed) =>
        typed is { Length: <= 1_000 }
        && Uri.TryCreate(typed, UriKind.Absolute, out var address)
        && address.UserInfo.Length == 0
        && (
            IsTrusted(address.Host)
                ? address.Scheme is "https" or "http"
                : address.Scheme == "https" && IsOutside(address.Host)
        )
            ? address
            : null;

    /// <summary>
    /// The same where any member may name the address: there, only trusted hosts are called at another port than that
    /// of https.
    /// </summary>
    public Uri? ReadUsual(string? typed) =>
        Read(typed) is { } address && (address.IsDefaultPort || IsTrusted(address.Host)) ? address : null;

    /// <summary>What listens here for this machine alone often does so at a public address, too.</summary>
    internal static IPAddress[] Machine() =>
        [
            .. NetworkInterface
                .GetAllNetworkInterfaces()
                .SelectMany(static card => card.GetIPProperties().UnicastAddresses)
                .Select(static own => own.Address),
        ];

    public void Dispose()
    {
        Http.Dispose();
        Reading.Dispose();
    }

    private bool IsOutside(IPAddress address)
    {
        var plain = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        return !Array.Exists(Own, network => network.Contains(plain)) && !_machine().Contains(plain);
    }

    private bool IsOutside(string host) =>
        IPAddress.TryParse(host.Trim('[', ']'), out var address)
            ? IsOutside(address)
            : !host.Equals("localhost", StringComparison.OrdinalIgnoreCase);

    private bool IsTrusted(string host) => _settings.Hosts.Contains(host, StringComparer.OrdinalIgnoreCase);

    private async ValueTask<Stream> Connect(SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        var (host, requested) = (context.DnsEndPoint.Host, context.InitialRequestMessage);
        var target =
            requested.Method == HttpMethod.Connect
                ? new Uri($"https://{requested.Headers.Host}").IdnHost
                : requested.RequestUri!.IdnHost;
        var places = await Dns.GetHostAddressesAsync(host, cancellation);
        if (!IsTrusted(target))
        {
            // The company's own proxy may lie within. Where it cannot be known here what a name leads to, the proxy has to know.
            var ends =
                host == target && requested.Method != HttpMethod.Connect ? places : await Known(target, cancellation);
            if (ends.Length > 0 && !Array.Exists(ends, IsOutside))
            {
                throw new HttpRequestException(
                    HttpRequestError.ConnectionError,
                    "The address lies within the own network."
                );
            }

            places = ends == places ? Array.FindAll(places, IsOutside) : places;
        }

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(places, context.DnsEndPoint.Port, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static async Task<IPAddress[]> Known(string host, CancellationToken cancellation)
    {
        try
        {
            return await Dns.GetHostAddressesAsync(host, cancellation);
        }
        catch (SocketException)
        {
            return [];
        }
    }
}
