using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Study;

/// <summary>A lesson by "member", and the branch's call for lessons.</summary>
public sealed record LessonFixture(string Lesson = "y-none", string Call = "z-none")
{
    public static async Task<LessonFixture> SetAsync(HubServer hub, Func<string, bool> speaks) =>
        new(
            speaks("/lessons/{id}") ? await SendWithSlideAsync(hub) : "y-none",
            speaks("/lesson-calls/") ? await CallAsync(hub) : "z-none"
        );

    /// <summary>Sends a lesson, by default of five minutes; answers its id.</summary>
    public static async Task<string> SendAsync(HubServer hub, byte[]? recording = null)
    {
        var (id, bytes) = (Moves.NewId("y-"), recording ?? SampleRecordings.Read("video-300s.mp4"));
        using var member = await hub.CallAsync(Tenant.Member);
        (
            await member.SendAsync(
                new HttpRequestMessage(HttpMethod.Post, $"/api/uploads/{id}?offset=0")
                {
                    Content = new ByteArrayContent(bytes),
                }
            )
        ).Expect(HttpStatusCode.OK);
        (
            await member.PostAsync("/api/lessons", $$"""{"id":"{{id}}","title":"交接班","bytes":{{bytes.Length}}}""")
        ).Expect(HttpStatusCode.NoContent);
        return id;
    }

    public string? Target(string path) =>
        path.Split('/') switch
        {
            [_, _, "uploads", _] => $"/api/uploads/{Moves.NewId("y-")}?offset=0",
            [_, _, "lessons", ..] => path.Replace("{id}", Lesson, StringComparison.Ordinal)
                .Replace("{page}", "1", StringComparison.Ordinal),
            [_, _, "lesson-calls", _] => $"/api/lesson-calls/{Call}",
            _ => null,
        };

    public static string? Body(string row) =>
        row switch
        {
            "POST /api/lessons" => $$"""{"id":"{{Moves.NewId("y-")}}","title":"交接班","bytes":1}""",
            "POST /api/lessons/{id}/share" =>
                $$"""{"requestId":"{{Moves.Request()}}","node":"{{Tenant.Branch}}","shared":true}""",
            "POST /api/lessons/{id}/review" =>
                $$"""{"requestId":"{{Moves.Request()}}","node":"{{Tenant.Root}}","release":false}""",
            "POST /api/lessons/{id}/withdraw" => $$"""{"requestId":"{{Moves.Request()}}","why":"有误"}""",
            "POST /api/lesson-calls" =>
                $$"""{"requestId":"{{Moves.Request()}}","node":"{{Tenant.Branch}}","topic":"小事","lastDay":"2020-01-01"}""",
            "POST /api/study/items/{id}/script" => $$"""{"requestId":"{{Moves.Request()}}","voiceable":true}""",
            _ => null,
        };

    private static async Task<string> SendWithSlideAsync(HubServer hub)
    {
        var id = await SendAsync(hub);
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"insert into lesson_page (lesson, page, name, text) values ({id}, 1, '交接班', '三句话')");
        return id;
    }

    private static async Task<string> CallAsync(HubServer hub)
    {
        var id = Moves.NewId("z-");
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute(
                $"insert into lesson_call (id, node, topic, last_day) values ({id}, {Tenant.Branch}, '小事', '2020-01-01')"
            );
        return id;
    }
}
