using Grains.Gatherings;

namespace Modules.Supervision;

/// <param name="People">Who can be put in charge.</param>
internal sealed record RectificationsView(
    string Node,
    string Name,
    int Year,
    Rectification[] Lines,
    NamedPerson[] People
);

internal sealed record OwnRectificationsView(Rectification[] Lines);

/// <summary>整改清单</summary>
[Tags("YearEnds")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class RectificationRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/rectifications", List).Shows(Shown.YearEnd, YearEndActions.Look);
        api.MapLazyPost(
            "/nodes/{id}/rectifications",
            async (string id, AddRectification request, Acting acting, RectificationService service) =>
                RecordId.Get(await service.Add(acting, id, request))
        );
        api.MapLazyGet("/me/rectifications", async (Acting acting, RectificationQueries queries) =>
                Answers.Ok(new OwnRectificationsView(await queries.GetAll(acting.Actor)))
            )
            .Shows(Shown.YearEnd);
        api.MapLazyPost(
            "/rectifications/{id}/correct",
            async (string id, CorrectRectification request, Acting acting, RectificationService service) =>
                Answers.Done(await service.Correct(acting, id, request))
        );
        api.MapLazyPost(
            "/rectifications/{id}/finish",
            async (string id, FinishRectification request, Acting acting, RectificationService service) =>
                Answers.Done(await service.Finish(acting, id, request))
        );
        api.MapLazyPost(
            "/rectifications/{id}/reopen",
            async (string id, TakeStepBack request, Acting acting, RectificationService service) =>
                Answers.Done(await service.Reopen(acting, id, request))
        );
        api.MapLazyPost(
            "/rectifications/{id}/withdraw",
            async (string id, TakeStepBack request, Acting acting, RectificationService service) =>
                Answers.Done(await service.Withdraw(acting, id, request))
        );
    }

    private static async Task<Answer<RectificationsView>> List(
        string id,
        int? year,
        Acting acting,
        YearEndAccessLog accessLog,
        Showing showing,
        RectificationQueries queries
    )
    {
        var (refusal, open) = await accessLog.Open(acting, id, year);
        if (open is null)
        {
            return refusal!;
        }

        var people = await showing.Get(await queries.People(id));
        return new RectificationsView(
            id,
            open.Node.Name,
            open.Year,
            await queries.GetAll(open),
            Array.FindAll(people, static it => it.Name.Length > 0)
        );
    }
}
