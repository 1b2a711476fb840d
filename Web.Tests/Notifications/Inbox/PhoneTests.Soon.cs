using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Modules.Study;
using Platform.Core;
using Platform.Notifications;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>Notices that can wait: a phone rings only if its owner has not read them after ten minutes.</summary>
public sealed partial class PhoneTests
{
    private static readonly string Talk = RoomId.OfChat(Tenant.Branch);

    [Fact]
    public async Task A_reading_reminder_rings_only_at_the_time_the_member_has_set()
    {
        const string Route = "/api/me/reading/reminder";
        using var member = await hub.SignInAsync(Tenant.Member);
        (await member.PostAsync(Route, """{"minute":1440}""")).Expect(HttpStatusCode.BadRequest);
        (await member.PostAsync(Route, """{"minute":1350}""")).Expect(HttpStatusCode.NoContent);
        Assert.Equal(1350, (await member.GetAsync("/api/me/reading")).Json.GetProperty("reminder").GetInt32());

        // From 12:00 to 22:30, which is in the quiet hours.
        Assert.Empty(await AfterAsync(629));
        Assert.Equal("Member", Assert.Single(await AfterAsync(1)).User);
        Assert.Empty(await AfterAsync(0));
        // The hub was down at 22:30 the next day.
        Assert.Empty(await AfterAsync(25 * 60));
        Assert.Single(await AfterAsync(23 * 60));
        (await member.PostAsync(Route)).Expect(HttpStatusCode.NoContent);
        Assert.Empty(await AfterAsync(24 * 60));

        async Task<IReadOnlyList<Demo.Simulate.Rung>> AfterAsync(int minutes)
        {
            hub.Clock.Advance(TimeSpan.FromMinutes(minutes));
            await hub
                .Services.GetRequiredService<ReadingReminders>()
                .Run(hub.GrainFactory, hub.Clock.GetUtcNow(), default);
            var before = _provider.Rung.Count;
            return [.. (await RoundAsync()).Skip(before)];
        }
    }

    [Fact]
    public async Task An_answer_rings_after_ten_minutes_and_one_tap_leads_to_it()
    {
        var answer = await AnswerAsync();
        hub.Clock.Advance(Escalation.SoonAfter - TimeSpan.FromSeconds(1));
        Assert.Empty(await RoundAsync());
        hub.Clock.Advance(TimeSpan.FromSeconds(1));

        var card = Assert.Single(await RoundAsync());

        using var phone = new Phone(card.User, _app!.Urls.First());
        Assert.Equal($"{hub.Origin}/chat/{Talk}/{answer}", (await phone.TapAsync(card.Url)).AbsoluteUri);
        Assert.Equal(Tenant.Member.Id, await phone.WhoAsync(hub.Origin));
        using var member = await hub.SignInAsync(Tenant.Member);
        var line = (await member.GetAsync("/api/me/notices"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("notices")
            .EnumerateArray()
            .First(static it => it.GetProperty("kind").GetString() == "answer");
        Assert.Equal(
            ($"{Talk}/{answer}", true),
            (line.GetProperty("id").GetString(), line.GetProperty("new").GetBoolean())
        );
        var attempt = Assert.Single(
            (await member.GetAsync("/api/me/phone")).Json.GetProperty("attempts").EnumerateArray()
        );
        Assert.Equal(line.GetProperty("title").GetString(), attempt.GetProperty("about").GetString());
    }

    [Fact]
    public async Task An_answer_rings_no_phone_once_it_is_read_where_the_chat_is_muted_or_after_three_days()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        await AnswerAsync();
        (await member.PostAsync("/api/me/inbox/read", $$"""{"place":"{{Talk}}"}""")).Expect(HttpStatusCode.NoContent);
        hub.Clock.Advance(Escalation.SoonAfter);
        Assert.Empty(await RoundAsync());

        await AnswerAsync();
        (await member.PostAsync("/api/me/own/muted", $$"""{"place":"{{Talk}}","muted":true}""")).Expect(
            HttpStatusCode.NoContent
        );
        hub.Clock.Advance(Escalation.SoonAfter);
        Assert.Empty(await RoundAsync());
        (await member.PostAsync("/api/me/own/muted", $$"""{"place":"{{Talk}}","muted":false}""")).Expect(
            HttpStatusCode.NoContent
        );

        await AnswerAsync();
        hub.Clock.Advance(TimeSpan.FromDays(3));
        Assert.Empty(await RoundAsync());
        Assert.Equal(0, await Database.First<long>($"select count(*) from inbox where next_at is not null"));
    }

    [Fact]
    public async Task Of_several_answers_in_a_chat_one_rings_and_the_next_does_where_the_first_was_read_or_hidden()
    {
        await AnswerAsync();
        hub.Clock.Advance(TimeSpan.FromMinutes(5));
        await AnswerAsync();
        await RingsAsync(1);

        // What a page read before the second came says nothing of that one.
        var read = hub.Clock.Now().ToUnixTimeMilliseconds();
        await AnswerAsync();
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        await AnswerAsync();
        using var member = await hub.SignInAsync(Tenant.Member);
        (await member.PostAsync("/api/me/inbox/read", $$"""{"place":"{{Talk}}","until":{{read}}}""")).Expect(
            HttpStatusCode.NoContent
        );
        await RingsAsync(2);

        var hidden = await AnswerAsync();
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        var last = await AnswerAsync();
        // The officers' own words are hidden by those above; here the log says so.
        await Database.Execute(
            $"insert into message (gathering, seq, kind, at, author, target, body) values ({Talk}, 1000000, 'Hidden', 1, 'o', {hidden}, {'{' + "}"})"
        );
        await RingsAsync(3);
        Assert.EndsWith($"/{last}", _provider.Rung[^1].Url, StringComparison.Ordinal);
        await Database.Execute($"delete from message where seq = 1000000");

        async Task RingsAsync(int times)
        {
            hub.Clock.Advance(Escalation.SoonAfter);
            await RoundAsync();
            // The next one waits for a minute, to see what becomes of the first.
            for (var turn = 0; turn < 3; turn++)
            {
                hub.Clock.Advance(TimeSpan.FromMinutes(2));
                Assert.Equal(times, (await RoundAsync()).Count);
            }
        }
    }

    [Fact]
    public async Task An_answer_rings_no_phone_of_whoever_has_left_the_chat_since_or_muted_its_group()
    {
        await AnswerAsync();
        await Database.Execute($"update membership set until = 1 where member = {Tenant.Member.Id} and until is null");
        hub.Clock.Advance(Escalation.SoonAfter);
        Assert.Empty(await RoundAsync());
        await Database.Execute($"update membership set until = null where member = {Tenant.Member.Id} and until = 1");

        // As if it were the chat of a group.
        await Database.Execute(
            $"insert into node (id, parent, path, name, kind, created_at) values ('v-hush', null, '/v-hush/', '夜跑小组', 'Virtual', 0)"
        );
        await Database.Execute(
            $"insert into membership (member, node, kind, since) values ({Tenant.Member.Id}, 'v-hush', 'Virtual', 0)"
        );
        await AnswerAsync();
        await Database.Execute($"update chat set node = 'v-hush' where id = {Talk}");
        using var member = await hub.SignInAsync(Tenant.Member);
        (await member.PostAsync("/api/me/own/muted", """{"place":"v-hush","muted":true}""")).Expect(
            HttpStatusCode.NoContent
        );
        hub.Clock.Advance(Escalation.SoonAfter);
        Assert.Empty(await RoundAsync());

        (await member.PostAsync("/api/me/own/muted", """{"place":"v-hush","muted":false}""")).Expect(
            HttpStatusCode.NoContent
        );
        await Database.Execute(
            $"update inbox set next_at = at where place = {Talk} and at = (select max(at) from inbox)"
        );
        Assert.Single(await RoundAsync());
        await Database.Execute($"update chat set node = {Tenant.Branch} where id = {Talk}");
        await Database.Execute($"delete from membership where node = 'v-hush'");
        await Database.Execute($"delete from node where id = 'v-hush'");
    }

    [Fact]
    public async Task An_answer_in_a_gathering_rings_although_its_reader_was_there_and_is_no_summons()
    {
        var gathering = await hub.OpenAsync();
        var (officer, member) = (await hub.ActorAsync(Tenant.Officer), await hub.ActorAsync(Tenant.Member));
        var said = (
            await hub.SubmitAsync(
                gathering,
                new Enter(officer, "d-1"),
                new Enter(member, "d-2"),
                new Post(member, "c-1", "我同意", null, null)
            )
        )[^1].Seq;
        await RoundAsync();
        var before = _provider.Rung.Count;
        var answer = (await hub.SubmitAsync(gathering, new Post(officer, "c-2", "记下了", said, null)))[0].Seq;
        hub.Clock.Advance(Escalation.SoonAfter);

        var card = Assert.Single((await RoundAsync()).Skip(before));

        Assert.Equal("Member", card.User);
        Assert.EndsWith($"/room/{gathering}/{answer}", card.Url, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_census_rings_after_ten_minutes_whoever_has_neither_answered_nor_seen_it()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        using var other = await hub.SignInAsync(Tenant.NonRegistered);
        var census = await hub.CensusAsync();
        await RoundAsync();
        Assert.Empty(_provider.Rung);
        Assert.True(await IsNewAsync(member, census));
        var line = (await member.GetAsync("/api/me/notices")).Json.GetProperty("notices")[0];
        Assert.Equal(
            ("census", "矩阵摸排"),
            (line.GetProperty("kind").GetString(), line.GetProperty("title").GetString())
        );
        (await other.PostAsync($"/api/censuses/{census}/answer", """{"answer":"pocket"}""")).Expect(HttpStatusCode.OK);

        hub.Clock.Advance(Escalation.SoonAfter);
        await RoundAsync();

        var card = Assert.Single(_provider.Rung, static it => it.User == "Member");
        using var phone = new Phone(card.User, _app!.Urls.First());
        Assert.Equal($"{hub.Origin}/", (await phone.TapAsync(card.Url)).AbsoluteUri);
        Assert.DoesNotContain(_provider.Rung, static it => it.User == "NonRegistered");
    }

    [Fact]
    public async Task A_census_that_was_closed_or_seen_rings_no_phone()
    {
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var member = await hub.SignInAsync(Tenant.Member);
        (await officer.PostAsync($"/api/censuses/{await hub.CensusAsync()}/close", "{}")).Expect(HttpStatusCode.OK);
        var seen = await hub.CensusAsync();
        (await member.PostAsync("/api/me/inbox/read", $$"""{"place":"{{seen}}"}""")).Expect(HttpStatusCode.NoContent);

        hub.Clock.Advance(Escalation.SoonAfter);
        await RoundAsync();

        Assert.DoesNotContain(_provider.Rung, static it => it.User == "Member");
        Assert.False(await IsNewAsync(member, seen));
    }

    private static async Task<bool> IsNewAsync(HubCaller member, string census) =>
        (await member.GetAsync("/api/censuses"))
            .Json.EnumerateArray()
            .First(it => it.GetProperty("census").GetProperty("id").GetString() == census)
            .GetProperty("new")
            .GetBoolean();

    [Fact]
    public async Task A_reminder_rings_fifty_minutes_before_a_planned_gathering_and_not_once_that_has_begun()
    {
        var (first, second) = (await PlanAsync(), await PlanAsync());
        await RemindAsync();
        await Database.Execute($"update inbox set next_at = null where place = {second}");
        Assert.Empty(await RoundAsync());
        hub.Clock.Advance(Escalation.SoonAfter);

        var rung = await RoundAsync();

        Assert.Equal(Everybody, rung.Select(static it => it.User.ToLowerInvariant()).Order(StringComparer.Ordinal));
        Assert.All(rung, it => Assert.EndsWith($"/meeting/{first}", it.Url, StringComparison.Ordinal));
        await Database.Execute($"update inbox set next_at = {hub.Clock.Now()} where place = {second}");
        hub.Clock.Advance(TimeSpan.FromMinutes(51));
        await hub.GrainFactory.GetGrain<IGatheringGrain>(second).Tick();
        Assert.Equal(Everybody.Length * 2, (await RoundAsync()).Count);
        Assert.Equal(
            ["Now"],
            await Database.Query<string>(
                $"select distinct i.urgency from inbox i join reach r on r.member = i.member and r.event = i.event where i.place = {second}"
            )
        );

        Task RemindAsync() =>
            hub.Services.GetRequiredService<MeetingReminders>().Run(hub.GrainFactory, hub.Clock.Now(), default);
    }

    [Fact]
    public async Task A_new_time_of_a_planned_gathering_rings_after_ten_minutes_also_for_whoever_could_not_come_before()
    {
        var id = await PlanAsync();
        using var member = await hub.SignInAsync(Tenant.Member);
        (await member.PostAsync($"/api/gatherings/{id}/excuse", """{"reason":"出差"}""")).Expect(
            HttpStatusCode.NoContent
        );
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        using var officer = await hub.CallAsync(Tenant.Officer);
        var opensAt = hub.Clock.Now().AddHours(5).ToUnixTimeMilliseconds();

        (await officer.PostConfirmedAsync($"/api/gatherings/{id}/time", $$"""{"opensAt":{{opensAt}}}""")).Expect(
            HttpStatusCode.NoContent
        );

        hub.Clock.Advance(Escalation.SoonAfter);
        Assert.Equal(
            Everybody.Except([Tenant.Officer.Key]),
            (await RoundAsync()).Select(static it => it.User.ToLowerInvariant()).Order(StringComparer.Ordinal)
        );
        var brief = (await member.GetAsync($"/api/gatherings/{id}")).Json;
        Assert.Equal(
            (opensAt, opensAt + 1_800_000),
            (brief.GetProperty("opensAt").GetInt64(), brief.GetProperty("closesAt").GetInt64())
        );
        var line = (await member.GetAsync("/api/me/notices"))
            .Json.GetProperty("notices")
            .EnumerateArray()
            .Single(it => it.GetProperty("id").GetString() == id);
        Assert.Equal(
            ("moved", opensAt),
            (line.GetProperty("kind").GetString(), line.GetProperty("opensAt").GetInt64())
        );
        (await officer.PostConfirmedAsync($"/api/gatherings/{id}/time", """{"opensAt":1}""")).Expect(
            HttpStatusCode.BadRequest,
            "gathering.opens-at"
        );
    }

    private async Task<string> PlanAsync()
    {
        var id = "g-" + Guid.NewGuid().ToString("N")[..22];
        using var caller = await hub.CallAsync(Tenant.Officer);
        (
            await caller.PostAsync(
                "/api/gatherings",
                $$"""
                {"id":"{{id}}","node":"{{Tenant.Branch}}","subtree":false,"type":"flash","topic":"学习","opensAt":{{hub.Clock.Now().AddHours(
                    1
                ).ToUnixTimeMilliseconds()}}}
                """
            )
        ).Expect(HttpStatusCode.Created);
        return id;
    }

    /// <summary>The officer answers the member in the branch's chat; answers the seq.</summary>
    private async Task<long> AnswerAsync()
    {
        var chat = hub.GrainFactory.GetGrain<IChatGrain>(Talk);
        var said = Assert.Single(
            await chat.Submit(
                "test",
                [new Post(await hub.ActorAsync(Tenant.Member), $"c-{Guid.NewGuid():N}", "周六谁有空", null, null)]
            )
        );
        Assert.Null(said.Refusal);
        var answer = Assert.Single(
            await chat.Submit(
                "test",
                [new Post(await hub.ActorAsync(Tenant.Officer), $"c-{Guid.NewGuid():N}", "我有空", said.Seq, null)]
            )
        );
        Assert.Null(answer.Refusal);
        return answer.Seq;
    }
}
