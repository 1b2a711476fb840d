using System.Buffers.Text;
using System.Globalization;
using System.Net;
using Demo.Simulate;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Notifications;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>What people set up for themselves: mail and browsers; and the SMS that an officer asks for.</summary>
public sealed partial class PhoneTests
{
    [Fact]
    public async Task A_mail_address_counts_once_its_owner_has_typed_back_the_code()
    {
        MailOn();
        using var member = await hub.SignInAsync(Tenant.Member);
        (await member.PostAsync("/api/me/phone/code", """{"channel":"mail","address":"li.hong@example.cn"}""")).Expect(
            HttpStatusCode.NoContent
        );
        var mail = Assert.Single(_provider.Rung);
        Assert.Equal(("li.hong@example.cn", "验证码 "), (mail.User, mail.Title[..4]));
        (await member.PostAsync("/api/me/phone/code", """{"channel":"mail","address":"another@example.cn"}""")).Expect(
            HttpStatusCode.TooManyRequests
        );
        (await member.PostAsync("/api/me/phone/confirm", """{"channel":"mail","code":"abc"}""")).Expect(
            HttpStatusCode.BadRequest
        );

        (
            await member.PostAsync("/api/me/phone/confirm", $$"""{"channel":"mail","code":"{{mail.Title[4..]}}"}""")
        ).Expect(HttpStatusCode.NoContent);
        (
            await member.PostAsync("/api/me/phone/confirm", $$"""{"channel":"mail","code":"{{mail.Title[4..]}}"}""")
        ).Expect(HttpStatusCode.BadRequest);

        _provider.Faults = new ProviderFaults(Gone: ["Member"], Only: DeliveryChannel.WeCom);
        var gathering = await hub.OpenAsync("换届选举");
        await RoundAsync();
        var summons = Assert.Single(_provider.Rung.Skip(1), static it => it.Channel == DeliveryChannel.Mail);
        Assert.Equal($"{hub.Origin}/room/{gathering}", summons.Url);
        (await member.PostAsync("/api/me/phone/forget", """{"channel":"mail"}""")).Expect(HttpStatusCode.NoContent);
        Assert.DoesNotContain(
            "mail",
            (await member.GetAsync("/api/me/phone")).Json.GetProperty("accounts").GetRawText(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_browser_shows_a_summons_until_it_is_over_and_is_forgotten_once_it_is_gone()
    {
        hub.Services.GetRequiredService<IOptions<OutsideOptions>>().Value.Trusted = "127.0.0.1";
        await Database.Execute($"delete from contact where member = {Tenant.Member.Id}");
        using var member = await hub.SignInAsync(Tenant.Member);
        var browser = _provider.Push.Browser(_app!.Urls.First(), "li");
        await AddAsync(browser.Endpoint!, HttpStatusCode.NoContent);
        await AddAsync("https://192.168.1.1/x", HttpStatusCode.BadRequest);
        // For a point that is on no curve nothing can be sealed: it would keep a summons from all others.
        browser = browser with { P256dh = Base64Url.EncodeToString([4, .. new byte[64]]) };
        await AddAsync(browser.Endpoint!, HttpStatusCode.BadRequest);

        var gathering = await hub.OpenAsync();
        await RoundAsync();

        var shown = Assert.Single(_provider.Rung, static it => it.Channel == DeliveryChannel.WebPush);
        Assert.Equal(("li", $"/room/{gathering}"), (shown.User, shown.Url));
        var (seconds, topic) = Assert.Single(_provider.Push.Told);
        Assert.Matches("^[A-Za-z0-9_-]{32}$", topic);
        Assert.InRange(seconds, 29 * 60, 30 * 60);

        _provider.Faults = new ProviderFaults(Gone: ["li"]);
        hub.Clock.Advance(Escalation.Apart);
        await hub.OpenAsync();
        await RoundAsync();
        Assert.Equal(0, await Database.First<long>($"select count(*) from push_browser"));
        Assert.Equal(0, await Database.First<long>($"select count(*) from contact where channel = 'WebPush'"));

        async Task AddAsync(string endpoint, HttpStatusCode expected) =>
            (
                await member.PostAsync(
                    "/api/me/phone/push",
                    $$"""{"endpoint":"{{endpoint}}","p256dh":"{{browser.P256dh}}","auth":"{{browser.Auth}}"}"""
                )
            ).Expect(expected);
    }

    [Fact]
    public async Task A_browser_that_two_members_share_is_a_channel_of_the_last_alone()
    {
        hub.Services.GetRequiredService<IOptions<OutsideOptions>>().Value.Trusted = "127.0.0.1";
        var browser = _provider.Push.Browser(_app!.Urls.First(), "shared");
        foreach (var person in new[] { Tenant.Member, Tenant.Spare })
        {
            Assert.Null(await hub.Services.GetRequiredService<WebPush>().Add(person.Id, browser));
        }

        Assert.Equal(
            [Tenant.Spare.Id],
            await Database.Query<string>($"select member from contact where channel = 'WebPush'")
        );
        await Database.Execute($"delete from push_browser");
    }

    [Fact]
    public async Task An_sms_follows_after_three_minutes_where_an_officer_ticked_it_and_is_never_repeated()
    {
        var sms = SmsOn();
        await Database.Execute($"update member set phone = '+86 138 0013 8000' where id = {Tenant.Member.Id}");
        await Database.Execute($"delete from contact where member = {Tenant.Member.Id}");
        await hub.OpenAsync();
        await RoundAsync();
        hub.Clock.Advance(Escalation.SmsAfter);
        await RoundAsync();
        Assert.DoesNotContain(_provider.Rung, static it => it.Channel == DeliveryChannel.Sms);

        // Nothing else reaches this member.
        var gathering = await SummonAsync();
        await RoundAsync();
        hub.Clock.Advance(Escalation.SmsAfter - TimeSpan.FromSeconds(5));
        await RoundAsync();
        Assert.DoesNotContain(_provider.Rung, static it => it.Channel == DeliveryChannel.Sms);
        hub.Clock.Advance(TimeSpan.FromSeconds(6));
        await RoundAsync();
        var text = Assert.Single(_provider.Rung, static it => it.Channel == DeliveryChannel.Sms);
        Assert.Equal(("13800138000", $"{hub.Origin}/room/{gathering}"), (text.User, text.Url));

        // No clear answer: it may have gone out.
        _provider.Faults = new ProviderFaults(Busy: true, Only: DeliveryChannel.Sms);
        await SummonAsync();
        await RoundAsync();
        for (var nth = 0; nth < 3; nth++)
        {
            hub.Clock.Advance(Escalation.SmsAfter + TimeSpan.FromSeconds(1));
            await RoundAsync();
        }

        Assert.Equal(2, _provider.Calls.Count(static call => call == "/sms"));
        Assert.Equal(
            "Unknown",
            await Database.First<string>($"select outcome from reach where channel = 'Sms' order by at desc limit 1")
        );
        // Two of two: the day's budget.
        _provider.Faults = new ProviderFaults();
        sms.Daily = 2;
        await SummonAsync();
        await RoundAsync();
        hub.Clock.Advance(Escalation.SmsAfter + TimeSpan.FromSeconds(1));
        await RoundAsync();
        Assert.Equal(2, _provider.Calls.Count(static call => call == "/sms"));
        Assert.Contains("2 of the 2 SMS for today are used", hub.Logs.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_has_confirmed_their_phone_is_called_like_everybody_else()
    {
        SmsOn();
        await Database.Execute($"update member set phone = '13800138001' where id = {Tenant.Member.Id}");
        using var member = await hub.SignInAsync(Tenant.Member);
        (await member.PostAsync("/api/me/phone/code", """{"channel":"sms"}""")).Expect(HttpStatusCode.NoContent);
        var code = Assert.Single(_provider.Rung).Title[4..];
        (await member.PostAsync("/api/me/phone/confirm", $$"""{"channel":"sms","code":"{{code}}"}""")).Expect(
            HttpStatusCode.NoContent
        );

        await hub.OpenAsync();
        await RoundAsync();

        Assert.Equal(
            Everybody,
            _provider.Rung.Skip(1).Select(static it => it.User.ToLowerInvariant()).Order(StringComparer.Ordinal)
        );
        (await member.PostAsync("/api/me/phone/forget", """{"channel":"sms"}""")).Expect(HttpStatusCode.NoContent);
        await Database.Execute($"delete from address_code");
    }

    [Fact]
    public async Task An_address_gets_a_code_a_minute_5_an_hour_and_10_a_day()
    {
        MailOn();
        await Database.Execute($"delete from address_code");
        using var member = await hub.SignInAsync(Tenant.Spare);

        using var held = hub.Clock.Hold();
        // Asked for every minute, two hours long.
        for (var minute = 0; minute < 120; minute++)
        {
            await AskAsync(member);
            // How long to wait is told: a minute, then until the first of five is an hour old, then until the first of ten is a day old.
            var seconds = int.Parse(
                (await AskAsync(member)).Expect(HttpStatusCode.TooManyRequests).Header("Retry-After")!,
                CultureInfo.InvariantCulture
            );
            var wait = TimeSpan.FromMinutes(
                minute < 4 ? 1
                : minute < 60 ? 60 - minute
                : minute < 64 ? 1
                : (24 * 60) - minute
            );
            Assert.InRange(seconds, wait.TotalSeconds - 50, wait.TotalSeconds);
            Assert.Equal(minute < 60 ? Math.Min(minute + 1, 5) : Math.Min(minute - 54, 10), _provider.Rung.Count);
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
        }

        await Database.Execute($"delete from address_code");

        static Task<Reply> AskAsync(HubCaller member) =>
            member.PostAsync("/api/me/phone/code", """{"channel":"mail","address":"li@example.cn"}""");
    }

    [Fact]
    public async Task The_log_warns_when_80_of_100_sms_are_used()
    {
        var sms = SmsOn();
        sms.Daily = 100;
        var texts = hub.Services.GetRequiredService<Sms>();
        await UseAsync(1, 79);
        Assert.Equal(21, await texts.Left());
        Assert.DoesNotContain("of the 100 SMS", hub.Logs.Text, StringComparison.Ordinal);

        await UseAsync(80, 80);

        Assert.Equal(20, await texts.Left());
        Assert.Contains("80 of the 100 SMS for today are used", hub.Logs.Text, StringComparison.Ordinal);

        Task UseAsync(int first, int last) =>
            Database.Execute(
                $"""
                insert into reach (member, event, place, channel, at, outcome)
                with recursive n (i) as (select {first} union all select i + 1 from n where i < {last}) select 'p' || i, 'e', 'g', 'Sms', {hub.Clock.Now()}, 'Sent' from n
                """
            );
    }

    [Fact]
    public async Task What_members_founded_rings_twice_a_day_and_not_where_it_is_muted()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        (await member.PostAsync("/api/me/own/muted", """{"place":"v-loud","muted":true}""")).Expect(
            HttpStatusCode.NoContent
        );
        for (var nth = 1; nth <= 3; nth++)
        {
            var gathering = await hub.OpenAsync();
            await Database.Execute($"update gathering set node = 'v-loud' where id = {gathering}");
            await RoundAsync();

            Assert.Equal((Everybody.Length - 1) * Math.Min(nth, 2), _provider.Rung.Count);
            hub.Clock.Advance(Escalation.Apart);
        }

        Assert.DoesNotContain("Member", _provider.Rung.Select(static it => it.User));
        (await member.PostAsync("/api/me/own/muted", """{"place":"v-loud","muted":false}""")).Expect(
            HttpStatusCode.NoContent
        );
    }

    [Fact]
    public async Task Who_has_muted_a_group_finds_it_among_the_own_settings()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        await Database.Execute(
            $"insert into node (id, parent, path, name, kind, created_at) values ('v-quiet', null, '/v-quiet/', '夜读小组', 'Virtual', 0) on conflict do nothing"
        );
        (await member.PostAsync("/api/me/own/muted", """{"place":"v-quiet","muted":true}""")).Expect(
            HttpStatusCode.NoContent
        );

        Assert.Equal(
            """[{"id":"v-quiet","name":"夜读小组"}]""",
            (await member.GetAsync("/api/me/phone")).Json.GetProperty("muted").GetRawText()
        );

        (await member.PostAsync("/api/me/own/muted", """{"place":"v-quiet","muted":false}""")).Expect(
            HttpStatusCode.NoContent
        );
        await Database.Execute($"delete from node where id = 'v-quiet'");
    }

    [Fact]
    public async Task Who_signs_in_on_a_new_device_is_told_at_any_hour_and_on_the_known_one_is_not()
    {
        At("03:00");
        using var known = await hub.SignInAsync(Tenant.Member);
        using var again = await hub.SignInAsync(Tenant.Member);
        Assert.Empty(await RoundAsync());
        using var thief = hub.Anonymous();
        await thief.SignInAsync(Tenant.Member.Number, Person.Password);

        Assert.Equal("Member", Assert.Single(await RoundAsync()).User);

        var notice = Assert.Single(
            (await known.GetAsync("/api/me/notices")).Json.GetProperty("notices").EnumerateArray(),
            static it => it.GetProperty("kind").GetString() == "device"
        );
        Assert.Equal(("test", true), (notice.GetProperty("name").GetString(), notice.GetProperty("new").GetBoolean()));
    }

    [Fact]
    public async Task A_message_to_a_browser_has_at_most_3_kilobytes_and_one_that_is_404_or_410_is_forgotten()
    {
        hub.Services.GetRequiredService<IOptions<OutsideOptions>>().Value.Trusted = "127.0.0.1";
        var push = hub.Services.GetRequiredService<WebPush>();
        foreach (
            var (endpoint, member) in new[]
            {
                ("push/li", Tenant.Member),
                ("not-there", Tenant.Spare),
                ("push/gone", Tenant.Officer),
            }
        )
        {
            var browser = _provider.Push.Browser("", "");
            await push.Add(member.Id, browser with { Endpoint = $"{_app!.Urls.First()}/{endpoint}" });
        }

        _provider.Faults = new ProviderFaults(Gone: ["gone"]);
        var delivery = await push.Send(
            [Tenant.Member.Id, Tenant.Spare.Id, Tenant.Officer.Id],
            new MessageCard(new string('中', 5_000), "/room/g-1", hub.Clock.Now().AddHours(1))
        );

        Assert.Equal([Tenant.Officer.Id, Tenant.Spare.Id], delivery.Missed.Keys.Order(StringComparer.Ordinal));
        Assert.StartsWith("中中中", Assert.Single(_provider.Rung).Title, StringComparison.Ordinal);
        Assert.Equal([Tenant.Member.Id], await Database.Query<string>($"select member from push_browser"));
        await Database.Execute($"delete from push_browser");
    }

    [Fact]
    public async Task One_members_broken_address_keeps_no_message_from_others_until_the_service_itself_asks_for_a_pause()
    {
        hub.Services.GetRequiredService<IOptions<OutsideOptions>>().Value.Trusted = "127.0.0.1";
        var push = hub.Services.GetRequiredService<WebPush>();
        var service = _app!.Urls.First();
        // A closed port of the same host, and a path there that always errs.
        foreach (
            var (endpoint, member) in new[]
            {
                ($"{Nowhere}/x", Tenant.Member),
                ($"{service}/sms", Tenant.Spare),
                ($"{service}/push/li", Tenant.Officer),
            }
        )
        {
            Assert.Null(await push.Add(member.Id, _provider.Push.Browser("", "") with { Endpoint = endpoint }));
        }

        Assert.Equal(
            (Miss.Away, Miss.Away, null),
            (await SendAsync(Tenant.Member), await SendAsync(Tenant.Spare), await SendAsync(Tenant.Officer))
        );

        _provider.Faults = new ProviderFaults(Busy: true);
        Assert.Equal(Miss.Away, await SendAsync(Tenant.Officer));
        _provider.Faults = new ProviderFaults();
        hub.Clock.Advance(TimeSpan.FromSeconds(55));
        Assert.Equal(Miss.Away, await SendAsync(Tenant.Officer));
        hub.Clock.Advance(TimeSpan.FromSeconds(5));
        Assert.Null(await SendAsync(Tenant.Officer));
        await Database.Execute($"delete from push_browser");

        async Task<Miss?> SendAsync(Person person) =>
            (await push.Send([person.Id], new MessageCard("a", "/room/g-1", hub.Clock.Now().AddHours(1)))).Find(
                person.Id
            );
    }

    [Fact]
    public async Task Two_people_with_one_number_get_one_sms_there_whoevers_turn_comes_first()
    {
        var sms = SmsOn();
        string[] two = [Tenant.Member.Id, Tenant.Spare.Id];
        await Database.Execute($"update member set phone = '13800138000' where id in {two}");
        await Database.Execute($"update member set phone = '+86 138 0013 8000' where id = {Tenant.Officer.Id}");
        await Database.Execute($"delete from contact");
        await SummonAsync();
        await RoundAsync();
        await Database.Execute($"update inbox set next_at = next_at + 10000 where member = {Tenant.Officer.Id}");
        hub.Clock.Advance(Escalation.SmsAfter);
        Assert.Single(await RoundAsync());

        hub.Clock.Advance(TimeSpan.FromSeconds(10));

        Assert.Equal("13800138000", Assert.Single(await RoundAsync()).User);
        Assert.Equal(
            3,
            await Database.First<long>($"select count(*) from reach where channel = 'Sms' and outcome = 'Sent'")
        );
        await Database.Execute($"update member set phone = null");
    }

    [Fact]
    public async Task Only_what_is_set_up_is_offered()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        Assert.DoesNotContain("sms", (await member.GetAsync("/api/channels")).Text, StringComparison.Ordinal);
        SmsOn();
        Assert.EndsWith("\"sms\"]", (await member.GetAsync("/api/channels")).Text, StringComparison.Ordinal);
        SmsOn().Gateway = null;
    }

    /// <summary>A summons that an SMS follows.</summary>
    private async Task<string> SummonAsync()
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var id = "g-" + Guid.NewGuid().ToString("N")[..22];
        (
            await officer.PostAsync(
                "/api/gatherings",
                $$"""{"id":"{{id}}","node":"{{Tenant.Branch}}","subtree":false,"type":"flash","topic":"x","sms":true}"""
            )
        ).Expect(HttpStatusCode.Created);
        return id;
    }

    private void MailOn()
    {
        var mail = hub.Services.GetRequiredService<IOptions<MailOptions>>().Value;
        (mail.Host, mail.Port, mail.Tls, mail.From) = ("127.0.0.1", _provider.Mail.Port, false, "hub@example.cn");
    }

    private SmsOptions SmsOn()
    {
        var sms = hub.Services.GetRequiredService<IOptions<SmsOptions>>().Value;
        (sms.Gateway, sms.Secret, sms.Daily) = (new Uri(_app!.Urls.First() + SmsPlayed.Path), SmsPlayed.Secret, 1_000);
        return sms;
    }
}
