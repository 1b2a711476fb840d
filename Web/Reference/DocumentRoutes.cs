using Microsoft.AspNetCore.Authentication;
using Platform.Http;
using Scalar.AspNetCore;

namespace Web.Reference;

/// <summary>
/// Serves the OpenAPI document, and a Scalar page on which a signed-in member or operator can read it and try the API.
/// </summary>
[Tags("Api")]
public sealed class DocumentRoutes : IRoutes
{
    private const string Page =
        "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'><title>Hub API</title>"
        + "<div id=page></div><script src=/api/reference/scalar.js></script><script src=/api/reference/start.js></script>";

    /// <summary>Starts Scalar without external fonts or services.</summary>
    private const string Start =
        "Scalar.createApiReference('#page', { url: '/api/reference/openapi.json', withDefaultFonts: false, "
        + "telemetry: false, showDeveloperTools: 'never', hideClientButton: true, "
        + "agent: { disabled: true }, mcp: { disabled: true } })";

    private static readonly Lazy<byte[]> Annotated = new(RouteNotes.AnnotateDocument);

    public void Map(IEndpointRouteBuilder api)
    {
        // Operators set up webhooks, and are often no members.
        var docs = api.MapGroup("")
            .AllowAnonymous()
            .ExcludeFromDescription()
            .AddEndpointFilter(
                static async (call, next) =>
                    call.HttpContext is var context
                    && (
                        context.User.Identity?.IsAuthenticated == true
                        || (await context.AuthenticateAsync(Caller.OperatorScheme)).Succeeded
                    )
                        ? await next(call)
                        : Answers.Refused(CommonRefusals.NotSignedIn)
            );
        // Generating the document takes many seconds, so this serves an embedded copy, which a test compares with the
        // routes.
        docs.MapLazyGet("/openapi.json", static () =>
            Results.Stream(
                typeof(DocumentRoutes).Assembly.GetManifestResourceStream("openapi.json")!,
                "application/json"
            )
        );
        docs.MapLazyGet("/reference", static (HttpContext context) =>
        {
            // Scalar injects inline styles.
            var headers = context.Response.Headers;
            headers.ContentSecurityPolicy = headers
                .ContentSecurityPolicy.ToString()
                .Replace("style-src 'self'", "style-src 'self' 'unsafe-inline'", StringComparison.Ordinal);
            return Results.Text(Page, "text/html");
        });
        docs.MapLazyGet("/reference/openapi.json", static () => Results.Bytes(Annotated.Value, "application/json"));
        docs.MapLazyGet("/reference/start.js", static () => Results.Text(Start, "text/javascript"));
        docs.MapLazyGet("/reference/scalar.js", static (HttpContext context) =>
        {
            (context.Response.Headers.ContentEncoding, context.Response.Headers.CacheControl) = (
                "gzip",
                "private, max-age=3600"
            );
            return Results.Stream(
                typeof(ScalarOptions).Assembly.GetManifestResourceStream("ScalarStaticAssets.scalar.js")!,
                "text/javascript"
            );
        });
    }
}
