using System.Buffers.Text;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>The cookie that carries a browser's <see cref="SessionToken"/>.</summary>
public static class SessionCookie
{
    public const string Name = "hub-session";
    private const string Shadow = "hub-session-id";

    /// <summary>
    /// The id of the session that the request's cookie names; null where there is no well-formed one.
    /// </summary>
    public static string? Read(HttpRequest request) =>
        request.ReadCookie(Name) is { Length: 43 } token && Base64Url.IsValid(token) ? SessionToken.IdOf(token) : null;

    /// <summary>
    /// The id of the browser's session also where it comes back from another host. Lets nobody in: a page elsewhere can
    /// send people here.
    /// </summary>
    public static string? ReadBack(HttpRequest request) => request.ReadCookie(Shadow);

    public static void Write(HttpContext context, string token, TimeSpan? life = null)
    {
        context.WriteCookie(Name, token, Options(context.Request, life ?? AccountLimits.SessionLife));
        context.WriteCookie(
            Shadow,
            SessionToken.IdOf(token),
            ShadowOptions(context.Request, life ?? AccountLimits.SessionLife)
        );
        OtherScheme.Note(context, Name, token, "/api/sign-out", life ?? AccountLimits.SessionLife);
    }

    public static void Clear(HttpContext context)
    {
        context.DeleteCookie(Name, Options(context.Request, null));
        context.DeleteCookie(Shadow, ShadowOptions(context.Request, null));
    }

    public static CookieOptions Options(HttpRequest request, TimeSpan? life) =>
        new()
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Strict,
            Secure = request.IsHttps,
            Path = "/",
            MaxAge = life,
            IsEssential = true,
        };

    private static CookieOptions ShadowOptions(HttpRequest request, TimeSpan? life)
    {
        var options = Options(request, life);
        (options.SameSite, options.Path) = (SameSiteMode.Lax, "/api/sign-in");
        return options;
    }
}
