using System.Net;
using System.Text.Json;
using Demo.Simulate;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Notifications;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>The whole hub against the providers' own rules.</summary>
public sealed partial class PhoneTests
{
    private const string FirstPhone = "13800138000";

    [Fact]
    public async Task A_lasting_refusal_stands_on_the_operators_pages_at_once_and_until_a_call_works()
    {
        using var operators = await hub.OperatorAsync();
        _provider.Faults = new ProviderFaults(Stranger: true);
        await hub.OpenAsync();

        await RoundAsync();

        var error = Assert.Single(await ErrorsAsync(operators));
        Assert.Equal(("lasting", "60020"), (Text(error, "kind"), Text(error, "code")));
        Assert.StartsWith("req-", Text(error, "requestId"), StringComparison.Ordinal);
        Assert.Contains("203.0.113.7", Text(error, "zh"), StringComparison.Ordinal);
        Assert.Contains("provider/WeCom/messages/60020", await TroublesAsync());

        _provider.Faults = new ProviderFaults();
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(Everybody.Length, (await RoundAsync()).Count);
        Assert.True(Assert.Single(await ErrorsAsync(operators)).TryGetProperty("endedAt", out _));
        Assert.DoesNotContain("provider/WeCom/messages/60020", await TroublesAsync());
    }

    [Fact]
    public async Task A_busy_provider_is_listed_for_operators_and_alarms_nobody()
    {
        using var operators = await hub.OperatorAsync();
        _provider.Faults = new ProviderFaults(Busy: true);
        await hub.OpenAsync();

        await RoundAsync();

        Assert.Equal("passing", Text(Assert.Single(await ErrorsAsync(operators)), "kind"));
        Assert.DoesNotContain(await TroublesAsync(), static key =>
            key.StartsWith("provider/", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task One_failure_on_a_healthy_channel_has_nobody_else_called_twice()
    {
        await AlsoOnAsync(DeliveryChannel.Feishu, Branch);
        await Database.Execute($"delete from contact where channel = 'WeCom'");
        await hub
            .Services.GetRequiredService<ChannelHealth>()
            .Note(DeliveryChannel.Feishu, tried: 100, failed: 0, why: null);
        _provider.Faults = new ProviderFaults(Refuses: new() { ["Member"] = "500" });
        await hub.OpenAsync();
        Assert.Equal(Branch.Length - 1, (await RoundAsync()).Count);

        _provider.Faults = new ProviderFaults();
        _provider.Calls.Clear();
        hub.Clock.Advance(TimeSpan.FromMinutes(2));

        Assert.Equal(Branch.Length, (await RoundAsync()).Count);
        Assert.Single(_provider.Calls, "/open-apis/im/v1/messages");
    }

    [Fact]
    public async Task DingTalk_asks_for_consent_only_from_somebody_who_is_not_signed_in()
    {
        await AlsoOnAsync(DeliveryChannel.DingTalk, Tenant.Member);
        using var phone = new Phone("Member", _app!.Urls.First());
        await phone.TapAsync($"{hub.Origin}/api/sign-in/dingtalk?to=/points");
        Assert.Equal(Tenant.Member.Id, await phone.WhoAsync(hub.Origin));
        _provider.Calls.Clear();

        var place = await phone.TapAsync($"{hub.Origin}/api/sign-in/dingtalk?to=/me");

        Assert.Equal("/me", place.PathAndQuery);
        Assert.Empty(_provider.Calls);
    }

    [Theory]
    [InlineData("Aliyun")]
    [InlineData("Tencent")]
    public async Task A_summons_goes_out_through_a_cloud_provider_with_a_time_and_without_a_link(string provider)
    {
        await OnlyBySmsAsync(provider, _app!.Urls.First());
        _provider.Faults = new ProviderFaults(Gone: [FirstPhone]);

        var rung = await TextAsync();

        Assert.Equal(Branch.Length - 1, rung.Count);
        Assert.All(rung, static it =>
            Assert.Matches(@"^【党建平台】你有一条 12:0\d 的提醒，请打开党建平台查看。$", it.Title)
        );
        Assert.Equal(1, await Database.First<long>($"select count(*) from reach where outcome = 'Refused'"));
        Assert.DoesNotContain(FirstPhone, hub.Logs.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Aliyun")]
    [InlineData("Tencent")]
    public async Task A_code_goes_out_through_a_cloud_provider(string provider)
    {
        await OnlyBySmsAsync(provider, _app!.Urls.First());

        var (refusal, _) = await hub
            .Services.GetRequiredService<Addresses>()
            .RequestCode(Branch[0].Id, DeliveryChannel.Sms, typed: null);

        Assert.Null(refusal);
        Assert.Matches(@"^【党建平台】验证码 \d{6}，", Assert.Single(_provider.Rung).Title);
    }

    [Theory]
    [InlineData("Aliyun", "isv.AMOUNT_NOT_ENOUGH")]
    [InlineData("Tencent", "FailedOperation.InsufficientBalanceInSmsPackage")]
    public async Task An_empty_SMS_account_is_a_trouble_and_the_summons_goes_out_once_it_is_filled(
        string provider,
        string code
    )
    {
        await OnlyBySmsAsync(provider, _app!.Urls.First());
        _provider.Faults = new ProviderFaults(Refuses: new() { ["*"] = code });

        Assert.Empty(await TextAsync());

        Assert.Contains($"provider/Sms/{code}", await TroublesAsync());
        Assert.Matches($@"(?m)^Error .* SMS: error {code} \(request req-\d+\)", hub.Logs.Text);
        _provider.Faults = new ProviderFaults();
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(Branch.Length, (await RoundAsync()).Count);
    }

    [Theory]
    [InlineData("Aliyun", """{"Code":"OK"}""")]
    [InlineData("Tencent", """{"Response":{"SendStatusSet":[{"Code":"Ok"}]}}""")]
    public async Task The_providers_own_SDK_makes_the_same_request_and_signature_for_an_SMS(string provider, string ok)
    {
        await using var listener = await Listener.StartAsync(_ => Results.Text(ok, "application/json"));
        await OnlyBySmsAsync(provider, listener.Url, "Sms:Sign=党建 (A)*~+", $"Sms:Gateway={listener.Url}");
        await hub.Services.GetRequiredService<Addresses>().RequestCode(Branch[0].Id, DeliveryChannel.Sms, typed: null);

        var opinion = await SecondOpinion.AskAsync(
            "sms.mjs",
            new
            {
                provider,
                key = "demo",
                request = Assert.Single(listener.Heard),
            }
        );

        Assert.Equal(opinion["sdk"]!.ToJsonString(), opinion["hub"]!.ToJsonString());
        Assert.Contains("党建 (A)*~+", opinion["sdk"]!["parameters"]!["SignName"]!.GetValue<string>());
    }

    [Theory]
    [InlineData("/dues?tab=arrears")]
    [InlineData("/cases")]
    [InlineData("/room/g-aaaaaaaaaaaaaaaaaaaaaa")]
    public async Task A_push_service_takes_the_topic_of_every_notice(string path)
    {
        hub.Services.GetRequiredService<IOptions<OutsideOptions>>().Value.Trusted = "127.0.0.1";
        var card = new MessageCard("你有一条提醒", path, hub.Clock.GetUtcNow().AddHours(1));

        var missed = await hub
            .Services.GetRequiredService<WebPush>()
            .Try(_provider.Push.Browser(_app!.Urls.First(), "a"), card);

        Assert.Null(missed);
        Assert.Equal(path, Assert.Single(_provider.Rung).Url);
    }

    [Fact]
    public async Task An_independent_library_decrypts_a_push_message()
    {
        hub.Services.GetRequiredService<IOptions<OutsideOptions>>().Value.Trusted = "127.0.0.1";
        await using var service = await Listener.StartAsync(static _ => Results.Created());
        await using var browser = new SecondOpinion("push.mjs");
        var keys = await browser.HearAsync();

        await hub
            .Services.GetRequiredService<WebPush>()
            .Try(
                new PushBrowser(service.Url, (string)keys["p256dh"]!, (string)keys["auth"]!),
                new MessageCard("你有一条提醒 𠮷", "/cases", hub.Clock.GetUtcNow().AddHours(1))
            );

        var message = await browser.AskAsync(Assert.Single(service.Heard));
        Assert.Equal(("你有一条提醒 𠮷", "/cases"), ((string)message["text"]!, (string)message["path"]!));
    }

    /// <summary>Everybody has a phone number, and no other channel.</summary>
    private async Task OnlyBySmsAsync(string provider, string url, params string[] settings)
    {
        SimulatedProviders
            .Configuration([.. SimulatedProviders.Sms(provider, url), "Sms:Daily=1000", .. settings])
            .Bind("Sms", hub.Services.GetRequiredService<IOptions<SmsOptions>>().Value);
        await Database.Execute($"delete from contact");
        foreach (var (nth, person) in Branch.Index())
        {
            var phone = $"1380013800{nth}";
            await Database.Execute($"update member set phone = {phone} where id = {person.Id}");
        }
    }

    /// <summary>Summons with an SMS, and lets its time come.</summary>
    private async Task<IReadOnlyList<Rung>> TextAsync()
    {
        await SummonAsync();
        await RoundAsync();
        hub.Clock.Advance(Escalation.SmsAfter);
        return await RoundAsync();
    }

    private async Task<IEnumerable<string>> TroublesAsync() =>
        (await hub.Services.GetRequiredService<Modules.Admin.Alarms>().Troubles(default)).Select(static it => it.Key);

    private static async Task<JsonElement[]> ErrorsAsync(HubCaller operators) =>
        [
            .. (await operators.GetAsync("/api/admin/channels"))
                .Expect(HttpStatusCode.OK)
                .Json.GetProperty("errors")
                .EnumerateArray(),
        ];

    private static string Text(JsonElement json, string name) => json.GetProperty(name).GetString()!;
}
