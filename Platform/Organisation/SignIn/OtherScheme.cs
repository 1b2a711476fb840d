using Microsoft.Extensions.DependencyInjection;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>A browser may have signed in over both HTTP and HTTPS. Signing out on either has to find the other session.</summary>
public static class OtherScheme
{
    private const string Secure = "-https-id";

    /// <summary>Leaves the id of a secure session where plain HTTP sees it too. An id lets nobody in.</summary>
    /// <param name="signOut">The only path to which it is sent.</param>
    public static void Note(HttpContext context, string cookie, string token, string signOut, TimeSpan? life)
    {
        var https = context.RequestServices.GetRequiredService<OwnHttps>();
        if (context.Request.IsHttps && https.IsSelfMade(context.Request) && !https.RequiresHttps(context.Request))
        {
            var options = SessionCookie.Options(context.Request, life);
            (options.Secure, options.Path) = (false, signOut);
            context.Response.Cookies.Append(cookie + Secure, SessionToken.IdOf(token), options);
        }
    }

    /// <summary>The id of the browser's session on the scheme that this request does not use.</summary>
    public static string? SessionOf(HttpRequest request, string cookie)
    {
        if (request.IsHttps)
        {
            return request.ReadPlainCookie(cookie) is { } token ? SessionToken.IdOf(token) : null;
        }

        return request.Cookies[cookie + Secure] is { } id && id.All(char.IsAsciiHexDigitLower) ? id : null;
    }
}
