namespace Modules.Study;

/// <summary>An item's copies on other platforms.</summary>
[Tags("Study")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class PlatformRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        const string Platforms = "/study/items/{id}/platforms";
        api.MapLazyGet(
            Platforms,
            async Task<Answer<PlatformsView>> (
                string id,
                Acting acting,
                PlatformPosts posts,
                CancellationToken cancellation
            ) => await posts.Find(acting, id, cancellation) is { } view ? view : CommonRefusals.NotFound
        );
        api.MapLazyPost(Platforms, async (string id, OnPlatform request, Acting acting, PlatformPosts posts) =>
            Answers.Done(await posts.Post(acting, id, request))
        );
        api.MapLazyPost(
            Platforms + "/removed",
            async (string id, OnPlatform request, Acting acting, PlatformPosts posts) =>
                Answers.Done(await posts.ConfirmRemoved(acting, id, request))
        );
    }
}
