namespace Platform.Http;

/// <summary>
/// Cookies that work on both schemes of one host. Over HTTP a browser neither sends nor replaces a cookie that it got as
/// Secure, so there each is also set under a name of HTTP's own. The usual name stays, for programs.
/// </summary>
public static class SchemeCookies
{
    private const string Plain = "-http";

    public static string? ReadCookie(this HttpRequest request, string name) =>
        request.Cookies[name] ?? request.ReadPlainCookie(name);

    /// <summary>What was last set over HTTP.</summary>
    public static string? ReadPlainCookie(this HttpRequest request, string name) => request.Cookies[name + Plain];

    public static void WriteCookie(this HttpContext context, string name, string value, CookieOptions options)
    {
        context.Response.Cookies.Append(name, value, options);
        if (!context.Request.IsHttps)
        {
            context.Response.Cookies.Append(name + Plain, value, options);
        }
    }

    public static void DeleteCookie(this HttpContext context, string name, CookieOptions options)
    {
        context.Response.Cookies.Delete(name, options);
        context.Response.Cookies.Delete(name + Plain, options);
    }
}
