using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;

namespace Modules.Cases;

/// <summary>Filing an appeal, and what it has beyond other cases.</summary>
[Tags("Appeals")]
[OpenToUnconfirmed]
public sealed class AppealRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/decisions", async (Acting by, AppealService appeals, CancellationToken cancellation) =>
                Answers.Ok(await appeals.Choices(by, cancellation))
            )
            .Shows(Shown.Office);
        api.MapLazyPost(
            "/appeals/preview",
            async (FileAppeal request, Acting by, AppealService appeals, CancellationToken cancellation) =>
                Answers.Either(await appeals.Preview(by, request, cancellation))
        );
        api.MapLazyPost("/appeals", async (FileAppeal request, Acting by, AppealService appeals) =>
            CaseRoutes.Filed(await appeals.File(by, request))
        );
        api.MapLazyGet(
            "/appeals/{id}",
            async (string id, Acting by, AppealService appeals, CancellationToken cancellation) =>
                Answers.Found(await appeals.Read(by, id, cancellation))
        );
        api.MapLazyPost(
            "/appeals/{id}/extend",
            async (string id, AppealOrder request, Acting by, AppealService appeals) =>
                Answers.Done(await appeals.Extend(by, id, request))
        );
        api.MapLazyPost(
            "/appeals/{id}/suspend",
            async (string id, AppealOrder request, Acting by, AppealService appeals) =>
                Answers.Done(await appeals.Suspend(by, id, request))
        );
    }
}
