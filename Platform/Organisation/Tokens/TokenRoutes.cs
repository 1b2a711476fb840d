using Platform.Http;

namespace Platform.Organisation;

/// <summary>The tokens of programs that call the hub.</summary>
[Tags("Tokens")]
[OpenToUnconfirmed]
public sealed class TokenRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
            "/me/tokens",
            static async (
                Acting acting,
                ApiTokens tokens,
                CalendarAddresses calendars,
                CancellationToken cancellation
            ) =>
            {
                var calendar = await calendars.Get(acting.Actor.Member, cancellation);
                return Answers.Ok(
                    new TokensView(
                        [.. await tokens.GetAll(acting, cancellation)],
                        [.. await tokens.BotChats(acting, cancellation)],
                        calendar?.Since,
                        calendar?.Until
                    )
                );
            }
        );
        api.MapLazyPost("/me/tokens", static async (NewToken request, Acting acting, ApiTokens tokens) =>
            Answers.Either(await tokens.Add(acting, request))
        );
        api.MapLazyDelete("/me/tokens/{id}", static async (string id, Acting acting, ApiTokens tokens) =>
            Answers.Done(await tokens.Revoke(acting, id))
        );

        var security = api.MapAdmin(Duty.Security);
        security.MapLazyGet("/tokens", static async (ApiTokens tokens, CancellationToken cancellation) =>
            Answers.Ok<ApiToken[]>([.. await tokens.All(cancellation)])
        );
        security.MapLazyDelete("/tokens/{id}", static async (string id, Operating caller, ApiTokens tokens) =>
            Answers.Done(await tokens.Revoke(caller, id))
        );
    }
}

/// <summary>The programs that act for a member.</summary>
/// <param name="Tokens">The member's own, and the bots of <paramref name="Chats"/>.</param>
/// <param name="Chats">Those that the member may give a bot.</param>
/// <param name="Calendar">Since when the member has a calendar address.</param>
/// <param name="CalendarUntil">When that address ends, or has ended.</param>
public sealed record TokensView(
    ApiToken[] Tokens,
    BotChat[] Chats,
    DateTimeOffset? Calendar,
    DateTimeOffset? CalendarUntil
);
