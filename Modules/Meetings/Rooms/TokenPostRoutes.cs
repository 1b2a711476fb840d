using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Posting without the live socket, for programs.</summary>
[Tags("Tokens")]
[OpenToUnconfirmed]
internal sealed class TokenPostRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/chats/{id}/messages", ToChat);
        api.MapLazyPost(
            "/gatherings/{id}/messages",
            static async Task<Answer<Posted>> (PostText request, Entrance? entrance, IGrainFactory grains) =>
                entrance is null
                    ? CommonRefusals.NotFound
                    : await Post(grains.GetGrain<IGatheringGrain>(entrance.Id), entrance.Actor, request)
        );
    }

    private static async Task<Answer<Posted>> ToChat(
        string id,
        PostText request,
        HttpContext context,
        ChatQueries chats,
        IGrainFactory grains
    )
    {
        var actor = context.Features.Get<ApiToken>() is { Member: null } bot
            ? Bots.ActorOf(bot)
            : await Acting.BindAsync(context);
        return await chats.GetJoinedAt(id, actor.Member, context.RequestAborted) is null
            ? CommonRefusals.NotFound
            : await Post(grains.GetGrain<IChatGrain>(id), actor, request);
    }

    private static async Task<Answer<Posted>> Post(IRoomGrain room, Actor actor, PostText request)
    {
        var answer = (
            await room.Submit(
                node: "",
                [new Post(actor, request.ClientId ?? "", Shape.Short(request.Text), null, null)]
            )
        )[0]
            .RecordRepeat();
        return answer.Refusal ?? Answers.Ok(new Posted(answer.Seq));
    }
}

/// <summary>Posts a text. In a gathering the member has to be inside: a program attends for nobody.</summary>
/// <param name="ClientId">The sender's own id of the message: sent again, it is posted once.</param>
internal sealed record PostText(string? ClientId, [Text(RoomLimits.TextCodePoints, Lines = true)] string? Text);

/// <summary>Where the message stands in the log.</summary>
internal sealed record Posted(long Seq);
