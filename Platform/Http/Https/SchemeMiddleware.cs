using Microsoft.AspNetCore.Http.Extensions;

namespace Platform.Http;

/// <summary>
/// Settles at which address a request counts as made. It leads other machines from plain HTTP to HTTPS. Once the hub has
/// been given a certificate it leads everybody there, and tells browsers to stay.
/// </summary>
public sealed class SchemeMiddleware(RequestDelegate next, WebSettings settings, OwnHttps https, TimeProvider clock)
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
        var needsHttps = served is { Source: not CertificateSource.SelfMade } || https.RequiresHttps(request);
        if (needsHttps && !isEncrypted && !StaysPlain(request))
        {
            return LeadToHttps(context, served);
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

    private Task LeadToHttps(HttpContext context, ServedCertificate? served)
    {
        // Not for good, because a certificate can be withdrawn and plain HTTP can be allowed.
        context.Response.Headers.CacheControl = "no-store";
        if (served is null && settings.Url?.Scheme != Uri.UriSchemeHttps)
        {
            // Somebody has gone around the proxy, whose address is not known.
            context.Response.StatusCode = StatusCodes.Status403Forbidden;
            context.Response.ContentType = "text/plain; charset=utf-8";
            return context.Response.WriteAsync(
                "请通过代理的 HTTPS 地址访问。Open the hub at its proxy's HTTPS address."
            );
        }

        context.Response.Redirect(SecureAddress(context.Request, served), permanent: false, preserveMethod: true);
        return Task.CompletedTask;
    }

    /// <summary>
    /// Probes and payment providers follow no redirect, and a proxy that has encrypted would be led in a circle. Behind a
    /// proxy, a collector has to ask each node itself, and the node has no certificate.
    /// </summary>
    private bool StaysPlain(HttpRequest request) =>
        request.Path.Value is "/health/live" or "/health/open" or "/health/ready"
        || (HttpMethods.IsPost(request.Method) && request.Path.StartsWithSegments(CallbackPaths.Payments))
        || (https.Served is null && (https.IsFromProxy(request) || request.Path == "/metrics"))
        || request.IsHttps
        || (settings.Url?.Scheme == Uri.UriSchemeHttps && request.Headers["X-Forwarded-Proto"] == Uri.UriSchemeHttps);

    // An old QR code may name the machine's address, for which the certificate does not hold.
    private string SecureAddress(HttpRequest request, ServedCertificate? served)
    {
        var connection = request.HttpContext.Connection;
        var (requested, port) = request.Host.HasValue
            ? (new HostString(request.Host.ToUriComponent()).Host, OwnHttps.PortOf(request))
            : ($"{connection.LocalIpAddress}", connection.LocalPort);
        var host =
            settings.Url is null && served is not null
                ? OwnHttps.HostUnder(
                    Uri.UriSchemeHttps,
                    served.Covers(requested) ? requested : served.Host ?? requested,
                    port
                )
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
