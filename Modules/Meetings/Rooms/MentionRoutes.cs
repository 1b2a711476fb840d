using Grains.Gatherings;
using Grains.Organisation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;

namespace Web.Gatherings;

/// <summary>The names that are offered after an <c>@</c>.</summary>
[Tags("Chats")]
[OpenToUnconfirmed]
public sealed class MentionRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/chats/{id}/mentionable", OfChat).Shows(Shown.Speech);
        api.MapGet("/gatherings/{id}/mentionable", OfGathering).Shows(Shown.Speech);
    }

    private static async Task<Answer<MentionableView>> OfChat(
        string id,
        Acting by,
        ChatQueries chats,
        MentionQueries mentions,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (await chats.Since(id, by.Actor.Member, cancellation) is not { } since)
        {
            return Rulebook.NotFound;
        }

        var online = await grains.GetGrain<IBranchGrain>(RoomId.NodeOfChat(id)).Online();
        return await mentions.OfChat(by.Actor, id, since, online, cancellation);
    }

    private static async Task<Answer<MentionableView>> OfGathering(
        Entrance? entrance,
        MentionQueries mentions,
        CancellationToken cancellation
    ) =>
        entrance is null
            ? Rulebook.NotFound
            : await mentions.OfGathering(
                entrance.Actor,
                entrance.Id,
                entrance.Gathering.Terms.State == GatheringState.Open,
                cancellation
            );
}
