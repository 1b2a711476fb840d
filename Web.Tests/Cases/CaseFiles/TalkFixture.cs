using Microsoft.Extensions.DependencyInjection;
using Modules.Cases;
using Modules.Study;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Cases;

/// <summary>
/// A suggestion, a mediation and a topic by "member" at the branch, and its secretary's request to the committee's.
/// Each is made once.
/// </summary>
public sealed record TalkFixture(Dictionary<string, string> Ids)
{
    public static async Task<TalkFixture> SetAsync(HubServer hub, Func<string, bool> speaks)
    {
        var ids = new Dictionary<string, string>();
        await MakeAsync<SuggestionService>("suggestions", Tenant.Member, static (it, actor) =>
            it.Make(actor, new MakeSuggestion("r-matrix-suggestion", Tenant.Officer.Id, "门口装个充电柜", null, null))
        );
        await MakeAsync<MediationService>("mediations", Tenant.Member, static (it, actor) =>
            it.Raise(
                actor,
                new RaiseMediation(
                    "r-matrix-mediation",
                    Tenant.Branch,
                    "楼道堆物",
                    "说过几次",
                    MediationKind.First,
                    null,
                    "邻居",
                    null
                )
            )
        );
        await MakeAsync<Topics>("topics", Tenant.Member, static (it, actor) =>
            it.Open(actor, new OpenTopic("r-matrix-topic", Tenant.Branch, "值班表", "谁来排"))
        );
        await MakeAsync<JointCases>("joint-cases", Tenant.Officer, async (it, actor) =>
        {
            foreach (var secretary in new[] { actor, await hub.ActorAsync(Tenant.OfficerAbove) })
            {
                await hub
                    .Services.GetRequiredService<PeerCards>()
                    .Set(secretary, new SetPeerCard("r-matrix-card", new PeerCard(PeerLevel.Branch, "物流", [], [])));
            }

            return await it.Request(
                actor,
                new RequestPeerHelp("r-matrix-joint", Tenant.OfficerAbove.Id, "借用仓库", "")
            );
        });
        return new TalkFixture(ids);

        async Task MakeAsync<T>(string noun, Person by, Func<T, Actor, Task<CommandOutcome>> make)
            where T : notnull
        {
            if (speaks($"/{noun}/{{id}}"))
            {
                (var refusal, ids[noun]) = await make(hub.Services.GetRequiredService<T>(), await hub.ActorAsync(by));
                Assert.Null(refusal);
            }
        }
    }

    public string? Target(string path) =>
        path.Split('/') is [_, _, var noun, "{id}", ..] && Ids.TryGetValue(noun, out var id)
            ? path.Replace("{id}", id, StringComparison.Ordinal)
                + (path.EndsWith("/namesakes", StringComparison.Ordinal) ? "?side=second" : "")
            : null;

    public static string? Body(string row) =>
        row switch
        {
            "POST /api/mediations/{id}/steps" => $$"""{"requestId":"{{Moves.Request()}}","step":"accept"}""",
            "POST /api/joint-cases/{id}/steps" => $$"""{"requestId":"{{Moves.Request()}}","step":"helpful"}""",
            "POST /api/case-code/mediation" or "POST /api/case-code/mediation/steps" =>
                """{"code":"00000-00000-00000-00000"}""",
            "POST /api/peers/card" =>
                $$$"""{"requestId":"{{{Moves.Request()}}}","card":{"level":"branch","industry":"","offers":[],"needs":[]}}""",
            "POST /api/topics" => $$"""{"requestId":"{{Moves.Request()}}","node":"{{Tenant.Branch}}"}""",
            "POST /api/joint-cases"
            or "POST /api/mediations"
            or "POST /api/suggestions"
            or "POST /api/suggestions/draft"
            or "POST /api/suggestions/{id}/follow"
            or "POST /api/suggestions/{id}/unmerge"
            or "POST /api/suggestions/{id}/merge" => $$"""{"requestId":"{{Moves.Request()}}"}""",
            _ => null,
        };
}
