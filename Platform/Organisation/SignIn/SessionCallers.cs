using Platform.Http;

namespace Platform.Organisation;

/// <summary>Reads the standing and the offices of whoever is signed in.</summary>
public sealed class SessionCallers(IRecentActors actors, AccountService accounts) : IWebFeature, ICallers
{
    public async Task<Actor?> ActorOf(HttpContext context) =>
        await actors.Now(context.User.Member(), context.RequestAborted) is { } actor
        && (actor.Offices.Length == 0 || await IsStillOpenAsync(context))
            ? actor
            : null;

    // A session is believed for a few seconds. One that a new office has just ended must not act with that office meanwhile.
    private async Task<bool> IsStillOpenAsync(HttpContext context) =>
        context.Features.Get<ApiToken>() is not null
        || await accounts.IsOpen(context.User.Session(), context.RequestAborted);
}
