namespace Platform.Http;

/// <summary>Tells the API document about a request body that the route reads itself.</summary>
/// <param name="HasChoices">The body may also be a form with the file and its <see cref="TableChoices"/>.</param>
public sealed record RouteBody(Type Type, string MediaType, bool HasChoices = false);

public static class RouteBodies
{
    /// <summary>Describes a body that the route reads by itself.</summary>
    public static RouteHandlerBuilder Takes<T>(this RouteHandlerBuilder route, string mediaType) =>
        route.WithMetadata(new RouteBody(typeof(T), mediaType));

    /// <summary>
    /// Describes the body of an import: the file alone, or a form of the file and what was chosen in its preview.
    /// </summary>
    public static RouteHandlerBuilder TakesTable(this RouteHandlerBuilder route) =>
        route.WithMetadata(new RouteBody(typeof(Stream), "application/octet-stream", HasChoices: true));
}
