using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>
/// Tokens act for their owner and no further, bots post into one chat, and a calendar address shows its owner's
/// meetings.
/// </summary>
[Trait("Database", "Both")]
public sealed class TokenTests(HubServer hub) : IClassFixture<HubServer>
{
    private static readonly string BranchChat = RoomId.OfChat(Tenant.Branch);

    [Fact]
    public async Task A_token_does_what_its_scopes_and_its_owner_may_and_a_cookie_beside_it_is_ignored()
    {
        using var member = await hub.SignInAsync(await hub.AddMemberAsync());
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var reader = await member.ProgramAsync("read");
        using var eager = await member.ProgramAsync("read", "post", "summon");
        using var summoner = await officer.ProgramAsync("summon");

        (await reader.PostAsync($"/api/chats/{BranchChat}/messages", Said("一"))).Expect(
            HttpStatusCode.Forbidden,
            "token.scope"
        );
        var said = Said("今晚七点学习");
        var seq = (await eager.PostAsync($"/api/chats/{BranchChat}/messages", said)).Expect(HttpStatusCode.OK).Text;
        Assert.Equal(seq, (await eager.PostAsync($"/api/chats/{BranchChat}/messages", said)).Text);
        Assert.Contains(
            "今晚七点学习",
            (await reader.GetAsync($"/api/chats/{BranchChat}/log"))
                .Json.GetProperty("entries")
                .EnumerateArray()
                .Select(TextOf)
        );

        var id = TestGatherings.NewId();
        eager.Token = officer.Token;
        (await eager.PostAsync("/api/gatherings", TestGatherings.Body(id))).Expect(HttpStatusCode.Forbidden);
        (await summoner.PostAsync("/api/gatherings", TestGatherings.Body(id))).Expect(HttpStatusCode.Created);
        (await eager.PostAsync($"/api/gatherings/{id}/messages", Said("到"))).Expect(
            HttpStatusCode.Conflict,
            GatheringRefusals.NotInside.Rule
        );
        eager.Bearer = "hub_unknown";
        (await eager.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized, "token.unknown");
    }

    [Fact]
    public async Task A_token_is_shown_once_and_lasts_a_year_at_most()
    {
        using var member = await hub.SignInAsync(await hub.AddMemberAsync());
        (await member.PostAsync("/api/me/tokens", """{"name":"报表","scopes":["read"],"days":366}""")).Expect(
            HttpStatusCode.BadRequest,
            "token.form"
        );
        using var program = await member.ProgramAsync("read");
        Assert.DoesNotContain(
            program.Bearer!,
            (await member.GetAsync("/api/me/tokens")).Text,
            StringComparison.Ordinal
        );

        hub.Clock.Advance(TimeSpan.FromDays(ApiTokens.MaxDays - 1));
        (await program.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
        hub.Clock.Advance(TimeSpan.FromDays(1));
        (await program.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized, "token.unknown");
    }

    [Fact]
    public async Task A_token_is_ended_by_its_owner_an_operator_a_lock_or_a_new_password()
    {
        var person = await hub.AddMemberAsync();
        using var member = await hub.SignInAsync(person);
        using var other = await hub.CallAsync(Tenant.Officer);
        using var security = await hub.OperatorAsync(Duty.Security);
        using var first = await member.ProgramAsync("read");
        var id = await OnlyAsync();
        (await other.DeleteAsync($"/api/me/tokens/{id}")).Expect(HttpStatusCode.NotFound);
        (await member.DeleteAsync($"/api/me/tokens/{id}")).Expect(HttpStatusCode.NoContent);
        (await first.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);

        using var second = await member.ProgramAsync("read");
        var listed = (await security.GetAsync("/api/admin/tokens")).Json.EnumerateArray().ToList();
        Assert.All(listed, static it =>
            Assert.Equal(("", false), (it.GetProperty("name").GetString(), it.TryGetProperty("member", out _)))
        );
        (await security.DeleteAsync($"/api/admin/tokens/{await OnlyAsync()}")).Expect(HttpStatusCode.NoContent);
        (await second.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);

        using var third = await member.ProgramAsync("read");
        await security.PostAsync("/api/admin/accounts", $$"""{"number":"{{person.Number}}","step":"lock"}""");
        (await third.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        await security.PostAsync("/api/admin/accounts", $$"""{"number":"{{person.Number}}","step":"unlock"}""");
        (await third.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
        (await other.PostAsync($"/api/members/{person.Id}/code", $$"""{"requestId":"{{Moves.Request()}}"}""")).Expect(
            HttpStatusCode.OK
        );
        (await third.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);

        async Task<string> OnlyAsync() =>
            Assert
                .Single((await member.GetAsync("/api/me/tokens")).Json.GetProperty("tokens").EnumerateArray())
                .GetProperty("id")
                .GetString()!;
    }

    [Fact]
    public async Task A_bot_posts_marked_into_its_nodes_chat_reads_nothing_and_is_counted_nowhere()
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var member = await hub.CallAsync(Tenant.Member);
        var form = $$"""{"name":"值班表","scopes":["post"],"days":30,"node":"{{Tenant.Branch}}"}""";
        (await member.PostAsync("/api/me/tokens", form)).Expect(HttpStatusCode.Forbidden, "token.bot");
        (await officer.PostAsync("/api/me/tokens", form.Replace("post", "read", StringComparison.Ordinal))).Expect(
            HttpStatusCode.Forbidden,
            "token.bot"
        );
        var before = await PeopleAsync();
        using var bot = hub.Anonymous();
        bot.Bearer = (await officer.PostAsync("/api/me/tokens", form))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("secret")
            .GetString();

        var seq = (await bot.PostAsync($"/api/chats/{BranchChat}/messages", Said("明天甲班")))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("seq")
            .GetInt64();

        var entry = (await member.GetAsync($"/api/chats/{BranchChat}/log?after={seq - 1}")).Json.GetProperty("entries")[
            0
        ];
        Assert.Equal(("值班表（机器人）", "明天甲班"), (entry.GetProperty("name").GetString(), TextOf(entry)));
        Assert.Equal(before, await PeopleAsync());
        (await bot.GetAsync($"/api/chats/{BranchChat}/log")).Expect(HttpStatusCode.Forbidden, "token.scope");
        (await bot.PostAsync($"/api/chats/{RoomId.OfChat(Tenant.Elsewhere)}/messages", Said("二"))).Expect(
            HttpStatusCode.NotFound
        );
        var (leader, chat) = (await hub.ActorAsync(Tenant.Officer), hub.GrainFactory.GetGrain<IChatGrain>(BranchChat));
        var answers = await chat.Submit(
            "test",
            [new Post(leader, Moves.Request(), "收到", seq, null), new Hide(leader, seq, "排错了")]
        );
        Assert.All(answers, static it => Assert.Null(it.Refusal));

        // Whoever stole the officer's account may have made it.
        using var security = await hub.OperatorAsync(Duty.Security);
        await security.PostAsync("/api/admin/accounts", $$"""{"number":"{{Tenant.Officer.Number}}","step":"lock"}""");
        var locked = await bot.PostAsync($"/api/chats/{BranchChat}/messages", Said("三"));
        await security.PostAsync("/api/admin/accounts", $$"""{"number":"{{Tenant.Officer.Number}}","step":"unlock"}""");
        locked.Expect(HttpStatusCode.Unauthorized, "token.unknown");

        async Task<long> PeopleAsync() =>
            (await member.GetAsync("/api/chats"))
                .Json.GetProperty("chats")
                .EnumerateArray()
                .Sum(static it => it.GetProperty("people").GetInt64());
    }

    [Fact]
    public async Task A_calendar_address_lists_the_members_own_meetings_without_their_topics_until_it_is_revoked()
    {
        using var member = await hub.CallAsync(Tenant.Member);
        using var outsider = await hub.CallAsync(Tenant.OffRoster);
        using var app = hub.Anonymous();
        var id = await hub.OpenAsync("换届选举");
        var (address, others) = (await RenewAsync(member), await RenewAsync(outsider));

        var text = (await app.GetAsync(address)).Expect(HttpStatusCode.OK).Text;

        Assert.Equal("会议", Assert.Single(Ical.Net.Calendar.Load(text)!.Events, it => it.Uid == id).Summary);
        Assert.DoesNotContain("换届", text, StringComparison.Ordinal);
        Assert.DoesNotContain(Ical.Net.Calendar.Load((await app.GetAsync(others)).Text)!.Events, it => it.Uid == id);
        var renewed = await RenewAsync(member);
        (await app.GetAsync(address)).Expect(HttpStatusCode.NotFound);
        (await member.DeleteAsync("/api/me/calendar")).Expect(HttpStatusCode.NoContent);
        (await app.GetAsync(renewed)).Expect(HttpStatusCode.NotFound);

        static async Task<string> RenewAsync(HubCaller caller) =>
            (await caller.PostAsync("/api/me/calendar"))
                .Expect(HttpStatusCode.OK)
                .Json.GetProperty("secret")
                .GetString()!;
    }

    private static string? TextOf(JsonElement entry) =>
        entry.TryGetProperty("text", out var text) ? text.GetString() : null;

    private static string Said(string text) => $$"""{"clientId":"{{Guid.NewGuid():N}}","text":"{{text}}"}""";
}
