using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

[Trait("Database", "Both")]
public sealed class SearchTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task A_word_of_two_characters_is_found_with_where_it_was_said_and_one_of_a_single_character_is_refused()
    {
        await using var member = await RoomClient.EnterAsync(hub, Tenant.Member, RoomId.OfChat(Tenant.Branch));
        var seq = (await member.PostAsync("c-dues", "黨費25日前交")).GetProperty("seq").GetInt64();
        await hub.Services.GetRequiredService<SearchIndex>().Follow();
        using var caller = await hub.CallAsync(Tenant.Activist);

        var page = (await SearchAsync(caller, "党费")).Expect(HttpStatusCode.OK).Json;
        var hit = Assert.Single(page.GetProperty("items").EnumerateArray());
        Assert.Equal(
            ("chat", seq, Tenant.Member.Name),
            (hit.GetProperty("kind").GetString(), hit.GetProperty("seq").GetInt64(), hit.GetProperty("by").GetString())
        );
        Assert.Equal(
            ["", "黨費", "25日前交"],
            hit.GetProperty("text").EnumerateArray().Select(static piece => piece.GetString())
        );
        Assert.Equal(
            "每个词至少两个字。",
            (await SearchAsync(caller, "党费 交"))
                .Expect(HttpStatusCode.BadRequest, "search.short")
                .Json.GetProperty("zh")
                .GetString()
        );
    }

    [Fact]
    public async Task Whatever_is_sent_is_answered_soon()
    {
        using var caller = await hub.CallAsync(Tenant.Member);
        (await SearchAsync(caller, new string('党', 10_000))).Expect(HttpStatusCode.BadRequest, "search.long");
        (await SearchAsync(caller, null)).Expect(HttpStatusCode.BadRequest, "search.short");
        foreach (
            var words in new[]
            {
                "。，！？",
                "😀😀",
                "\0\0",
                "' or 1=1 --",
                "\" OR \"*",
                new string('学', 100),
                string.Join(' ', Enumerable.Repeat("学习", 33)),
            }
        )
        {
            Assert.Contains(
                (await SearchAsync(caller, words)).Status,
                new[] { HttpStatusCode.OK, HttpStatusCode.BadRequest }
            );
        }

        (await caller.PostAsync("/api/search", """{"words":"党费","after":"-1"}""")).Expect(HttpStatusCode.BadRequest);
        (await caller.PostAsync("/api/search", """{"words":"党费","after":"99999999999999999999"}""")).Expect(
            HttpStatusCode.BadRequest
        );
        Assert.Equal(
            HttpStatusCode.BadRequest,
            (await caller.PostAsync("/api/search", """{"words":"\ud83d\ud83d"}""")).Status
        );
        await Task.WhenAll(
            Enumerable.Range(0, 50).Select(async _ => (await SearchAsync(caller, "学习")).Expect(HttpStatusCode.OK))
        );
    }

    private static Task<Reply> SearchAsync(HubCaller caller, string? words) =>
        caller.PostAsync("/api/search", JsonSerializer.Serialize(new { words }));
}
