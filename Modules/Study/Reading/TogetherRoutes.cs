using Modules.Meetings;

namespace Modules.Study;

/// <summary>Studying an item together.</summary>
[Tags("Study")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class TogetherRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/study/groups", async (Acting acting, StudyTogether together, CancellationToken cancellation) =>
            Answers.Ok(await together.Groups(acting, cancellation))
        );
        api.MapLazyPost("/study/items/{id}/together", Start);
        api.MapLazyGet(
                "/gatherings/{id}/item",
                async Task<Answer<StudiedItem>> (
                    Entrance? entrance,
                    StudyTogether together,
                    CancellationToken cancellation
                ) =>
                    entrance is null
                        ? CommonRefusals.NotFound
                        : await together.ItemOf(entrance.Actor, entrance.Id, cancellation)
            )
            .Shows(Shown.Published);
    }

    private static async Task<Answer<StartedTogether>> Start(
        string id,
        StartTogether request,
        Acting acting,
        StudyTogether together
    )
    {
        var (refusal, gathering) = await together.Start(acting, id, request);
        return refusal is null ? new StartedTogether(gathering) : refusal;
    }
}
