using Grains.Study;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;

namespace Web.Study;

/// <summary>An item's copies on other platforms.</summary>
[Tags("Study")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
public sealed class PlatformRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        const string Platforms = "/study/items/{id}/platforms";
        api.MapGet(
            Platforms,
            async Task<Answer<PlatformsView>> (
                string id,
                Acting by,
                PlatformPosts posts,
                CancellationToken cancellation
            ) => await posts.Of(by, id, cancellation) is { } view ? view : Rulebook.NotFound
        );
        api.MapPost(Platforms, async (string id, OnPlatform asked, Acting by, PlatformPosts posts) =>
            Answers.Done(await posts.Post(by, id, asked))
        );
        api.MapPost(Platforms + "/removed", async (string id, OnPlatform asked, Acting by, PlatformPosts posts) =>
            Answers.Done(await posts.ConfirmRemoved(by, id, asked))
        );
    }
}
