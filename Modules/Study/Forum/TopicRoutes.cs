using Grains.Gatherings;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Modules.Meetings;
using Platform.Http;

namespace Modules.Study;

/// <summary>
/// The forum. Replies are written, taken back and judged over the live connection, as in a gathering.
/// </summary>
[Tags("Forum")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
public sealed class TopicRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/topics", async (string? after, Acting by, Topics topics, CancellationToken cancellation) =>
                Answers.Ok(await topics.List(by, after, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyPost("/topics", async (OpenTopic request, Acting by, Topics topics) =>
            await topics.Open(by, request) is var (refusal, id) && refusal is null
                ? Answers.Ok(new OpenedTopic(id))
                : refusal
        );
        api.MapLazyGet(
                "/topics/{id}",
                async (string id, Acting by, TopicTitles titles, CancellationToken cancellation) =>
                    Answers.Found(await titles.WithHistory(by, id, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
            "/topics/{id}/title",
            async (string id, CorrectTopicTitle request, Acting by, TopicTitles titles) =>
                Answers.Done(await titles.Correct(by, id, request))
        );
        api.MapLazyGet(
                "/topics/{id}/replies",
                async (
                    string id,
                    long? before,
                    long? root,
                    long? after,
                    Acting by,
                    Reflections threads,
                    CancellationToken cancellation
                ) => Answers.Found(await threads.Page(by, id, before, root, after ?? 0, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/topics/{id}/flags",
                async (
                    string id,
                    string? known,
                    Acting by,
                    Reflections threads,
                    FlagReader flags,
                    CancellationToken cancellation
                ) => await flags.Read(id, by, await threads.Officer(by, id), known, cancellation)
            )
            .Shows(Shown.Published, MessageActions.ReadFlags)
            .Produces<FlagsView>()
            .Produces(StatusCodes.Status204NoContent, typeof(void));
    }
}

public sealed record OpenedTopic(string Id);
