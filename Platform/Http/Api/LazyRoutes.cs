using System.Diagnostics.CodeAnalysis;

namespace Platform.Http;

/// <summary>
/// Maps routes that are compiled at their first request. The framework would compile all of them at each start, and its
/// source generator would nearly double the time that Web takes to build.
/// </summary>
public static class LazyRoutes
{
    public static RouteHandlerBuilder MapLazyGet(
        this IEndpointRouteBuilder routes,
        [StringSyntax("Route")] string pattern,
        Delegate handler
    ) => LazyHandler.Map(routes, HttpMethods.Get, pattern, handler);

    public static RouteHandlerBuilder MapLazyPost(
        this IEndpointRouteBuilder routes,
        [StringSyntax("Route")] string pattern,
        Delegate handler
    ) => LazyHandler.Map(routes, HttpMethods.Post, pattern, handler);

    public static RouteHandlerBuilder MapLazyPut(
        this IEndpointRouteBuilder routes,
        [StringSyntax("Route")] string pattern,
        Delegate handler
    ) => LazyHandler.Map(routes, HttpMethods.Put, pattern, handler);

    public static RouteHandlerBuilder MapLazyDelete(
        this IEndpointRouteBuilder routes,
        [StringSyntax("Route")] string pattern,
        Delegate handler
    ) => LazyHandler.Map(routes, HttpMethods.Delete, pattern, handler);
}
