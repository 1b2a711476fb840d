namespace Modules.Cases;

/// <summary>书记找书记: cards, requests, and what joint cases have beside the routes of all cases.</summary>
[Tags("Peers")]
[OpenToUnconfirmed]
internal sealed class PeerRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/peers", List).Shows(Shown.Office, PeerActions.Look);
        api.MapLazyPost("/peers/card", async (SetPeerCard request, Acting acting, PeerCards cards) =>
            Answers.Done(await cards.Set(acting, request))
        );
        api.MapLazyPost("/joint-cases", async (RequestPeerHelp request, Acting acting, JointCases joint) =>
            CaseRoutes.Filed(await joint.Request(acting, request))
        );
        api.MapLazyGet(
            "/joint-cases/{id}",
            async (string id, Acting acting, JointCases joint, CancellationToken cancellation) =>
                Answers.Found(await joint.Open(acting, id, cancellation))
        );
        api.MapLazyPost(
            "/joint-cases/{id}/steps",
            async (string id, TakeJointStep request, Acting acting, JointCases joint) =>
                Answers.Done(await joint.Take(acting, id, request))
        );
    }

    private static async Task<Answer<PeersView>> List(
        string? q,
        string? after,
        Acting acting,
        PeerCards cards,
        Showing showing,
        CancellationToken cancellation
    ) =>
        await cards.List(acting, q, int.TryParse(after, out var skip) ? Math.Max(0, skip) : 0, cancellation)
            is not { } view
            ? PeerRefusals.SecretaryOnly
            : showing.WithAccessLog(view, view.Items.Length > 0 ? PeerCards.PostOf(acting)!.Node : null);
}
