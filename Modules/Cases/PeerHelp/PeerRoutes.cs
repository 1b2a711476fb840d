using Grains.Cases;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;
using Web.Organisation;

namespace Web.Cases;

/// <summary>书记找书记: cards, requests, and what joint cases have beside the routes of all cases.</summary>
[Tags("Peers")]
[OpenToUnconfirmed]
public sealed class PeerRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/peers", List).Shows(Shown.Office, PeerActions.Look);
        api.MapPost("/peers/card", async (SetPeerCard asked, Acting by, PeerCards cards) =>
            Answers.Done(await cards.Set(by, asked))
        );
        api.MapPost("/joint-cases", async (AskPeer asked, Acting by, JointCases joint) =>
            CaseRoutes.Filed(await joint.Ask(by, asked))
        );
        api.MapGet(
            "/joint-cases/{id}",
            async (string id, Acting by, JointCases joint, CancellationToken cancellation) =>
                Answers.Found(await joint.Open(by, id, cancellation))
        );
        api.MapPost("/joint-cases/{id}/steps", async (string id, TakeJointStep asked, Acting by, JointCases joint) =>
            Answers.Done(await joint.Take(by, id, asked))
        );
    }

    private static async Task<Answer<PeersView>> List(
        string? q,
        string? after,
        Acting by,
        PeerCards cards,
        Showing showing,
        CancellationToken cancellation
    ) =>
        await cards.List(by, q, int.TryParse(after, out var skip) ? Math.Max(0, skip) : 0, cancellation) is not { } view
            ? PeerRefusals.SecretaryOnly
            : showing.Look(view, view.Items.Length > 0 ? PeerCards.PostOf(by)!.Node : null);
}
