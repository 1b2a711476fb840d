using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Platform.Http;

/// <summary>
/// Puts protective headers on every answer, before anything else may answer. A handler may set a stricter
/// Content-Security-Policy of its own (pictures are sandboxed). It gets laxer only by <see cref="AllowInline"/>.
/// </summary>
public sealed partial class SecurityHeaders(RequestDelegate next)
{
    /// <summary>
    /// Everything from the hub itself and nothing inline; <c>{0}</c> takes the live socket's own origin, and <c>{1}</c>
    /// what lets the browser compile Opus from WebAssembly.
    /// </summary>
    private const string Policy =
        "default-src 'self'; script-src 'self' {1}; style-src 'self'; img-src 'self' blob: data:; media-src 'self' blob:; "
        + "connect-src 'self'{0}; worker-src 'self'; manifest-src 'self'; object-src 'none'; base-uri 'none'; frame-ancestors 'none'; form-action 'self'";

    private static readonly CompositeFormat Format = CompositeFormat.Parse(Policy);

    /// <summary>Stricter than a page's, and shorter: a page's headers are longer than many answers.</summary>
    private const string DataPolicy = "default-src 'none'; frame-ancestors 'none'";

    /// <summary>What a picture is served with: even a file that a browser took for a page could do nothing.</summary>
    public const string Sandbox = "sandbox; default-src 'none'";

    /// <summary>微信 reaches its own cashier through hidden frames of these schemes. No web page can be in one.</summary>
    private const string WeChatFrames = "; frame-src weixin: weixinping: weixinpreinject:";

    private const string Permissions =
        "accelerometer=(), camera=(self), display-capture=(self), geolocation=(self), gyroscope=(), microphone=(self), payment=(), usb=()";

    public Task InvokeAsync(HttpContext context)
    {
        var headers = context.Response.Headers;
        if (IsDataForScript(context.Request) || IsPartOfPage(context.Request))
        {
            headers.ContentSecurityPolicy = DataPolicy;
        }
        else
        {
            headers.ContentSecurityPolicy = PolicyFor(context.Request);
            headers["Permissions-Policy"] = Permissions;
            headers["Cross-Origin-Opener-Policy"] = "same-origin";
        }

        headers.XContentTypeOptions = "nosniff";
        headers["Referrer-Policy"] = "same-origin";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        return next(context);
    }

    /// <summary>Lets a page of the client's build use exactly these scripts and styles.</summary>
    public static void AllowInline(IHeaderDictionary headers, (string Element, string Sha256)[] inline)
    {
        foreach (var (element, hash) in inline)
        {
            var own = $"{element}-src 'self'";
            headers.ContentSecurityPolicy = $"{headers.ContentSecurityPolicy}".Replace(
                own,
                $"{own} 'sha256-{hash}'",
                StringComparison.Ordinal
            );
        }
    }

    // The page's own policy rules its scripts and styles. A worker has another destination, and gets the whole policy.
    private static bool IsPartOfPage(HttpRequest request) =>
        $"{request.Headers["Sec-Fetch-Dest"]}" is "script" or "style" && request.Path.StartsWithSegments("/assets");

    // Only the API: the service worker fetches pages in the same way, and shows them later.
    private static bool IsDataForScript(HttpRequest request) =>
        request.Headers["Sec-Fetch-Dest"] == "empty" && request.Path.StartsWithSegments("/api");

    /// <summary>
    /// Older browsers do not read <c>'self'</c> as the same host's socket, so it is named where the host is plain.
    /// </summary>
    private static string PolicyFor(HttpRequest request)
    {
        var host = request.Host.Value;
        var socket =
            host is { Length: > 0 and <= 255 }
            && host.All(static c => char.IsAsciiLetterOrDigit(c) || c is '.' or ':' or '-' or '[' or ']')
                ? (request.IsHttps ? " wss://" : " ws://") + host
                : "";
        var frames = request.Path == CallbackPaths.WeChatPayer ? WeChatFrames : "";
        var webAssembly = LacksWasmKeyword().IsMatch($"{request.Headers.UserAgent}")
            ? "'unsafe-eval'"
            : "'wasm-unsafe-eval'";
        return string.Format(CultureInfo.InvariantCulture, Format, socket, webAssembly) + frames;
    }

    /// <summary>Chrome before 97 and WebKit before iOS 16 know only the wider keyword.</summary>
    [GeneratedRegex(@"Chrome/(8\d|9[0-6])\.|(iPhone|CPU) OS 1[45]_|Version/1[45]\.")]
    private static partial Regex LacksWasmKeyword();
}
