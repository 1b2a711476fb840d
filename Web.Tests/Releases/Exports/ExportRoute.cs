using System.Reflection;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Web.Hosting;

namespace Web.Tests.Releases;

/// <summary>A route that exports. No list names them, so a new one can't be forgotten.</summary>
/// <param name="Row">As in the authorization matrix.</param>
internal sealed record ExportRoute(string Row, MethodInfo Handler)
{
    private static readonly Type[] Writers =
    [
        typeof(Download),
        typeof(CsvWriter),
        typeof(WorkbookWriter),
        typeof(WordWriter),
    ];

    /// <summary>Those that end like a file, and those whose code uses a writer of files.</summary>
    public static IEnumerable<ExportRoute> Among(EndpointDataSource routes) =>
        from endpoint in routes.Endpoints.OfType<RouteEndpoint>()
        let path = "/" + endpoint.RoutePattern.RawText!.Trim('/')
        let handler = endpoint.Metadata.GetMetadata<MethodInfo>()
        where
            path.StartsWith("/api/", StringComparison.Ordinal)
            && (NamesFile(path) || (handler is not null && Writes(handler)))
        from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()!.HttpMethods
        select new ExportRoute($"{method} {path}", handler);

    // The API's own document and reference, and sound, are no exports.
    private static bool NamesFile(string path) =>
        Path.GetExtension(path) is not ("" or ".js" or ".opus") && Path.GetFileName(path) != "openapi.json";

    private static bool Writes(MethodInfo handler) =>
        CompiledCode
            .ReachedFrom(handler, static it => WebHosting.Assemblies.Contains(it.Module.Assembly))
            .Any(static it => it is ConstructorInfo made && Writers.Contains(made.DeclaringType));
}
