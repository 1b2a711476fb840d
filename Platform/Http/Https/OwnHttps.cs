using System.Net;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Http;

/// <summary>How this node speaks HTTPS, and which addresses follow from that.</summary>
public sealed class OwnHttps(WebSettings settings) : IWebFeature
{
    private static readonly string[] ProxyHeaders = ["X-Forwarded-For", "X-Forwarded-Proto", "X-Real-IP", "Forwarded"];

    /// <summary>Null where the node's port answers plain HTTP only.</summary>
    public ServedCertificate? Served { get; set; }

    /// <summary>Whatever a proxy or the setting Url says of the scheme.</summary>
    public static bool IsEncryptedHere(HttpRequest request) =>
        request.HttpContext.Features.Get<ITlsConnectionFeature>() is not null;

    /// <summary>The same port under another scheme: <c>http://hub</c> becomes <c>https://hub:80</c>.</summary>
    public static HostString HostUnder(string scheme, string host, int port) =>
        port == UsualPort(scheme) ? new HostString(host) : new HostString(host, port);

    public static int PortOf(HttpRequest request) => request.Host.Port ?? UsualPort(request.Scheme);

    /// <summary>What the caller's browser meets at the secure address; null behind a proxy, also one that no setting names.</summary>
    public ServedCertificate? ServedTo(HttpRequest request) =>
        IsEncryptedHere(request) || !(request.IsHttps || ProxyHeaders.Any(request.Headers.ContainsKey)) ? Served : null;

    public bool IsSelfMade(HttpRequest request) => ServedTo(request)?.Source == CertificateSource.SelfMade;

    /// <summary>Null where there is none.</summary>
    public string? SecureOrigin(HttpRequest request) =>
        request.IsHttps || ServedTo(request) is not null ? Origin(request, Uri.UriSchemeHttps) : null;

    /// <summary>Whether the request came from another machine, which may not use plain HTTP unless a setting says so.</summary>
    public bool RequiresHttps(HttpRequest request) =>
        !settings.PlainHttp
        && request.HttpContext.Connection.LocalIpAddress is { } own
        && !IPAddress.IsLoopback(own.IsIPv4MappedToIPv6 ? own.MapToIPv4() : own);

    /// <summary>Whether a proxy that the settings name has passed the request on. That proxy decides on the scheme.</summary>
    public bool IsFromProxy(HttpRequest request) =>
        settings.Proxies.Count > 0
        && (
            // The middleware for forwarded headers leaves this one where it has replaced the caller's address.
            request.Headers.ContainsKey("X-Original-For")
            || (
                request.HttpContext.Connection.RemoteIpAddress is { } caller
                && settings.Proxies.Any(proxy => proxy.Contains(caller))
            )
        );

    /// <summary>Where links for other people lead. With plain HTTP allowed, they avoid the warning of a self-made certificate.</summary>
    public string SharedOrigin(HttpRequest request) =>
        Origin(
            request,
            !IsSelfMade(request) ? request.Scheme
                : settings.PlainHttp ? settings.Url?.Scheme ?? Uri.UriSchemeHttp
                : request.Host.Host is "localhost" or "127.0.0.1" or "[::1]" ? request.Scheme
                : Uri.UriSchemeHttps
        );

    /// <summary>Whose browser will offer a microphone.</summary>
    public WhoSpeaks Speakers(HttpRequest request, DateTimeOffset now) =>
        ServedTo(request)?.WhoSpeaks(now) switch
        {
            null => request.IsHttps ? WhoSpeaks.Everybody : WhoSpeaks.Nobody,
            WhoSpeaks.AfterWarning when !settings.PlainHttp => WhoSpeaks.EverybodyAfterWarning,
            { } speakers => speakers,
        };

    private static string Origin(HttpRequest request, string scheme) =>
        $"{scheme}://{(request.Host.HasValue ? HostUnder(scheme, request.Host.Host, PortOf(request)) : default)}";

    private static int UsualPort(string scheme) => scheme == Uri.UriSchemeHttps ? 443 : 80;
}
