using Grains.Admin;
using Grains.Gatherings;
using Grains.Organisation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Admin;
using Web.Core;
using Web.Gatherings;
using Web.Live;

namespace Web.Organisation;

/// <summary>Programs that call the hub: their tokens, and posting without the live socket.</summary>
[Tags("Tokens")]
public sealed class TokenRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/me/tokens", static async (Acting by, ApiTokens tokens, CalendarAddresses calendars, CancellationToken cancellation) => Answers.Ok(new TokensView(
            [.. await tokens.Of(by, cancellation)], [.. (await tokens.BotChats(by, cancellation)).Select(static it => new BotChat(it.Node, it.Name))],
            await calendars.Since(by.Actor.Member, cancellation))));
        api.MapPost("/me/tokens", static async (NewToken asked, Acting by, ApiTokens tokens) => Answers.Either(await tokens.Add(by, asked)));
        api.MapDelete("/me/tokens/{id}", static async (string id, Acting by, ApiTokens tokens) => Answers.Done(await tokens.Revoke(by, id)));

        var security = api.MapAdmin(Duty.Security);
        security.MapGet("/tokens", static async (ApiTokens tokens, CancellationToken cancellation) => Answers.Ok<ApiToken[]>([.. await tokens.All(cancellation)]));
        security.MapDelete("/tokens/{id}", static async (string id, Operating by, ApiTokens tokens) => Answers.Done(await tokens.Revoke(by, id)));

        api.MapPost("/chats/{id}/messages", ToChat);
        api.MapPost("/gatherings/{id}/messages", static async Task<Answer<Posted>> (PostText asked, Entrance? entrance, IGrainFactory grains) =>
            entrance is null ? Rulebook.NotFound : await Post(grains.GetGrain<IGatheringGrain>(entrance.Id), entrance.Actor, asked));
    }

    private static async Task<Answer<Posted>> ToChat(string id, PostText asked, HttpContext context, ChatQueries chats, IGrainFactory grains)
    {
        var by = context.Features.Get<ApiToken>() is { Member: null } bot ? Bots.ActorOf(bot) : await Acting.BindAsync(context);
        return await chats.Since(id, by.Member, context.RequestAborted) is null ? Rulebook.NotFound : await Post(grains.GetGrain<IChatGrain>(id), by, asked);
    }

    private static async Task<Answer<Posted>> Post(IRoomGrain room, Actor by, PostText asked)
    {
        var answer = (await room.Submit(node: "", [new Post(by, asked.ClientId ?? "", Shape.Short(asked.Text), null, null)]))[0];
        return answer.Refusal ?? Answers.Ok(new Posted(answer.Seq));
    }
}

/// <summary>The programs that act for a member.</summary>
/// <param name="Tokens">The member's own, and the bots of <paramref name="Chats"/>.</param>
/// <param name="Chats">Those that the member may give a bot.</param>
/// <param name="Calendar">Since when the member has a calendar address.</param>
public sealed record TokensView(ApiToken[] Tokens, BotChat[] Chats, DateTimeOffset? Calendar);

/// <summary>A node with a chat. The chat's id is <c>chat-</c> and the node's.</summary>
public sealed record BotChat(string Node, string Name);

/// <summary>Posts a text. In a gathering the member has to be inside: a program attends for nobody.</summary>
/// <param name="ClientId">The sender's own id of the message: sent again, it is posted once.</param>
public sealed record PostText(string? ClientId, string? Text);

/// <summary>Where the message stands in the log.</summary>
public sealed record Posted(long Seq);
