using System.Diagnostics.CodeAnalysis;
using Grains.Organisation;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Web.Core;

/// <summary>Who calls a route, with standing and offices as they are now: a route names it as a parameter.</summary>
[SuppressMessage("Usage", "CA2225", Justification = "The actor stands in the property.")]
public sealed record Acting(Actor Actor)
{
    public static implicit operator Actor(Acting acting) => acting.Actor;

    /// <exception cref="BadHttpRequestException">The member is gone, and the session with them.</exception>
    public static async ValueTask<Acting> BindAsync(HttpContext context) =>
        await context.RequestServices.GetRequiredService<IOrganisationStore>().Actor(context.User.Member(), context.RequestAborted) is { } actor
        && (actor.Offices.Length == 0 || await IsStillOpenAsync(context))
            ? new Acting(actor)
            : throw new BadHttpRequestException("The member or the session is gone.", StatusCodes.Status401Unauthorized);

    // A session is believed for a few seconds. One that a new office has just ended must not act with that office meanwhile.
    private static async Task<bool> IsStillOpenAsync(HttpContext context) => context.Features.Get<ApiToken>() is not null
        || await context.RequestServices.GetRequiredService<AccountService>().IsOpen(context.User.Session(), context.RequestAborted);
}
