using System.Net;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>
/// A text that is too long is refused by the rule of its field, which says how long it may be: never cut, never stored
/// as nothing.
/// </summary>
[Trait("Database", "Both")]
public sealed class LongTextTests(HubServer hub) : IClassFixture<HubServer>
{
    [Theory]
    [InlineData(3_000)]
    [InlineData(20_000)]
    public async Task Over_http_a_text_that_is_too_long_is_refused_with_its_limit(int length)
    {
        var text = new string('长', length);
        using var member = await hub.SignInAsync(Tenant.Member);
        await RefusedAsync(
            "/api/transfers",
            "transfer.text",
            "200",
            $$"""{"requestId":"{{Moves.Request()}}","id":"{{Moves.NewId()}}","target":"{{Tenant.Elsewhere}}","reason":"work","note":"{{text}}"}"""
        );
        await RefusedAsync(
            "/api/consultations",
            "consultation.subject",
            "100",
            $$"""{"id":"{{Moves.NewId("q-")}}","topic":"dues","subject":"{{text}}","clientId":"c-1","text":"问"}"""
        );
        await RefusedAsync(
            "/api/consultations",
            "post.too-long",
            "2000",
            $$"""{"id":"{{Moves.NewId("q-")}}","topic":"dues","subject":"问","clientId":"c-1","text":"{{text}}"}"""
        );
        var card = await hub.AskCardAsync();
        await RefusedAsync(
            $"/api/cards/{card}/end",
            "transfer.reason",
            "200",
            $$"""{"requestId":"{{Moves.Request()}}","why":"{{text}}"}"""
        );

        async Task RefusedAsync(string path, string rule, string limit, string body) =>
            Assert.Contains(
                limit,
                (await member.PostAsync(path, body))
                    .Expect(HttpStatusCode.BadRequest, rule)
                    .Json.GetProperty("zh")
                    .GetString(),
                StringComparison.Ordinal
            );
    }

    [Fact]
    public async Task On_the_live_hub_a_text_that_is_too_long_is_refused_with_its_limit()
    {
        var gathering = await hub.OpenAsync();
        await using var officer = await RoomClient.EnterAsync(hub, Tenant.Officer, gathering);
        await using var member = await RoomClient.EnterAsync(hub, Tenant.Member, gathering);
        var text = new string('长', 3_000);
        var seq = (await member.PostAsync("c-1", "一")).GetProperty("seq").GetInt64();
        await RefusedAsync(officer, "post.too-long", "2000", "Post", new { clientId = "c-2", text });
        await RefusedAsync(member, "post.too-long", "2000", "Edit", seq, "c-3", text);
        await RefusedAsync(officer, "decision.text", "500", "Decide", "c-4", text);
        await RefusedAsync(officer, "hide.reason", "200", "Hide", seq, text);
        await RefusedAsync(officer, "mute.reason", "200", "Mute", Tenant.Member.Id, text);
        await RefusedAsync(officer, "flag.reason", "200", "Flag", seq, text);
        await RefusedAsync(officer, "rules.text", "1000", "SetPostingRules", text);
        await RefusedAsync(member, "question.text", "200", "Ask", "c-5", text);
        await RefusedAsync(member, "gathering.excuse-reason", "200", "Excuse", Tenant.Member.Id, text);

        async Task RefusedAsync(RoomClient client, string rule, string limit, string method, params object?[] arguments)
        {
            var refusal = (await client.Hub.Ask(method, [gathering, .. arguments])).GetProperty("refusal");
            Assert.Equal(rule, refusal.GetProperty("rule").GetString());
            Assert.Contains(limit, refusal.GetProperty("zh").GetString(), StringComparison.Ordinal);
        }
    }
}
