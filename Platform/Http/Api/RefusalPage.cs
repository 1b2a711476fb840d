using System.Net;

namespace Platform.Http;

/// <summary>A refusal for a person who has followed a link to the API, such as a download. Its status stays the same.</summary>
internal static class RefusalPage
{
    /// <summary>
    /// Some HTTP libraries accept HTML by default, so that alone does not show a browser. Over plain HTTP, browsers
    /// send no <c>Sec-Fetch-Mode</c>.
    /// </summary>
    public static bool IsWanted(HttpRequest request) =>
        HttpMethods.IsGet(request.Method)
        && !Caller.HasToken(request)
        && request.Headers.Accept.ToString().StartsWith("text/html", StringComparison.Ordinal)
        && (request.Headers["Sec-Fetch-Mode"] == "navigate" || request.Headers.UpgradeInsecureRequests == "1");

    public static Task Write(HttpContext context, Refusal refusal)
    {
        var (link, label, refresh) = ("/", "回到首页 Home", "");
        if (refusal == CommonRefusals.NotSignedIn)
        {
            link = $"/sign-in?to={Uri.EscapeDataString(context.Request.Path + context.Request.QueryString)}";
            (label, refresh) = ("登录 Sign in", $"""<meta http-equiv="refresh" content="0;url={link}">""");
        }

        var fault = refusal.FaultId is { } id ? $"<p>故障编号 Fault ID: {id}</p>" : "";
        context.Response.ContentType = "text/html; charset=utf-8";
        return context.Response.WriteAsync(
            $"""
            <!doctype html>
            <html lang="zh-CN">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <link rel="icon" href="data:,">{refresh}
            <title>闪聚</title>
            <h1>打不开这个链接</h1>
            <p role="alert">{WebUtility.HtmlEncode(refusal.Zh)}</p>
            <p lang="en">{WebUtility.HtmlEncode(refusal.En)}</p>{fault}
            <p><a href="{link}">{label}</a></p>
            </html>
            """,
            context.RequestAborted
        );
    }
}
