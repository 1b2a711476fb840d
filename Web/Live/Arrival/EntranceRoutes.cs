using Platform.Http;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// The route that a page opened from a gathering's link calls first. It holds the request until it is the member's turn
/// to enter, and then returns their profile, so that a crowd is admitted gradually.
/// </summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
public sealed class EntranceRoutes : IRoutes
{
    /// <summary>
    /// The longest that a request is held: less than proxies wait, and short enough for a page to notice a dead
    /// network.
    /// </summary>
    public static readonly TimeSpan MaxHeld = TimeSpan.FromSeconds(20);

    // There is no rate limit by address, because a whole office may open the link from one address, and each person
    // without a session must be led to the sign-in. The route is compiled at its first request (lazy), and Shows
    // declares the personal data in its answer: offices held.
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyGet("/gatherings/{id}/entrance", Wait).Shows(Shown.Office).DisableRateLimiting();

    private static async Task<Answer<TurnView>> Wait(
        string id,
        HttpContext context,
        Throttle throttle,
        ActorReader actors,
        WaitingLine line,
        MeReader reader,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        if (!throttle.Allows(context.User.Session()))
        {
            return Answers.Refused(CommonRefusals.TooMany, TimeSpan.FromSeconds(1));
        }

        if (await actors.Find(context.User.Member()) is not { } actor)
        {
            return CommonRefusals.NotSignedIn;
        }

        var waitedForTlsHandshake = HandshakeWait.Take(context);
        var turn = line.WaitForTurn(actor, id, Lane.Page, waitedForTlsHandshake);
        await turn.WaitAsync(MaxHeld, time, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!turn.IsCompleted)
        {
            return new TurnView(null);
        }

        return await reader.ReadAsync(actor.Member, mustChange: false, mustEnrol: false, cancellation) is { } me
            ? new TurnView(me)
            : CommonRefusals.NotSignedIn;
    }
}

/// <summary>Whether it is the caller's turn to come in.</summary>
/// <param name="Me">As <c>/api/me</c> answers. Absent while the caller has to wait: ask again, the place is kept.</param>
public sealed record TurnView(MeView? Me);
