using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>A round in a gathering of the branch, opened by its secretary.</summary>
internal sealed record HeldRound(HubServer Hub, string Gathering, int Number, Actor Chair)
{
    public const string Question = "今年最该先办的一件实事是什么？";

    public IGatheringGrain Grain => Hub.GrainFactory.GetGrain<IGatheringGrain>(Gathering);

    /// <summary>Seats the people and the secretary, and ends a round that still runs.</summary>
    public static async Task<HeldRound> OpenAsync(HubServer hub, string gathering, params Actor[] people)
    {
        var chair = await hub.ActorAsync(Tenant.Officer);
        var earlier = (await ProceedingsOf(hub, gathering)).Round?.Number ?? 0;
        await hub.SubmitAsync(
            gathering,
            [
                .. people.Append(chair).Select(static it => new Enter(it, "d-round")),
                .. earlier > 0 ? [new AdvanceRound(chair, earlier, RoundStage.Closed)] : Array.Empty<RoomCommand>(),
                new OpenRound(chair, Moves.Request(), Question, 5),
            ]
        );
        return new HeldRound(hub, gathering, earlier + 1, chair);
    }

    public static string NewKey() => Guid.NewGuid().ToString("N");

    public async Task<RoundNotice> NoticeAsync() => (await ProceedingsOf(Hub, Gathering)).Round!;

    public async Task<RoundHand> MoveAsync(RoundMove move) => (await Hub.SubmitAsync(Gathering, move))[0].Hand!;

    public async Task<string> GiveAsync(Actor actor, string text, string? key = null, bool named = false) =>
        (await MoveAsync(new GiveOpinion(actor, Number, key ?? NewKey(), text, named))).Own!.Id;

    /// <summary>Judges every opinion that the person can be dealt.</summary>
    public async Task JudgeAsync(Actor actor, Func<string, Stance> stance)
    {
        for (var hand = await MoveAsync(new DealOpinion(actor, Number, More: true)); hand.Next is { } next; )
        {
            hand = await MoveAsync(new JudgeOpinion(actor, Number, next.Id, stance(next.Text), More: true));
        }
    }

    public Task AdvanceAsync(RoundStage to) => Hub.SubmitAsync(Gathering, new AdvanceRound(Chair, Number, to));

    public async Task<Reply> GetAsync(Person by, string path)
    {
        using var caller = await Hub.CallAsync(by);
        return await caller.GetAsync(path.StartsWith('/') ? path : $"/api/gatherings/{Gathering}/{path}");
    }

    public async Task<JsonElement> ResultAsync(Person by, string list = "leading") =>
        (await GetAsync(by, $"rounds/{Number}?list={list}")).Expect(HttpStatusCode.OK).Json;

    /// <summary>Posts below the gathering with a new request id, and expects success or else the given rule.</summary>
    public async Task<Reply> PostAsync(Person by, string path, object body, string? refused = null)
    {
        var json = JsonSerializer.SerializeToNode(body)!.AsObject();
        json["requestId"] = Moves.Request();
        using var caller = await Hub.CallAsync(by);
        var reply = await caller.PostAsync(
            path.StartsWith('/') ? path : $"/api/gatherings/{Gathering}/{path}",
            json.ToJsonString()
        );
        Assert.Equal((refused, refused is null), (reply.Rule, reply.Status < HttpStatusCode.Ambiguous));
        return reply;
    }

    public Task<Reply> ActAsync(Person by, string opinion, string step, object body, string? refused = null) =>
        PostAsync(by, $"rounds/opinions/{opinion}/{step}", body, refused);

    private static async Task<Proceedings> ProceedingsOf(HubServer hub, string gathering) =>
        (await hub.Services.GetRequiredService<GatheringQueries>().Find(gathering))!.Terms.Proceedings;
}
