using System.Net;
using Demo.Simulate;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Notifications;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>Where somebody could be told twice, or never.</summary>
public sealed partial class PhoneTests
{
    /// <summary>Nothing listens there.</summary>
    private const string Nowhere = "http://127.0.0.1:1";

    [Fact]
    public async Task Of_many_on_feishu_whose_answer_was_lost_only_who_has_not_come_within_a_minute_gets_one_more()
    {
        const int People = 101;
        await AlsoOnAsync(DeliveryChannel.Feishu);
        await Database.Execute($"delete from contact");
        var gathering = await hub.OpenAsync();
        await Database.Execute($"delete from inbox");
        await LinesAsync(People, gathering, "Feishu");
        // Whoever has a token already.
        await hub
            .Services.GetServices<IChannel>()
            .Single(static it => it.Way == DeliveryChannel.Feishu)
            .Send(["a"], new MessageCard("a", "/", hub.Clock.Now()));
        _provider.Faults = new ProviderFaults(Loses: true);
        await RoundAsync();
        Assert.Equal(1 + People, _provider.Rung.Count);

        await Database.Execute($"update inbox set read_at = at, next_at = null where member in ('p-1', 'p-2', 'p-3')");
        hub.Clock.Advance(TimeSpan.FromSeconds(59));
        await RoundAsync();
        Assert.Equal(1 + People, _provider.Rung.Count);
        _provider.Faults = new ProviderFaults();
        for (var minute = 0; minute < 3; minute++)
        {
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
            await RoundAsync();
        }

        Assert.Equal(1 + People + People - 3, _provider.Rung.Count);
    }

    [Fact]
    public async Task A_summons_to_a_branch_on_feishu_is_not_queued_as_a_batch()
    {
        await AlsoOnAsync(DeliveryChannel.Feishu);
        await Database.Execute($"delete from contact");
        var gathering = await hub.OpenAsync();
        await Database.Execute($"delete from inbox");
        await LinesAsync(30, gathering, "Feishu");

        Assert.Equal(30, (await RoundAsync()).Count);
        Assert.Equal(30, _provider.Calls.Count(static call => call == "/open-apis/im/v1/messages"));
    }

    [Fact]
    public async Task Who_waits_for_a_lost_answer_holds_up_nobody_who_was_not_tried_yet()
    {
        var gathering = await hub.OpenAsync();
        await Database.Execute(
            $"update inbox set next_at = next_at - 1 where member <> {Tenant.Member.Id} and place = {gathering}"
        );
        await Database.Execute(
            $"""
            insert into reach (member, event, place, channel, at, outcome)
            select member, event, place, {DeliveryChannel.WeCom}, at, {Outcome.Unknown} from inbox where member = {Tenant.Member.Id} and place = {gathering}
            """
        );

        Assert.Equal(Everybody.Length, (await RoundAsync()).Count);
    }

    [Fact]
    public async Task A_request_that_is_late_marks_no_summons_read_that_came_after_it()
    {
        var gathering = await hub.OpenAsync();
        await RoundAsync();
        using var member = await hub.SignInAsync(Tenant.Member);
        // Two minutes ago.
        await Database.Execute($"update inbox set at = at - 120000");
        await Database.Execute($"update reach set at = at - 120000");
        var shown = hub.Clock.Now().AddMinutes(-1).ToUnixTimeMilliseconds();
        await hub.SubmitAsync(gathering, new SummonAgain(await hub.ActorAsync(Tenant.Officer)));

        (await member.PostAsync("/api/me/inbox/read", $$"""{"place":"{{gathering}}","until":{{shown}}}""")).Expect(
            HttpStatusCode.NoContent
        );

        Assert.Equal(
            1,
            await Database.First<long>(
                $"select count(*) from inbox where member = {Tenant.Member.Id} and next_at is not null"
            )
        );
        using var page = await HubSocket.OpenAsync(hub.Origin, member.Token, hub.Origin);
        await page.InvokeAsync("Shown", $"\"{gathering}\"", $"{shown}");
        Assert.Equal(
            1,
            await Database.First<long>(
                $"select count(*) from inbox where member = {Tenant.Member.Id} and next_at is not null"
            )
        );
        await page.InvokeAsync("Shown", $"\"{gathering}\"", $"{hub.Clock.Now().ToUnixTimeMilliseconds()}");
        Assert.Equal(
            0,
            await Database.First<long>(
                $"select count(*) from inbox where member = {Tenant.Member.Id} and next_at is not null"
            )
        );
    }

    [Fact]
    public async Task A_browser_whose_service_cannot_be_reached_is_passed_over_and_mail_comes_at_once()
    {
        MailOn();
        hub.Services.GetRequiredService<IOptions<OutsideOptions>>().Value.Trusted = "127.0.0.1";
        var browser = _provider.Push.Browser(Nowhere, "li");
        await Database.Execute($"delete from contact where member = {Tenant.Member.Id}");
        await Database.Execute(
            $"""
            insert into push_browser (endpoint, member, p256dh, auth, at) values ({browser.Endpoint}, {Tenant.Member.Id}, {browser.P256dh}, {browser.Auth}, 0)
            """
        );
        await Database.Execute(
            $"insert into contact (channel, address, member) values ('WebPush', {Tenant.Member.Id}, {Tenant.Member.Id}), ('Mail', 'li@example.cn', {Tenant.Member.Id})"
        );
        await hub.OpenAsync();

        Assert.Equal(
            "li@example.cn",
            Assert
                .Single(await RoundAsync(), static it => it.Channel is DeliveryChannel.Mail or DeliveryChannel.WebPush)
                .User
        );

        await Database.Execute($"delete from push_browser");
    }

    [Fact]
    public async Task Who_waits_for_a_provider_that_pauses_is_neither_notified_nor_unreachable_before_three_minutes_are_over()
    {
        _provider.Faults = new ProviderFaults(Busy: true);
        var gathering = await hub.OpenAsync();
        for (var minute = 0; minute < 3; minute++)
        {
            await RoundAsync();
            Assert.Equal("""{"notified":0,"unreachable":0,"members":[]}""", await ReachedAsync(gathering));
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
        }

        await RoundAsync();
        Assert.StartsWith(
            """{"notified":0,"unreachable":5,""",
            await ReachedAsync(gathering),
            StringComparison.Ordinal
        );

        _provider.Faults = new ProviderFaults();
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        await RoundAsync();

        Assert.Equal("""{"notified":5,"unreachable":0,"members":[]}""", await ReachedAsync(gathering));
    }

    [Fact]
    public async Task A_provider_that_takes_messages_and_never_answers_is_passed_over_after_two_tries()
    {
        await AlsoOnAsync(DeliveryChannel.DingTalk, Tenant.Member);
        // Whoever has a token already.
        await hub
            .Services.GetServices<IChannel>()
            .Single(static it => it.Way == DeliveryChannel.WeCom)
            .Send(["a"], new MessageCard("a", "/", hub.Clock.Now()));
        var before = _provider.Rung.Count;
        _provider.Faults = new ProviderFaults(Loses: true, Swallows: true, Only: DeliveryChannel.WeCom);
        await hub.OpenAsync();
        await RoundAsync();
        Assert.Equal(before, _provider.Rung.Count);

        hub.Clock.Advance(TimeSpan.FromSeconds(10));

        var rung = Assert.Single((await RoundAsync()).Skip(before));
        Assert.Equal((DeliveryChannel.DingTalk, "Member"), (rung.Channel, rung.User));
        using var member = await hub.SignInAsync(Tenant.Member);
        Assert.Equal(["dingTalk sent 1", "weCom silent 2"], await LogAsync(member));
    }

    [Fact]
    public async Task People_read_of_every_attempt_to_reach_them_also_of_those_in_vain()
    {
        await AlsoOnAsync(DeliveryChannel.DingTalk, Tenant.Member, Tenant.Spare);
        _provider.Faults = new ProviderFaults(Busy: true);
        await hub.OpenAsync();
        for (var minute = 0; minute < 3; minute++)
        {
            await RoundAsync();
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
        }

        _provider.Faults = new ProviderFaults(Busy: true, Only: DeliveryChannel.WeCom);
        await RoundAsync();

        using var member = await hub.SignInAsync(Tenant.Member);
        Assert.Equal(["dingTalk away 3", "dingTalk sent 1", "weCom away 4"], await LogAsync(member));
    }

    [Fact]
    public async Task Who_has_no_phone_number_is_told_once_the_provider_is_back_although_an_sms_was_to_follow()
    {
        var sms = SmsOn();
        await Database.Execute($"update member set phone = null");
        await Database.Execute($"delete from channel_minute");
        _provider.Faults = new ProviderFaults(Busy: true, Only: DeliveryChannel.WeCom);
        await SummonAsync();
        for (var minute = 0; minute < 4; minute++)
        {
            await RoundAsync();
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
        }

        Assert.Empty(_provider.Rung);
        _provider.Faults = new ProviderFaults();

        Assert.Equal(Everybody.Length, (await RoundAsync()).Count);
    }

    [Fact]
    public async Task An_sms_that_never_left_the_hub_goes_out_later_and_once()
    {
        var sms = SmsOn();
        var gateway = sms.Gateway;
        await Database.Execute($"update member set phone = '13800138000' where id = {Tenant.Member.Id}");
        await Database.Execute($"delete from contact");
        await SummonAsync();
        await RoundAsync();
        sms.Gateway = new Uri(Nowhere);
        hub.Clock.Advance(Escalation.SmsAfter);
        await RoundAsync();
        Assert.Equal("Away", await Database.First<string>($"select outcome from reach"));

        sms.Gateway = gateway;
        for (var minute = 0; minute < 3; minute++)
        {
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
            await RoundAsync();
        }

        Assert.Equal("13800138000", Assert.Single(_provider.Rung).User);
        await Database.Execute($"update member set phone = null");
    }

    [Fact]
    public async Task However_many_are_due_at_once_no_more_sms_go_out_than_the_day_allows()
    {
        const int People = 4_100;
        var sms = SmsOn();
        sms.Daily = 20;
        var gathering = await SummonAsync();
        await Database.Execute($"delete from inbox");
        await Database.Execute(
            $"""
            insert into member (id, name, number, node, category, relation, phone, created_at)
            with recursive n (i) as (select 1 union all select i + 1 from n where i < {People})
            select 'p-' || i, 'p', 'p-' || i, {Tenant.Branch}, 'Full', 'Registered', '1380013' || (1000 + i), 0 from n
            """
        );
        await LinesAsync(People, gathering, channel: null);
        await RoundAsync();
        hub.Clock.Advance(Escalation.SmsAfter);

        Assert.Equal(20, (await RoundAsync()).Count(static it => it.Channel == DeliveryChannel.Sms));

        await Database.Execute($"delete from member where id like 'p-%'");
    }

    [Fact]
    public async Task A_way_that_was_taken_back_while_its_answer_was_open_leaves_the_others()
    {
        await AlsoOnAsync(DeliveryChannel.DingTalk, Tenant.Member);
        await hub.OpenAsync();
        await Database.Execute($"delete from inbox where member <> {Tenant.Member.Id}");
        _provider.Faults = new ProviderFaults(Loses: true, Only: DeliveryChannel.WeCom);
        await RoundAsync();
        await Database.Execute($"delete from contact where channel = 'WeCom'");
        hub.Clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(DeliveryChannel.DingTalk, (await RoundAsync())[^1].Channel);
    }

    [Fact]
    public async Task Whose_membership_stops_being_public_gets_no_mail_either_until_they_choose_it()
    {
        MailOn();
        await Database.Execute($"delete from contact where member = {Tenant.Spare.Id}");
        await Database.Execute(
            $"insert into contact (channel, address, member) values ('Mail', 'spare@example.cn', {Tenant.Spare.Id})"
        );
        await Database.Execute(
            $"insert into privacy (member, audience, changed_at) values ({Tenant.Spare.Id}, 'Nobody', 0) on conflict do nothing"
        );
        await hub.OpenAsync();
        Assert.DoesNotContain(await RoundAsync(), static it => it.Channel == DeliveryChannel.Mail);

        using var member = await hub.SignInAsync(Tenant.Spare);
        (await member.PostAsync("/api/me/phone/choose", """{"channel":"mail"}""")).Expect(HttpStatusCode.NoContent);
        hub.Clock.Advance(Escalation.Apart);
        await hub.OpenAsync();

        Assert.Single(await RoundAsync(), static it => it.Channel == DeliveryChannel.Mail);
    }

    private static async Task<IEnumerable<string>> LogAsync(HubCaller member) =>
        (await member.GetAsync("/api/me/phone"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("attempts")
            .EnumerateArray()
            .Select(static it => $"{it.GetProperty("channel")} {it.GetProperty("outcome")} {it.GetProperty("times")}")
            .Order(StringComparer.Ordinal);

    private async Task<string> ReachedAsync(string gathering)
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        return (await officer.GetAsync($"/api/gatherings/{gathering}/reached")).Expect(HttpStatusCode.OK).Text;
    }

    /// <summary>People who are known to the inbox alone, with a line each that is due now.</summary>
    private async Task LinesAsync(int people, string gathering, string? channel)
    {
        if (channel is not null)
        {
            await Database.Execute(
                $"""
                insert into contact (channel, address, member)
                with recursive n (i) as (select 1 union all select i + 1 from n where i < {people}) select {channel}, 'p' || i, 'p-' || i from n
                """
            );
        }

        var now = hub.Clock.Now();
        await Database.Execute(
            $"""
            insert into inbox (member, event, urgency, place, at, next_at)
            with recursive n (i) as (select 1 union all select i + 1 from n where i < {people}) select 'p-' || i, 'e-1', 'Now', {gathering}, {now}, {now} from n
            """
        );
    }
}
