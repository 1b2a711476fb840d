using System.Reflection;
using Platform.Http;

namespace Web.Hosting;

/// <summary>
/// The health checks for supervisors and load balancers: <c>live</c> (the process runs), <c>open</c> (this node accepts
/// visitors) and <c>ready</c> (it can also write to the database). They are anonymous, so they reveal nothing private.
/// </summary>
public static class HealthRoutes
{
    /// <summary>Version of docs/api/protocol.md that this hub speaks.</summary>
    public const string Protocol = "1";

    private static readonly string Version = Assembly.GetExecutingAssembly().GetName().Version?.ToString(3) ?? "0";

    public static void MapHealth(this IEndpointRouteBuilder endpoints)
    {
        endpoints.MapLazyGet("/health/live", static () => Answers.Ok(new LiveView("live"))).AllowAnonymous();
        endpoints.MapLazyGet("/health/open", Open).AllowAnonymous();
        endpoints.MapLazyGet("/health/ready", Ready).AllowAnonymous();
    }

    /// <summary>Fails only where another node would serve better. If the database is away for all, pages should say so.</summary>
    private static IResult Open(HubReadiness readiness) =>
        Results.Json(
            new LiveView(readiness.Ready ? "open" : "closed"),
            ApiJson.Options,
            statusCode: readiness.Ready ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable
        );

    private static async Task<IResult> Ready(HubDatabase database, StoreCheck store, HubReadiness readiness)
    {
        var up = readiness.Ready && await store.CanStoreAsync();
        var view = new ReadyView(up ? "ready" : "starting", database.Product, Version, Protocol);
        return Results.Json(
            view,
            ApiJson.Options,
            statusCode: up ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable
        );
    }
}
