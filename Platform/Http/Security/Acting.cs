using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.DependencyInjection;

namespace Platform.Http;

/// <summary>Who calls a route, with standing and offices as they are now: a route names it as a parameter.</summary>
[SuppressMessage("Usage", "CA2225", Justification = "The actor stands in the property.")]
public sealed record Acting(Actor Actor)
{
    public static implicit operator Actor(Acting acting) => acting.Actor;

    /// <exception cref="BadHttpRequestException">The member is gone, and the session with them.</exception>
    public static async ValueTask<Acting> BindAsync(HttpContext context) =>
        await context.RequestServices.GetRequiredService<ICallers>().ActorOf(context) is { } actor
            ? new Acting(actor)
            : throw new BadHttpRequestException(
                "The member or the session is gone.",
                StatusCodes.Status401Unauthorized
            );
}

/// <summary>Looks up who is calling; null if the member or the session is gone.</summary>
public interface ICallers
{
    Task<Actor?> ActorOf(HttpContext context);
}
