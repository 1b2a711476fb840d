using Platform.Http;

namespace Platform.Organisation;

/// <summary>The further columns of a roster that an import has kept.</summary>
[Tags("Data")]
[OpenToUnconfirmed]
public sealed class KeptColumnRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/members/{id}/columns", Read).Shows(Shown.Roster, MemberActions.Look, "file");
        api.MapLazyPost(
            "/members/{id}/columns",
            async (string id, CorrectKeptValue request, Acting acting, KeptColumnService columns) =>
                Answers.Done(await columns.CorrectValue(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/columns",
            async (string id, CorrectKeptColumn request, Acting acting, KeptColumnService columns) =>
                Answers.Done(await columns.CorrectColumn(acting, id, request))
        );
    }

    private static async Task<Answer<KeptColumnsView>> Read(
        string id,
        Acting acting,
        KeptColumnService columns,
        Showing showing,
        CancellationToken cancellation
    )
    {
        if (await columns.Read(acting, id, cancellation) is not { } view)
        {
            return CommonRefusals.NotFound;
        }

        var isLook = acting.Actor.Member != id && view.Values.Count > 0;
        return showing.WithAccessLog(view, isLook ? id : null);
    }
}
