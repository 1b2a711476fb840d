using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Platform.Core;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>
/// What comes before and after a meeting, and its hall. The parts share one hub, whose clock only moves forward.
/// </summary>
[Trait("Database", "Both")]
public sealed partial class MeetingRecordTests(HubServer hub) : IClassFixture<HubServer>
{
    private static readonly Person Secretary = Tenant.Officer,
        Member = Tenant.Member,
        Other = Tenant.NonRegistered,
        Above = Tenant.OfficerAbove;

    private DateTimeOffset Now => hub.Clock.GetUtcNow();

    private static string Request => Moves.Request();

    private static string[] Texts(JsonElement list, string field) =>
        [.. list.EnumerateArray().Select(it => it.GetProperty(field).ToString())];

    private static string PathOf(string path) => path.StartsWith('/') ? path : $"/api/gatherings/{path}";

    private Task<Actor> As(Person person) => hub.ActorAsync(person);

    private async Task<string> Call(GatheringType type = GatheringType.Flash, TimeSpan ahead = default)
    {
        var (id, actor) = (TestGatherings.NewId(), await As(Secretary));
        var info = new GatheringInfo(
            id,
            actor.Node,
            actor.Path,
            "青石支部",
            false,
            type,
            "夜班安全",
            false,
            actor.Member,
            actor.Name,
            Now + ahead,
            Now
        )
        {
            Place = "二楼, 东厅",
            Guests = true,
        };
        var plan = Proceedings.None with { Agenda = [new AgendaItem("通报")] };
        Assert.Null(
            (
                await hub.GrainFactory.GetGrain<IGatheringGrain>(id).Summon(actor, info, TimeSpan.FromHours(1), plan)
            ).Refusal
        );
        return id;
    }

    private async Task Come(string id, params Person[] people) =>
        await hub.SubmitAsync(
            id,
            [.. (await Task.WhenAll(people.Select(As))).Select(static it => new Enter(it, "d-1"))]
        );

    private async Task<long> Say(string id, Person person, string text) =>
        (await hub.SubmitAsync(id, new Post(await As(person), Request, text, null, null)))[0].Seq;

    private async Task<Refusal?> Try(string id, RoomCommand command) =>
        (await hub.GrainFactory.GetGrain<IGatheringGrain>(id).Submit("test", [command]))[0].Refusal;

    private async Task CloseAndSign(string id, params long[] messages)
    {
        await hub.SubmitAsync(id, new Close(await As(Secretary)));
        await Do(Secretary, $"{id}/minutes", new { version = 1, messages });
    }

    private async Task Pass(string id, TimeSpan time)
    {
        hub.Clock.Elapse(time);
        // The jump ends the web node's lease, and notices would be lost until its next turn.
        await hub.Services.GetServices<IHostedService>().OfType<GatewayNode>().Single().Register();
        await hub.GrainFactory.GetGrain<IGatheringGrain>(id).Tick();
    }

    private Task Wake<T>(DateTimeOffset now)
        where T : IJob => hub.Services.GetRequiredService<T>().Run(hub.GrainFactory, now, default);

    private async Task<Reply> Send(Person person, HttpMethod method, string path, HttpContent? content = null)
    {
        using var caller = await hub.CallAsync(person);
        return await caller.SendAsync(new HttpRequestMessage(method, PathOf(path)) { Content = content });
    }

    private Task<Reply> Get(Person person, string path) => Send(person, HttpMethod.Get, path);

    private async Task<JsonElement> Read(Person person, string path, string field) =>
        (await Get(person, path)).Expect(HttpStatusCode.OK).Json.GetProperty(field);

    /// <summary>Posts, and expects success or else the given rule.</summary>
    private Task<Reply> Do(Person person, string path, object body, string? refused = null) =>
        hub.DoAsync(person, PathOf(path), body, refused);

    private async Task<string[]> Notices(Person person, string id) =>
        [
            .. (await Read(person, "/api/me/notices", "notices"))
                .EnumerateArray()
                .Where(it => $"{it.GetProperty("id")}".StartsWith(id, StringComparison.Ordinal))
                .Select(static it => $"{it.GetProperty("kind")}"),
        ];

    private async Task<int> Waiting(Person person, string kind)
    {
        using var caller = await hub.CallAsync(person);
        return (await caller.WaitingAsync(kind))?.GetProperty("count").GetInt32() ?? 0;
    }
}
