namespace Platform.Http;

/// <summary>A route's declaration of what it shows about people.</summary>
/// <param name="AuditAction">What the audit calls a look at it; null if none is noted.</param>
/// <param name="Detail">Goes into the audit with the look, unless the handler gives another.</param>
public sealed record ShowsPeople(Shown Shown, string? AuditAction, string Detail)
{
    public IEnumerable<Visibility> Visibilities => Visibility.All.Where(it => Shown.HasFlag(it.Shown));

    /// <summary>Marked names are shown whatever their bearers have chosen.</summary>
    public bool HasOtherPurpose { get; } =
        !Visibility.All.Any(it => Shown.HasFlag(it.Shown) && it.Purpose == DisplayPurpose.Choice);
}

public static class ShowsPeopleRoutes
{
    /// <summary>
    /// Declares what the route shows. A look is noted at the route's <c>{id}</c>, unless the handler tells
    /// <c>Showing</c> otherwise.
    /// </summary>
    public static RouteHandlerBuilder Shows(
        this RouteHandlerBuilder route,
        Shown shown,
        string? look = null,
        string detail = ""
    ) => route.WithMetadata(new ShowsPeople(shown, look, detail));
}
