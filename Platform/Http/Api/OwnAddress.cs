using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace Platform.Http;

/// <summary>Where other people's phones find the hub.</summary>
/// <param name="Origin">Scheme, host and port.</param>
/// <param name="IsLocal">It works on the hub's own machine only, so a QR code with it is of no use on a phone.</param>
public sealed record PublicAddress(string Origin, bool IsLocal);

/// <summary>
/// Chooses the address that is printed for others. Whoever sits at the hub's own machine may have opened it as 127.0.0.1.
/// </summary>
public sealed class OwnAddress(WebSettings settings, OwnHttps https, IServer server) : IWebFeature
{
    private Uri? Listening =>
        settings.Url is null && server.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault() is { } own
            ? new Uri(own)
            : null;

    public PublicAddress For(HttpRequest request) => For(new Uri(https.SharedOrigin(request)));

    /// <summary>Others reach a hub that was opened at this address by the answer.</summary>
    public PublicAddress For(Uri opened)
    {
        var address = Choose(opened, Listening, InNetworks);
        var isReplaced = address.Origin != opened.GetLeftPart(UriPartial.Authority);
        return isReplaced && https.Served is not null && !settings.PlainHttp
            ? address with
            {
                Origin = $"https://{OwnHttps.HostUnder(Uri.UriSchemeHttps, new Uri(address.Origin).Host, opened.Port)}",
            }
            : address;
    }

    /// <param name="opened">As configured, or else as the caller opened it.</param>
    /// <param name="listening">Null where the address is configured.</param>
    /// <param name="networks">This machine's addresses, the likeliest first.</param>
    internal static PublicAddress Choose(Uri opened, Uri? listening, Func<IEnumerable<IPAddress>> networks) =>
        !opened.IsLoopback && !IsEveryAddress(opened)
            ? new PublicAddress(opened.GetLeftPart(UriPartial.Authority), IsLocal: false)
        // Behind a container's or a tunnel's other port, this machine's own addresses say nothing.
        : listening is not null
        && IsEveryAddress(listening)
        && listening.Port == opened.Port
        && networks().FirstOrDefault() is { } address
            ? new PublicAddress($"{opened.Scheme}://{address}:{listening.Port}", IsLocal: false)
        : new PublicAddress(opened.GetLeftPart(UriPartial.Authority), IsLocal: true);

    internal static bool IsEveryAddress(Uri url) => url.Host is "0.0.0.0" or "[::]";

    // A network with a gateway is the office's; the others belong to virtual machines. Nobody outside reaches a container's.
    public static IEnumerable<IPAddress> InNetworks() =>
        Environment.GetEnvironmentVariable("DOTNET_RUNNING_IN_CONTAINER") == "true"
            ? []
            : NetworkInterface
                .GetAllNetworkInterfaces()
                .Where(static it =>
                    it.OperationalStatus == OperationalStatus.Up
                    && it.NetworkInterfaceType != NetworkInterfaceType.Loopback
                )
                .Select(static it => it.GetIPProperties())
                .OrderBy(static it => it.GatewayAddresses.Count == 0)
                .SelectMany(static it => it.UnicastAddresses, static (_, own) => own.Address)
                .Where(static it => it.AddressFamily == AddressFamily.InterNetwork);
}
