using Microsoft.AspNetCore.Authorization;

namespace Platform.Http;

/// <summary>
/// Opens a class's routes to accounts that an officer may still have in hand. A route that declares a private text with
/// <c>Shows</c> stays closed, unless it also says <see cref="OpenRoutes.GuardsPrivateTexts"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class OpenToUnconfirmedAttribute : Attribute;

/// <summary>Marks the routes that refuse an unconfirmed account.</summary>
public sealed class ClosedToUnconfirmed;

/// <summary>Decides what an unconfirmed account reaches. A members' route that declares nothing is closed to it.</summary>
public static class OpenRoutes
{
    /// <summary>
    /// Says that the route withholds its private texts from an unconfirmed account: they are marked <c>[PrivateText]</c>, or
    /// the handler checks the identity lock.
    /// </summary>
    public static RouteHandlerBuilder GuardsPrivateTexts(this RouteHandlerBuilder route) =>
        route.WithMetadata(new PrivateTextGuard());

    public static void CloseUndeclared(EndpointBuilder endpoint)
    {
        var path = $"/{((RouteEndpointBuilder)endpoint).RoutePattern.RawText!.Trim('/')}";
        var metadata = endpoint.Metadata;
        var isOfMembers =
            !metadata.OfType<IAllowAnonymous>().Any() && !path.StartsWith("/api/admin/", StringComparison.Ordinal);
        var isPrivate = metadata
            .OfType<ShowsPeople>()
            .SelectMany(static it => it.Visibilities)
            .Any(static it => it.Purpose == DisplayPurpose.Private);
        var isOpen = isPrivate
            ? metadata.OfType<PrivateTextGuard>().Any()
            : metadata.OfType<OpenToUnconfirmedAttribute>().Any();
        if (isOfMembers && !isOpen)
        {
            metadata.Add(new ClosedToUnconfirmed());
        }
    }

    private sealed class PrivateTextGuard;
}
