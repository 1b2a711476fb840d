using System.Security.Claims;

namespace Platform.Http;

/// <summary>
/// What a request's session says of its caller. Standing and offices are read anew for each decision, never kept in a
/// claim.
/// </summary>
public static class Caller
{
    /// <summary>The name of the operators' scheme and of their cookie.</summary>
    public const string OperatorScheme = "hub-operator";

    internal const string Bearer = "Bearer ";

    public const string Scheme = "hub-session";

    /// <summary>
    /// Policy of routes that a session may call which has to set a new password or a second factor first.
    /// </summary>
    public const string EvenMustChange = "even-must-change";

    public const string MemberClaim = "member";
    public const string SessionClaim = "session";
    public const string MustChangeClaim = "must-change";
    public const string MustEnrolValue = "factor";

    /// <summary>The member id.</summary>
    /// <exception cref="InvalidOperationException">Nobody is signed in: the route lacks its policy.</exception>
    public static string Member(this ClaimsPrincipal user) =>
        user.FindFirstValue(MemberClaim) ?? throw new InvalidOperationException("Nobody is signed in.");

    /// <summary>The member id on a route that needs no session; null where nobody is signed in.</summary>
    public static string? SignedIn(this ClaimsPrincipal user) => user.FindFirstValue(MemberClaim);

    /// <summary>The session's id (the hash of its token).</summary>
    /// <exception cref="InvalidOperationException">Nobody is signed in: the route lacks its policy.</exception>
    public static string Session(this ClaimsPrincipal user) =>
        user.FindFirstValue(SessionClaim) ?? throw new InvalidOperationException("Nobody is signed in.");

    public static bool MustChange(this ClaimsPrincipal user) => user.HasClaim(static c => c.Type == MustChangeClaim);

    /// <summary>What the session has to set up first is a second factor, not a password.</summary>
    public static bool MustEnrol(this ClaimsPrincipal user) => user.HasClaim(MustChangeClaim, MustEnrolValue);

    public static bool HasToken(HttpRequest request) => Token(request) is not null;

    /// <summary>A program's token. A browser cannot put a header on a WebSocket, so there SignalR puts it into the address.</summary>
    public static string? Token(HttpRequest request) =>
        request.Headers.Authorization is [{ } header, ..]
        && header.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase)
            ? header[Bearer.Length..].Trim()
        : request.Path == OwnOrigin.LivePath && request.Query["access_token"] is [{ } token, ..] ? token
        : null;
}
