using System.Globalization;
using System.Text.Json.Nodes;
using Grains.Gatherings;
using Platform.Core;
using Web.Tests.Gatherings;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>A round with five opinions. For a hub method it runs in the scene's gathering, and only the last is left.</summary>
internal sealed class RoundObjects(Setting on)
{
    private static readonly Person[] Writers =
    [
        Tenant.Officer,
        Tenant.Member,
        Tenant.NonRegistered,
        Tenant.Activist,
        Tenant.Spare,
    ];

    public static bool AreFor(Operation operation) =>
        operation.IsLive
            ? operation.Row.EndsWith("Round", StringComparison.Ordinal)
                || operation.Row.EndsWith("Opinion", StringComparison.Ordinal)
                || operation.Row == "EndWriting"
            : operation.Words is ["gatherings", _, "rounds", ..];

    public async Task MakeAsync()
    {
        var actors = await Task.WhenAll(Writers.Select(on.Hub.ActorAsync));
        var gathering = on.Operation.IsLive ? on.Scene.Gathering : await on.Hub.OpenAsync(activists: true);
        var (round, key, ids) = (
            await HeldRound.OpenAsync(on.Hub, gathering, actors),
            HeldRound.NewKey(),
            new List<string>()
        );
        foreach (var actor in actors)
        {
            ids.Add(await round.GiveAsync(actor, $"加开夜班车{ids.Count}", ids.Count == 4 ? key : null));
        }

        await (on.Operation.IsLive ? PlayAsync(round, actors, ids) : EndAsync(round, ids[4], key));
    }

    private async Task PlayAsync(HeldRound round, Actor[] actors, List<string> ids)
    {
        await on.Hub.SubmitAsync(
            round.Gathering,
            [
                .. actors[..4].Select((it, n) => new WithdrawOpinion(it, round.Number, ids[n])),
                .. actors[..4].Select(it => new DealOpinion(it, round.Number)),
            ]
        );
        if (on.Operation.Row is "OpenRound" or "PublishRound")
        {
            await round.AdvanceAsync(RoundStage.Closed);
        }

        Offer("round", round.Number);
        Offer("opinion", ids[4]);
        Offer("key", HeldRound.NewKey());
        Offer("stance", "agree");
        Offer("minutes", 6);
    }

    private async Task EndAsync(HeldRound round, string last, string key)
    {
        await round.AdvanceAsync(RoundStage.Closed);
        await round.AdvanceAsync(RoundStage.Published);
        var order = (await round.ResultAsync(Tenant.Officer)).GetProperty("opinions");
        var step = on.Operation.Words[^1];
        var due = on.Now.AddDays(9).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        if (step is "dispute" or "uphold" or "restore")
        {
            await round.ActAsync(Tenant.Officer, last, "hide", new { reason = "离题" });
            await round.PostAsync(
                Tenant.Spare,
                "rounds/opinions/dispute",
                new
                {
                    opinion = last,
                    key,
                    text = "没有离题",
                }
            );
        }
        else if (step == "outcome")
        {
            await round.ActAsync(
                Tenant.Officer,
                last,
                "reply",
                new
                {
                    kind = "adopted",
                    text = "照办",
                    owner = Tenant.Member.Id,
                    due,
                }
            );
        }

        Offer("/id", round.Gathering);
        Offer("/round", round.Number);
        Offer("/opinion", step == "merge" ? order[0].Text("id") : last);
        Offer("opinions", new JsonArray(order[1].Text("id")));
        Offer("opinion", last);
        Offer("key", key);
        Offer("kind", "declined");
        Offer("text", "说明");
    }

    private void Offer(string field, JsonNode value)
    {
        if (on.Operation.Values.Fields.Contains(field))
        {
            on.Given[field] = value;
        }
    }
}
