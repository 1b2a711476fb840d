using Modules.Meetings;

namespace Modules.Cases;

/// <summary>Replies to the opinions of a round, and the outcomes of what they promise.</summary>
[Tags("Rounds")]
[OpenToUnconfirmed]
internal sealed class PromiseRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost(
            "/gatherings/{id}/rounds/opinions/{opinion}/reply",
            (string opinion, ReplyToOpinion request, Entrance? entrance, PromiseService promises) =>
                entrance.RunAsOfficer(it => promises.Reply(it.Actor, it.Gathering, opinion, request))
        );
        api.MapLazyPost(
            "/gatherings/{id}/rounds/opinions/{opinion}/outcome",
            async (string id, string opinion, SettlePromise request, Acting acting, PromiseService promises) =>
                Answers.Done(await promises.Settle(acting, id, opinion, request))
        );
    }
}
