using System.Net;
using Grains.Chats;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Storage;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>A lesson and a suggestion by "member", and the branch's call for lessons.</summary>
/// <param name="Message">The chat message that is the suggestion.</param>
public sealed record LessonScene(string Lesson = "y-none", string Call = "z-none", string Suggestion = "j-none", long Message = 0)
{
    public static async Task<LessonScene> SetAsync(HubServer hub, Func<string, bool> speaks)
    {
        var scene = speaks("/suggestions") ? await SuggestAsync(hub) : new LessonScene();
        return scene with { Lesson = speaks("/lessons/{id}") ? await SendAsync(hub) : scene.Lesson, Call = speaks("/lesson-calls/") ? await CallAsync(hub) : scene.Call };
    }

    /// <summary>Sends a lesson of five minutes; answers its id.</summary>
    public static async Task<string> SendAsync(HubServer hub)
    {
        var (id, bytes) = (Moves.NewId("y-"), SampleRecordings.Read("video-300s.mp4"));
        using var member = await hub.CallAsync(Tenant.Member);
        (await member.SendAsync(new HttpRequestMessage(HttpMethod.Post, $"/api/uploads/{id}?offset=0") { Content = new ByteArrayContent(bytes) })).Expect(HttpStatusCode.OK);
        (await member.PostAsync("/api/lessons", $$"""{"id":"{{id}}","title":"交接班","bytes":{{bytes.Length}}}""")).Expect(HttpStatusCode.NoContent);
        return id;
    }

    public string? Target(string path) => path.Split('/') switch
    {
        [_, _, "uploads", _] => $"/api/uploads/{Moves.NewId("y-")}?offset=0",
        [_, _, "lessons", ..] => path.Replace("{id}", Lesson, StringComparison.Ordinal),
        [_, _, "lesson-calls", _] => $"/api/lesson-calls/{Call}",
        [_, _, "suggestions", _, var step] => $"/api/suggestions/{Suggestion}/{step}",
        [.., "suggestions", "draft"] => $"/api/chats/{Chat.IdOf(Tenant.Branch)}/suggestions/draft?seq={Message}",
        _ => null,
    };

    public string? Body(string row) => row switch
    {
        "POST /api/lessons" => $$"""{"id":"{{Moves.NewId("y-")}}","title":"交接班","bytes":1}""",
        "POST /api/lessons/{id}/share" => $$"""{"requestId":"{{Moves.Request()}}","node":"{{Tenant.Branch}}","shared":true}""",
        "POST /api/lessons/{id}/review" => $$"""{"requestId":"{{Moves.Request()}}","node":"{{Tenant.Root}}","release":false}""",
        "POST /api/lessons/{id}/withdraw" => $$"""{"requestId":"{{Moves.Request()}}","why":"有误"}""",
        "POST /api/lesson-calls" => $$"""{"requestId":"{{Moves.Request()}}","node":"{{Tenant.Branch}}","topic":"小事","lastDay":"2020-01-01"}""",
        "POST /api/study/items/{id}/script" => $$"""{"requestId":"{{Moves.Request()}}","voiceable":true}""",
        "POST /api/chats/{id}/suggestions" => $$"""{"requestId":"{{Moves.Request()}}","seq":{{Message}},"owner":"{{Tenant.Officer.Id}}"}""",
        "POST /api/suggestions/{id}/answer" => $$"""{"requestId":"{{Moves.Request()}}","state":"done","text":"装好了"}""",
        _ => null,
    };

    private static async Task<string> CallAsync(HubServer hub)
    {
        var id = Moves.NewId("z-");
        await hub.Services.GetRequiredService<HubDatabase>().Execute($"insert into lesson_call (id, node, topic, last_day) values ({id}, {Tenant.Branch}, '小事', '2020-01-01')");
        return id;
    }

    private static async Task<LessonScene> SuggestAsync(HubServer hub)
    {
        hub.Services.GetRequiredService<IOptions<RoomOptions>>().Value.MemberRate = 0;
        var (id, chat, member) = (Moves.NewId("j-"), Chat.IdOf(Tenant.Branch), await hub.ActorAsync(Tenant.Member));
        var said = (await hub.GrainFactory.GetGrain<IChatGrain>(chat).Submit("test", [new Post(member, Moves.Request(), "门口装个充电柜", null, null)]))[0];
        Assert.Null(said.Refusal);
        await hub.Services.GetRequiredService<HubDatabase>().Execute($"""
            insert into suggestion (id, chat, seq, member, text, at, owner, node, state, due_at)
            values ({id}, {chat}, {said.Seq}, {member.Member}, '门口装个充电柜', 0, {Tenant.Officer.Id}, {Tenant.Branch}, 'Open', 0)
            """);
        return new LessonScene(Suggestion: id, Message: said.Seq);
    }
}
