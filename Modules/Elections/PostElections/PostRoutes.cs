namespace Modules.Elections;

/// <summary>Elections of a branch's 运营官, 财务官 and 宣传官.</summary>
[Tags("Posts")]
[PartOf(OptionalPart.Elections)]
[OpenToUnconfirmed]
internal sealed class PostRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/post-elections", async (string id, Acting acting, PostQueries queries) =>
                Answers.Found(await queries.List(acting, id))
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
                "/nodes/{id}/post-elections",
                async (string id, CallPostElection request, Acting acting, PostElections posts) =>
                    StartedView.Get(await posts.Call(acting, id, request))
            )
            .Creates();
        api.MapLazyGet("/post-elections/{id}", async (string id, Acting acting, PostQueries queries) =>
                Answers.Found(await queries.Read(acting, id))
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
            "/post-elections/{id}/stand",
            async (string id, NominateSelf request, Acting acting, PostElections posts) =>
                Answers.Done(await posts.Stand(acting, id, request))
        );
        api.MapLazyPost(
            "/post-elections/{id}/vote",
            async (string id, VoteForPost request, Acting acting, PostElections posts) =>
                Answers.Done(await posts.Vote(acting, id, request))
        );
        api.MapLazyPost(
            "/post-elections/{id}/accept",
            async (string id, WinnersAnswer request, Acting acting, PostElections posts) =>
                Answers.Done(await posts.Accept(acting, id, request))
        );
        api.MapLazyPost(
            "/post-elections/{id}/cancel",
            async (string id, GiveReason request, Acting acting, PostElections posts) =>
                Answers.Done(await posts.Cancel(acting, id, request))
        );
    }
}
