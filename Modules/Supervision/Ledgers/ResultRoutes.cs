namespace Modules.Supervision;

/// <summary>成果: entered by members and units, confirmed by the secretary.</summary>
[Tags("Ledgers")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class ResultRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/results", async Task<Answer<ResultList>> (int? offset, Acting acting, ResultService results) =>
                offset < 0 ? CommonRefusals.Invalid : await results.OfMember(acting.Actor.Member, offset ?? 0)
            )
            .Shows(Shown.YearEnd | Shown.Office);
        api.MapLazyPost("/results", async (EnterResult request, Acting acting, ResultService results) =>
            RecordId.Get(await results.Enter(acting, request))
        );
        api.MapLazyGet("/results/people", People).Shows(Shown.Roster, ResultActions.Look);
        api.MapLazyPost(
            "/results/{id}/decide",
            async (string id, DecideResult request, Acting acting, ResultService results) =>
                Answers.Done(await results.Decide(acting, id, request))
        );
        api.MapLazyPost("/results/{id}/leave", async (string id, Acting acting, ResultService results) =>
            Answers.Done(await results.Leave(acting, id))
        );
        api.MapLazyGet("/nodes/{id}/results", OfNode).Shows(Shown.YearEnd | Shown.Office, ResultActions.Look);
    }

    private static async Task<Answer<ResultList>> OfNode(
        string id,
        int? offset,
        Acting acting,
        NodeArchive archive,
        ResultService results,
        CancellationToken cancellation
    ) =>
        await archive.Open(acting, id, cancellation) is not var (node, reader)
        || Rights.AuthorizePersonnel(reader, node.Path) is not null
            ? CommonRefusals.NotFound
        : offset < 0 ? CommonRefusals.Invalid
        : await results.OfNode(acting, node, offset ?? 0);

    private static async Task<Answer<ResultPerson[]>> People(
        string? node,
        string? name,
        Acting acting,
        ResultService results,
        Showing showing
    )
    {
        if (await results.People(acting, node, name?.Trim() ?? "") is not var (unit, people))
        {
            return CommonRefusals.NotFound;
        }

        return showing.WithAccessLog(people.ToArray(), unit.Id);
    }
}
