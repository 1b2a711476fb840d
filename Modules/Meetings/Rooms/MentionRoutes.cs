using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>The names that are offered after an <c>@</c>.</summary>
[Tags("Chats")]
[OpenToUnconfirmed]
internal sealed class MentionRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/chats/{id}/mentionable", OfChat).Shows(Shown.Speech);
        api.MapLazyGet("/gatherings/{id}/mentionable", OfGathering).Shows(Shown.Speech);
    }

    private static async Task<Answer<MentionableView>> OfChat(
        string id,
        Acting acting,
        ChatQueries chats,
        MentionQueries mentions,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (await chats.GetJoinedAt(id, acting.Actor.Member, cancellation) is not { } since)
        {
            return CommonRefusals.NotFound;
        }

        var online = await grains.GetGrain<IBranchGrain>(RoomId.NodeOfChat(id)).GetOnlineMembers();
        return await mentions.OfChat(acting.Actor, id, since, online, cancellation);
    }

    private static async Task<Answer<MentionableView>> OfGathering(
        Entrance? entrance,
        MentionQueries mentions,
        CancellationToken cancellation
    ) =>
        entrance is null
            ? CommonRefusals.NotFound
            : await mentions.OfGathering(
                entrance.Actor,
                entrance.Id,
                entrance.Gathering.Terms.State == GatheringState.Open,
                cancellation
            );
}
