using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;

namespace Web.Core;

/// <summary>
/// Settles at which address a request counts as made. Once the hub has been given a certificate, it leads plain HTTP to
/// HTTPS, and tells browsers to stay there.
/// </summary>
public sealed class SchemeGate(RequestDelegate next, WebSettings settings, OwnHttps https, TimeProvider clock)
{
    private const string ForAYear = "max-age=31536000";
    private const long DaySeconds = 86_400;

    private readonly (HostString Plain, HostString Secure) _hosts = settings.Url is { } url
        ? (
            OwnHttps.HostUnder(Uri.UriSchemeHttp, url.IdnHost, url.Port),
            OwnHttps.HostUnder(Uri.UriSchemeHttps, url.IdnHost, url.Port)
        )
        : default;

    public Task InvokeAsync(HttpContext context)
    {
        var (request, served) = (context.Request, https.Served);
        var isEncrypted = OwnHttps.IsEncryptedHere(request);
        if (served is { Source: not CertificateSource.SelfMade } && !isEncrypted && !StaysPlain(request))
        {
            // Not for good, because a certificate can be withdrawn.
            context.Response.Headers.CacheControl = "no-store";
            context.Response.Redirect(SecureAddress(request, served), permanent: false, preserveMethod: true);
            return Task.CompletedTask;
        }

        if (settings.Url is { } url)
        {
            request.Scheme = isEncrypted ? Uri.UriSchemeHttps : url.Scheme;
            request.Host = request.IsHttps ? _hosts.Secure : _hosts.Plain;
        }

        // Never for this machine's own name: a browser would hold every other program there to it. Nor on port 80, whose
        // links a browser would then take to 443.
        if (request is { IsHttps: true, Host: { Host: not ("localhost" or "127.0.0.1" or "[::1]"), Port: not 80 } })
        {
            context.Response.Headers.StrictTransportSecurity = StrictTransport(isEncrypted ? served : null);
        }

        return next(context);
    }

    /// <summary>Probes and payment providers follow no redirect, and a proxy that has encrypted would be led in a circle.</summary>
    private bool StaysPlain(HttpRequest request) =>
        request.Path.Value is "/health/live" or "/health/open" or "/health/ready"
        || (HttpMethods.IsPost(request.Method) && request.Path.StartsWithSegments(CallbackPaths.Payments))
        || request.IsHttps
        || (settings.Url?.Scheme == Uri.UriSchemeHttps && request.Headers["X-Forwarded-Proto"] == Uri.UriSchemeHttps);

    // An old QR code may name the machine's address, for which the certificate does not hold.
    private string SecureAddress(HttpRequest request, ServedCertificate served)
    {
        var connection = request.HttpContext.Connection;
        var (asked, port) = request.Host.HasValue
            ? (new HostString(request.Host.ToUriComponent()).Host, OwnHttps.PortOf(request))
            : ($"{connection.LocalIpAddress}", connection.LocalPort);
        var host = settings.Url is null
            ? OwnHttps.HostUnder(Uri.UriSchemeHttps, served.Covers(asked) ? asked : served.Host ?? asked, port)
            : _hosts.Secure;
        return UriHelper.BuildAbsolute(Uri.UriSchemeHttps, host, path: request.Path, query: request.QueryString);
    }

    /// <summary>
    /// It forbids both HTTP and clicking through a warning. With an uploaded certificate it is short and never outlasts it, so
    /// that there is a way back.
    /// </summary>
    private string? StrictTransport(ServedCertificate? served) =>
        served switch
        {
            { IsSelfSigned: true } => null,
            { Source: CertificateSource.Uploaded } =>
                $"max-age={Math.Clamp((long)(served.ExpiresAt - clock.GetUtcNow()).TotalSeconds, 0, DaySeconds)}",
            _ => ForAYear,
        };
}
