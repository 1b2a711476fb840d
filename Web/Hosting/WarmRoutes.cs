using Microsoft.Extensions.DependencyInjection;
using Platform.Http;

namespace Web.Hosting;

/// <summary>
/// Compiles, right after startup, the route handlers that a member needs between tapping a summons (the call to a
/// gathering) and entering the room. Handlers are otherwise compiled at first use, and a crowd would wait for that.
/// </summary>
public static class WarmRoutes
{
    internal static readonly string[] Routes =
    [
        "/api/me",
        "/api/me/own",
        "/api/now",
        "/api/today",
        "/api/today/cards",
        "/api/gatherings/{id}",
        "/api/gatherings/{id}/entrance",
    ];

    private const string SignIn = "/api/sign-in";

    public static void Compile(IServiceProvider services)
    {
        foreach (var endpoint in services.GetRequiredService<EndpointDataSource>().Endpoints.Where(Contains))
        {
            endpoint.Metadata.GetMetadata<LazyHandler>()?.Compile();
        }
    }

    private static bool Contains(Endpoint endpoint) =>
        endpoint is RouteEndpoint { RoutePattern.RawText: { } path }
        && (Routes.Contains(path) || path.StartsWith(SignIn, StringComparison.Ordinal));
}
