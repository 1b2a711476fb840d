using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;

namespace Platform.Http;

/// <summary>A route's handler, with the metadata that the framework would give it, compiled when it is first needed.</summary>
public sealed class LazyHandler
{
    private readonly Lazy<RequestDelegate> _compiled;
    private readonly HashSet<string> _parsedNames;

    private LazyHandler(RouteEndpointBuilder endpoint, string verb, Delegate handler)
    {
        var options = new RequestDelegateFactoryOptions
        {
            ServiceProvider = endpoint.ApplicationServices,
            RouteParameterNames = endpoint.RoutePattern.Parameters.Select(static it => it.Name),
            ThrowOnBadRequest = true,
            DisableInferBodyFromParameters = HttpMethods.IsGet(verb) || HttpMethods.IsDelete(verb),
            EndpointBuilder = endpoint,
        };
        endpoint.Metadata.Add(handler.Method);
        // A copy, because the result also holds on to the expression trees that it was read from.
        var inferred = new RequestDelegateMetadataResult
        {
            EndpointMetadata = RequestDelegateFactory.InferMetadata(handler.Method, options).EndpointMetadata,
        };
        foreach (var attribute in handler.Method.GetCustomAttributes())
        {
            endpoint.Metadata.Add(attribute);
        }

        _compiled = new(() => RequestDelegateFactory.Create(handler, options, inferred).RequestDelegate);
        _parsedNames = endpoint
            .Metadata.OfType<IParameterBindingMetadata>()
            .Where(static it => it.HasTryParse && it.ParameterInfo.ParameterType != typeof(string))
            .Select(static it => it.Name)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
    }

    public bool IsCompiled => _compiled.IsValueCreated;

    public static RouteHandlerBuilder Map(IEndpointRouteBuilder routes, string verb, string pattern, Delegate handler)
    {
        var route = routes.MapMethods(pattern, [verb], static _ => Task.CompletedTask);
        route.Add(endpoint =>
        {
            var lazy = new LazyHandler((RouteEndpointBuilder)endpoint, verb, handler);
            endpoint.Metadata.Add(lazy);
            endpoint.RequestDelegate = lazy.InvokeAsync;
        });
        return new RouteHandlerBuilder([route]);
    }

    public RequestDelegate Compile() => _compiled.Value;

    private Task InvokeAsync(HttpContext context)
    {
        var request = context.Request;
        if (_parsedNames.Count > 0 && request.QueryString.HasValue)
        {
            LeaveOutEmptyValues(request);
        }

        return _compiled.Value(context);
    }

    /// <summary>Programs send <c>?year=</c> for no year. The framework would refuse that as no number.</summary>
    private void LeaveOutEmptyValues(HttpRequest request)
    {
        var given = request.Query.Where(it => !_parsedNames.Contains(it.Key) || $"{it.Value}".Length > 0).ToList();
        if (given.Count < request.Query.Count)
        {
            request.QueryString = QueryString.Create(given);
        }
    }
}
