using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Study;

/// <summary>
/// Reads what stands below an item. It is written, taken back and judged over the live connection, as in a gathering.
/// </summary>
[Tags("Study")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class ReflectionRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
                "/study/items/{id}/reflections",
                async Task<Answer<ReflectionPage>> (
                    string id,
                    HttpContext context,
                    IRecentActors actors,
                    Reflections reflections,
                    long? before,
                    long? root,
                    long? after,
                    CancellationToken cancellation
                ) =>
                    await actors.Find(context.User.Member()) is { } actor
                    && await reflections.Page(actor, id, before, root, after ?? 0, cancellation) is { } page
                        ? page
                        : CommonRefusals.NotFound
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/study/items/{id}/flags",
                async (
                    string id,
                    Acting acting,
                    Reflections reflections,
                    FlagReader flags,
                    string? known,
                    CancellationToken cancellation
                ) => await flags.Read(id, acting, await reflections.Officer(acting, id), known, cancellation)
            )
            .Shows(Shown.Published, MessageActions.ReadFlags)
            .Produces<FlagsView>()
            .Produces(StatusCodes.Status204NoContent, typeof(void));
    }
}
