using System.Security.Cryptography;
using System.Text;

namespace Modules.Admin;

/// <summary>
/// This node's figures: for a collector that shows <see cref="WebSettings.MetricsToken"/>, and for operators. No address
/// is trusted: a proxy on this machine passes on what the whole world asks.
/// </summary>
public static class MetricsRoutes
{
    private const string Bearer = "Bearer ";

    public static void MapMetrics(this IEndpointRouteBuilder endpoints) =>
        endpoints.MapLazyGet("/metrics", Read).AllowAnonymous();

    /// <summary>For a silo without web, which has no sessions: with the token only.</summary>
    public static void MapOwnMetrics(this IEndpointRouteBuilder endpoints) =>
        endpoints.MapLazyGet(
            "/metrics",
            static async (HttpContext context, WebSettings settings, MetricCollector metrics, NodeGauges gauges) =>
                Knows(context, settings) ? await TextAsync(metrics, gauges) : Results.NotFound()
        );

    private static async Task<IResult> Read(
        HttpContext context,
        WebSettings settings,
        MetricCollector metrics,
        NodeGauges gauges,
        OperatorAccess access,
        CancellationToken cancellation
    ) =>
        Knows(context, settings) || await access.AuthorizeAsync(context, cancellation) is not { } refusal
            ? await TextAsync(metrics, gauges)
            : Answers.Refused(refusal);

    private static async Task<IResult> TextAsync(MetricCollector metrics, NodeGauges gauges)
    {
        await gauges.ProbeAsync();
        return Results.Text(PrometheusText.Write(metrics.Read()), PrometheusText.ContentType);
    }

    private static bool Knows(HttpContext context, WebSettings settings) =>
        settings.MetricsToken is { Length: > 0 } token
        && CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(context.Request.Headers.Authorization.ToString()),
            Encoding.UTF8.GetBytes(Bearer + token)
        );
}
