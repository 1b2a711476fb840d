using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Hosting;

// In the outermost namespace, so that every route of Web finds these before the framework's methods of the same names.
namespace Web;

/// <summary>
/// Maps routes that are compiled at their first request. The framework would compile all of them at each start, and its
/// source generator would nearly double the time that Web takes to build.
/// </summary>
public static class LazyRoutes
{
    public static RouteHandlerBuilder MapGet(
        this IEndpointRouteBuilder routes,
        [StringSyntax("Route")] string pattern,
        Delegate handler
    ) => LazyHandler.Map(routes, HttpMethods.Get, pattern, handler);

    public static RouteHandlerBuilder MapPost(
        this IEndpointRouteBuilder routes,
        [StringSyntax("Route")] string pattern,
        Delegate handler
    ) => LazyHandler.Map(routes, HttpMethods.Post, pattern, handler);

    public static RouteHandlerBuilder MapPut(
        this IEndpointRouteBuilder routes,
        [StringSyntax("Route")] string pattern,
        Delegate handler
    ) => LazyHandler.Map(routes, HttpMethods.Put, pattern, handler);

    public static RouteHandlerBuilder MapDelete(
        this IEndpointRouteBuilder routes,
        [StringSyntax("Route")] string pattern,
        Delegate handler
    ) => LazyHandler.Map(routes, HttpMethods.Delete, pattern, handler);
}
