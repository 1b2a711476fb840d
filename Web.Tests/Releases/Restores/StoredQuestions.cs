using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Releases;

/// <summary>Every GET route of a hub, with ids from its database. No list names the routes, so none can be forgotten.</summary>
internal static class StoredQuestions
{
    private const int IdsPerRoute = 4;

    /// <summary>The addresses by route.</summary>
    public static Task<Dictionary<string, string[]>> OfAsync(HubServer hub, string branch) =>
        StoredAddresses.OfAsync(hub.Services.GetRequiredService<HubDatabase>(), RoutesOf(hub), branch, IdsPerRoute);

    private static IEnumerable<string> RoutesOf(HubServer hub) =>
        hub
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Where(static it => it.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("GET") == true)
            .Select(static it => StoredAddresses.Plain($"/{it.RoutePattern.RawText!.Trim('/')}"))
            .Where(static it => it.StartsWith("/api/", StringComparison.Ordinal));
}
