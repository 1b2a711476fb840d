using Platform.Http;

namespace Platform.Organisation;

/// <param name="Code">Works once, for five minutes. In a link it belongs behind the #, where no log sees it.</param>
public sealed record HandOverView(string Code);

public sealed record HandOverRequest(string? Code)
{
    public override string ToString() => nameof(HandOverRequest);
}

/// <summary>Takes a member's session from plain HTTP to the secure address, also in another browser.</summary>
[Tags("SignIn")]
[OpenToUnconfirmed]
public sealed class HandOverRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/hand-over", Offer);
        api.MapLazyPost("/hand-over/take", Take).AllowAnonymous();
    }

    // A session that is safe under HTTPS has nowhere to go, and no script gets a way to carry it off.
    private static async Task<Answer<HandOverView>> Offer(HttpRequest request, HandOvers handOvers) =>
        !request.IsHttps && request.ReadCookie(SessionCookie.Name) is { } token
            ? new HandOverView(await handOvers.Offer(token))
            : CommonRefusals.NotFound;

    private static async Task<Answer> Take(
        HandOverRequest request,
        HttpContext context,
        HandOvers handOvers,
        SessionCache sessions,
        TimeProvider clock
    )
    {
        if (
            await handOvers.Take(request.Code ?? "") is not { } token
            || await sessions.FindAsync(SessionToken.IdOf(token), context.RequestAborted) is not { } session
        )
        {
            return HandOverRefusals.Spent;
        }

        // A link that somebody else has sent must not put their account in the place of one's own.
        var isOwnLink = context.Request.ReadPlainCookie(SessionCookie.Name) == token;
        if (!isOwnLink && context.User.SignedIn() is { } member && member != session.Member)
        {
            return HandOverRefusals.OtherMember;
        }

        if (SessionCookie.Read(context.Request) != session.Id)
        {
            SessionCookie.Write(context, token, session.ExpiresAt - clock.Now());
        }

        return Answers.Done(null);
    }
}
