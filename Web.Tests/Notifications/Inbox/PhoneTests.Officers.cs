using System.Net;
using System.Text.Json;
using Demo.Simulate;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Platform.Notifications;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>What officers and operators hear of, and when.</summary>
public sealed partial class PhoneTests
{
    [Fact]
    public async Task An_emergency_rings_at_night_and_its_reason_is_on_record()
    {
        At("02:00");
        using var officer = await hub.CallAsync(Tenant.Officer);
        var id = "g-" + Guid.NewGuid().ToString("N")[..22];
        (await CallAsync("weather")).Expect(HttpStatusCode.BadRequest);
        (await CallAsync("disaster")).Expect(HttpStatusCode.Created);

        Assert.Equal(Everybody.Length, (await RoundAsync()).Count);

        Assert.Equal(
            "Disaster",
            await Database.First<string>(
                $"select detail from audit where action = 'room.emergency' and subject = {id} and actor = {Tenant.Officer.Id}"
            )
        );

        Task<Reply> CallAsync(string why) =>
            officer.PostAsync(
                "/api/gatherings",
                $$"""{"id":"{{id}}","node":"{{Tenant.Branch}}","subtree":false,"type":"flash","topic":"防汛","emergency":"{{why}}"}"""
            );
    }

    [Fact]
    public async Task Messengers_name_the_kind_and_the_topic_from_the_day_on_that_the_roots_secretary_decides()
    {
        MailOn();
        await Database.Execute($"delete from contact where member in ({Tenant.Member.Id}, {Tenant.Spare.Id})");
        await Database.Execute(
            $"insert into contact (channel, address, member) values ('Mail', 'li@example.cn', {Tenant.Member.Id})"
        );
        // This one has chosen the messenger, and still nobody there is to read what it is about.
        await Database.Execute(
            $"insert into contact (channel, address, member, chosen) values ('WeCom', 'Spare', {Tenant.Spare.Id}, 1)"
        );
        await Database.Execute(
            $"insert into privacy (member, audience, changed_at) values ({Tenant.Spare.Id}, 'Nobody', 0) on conflict do nothing"
        );
        // A session of its own: one from before may run out within the day that goes by here.
        using var secretary = await hub.SignInAsync(Tenant.OfficerAbove);
        var tomorrow = hub.Clock.Now().AddDays(1);
        (await DecideAsync(0, reason: "")).Expect(HttpStatusCode.BadRequest, "policy.reason");
        (await DecideAsync(0, "便于党员安排时间")).Expect(HttpStatusCode.NoContent);
        (await DecideAsync(0, "便于党员安排时间")).Expect(HttpStatusCode.Conflict, "vote-policy.version");

        await hub.OpenAsync("换届选举");
        Assert.DoesNotContain(await RoundAsync(), static it => it.Title.Contains("换届", StringComparison.Ordinal));
        var before = _provider.Rung.Count;
        hub.Clock.Advance(TimeSpan.FromDays(1));
        await hub.OpenAsync("换届选举");

        var rung = (await RoundAsync()).Skip(before).ToDictionary(static it => it.User, static it => it.Title);
        Assert.EndsWith(" · 闪聚：换届选举", rung["Officer"], StringComparison.Ordinal);
        Assert.DoesNotContain("换届", rung["li@example.cn"] + rung["Spare"], StringComparison.Ordinal);
        var seen = (await secretary.GetAsync("/api/operate/messages")).Expect(HttpStatusCode.OK).Json;
        Assert.Equal("沪组〔2026〕3 号", seen.GetProperty("policy").GetProperty("source").GetString());

        Task<Reply> DecideAsync(int version, string reason) =>
            secretary.PostAsync(
                "/api/operate/messages",
                $$"""
                {"requestId":"r-{{Guid.NewGuid():N}}","version":{{version}},"topic":true,"founded":2,"reason":"{{reason}}","source":"沪组〔2026〕3 号","since":{{tomorrow.ToUnixTimeMilliseconds()}}}
                """
            );
    }

    [Fact]
    public async Task Officers_for_whom_something_waits_hear_of_it_at_half_past_eight_on_a_working_day()
    {
        // Minutes that nobody has signed.
        await hub.CloseAsync();
        var calendar = new HubCalendar();
        do
        {
            At("07:30");
        } while (calendar.DateOf(hub.Clock.GetUtcNow()).DayOfWeek != DayOfWeek.Saturday);
        await Database.Execute($"delete from inbox");
        var duties = hub.Services.GetRequiredService<MorningDigest>();
        Assert.False(await duties.Next());

        At("07:30");
        At("07:30");
        while (await duties.Next()) { }

        hub.Clock.Advance(TimeSpan.FromMinutes(59));
        Assert.Empty(await RoundAsync());
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        var card = Assert.Single(await RoundAsync(), static it => it.User == "Officer");

        Assert.Equal("你有一条提醒 · 08:30:00", card.Title);
        Assert.EndsWith("/org", card.Url, StringComparison.Ordinal);
        Assert.DoesNotContain("Member", _provider.Rung.Select(static it => it.User));
    }

    [Fact]
    public async Task A_hub_that_was_off_at_half_past_eight_makes_up_for_the_digest_once()
    {
        await hub.CloseAsync();
        do
        {
            At("09:00");
        } while (
            !hub.Services.GetRequiredService<WorkingDays>().IsWorking(new HubCalendar().DateOf(hub.Clock.GetUtcNow()))
        );
        await Database.Execute($"delete from inbox");
        Assert.False(await Started().Next());
        await Database.Execute(
            $"""
            insert into inbox (member, event, urgency, place, at)
            values ({Tenant.Officer.Id}, 'desk/earlier', {Urgency.Digest}, 'desk',
                {hub.Clock.GetUtcNow().AddDays(-1)})
            """
        );

        var late = Started();
        while (await late.Next()) { }

        Assert.Single(await RoundAsync(), static it => it.User == "Officer");
        Assert.False(await Started().Next());
        await Database.Execute($"delete from inbox");

        MorningDigest Started() => ActivatorUtilities.CreateInstance<MorningDigest>(hub.Services);
    }

    [Fact]
    public async Task A_channel_that_fails_for_five_minutes_is_told_to_operators_once_on_one_that_works()
    {
        await AlsoOnAsync(DeliveryChannel.DingTalk, Tenant.OfficerAbove);
        await Database.Execute($"delete from channel_minute");
        _provider.Faults = new ProviderFaults(Stranger: true, Only: DeliveryChannel.WeCom);
        await hub.OpenAsync();
        for (var minute = 0; minute < 5; minute++)
        {
            await RoundAsync();
            Assert.Empty(_provider.Rung);
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
        }

        for (var minute = 0; minute < 3; minute++)
        {
            await RoundAsync();
            await RoundAsync();
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
        }

        var card = Assert.Single(_provider.Rung);
        Assert.Equal((DeliveryChannel.DingTalk, "Above"), (card.Channel, card.User));
        Assert.EndsWith("/operate", card.Url, StringComparison.Ordinal);
        using var operators = await hub.OperatorAsync();
        await AddressAsync(operators, "weCom", "It");
        await AddressAsync(operators, "dingTalk", "It");
        await hub.Services.GetRequiredService<Alarms>().Round();
        await hub.Services.GetRequiredService<Alarms>().Round();
        await Database.Execute($"delete from operator_address");
        var alarm = Assert.Single(_provider.Rung, static it => it.User == "It");
        Assert.Equal(
            (DeliveryChannel.DingTalk, true),
            (alarm.Channel, alarm.Url.EndsWith("/admin", StringComparison.Ordinal))
        );
        var weCom = (await operators.GetAsync("/api/admin/channels"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("channels")[0];
        Assert.Equal(
            ("weCom", "60020 203.0.113.7"),
            (weCom.GetProperty("channel").GetString(), weCom.GetProperty("why").GetString())
        );
        Assert.Equal(weCom.GetProperty("tried").GetInt64(), weCom.GetProperty("failed").GetInt64());
    }

    [Fact]
    public async Task Operators_send_a_message_to_themselves_and_read_what_the_provider_says()
    {
        using var operators = await hub.OperatorAsync();
        (await operators.PostAsync("/api/admin/channels/address", """{"channel":"weCom","address":"@all"}""")).Expect(
            HttpStatusCode.BadRequest
        );
        await AddressAsync(operators, "weCom", "It");
        Assert.Equal("{}", await TryAsync("weCom"));
        Assert.Equal("It", Assert.Single(_provider.Rung).User);
        Assert.Equal("""{"missed":"refused"}""", await TryAsync("mail"));

        _provider.Faults = new ProviderFaults(Stranger: true);

        Assert.Matches(
            """^{"missed":"away","why":"60020 203.0.113.7","error":{.*"code":"60020".*"requestId":"req-[0-9]+".*}}$""",
            await TryAsync("weCom")
        );
        await AddressAsync(operators, "weCom", "");

        async Task<string> TryAsync(string channel) =>
            (await operators.PostAsync("/api/admin/channels/try", $$"""{"channel":"{{channel}}"}"""))
                .Expect(HttpStatusCode.OK)
                .Text;
    }

    [Fact]
    public async Task An_operator_tries_web_push_on_a_browser_that_is_not_kept()
    {
        hub.Services.GetRequiredService<IOptions<OutsideOptions>>().Value.Trusted = "127.0.0.1";
        using var operators = await hub.OperatorAsync();
        var browser = _provider.Push.Browser(_app!.Urls.First(), "it");

        var trial = await operators.PostAsync(
            "/api/admin/channels/try",
            JsonSerializer.Serialize(new { channel = "webPush", browser }, JsonSerializerOptions.Web)
        );

        Assert.Equal(("{}", "it"), (trial.Text, Assert.Single(_provider.Rung).User));
        Assert.Equal(
            0,
            await Database.First<long>($"select count(*) from push_browser where endpoint = {browser.Endpoint}")
        );
    }

    private static async Task AddressAsync(HubCaller operators, string channel, string address) =>
        (
            await operators.PostAsync(
                "/api/admin/channels/address",
                $$"""{"channel":"{{channel}}","address":"{{address}}"}"""
            )
        ).Expect(HttpStatusCode.NoContent);
}
