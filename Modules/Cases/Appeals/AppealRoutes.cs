namespace Modules.Cases;

/// <summary>Filing an appeal, and what it has beyond other cases.</summary>
[Tags("Appeals")]
[OpenToUnconfirmed]
internal sealed class AppealRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/decisions", async (Acting acting, AppealService appeals, CancellationToken cancellation) =>
                Answers.Ok(await appeals.Choices(acting, cancellation))
            )
            .Shows(Shown.Office);
        api.MapLazyPost(
            "/appeals/preview",
            async (FileAppeal request, Acting acting, AppealService appeals, CancellationToken cancellation) =>
                Answers.Either(await appeals.Preview(acting, request, cancellation))
        );
        api.MapLazyPost("/appeals", async (FileAppeal request, Acting acting, AppealService appeals) =>
            CaseRoutes.Filed(await appeals.File(acting, request))
        );
        api.MapLazyGet(
            "/appeals/{id}",
            async (string id, Acting acting, AppealService appeals, CancellationToken cancellation) =>
                Answers.Found(await appeals.Read(acting, id, cancellation))
        );
        api.MapLazyPost(
            "/appeals/{id}/extend",
            async (string id, AppealOrder request, Acting acting, AppealService appeals) =>
                Answers.Done(await appeals.Extend(acting, id, request))
        );
        api.MapLazyPost(
            "/appeals/{id}/suspend",
            async (string id, AppealOrder request, Acting acting, AppealService appeals) =>
                Answers.Done(await appeals.Suspend(acting, id, request))
        );
    }
}
