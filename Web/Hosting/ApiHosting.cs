using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Platform.Http;
using Platform.Organisation;

namespace Web.Hosting;

/// <summary>
/// Maps the HTTP API under <c>/api</c>: it finds every feature's <see cref="IRoutes"/> class and adds the filters that
/// all routes share. A route requires sign-in unless it declares otherwise.
/// </summary>
public static class ApiHosting
{
    internal static void MapHubApi(this IEndpointRouteBuilder endpoints)
    {
        var api = endpoints.MapGroup("/api");
        api.AddEndpointFilter(
            static (context, next) =>
            {
                // Responses are personal, so no cache may keep one. Routes for pictures override this afterwards.
                context.HttpContext.Response.Headers.CacheControl = "private, no-store";
                return next(context);
            }
        );
        api.AddEndpointFilter(RefuseMalformedId);
        // Marks a retried command, and refuses other content under the same request id.
        api.AddEndpointFilter(Repeats.Filter);
        // Reads the header in which an officer states what the level above has decided on paper.
        api.AddEndpointFilter(OutsideDecisions.Filter);
        // Withholds the names that the caller may not see, and logs the access to personal data.
        api.AddEndpointFilter(endpoints.ServiceProvider.GetRequiredService<Showing>().Filter);
        // Adds to a refusal which texts were too long.
        api.AddEndpointFilter(LongTexts.Filter);
        // Runs the handler again if a conflicting change was committed first.
        api.AddEndpointFilter(Answers.UntilDecided);
        ((IEndpointConventionBuilder)api).Finally(OpenRoutes.CloseUndeclared);
        // The API document describes a shared schema as the first route uses it, so this order is part of the document.
        foreach (
            var routes in Features
                .Implementing<IRoutes>(WebHosting.Types)
                .OrderByDescending(TagOf, StringComparer.Ordinal)
        )
        {
            var group = api.MapGroup("").WithTags(TagOf(routes));
            // The routes of an optional feature (a part) are refused while it is switched off.
            if (routes.GetCustomAttribute<PartOfAttribute>() is { } part)
            {
                group.WithMetadata(part).AddEndpointFilter(PartFilter.Filter);
            }

            // Only marked routes are open to an account that was reset and whose owner is not confirmed yet.
            if (routes.GetCustomAttribute<OpenToUnconfirmedAttribute>() is { } open)
            {
                group.WithMetadata(open);
            }

            ((IRoutes)Activator.CreateInstance(routes)!).Map(group);
        }

        api.Map("/{**unknown}", Unknown).AllowAnonymous();
    }

    private static string TagOf(Type routes) =>
        routes.GetCustomAttribute<TagsAttribute>()?.Tags.Single()
        ?? throw new InvalidOperationException($"{routes.Name} needs [Tags], its heading in the API reference.");

    // Refuses a malformed {id} in the path, so that no feature has to check it.
    private static ValueTask<object?> RefuseMalformedId(
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    ) =>
        call.HttpContext.Request is { RouteValues: var values } request
        && values.GetValueOrDefault("id") is string id
        && !Shape.Id(id)
            ? new(
                Answers.Refused(HttpMethods.IsPost(request.Method) ? CommonRefusals.Invalid : CommonRefusals.NotFound)
            )
            : next(call);

    /// <summary>
    /// Handles an unknown route, and also a JSON route that was sent another content type, because routing ends here in
    /// both cases.
    /// </summary>
    private static Task Unknown(HttpContext context) =>
        context.Request is { ContentType: not null } request && !request.HasJsonContentType()
            ? Answers.Write(context, CommonRefusals.Invalid, StatusCodes.Status415UnsupportedMediaType)
            : Answers.Write(context, CommonRefusals.NotFound);
}
