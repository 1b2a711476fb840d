using System.Diagnostics;
using System.Globalization;
using System.Net;
using Demo.Simulate;
using Grains.Gatherings;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Notifications;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>A summons on its way into people's pockets: the whole hub, and 企业微信 as the simulator plays it.</summary>
public sealed partial class PhoneTests(RecordingHub hub) : IClassFixture<RecordingHub>, IAsyncLifetime
{
    private static readonly Person[] Branch =
    [
        Tenant.Officer,
        Tenant.Member,
        Tenant.NonRegistered,
        Tenant.MustChange,
        Tenant.Spare,
    ];
    private static readonly string[] Everybody =
    [
        .. Branch.Select(static person => person.Key).Order(StringComparer.Ordinal),
    ];
    private const string Entrance = "/api/sign-in/wecom";
    private readonly Simulator _provider = new(hub.Clock);
    private WebApplication? _app;

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    private WeComOptions Settings => hub.Services.GetRequiredService<IOptions<WeComOptions>>().Value;

    public async Task InitializeAsync()
    {
        _app = await Simulator.StartAsync(_provider, 0, default);
        (Settings.Base, Settings.Secret) = (new Uri(_app.Urls.First()), "a-secret");
        hub.Services.GetRequiredService<IOptions<InboxOptions>>().Value.Url = new Uri(hub.Origin);
        At("12:00");
        // Some tests reset passwords. Each test begins with those that the first one found.
        await Database.Execute($"create table if not exists first_credential as select * from credential");
        await Database.Execute($"delete from credential where member in (select member from first_credential)");
        await Database.Execute($"insert into credential select * from first_credential");
        await Database.Execute($"delete from inbox");
        await Database.Execute($"delete from reach");
        await Database.Execute($"delete from provider_error");
        await Database.Execute($"delete from channel_minute");
        await Database.Execute($"delete from quiet_hours");
        // With a session of an earlier test, a sign-in would be announced as one from a new device.
        await Database.Execute($"delete from session");
        await Database.Execute($"delete from contact");
        await Database.Execute($"delete from privacy");
        await Database.Execute($"delete from message_policy");
        await Database.Execute($"delete from address_code");
        await Database.Execute($"update member set phone = null, staff_number = null");
        await Database.Execute($"delete from oidc_identity");
        await Database.Execute($"delete from unlinked");
        await Database.Execute($"delete from leaver");
        await Database.Execute($"delete from authenticator");
        hub.Services.GetRequiredService<IOptions<OidcOptions>>().Value.Issuer = null;
        var sms = hub.Services.GetRequiredService<IOptions<SmsOptions>>().Value;
        SimulatedProviders.Configuration(["Provider=Gateway", "Summons=summons", "Code=code"]).Bind(sms);
        sms.Gateway = null;
        // As the company's directory spells them.
        await Database.Execute(
            $"insert into contact (channel, address, member) select 'WeCom', upper(substr(id, 3, 1)) || substr(id, 4), id from member"
        );
    }

    public async Task DisposeAsync()
    {
        // Whoever was told to wait by one provider must not wait for the next.
        hub.Clock.Advance(TimeSpan.FromMinutes(2));
        // 企业微信 blocks who looks people up in vain.
        Assert.DoesNotContain("/cgi-bin/user/getuserid", _provider.Calls);
        await hub.GrainFactory.GetGrain<IBranchGrain>(Tenant.Branch).Report("w-test", []);
        await _app!.DisposeAsync();
    }

    [Fact]
    public async Task A_summons_rings_everybodys_phone_with_a_time_and_a_link_and_no_word_of_what_it_is()
    {
        var gathering = await hub.OpenAsync("换届选举");

        var rung = await RoundAsync();

        var at = await Database.First<DateTimeOffset>($"select opened_at from gathering where id = {gathering}");
        Assert.Equal(Everybody, rung.Select(static it => it.User.ToLowerInvariant()).Order(StringComparer.Ordinal));
        Assert.All(rung, it =>
            Assert.Equal(
                $"你有一条提醒 · {at.ToOffset(TimeSpan.FromHours(8)).ToString("HH:mm:ss", CultureInfo.InvariantCulture)}",
                it.Title
            )
        );
        Assert.All(rung, it => Assert.EndsWith($"/room/{gathering}", it.Url, StringComparison.Ordinal));
        await RoundAsync();
        Assert.Equal(Everybody.Length, _provider.Rung.Count);
        Assert.DoesNotContain("a-secret", hub.Logs.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_tap_and_the_member_is_in_the_room_signed_in_without_typing()
    {
        var gathering = await hub.OpenAsync();
        var card = (await RoundAsync()).Single(static it => it.User == "Member");

        using var phone = new Phone(card.User, _app!.Urls.First());
        var place = await phone.TapAsync(card.Url);

        Assert.Equal($"{hub.Origin}/room/{gathering}", place.AbsoluteUri);
        Assert.Equal(Tenant.Member.Id, await phone.WhoAsync(hub.Origin));
        // The link alone lets nobody in: a colleague whom it was forwarded to is in as themselves.
        using var other = new Phone("Spare", _app.Urls.First());
        await other.TapAsync(card.Url);
        Assert.Equal(Tenant.Spare.Id, await other.WhoAsync(hub.Origin));
    }

    [Fact]
    public async Task However_often_members_tap_on_messages_they_stay_signed_in_elsewhere()
    {
        using var elsewhere = await hub.SignInAsync(Tenant.Member);
        using var phone = new Phone("Member", _app!.Urls.First());
        for (var tap = 0; tap <= AccountLimits.MaxSessions; tap++)
        {
            await phone.TapAsync($"{hub.Origin}{Entrance}?to=/points");
        }

        Assert.Equal(Tenant.Member.Id, await phone.WhoAsync(hub.Origin));
        (await elsewhere.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
        // In somebody else's hand the same browser is theirs.
        using var other = new Phone("Spare", _app.Urls.First());
        await other.SignInAsync(hub.Origin, Tenant.Member);
        await other.TapAsync($"{hub.Origin}{Entrance}?to=/points");
        Assert.Equal(Tenant.Spare.Id, await other.WhoAsync(hub.Origin));
    }

    [Fact]
    public async Task Who_comes_from_the_messenger_for_the_first_time_signs_in_once_with_the_password()
    {
        await Database.Execute($"delete from contact where member = {Tenant.Member.Id}");
        using var phone = new Phone("New", _app!.Urls.First());
        var place = await phone.TapAsync($"{hub.Origin}{Entrance}?to=/points");
        Assert.Equal("/sign-in?from=WeCom&to=%2Fpoints", place.PathAndQuery);
        Assert.Null(await phone.WhoAsync(hub.Origin));

        await phone.SignInAsync(hub.Origin, Tenant.Member);

        using var again = new Phone("New", _app.Urls.First());
        Assert.Equal("/points", (await again.TapAsync($"{hub.Origin}{Entrance}?to=/points")).PathAndQuery);
        Assert.Equal(Tenant.Member.Id, await again.WhoAsync(hub.Origin));
        Assert.Contains((Tenant.Member.Id, "account.link"), await Audit.OfAsync(hub, Tenant.Member.Id));
    }

    [Theory]
    [InlineData("//evil.example")]
    [InlineData("/\\evil.example")]
    [InlineData("https://evil.example")]
    public async Task After_signing_in_a_browser_is_sent_only_to_a_path_of_the_hub(string to)
    {
        using var phone = new Phone("Member", _app!.Urls.First());
        Assert.Equal(
            $"{hub.Origin}/",
            (await phone.TapAsync($"{hub.Origin}{Entrance}?to={Uri.EscapeDataString(to)}")).AbsoluteUri
        );
    }

    [Fact]
    public async Task Another_page_cannot_bring_a_browser_in_as_somebody_else()
    {
        using var victim = new Phone("Member", _app!.Urls.First());
        var place = await victim.TapAsync($"{hub.Origin}{Entrance}/back?code=c&state={new string('a', 32)}");

        Assert.Equal($"{hub.Origin}/", place.AbsoluteUri);
        Assert.Null(await victim.WhoAsync(hub.Origin));
    }

    [Fact]
    public async Task What_was_committed_is_sent_although_the_process_died_and_nobody_is_called_twice()
    {
        await hub.OpenAsync();
        await RoundAsync();

        var calls = _provider.Calls.Count;
        // As a process leaves it that dies after the provider took the message and before that was noted.
        await Database.Execute($"update reach set outcome = 'Unknown'");
        await Database.Execute($"update inbox set rang_at = null, next_at = at");
        await RoundAsync();

        Assert.Equal(calls + 1, _provider.Calls.Count);
        Assert.Equal(Everybody.Length, _provider.Rung.Count);
    }

    [Fact]
    public async Task Who_is_in_the_room_or_excused_is_left_in_peace()
    {
        var gathering = await hub.OpenAsync();
        await hub.SubmitAsync(gathering, new Enter(await hub.ActorAsync(Tenant.Officer), "d-1"));
        await hub.SubmitAsync(
            gathering,
            new ExcuseMember(await hub.ActorAsync(Tenant.Officer), Tenant.Member.Id, "出差")
        );

        var rung = await RoundAsync();

        Assert.Equal(Everybody.Length - 2, rung.Count);
        Assert.Empty(rung.Select(static it => it.User).Intersect(["Officer", "Member"]));
    }

    [Fact]
    public async Task An_open_page_has_ten_seconds_and_who_has_seen_the_summons_there_hears_nothing_more()
    {
        await hub
            .GrainFactory.GetGrain<IBranchGrain>(Tenant.Branch)
            .Report("w-test", [Tenant.Member.Id, Tenant.Officer.Id]);
        var gathering = await hub.OpenAsync();
        Assert.Equal(Everybody.Length - 2, (await RoundAsync()).Count);
        using var page = await hub.SignInAsync(Tenant.Member);
        (await page.PostAsync("/api/me/inbox/read", $$"""{"place":"{{gathering}}"}""")).Expect(
            HttpStatusCode.NoContent
        );

        hub.Clock.Advance(Escalation.ShownWithin);
        var rung = await RoundAsync();

        Assert.Equal("Officer", rung[^1].User);
    }

    [Fact]
    public async Task Summoned_in_the_quiet_hours_no_phone_rings_before_seven_and_then_only_for_what_still_runs()
    {
        At("22:00:00");
        await hub.OpenAsync();
        await RoundAsync();

        Assert.Empty(_provider.Rung);
        var turn = await Database.First<DateTimeOffset>($"select min(next_at) from inbox");
        Assert.Equal(
            "07:00:00",
            turn.ToOffset(TimeSpan.FromHours(8)).ToString("HH:mm:ss", CultureInfo.InvariantCulture)
        );
        At("07:00");
        await RoundAsync();
        Assert.Empty(_provider.Rung);
        Assert.Equal(0, await Database.First<long>($"select count(*) from inbox where next_at is not null"));
    }

    [Fact]
    public async Task Everybody_chooses_their_quiet_hours_and_reads_how_they_were_reached()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        var phone = (await member.GetAsync("/api/me/phone")).Expect(HttpStatusCode.OK).Json;
        Assert.Equal(
            """{"starts":1320,"ends":420,"accounts":[{"channel":"weCom","address":"Member","silent":false}],"muted":[],"attempts":[]}""",
            phone.GetRawText()
        );
        (await member.PostAsync("/api/me/phone/quiet", """{"starts":0,"ends":1440}""")).Expect(
            HttpStatusCode.BadRequest
        );
        (await member.PostAsync("/api/me/phone/quiet", """{"starts":60,"ends":300}""")).Expect(
            HttpStatusCode.NoContent
        );

        At("23:10");
        await hub.OpenAsync();
        var rung = await RoundAsync();

        Assert.Equal("Member", Assert.Single(rung).User);
        var attempt = Assert.Single(
            (await member.GetAsync("/api/me/phone"))
                .Expect(HttpStatusCode.OK)
                .Json.GetProperty("attempts")
                .EnumerateArray()
        );
        Assert.Equal(
            ("weCom", "sent"),
            (attempt.GetProperty("channel").GetString(), attempt.GetProperty("outcome").GetString())
        );
        await Database.Execute($"delete from quiet_hours");
    }

    [Fact]
    public async Task Who_is_given_a_new_sign_in_code_hears_of_it_at_any_hour()
    {
        At("03:00");
        using var officer = await hub.SignInAsync(Tenant.Officer);
        (await officer.PostAsync($"/api/members/{Tenant.NonRegistered.Id}/code")).Expect(HttpStatusCode.OK);

        var rung = Assert.Single(await RoundAsync());

        Assert.Equal("Letter", rung.User);
        Assert.EndsWith("/me/notices", rung.Url, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_sign_in_code_is_one_line_that_rings_on_every_channel_the_member_has()
    {
        MailOn();
        await AlsoOnAsync(DeliveryChannel.DingTalk, Tenant.NonRegistered);
        await Database.Execute(
            $"insert into contact (channel, address, member) values ('Mail', 'letter@example.cn', {Tenant.NonRegistered.Id})"
        );
        using var officer = await hub.SignInAsync(Tenant.Officer);
        _provider.Faults = new ProviderFaults(Busy: true, Only: DeliveryChannel.DingTalk);
        (await officer.PostAsync($"/api/members/{Tenant.NonRegistered.Id}/code")).Expect(HttpStatusCode.OK);

        Assert.Equal(
            [DeliveryChannel.WeCom, DeliveryChannel.Mail],
            (await RoundAsync()).Select(static it => it.Channel).Order()
        );

        // The third follows once it works again, and then nothing more.
        _provider.Faults = new ProviderFaults();
        for (var minute = 0; minute < 3; minute++)
        {
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
            await RoundAsync();
        }

        Assert.Equal(
            [DeliveryChannel.WeCom, DeliveryChannel.DingTalk, DeliveryChannel.Mail],
            _provider.Rung.Select(static it => it.Channel).Order()
        );
        Assert.Equal(
            1,
            await Database.First<long>($"select count(*) from inbox where member = {Tenant.NonRegistered.Id}")
        );
        Assert.Equal(0, await Database.First<long>($"select count(*) from inbox where next_at is not null"));
    }

    [Fact]
    public async Task A_token_that_has_run_out_is_fetched_anew_once()
    {
        await hub.OpenAsync();
        await RoundAsync();
        _provider.Calls.Clear();
        _provider.Faults = new ProviderFaults(Expired: true);

        await hub.OpenAsync();
        hub.Clock.Advance(Escalation.Apart);
        await RoundAsync();

        Assert.Equal(["/cgi-bin/message/send", "/cgi-bin/gettoken", "/cgi-bin/message/send"], _provider.Calls);
    }

    [Fact]
    public async Task The_secretary_reads_who_cannot_be_reached_and_the_others_phones_ring()
    {
        _provider.Faults = new ProviderFaults(Gone: ["Spare", "Letter"]);
        var gathering = await hub.OpenAsync();

        Assert.Equal(Everybody.Length - 2, (await RoundAsync()).Count);

        using var officer = await hub.SignInAsync(Tenant.Officer);
        var reached = (await officer.GetAsync($"/api/gatherings/{gathering}/reached")).Expect(HttpStatusCode.OK).Json;
        Assert.Equal("""{"notified":3,"unreachable":2,"members":["m-letter","m-spare"]}""", reached.GetRawText());
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        reached = (await above.GetAsync($"/api/gatherings/{gathering}/reached")).Expect(HttpStatusCode.OK).Json;
        Assert.Equal("""{"notified":3,"unreachable":2,"members":[]}""", reached.GetRawText());
        _provider.Faults = new ProviderFaults(Gone: [.. Everybody]);
        hub.Clock.Advance(Escalation.Apart);
        await hub.OpenAsync();
        await RoundAsync();
        Assert.Equal(
            Everybody.Length + 2,
            await Database.First<long>($"select count(*) from reach where outcome = 'Refused'")
        );
    }

    [Fact]
    public async Task A_provider_with_too_many_calls_is_asked_again_after_a_minute()
    {
        _provider.Faults = new ProviderFaults(Busy: true);
        await hub.OpenAsync();
        await RoundAsync();
        _provider.Faults = new ProviderFaults();
        hub.Clock.Advance(TimeSpan.FromSeconds(50));
        await RoundAsync();
        Assert.Empty(_provider.Rung);

        hub.Clock.Advance(TimeSpan.FromSeconds(10));

        Assert.Equal(Everybody.Length, (await RoundAsync()).Count);
    }

    [Fact]
    public async Task Operators_read_which_address_the_provider_has_to_trust()
    {
        _provider.Faults = new ProviderFaults(Stranger: true);
        await hub.OpenAsync();

        await RoundAsync();

        Assert.Contains("add 203.0.113.7 to 企业可信IP", hub.Logs.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Whose_membership_is_not_public_gets_nothing_through_the_employers_messenger()
    {
        await Database.Execute(
            $"insert into privacy (member, audience, changed_at) values ({Tenant.Spare.Id}, 'Nobody', 0) on conflict do nothing"
        );
        await hub.OpenAsync();

        Assert.Equal(Everybody.Length - 1, (await RoundAsync()).Count);
        Assert.DoesNotContain("Spare", _provider.Rung.Select(static it => it.User));
        using var member = await hub.SignInAsync(Tenant.Spare);
        Assert.Contains("\"silent\":true", (await member.GetAsync("/api/me/phone")).Text, StringComparison.Ordinal);

        // Unless they choose it.
        (await member.PostAsync("/api/me/phone/choose", """{"channel":"weCom"}""")).Expect(HttpStatusCode.NoContent);
        hub.Clock.Advance(Escalation.Apart);
        await hub.OpenAsync();
        Assert.Contains("Spare", (await RoundAsync()).Select(static it => it.User));
    }

    [Fact]
    [Trait("Category", "Timed")]
    public async Task Ten_thousand_closed_pages_are_handed_over_in_at_most_sixteen_calls()
    {
        const int People = 10_730;
        var gathering = await hub.OpenAsync();
        var now = hub.Clock.Now();
        await Database.Execute(
            $"""
            insert into contact (channel, address, member)
            with recursive n (i) as (select 1 union all select i + 1 from n where i < {People}) select 'WeCom', 'p' || i, 'p-' || i from n
            """
        );
        await Database.Execute(
            $"""
            insert into inbox (member, event, urgency, place, at, next_at) select member, 'e-1', 'Now', {gathering}, {now}, {now} from contact where member like 'p-%'
            """
        );

        var watch = Stopwatch.StartNew();
        var rung = await RoundAsync();

        Assert.Equal(People + Everybody.Length, rung.Count);
        Timing.Aim(watch.Elapsed, seconds: 30);
        Assert.InRange(_provider.Calls.Count(static call => call.EndsWith("/send", StringComparison.Ordinal)), 11, 16);
    }

    /// <summary>Moves the hub's clock on to the next time that it is so late in China.</summary>
    private void At(string time)
    {
        var (calendar, now) = (new HubCalendar(), hub.Clock.GetUtcNow());
        var at = calendar.At(calendar.DateOf(now), TimeOnly.Parse(time, CultureInfo.InvariantCulture));
        hub.Clock.Advance((at > now ? at : at.AddDays(1)) - now);
    }

    /// <summary>Wakes the clock once and returns all messages that phones have received so far.</summary>
    private async Task<IReadOnlyList<Rung>> RoundAsync()
    {
        await hub.Services.GetRequiredService<Dispatcher>().Round(hub.GrainFactory);
        // The tests of the directory share this hub, and make its readings fail on purpose.
        var faults = hub.Logs.Entries.Where(static entry =>
            entry.Contains("   at ", StringComparison.Ordinal)
            && !entry.Contains("Reading the directory (", StringComparison.Ordinal)
        );
        Assert.True(!faults.Any(), string.Join('\n', faults));
        return _provider.Rung;
    }
}
