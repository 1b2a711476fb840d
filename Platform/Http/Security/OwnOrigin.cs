using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Platform.Http;

/// <summary>
/// Lets a state-changing request through only from the hub's own pages (header <see cref="Header"/> and, where the
/// browser tells one, its Origin), and the live socket's upgrade only with an Origin of the hub's own or a token.
/// With SameSite=Strict cookies it is the second of two locks on cross-site requests.
/// </summary>
public sealed partial class OwnOrigin(RequestDelegate next, ILogger<OwnOrigin> logger)
{
    public const string Header = "X-Hub-Client";
    public const string LivePath = "/hub";

    /// <summary>
    /// Foreign origins that are logged, once each: whoever runs the hub finds the one that should be its own among
    /// them.
    /// </summary>
    private const int MaxTold = 100;

    private readonly ConcurrentDictionary<string, bool> _told = new(StringComparer.OrdinalIgnoreCase);

    public Task InvokeAsync(HttpContext context) =>
        Allowed(context.Request) ? next(context) : Answers.Write(context, CommonRefusals.Origin);

    private bool Allowed(HttpRequest request)
    {
        if (request.Path.StartsWithSegments(LivePath))
        {
            // Browsers name no origin in a GET to their own.
            return Caller.HasToken(request) || (IsOwn(request) ?? (IsPoll(request) && request.Headers[Header] == "1"));
        }

        if (IsApiSocket(request))
        {
            return IsOwn(request) == true;
        }

        // No browser adds a token by itself, and cookies do not count beside one.
        if (HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method) || Caller.HasToken(request))
        {
            return true;
        }

        // A payment provider cannot send the header, and has no session that could be misused.
        return (
                request.Headers[Header] == "1"
                || (request.Path.StartsWithSegments(CallbackPaths.Payments) && request.Headers.Cookie.Count == 0)
            )
            && IsOwn(request) != false
            && IsOwnPage(request);
    }

    /// <summary>The handshake of a viewer of live pictures.</summary>
    public static bool IsApiSocket(HttpRequest request) =>
        request.Headers.SecWebSocketKey.Count > 0 && request.Path.StartsWithSegments("/api");

    /// <summary>A request of long polling. A handshake keeps its key even where a proxy strips the upgrade.</summary>
    public static bool IsPoll(HttpRequest request) =>
        request.Path == LivePath
        && request.Method is "GET" or "POST" or "DELETE"
        && request.Headers.SecWebSocketKey.Count == 0
        && request.Query.ContainsKey("id");

    /// <summary>Whether no page of another site makes this request, as far as the browser tells.</summary>
    public static bool IsOwnPage(HttpRequest request) =>
        request.Headers["Sec-Fetch-Site"].ToString() is "" or "same-origin" or "none";

    /// <summary>Null where the request tells no origin.</summary>
    private bool? IsOwn(HttpRequest request)
    {
        var origin = request.Headers.Origin;
        if (origin.Count == 0)
        {
            return null;
        }

        var (told, own) = (origin.Count == 1 ? origin[0] : null, $"{request.Scheme}://{request.Host.Value}");
        if (string.Equals(told, own, StringComparison.OrdinalIgnoreCase))
        {
            return true;
        }

        if (
            !Unobserved.Covers(request)
            && Uri.TryCreate(told, UriKind.Absolute, out var page)
            && page.Scheme is "http" or "https"
            && _told.Count < MaxTold
            && _told.TryAdd(page.GetLeftPart(UriPartial.Authority), true)
        )
        {
            LogForeign(page.GetLeftPart(UriPartial.Authority), own);
        }

        return false;
    }

    [LoggerMessage(
        EventId = 3002,
        Level = LogLevel.Warning,
        Message = "A page at {Page} was refused, because this hub takes itself to be at {Own}. If people open the hub at {Page}, start it with HUB__Url={Page}"
    )]
    private partial void LogForeign(string page, string own);
}
