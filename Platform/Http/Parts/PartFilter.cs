using Microsoft.Extensions.DependencyInjection;

namespace Platform.Http;

/// <summary>Refuses the routes of a part that is switched off.</summary>
public static class PartFilter
{
    /// <summary>Takes the place of the mark of the routes' class. With no part, they are never refused.</summary>
    public static TBuilder PartOf<TBuilder>(this TBuilder routes, params OptionalPart[] parts)
        where TBuilder : IEndpointConventionBuilder => routes.WithMetadata(new PartOfAttribute(parts));

    /// <summary>For a route that others need too, or that shows members their own data.</summary>
    public static TBuilder AlwaysOn<TBuilder>(this TBuilder routes)
        where TBuilder : IEndpointConventionBuilder => routes.PartOf();

    public static async ValueTask<object?> Filter(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var context = call.HttpContext;
        if (context.GetEndpoint()?.Metadata.GetMetadata<PartOfAttribute>() is { Parts.Count: > 0 } mark)
        {
            var parts = await context.RequestServices.GetRequiredService<PartSwitches>().Recent(context.RequestAborted);
            if (!parts.Allows(mark))
            {
                return Answers.Refused(PartRefusals.Off);
            }
        }

        return await next(call);
    }
}
