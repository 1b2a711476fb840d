using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>A route of the API with what it says of itself.</summary>
/// <param name="Row">Its method and path, without the constraints of its parameters.</param>
internal sealed record DeclaredRoute(string Row, ShowsPeople? Shows, bool IsClosed, Type[] Answers)
{
    public static IEnumerable<DeclaredRoute> Of(HubServer hub) =>
        from endpoint in hub.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        let path = $"/{endpoint.RoutePattern.RawText!.Trim('/')}"
        where path.StartsWith("/api/", StringComparison.Ordinal)
        from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? []
        select new DeclaredRoute(
            RowOf($"{method} {path}"),
            endpoint.Metadata.GetMetadata<ShowsPeople>(),
            endpoint.Metadata.GetMetadata<ClosedToUnconfirmed>() is not null,
            [.. endpoint.Metadata.OfType<IProducesResponseTypeMetadata>().Select(static it => it.Type).OfType<Type>()]
        );

    public static string RowOf(string route) => Regex.Replace(route, @":\w+}", "}");
}
