using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Study;

/// <summary>
/// The forum. Replies are written, taken back and judged over the live connection, as in a gathering.
/// </summary>
[Tags("Forum")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class TopicRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/topics", async (string? after, Acting acting, Topics topics, CancellationToken cancellation) =>
                Answers.Ok(await topics.List(acting, after, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyPost("/topics", async (OpenTopic request, Acting acting, Topics topics) =>
            await topics.Open(acting, request) is var (refusal, id) && refusal is null
                ? Answers.Ok(new OpenedTopic(id))
                : refusal
        );
        api.MapLazyGet(
                "/topics/{id}",
                async (string id, Acting acting, TopicTitles titles, CancellationToken cancellation) =>
                    Answers.Found(await titles.WithHistory(acting, id, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
            "/topics/{id}/title",
            async (string id, CorrectTopicTitle request, Acting acting, TopicTitles titles) =>
                Answers.Done(await titles.Correct(acting, id, request))
        );
        api.MapLazyGet(
                "/topics/{id}/replies",
                async (
                    string id,
                    long? before,
                    long? root,
                    long? after,
                    Acting acting,
                    Reflections threads,
                    CancellationToken cancellation
                ) => Answers.Found(await threads.Page(acting, id, before, root, after ?? 0, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/topics/{id}/flags",
                async (
                    string id,
                    string? known,
                    Acting acting,
                    Reflections threads,
                    FlagReader flags,
                    CancellationToken cancellation
                ) => await flags.Read(id, acting, await threads.Officer(acting, id), known, cancellation)
            )
            .Shows(Shown.Published, MessageActions.ReadFlags)
            .Produces<FlagsView>()
            .Produces(StatusCodes.Status204NoContent, typeof(void));
    }
}

internal sealed record OpenedTopic(string Id);
