using Demo.Simulate;
using Web.Tests.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary><c>hub check</c> finds what a provider would refuse only at the first summons.</summary>
[Trait("Category", "Slow")]
public sealed class ProviderCheckTests : IAsyncLifetime, IDisposable
{
    private readonly SimulatedProviders _providers = new();
    private readonly TemporaryFolder _folder = new();

    public Task InitializeAsync() => _providers.StartAsync();

    public async Task DisposeAsync() => await _providers.DisposeAsync();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("qyapi_get_member", @"FAIL +DingTalk .*60011 \(request req-\d+\).*qyapi_get_member")]
    [InlineData("bot", @"FAIL +Feishu .*11205 \(request req-\d+\).*机器人")]
    [InlineData("im:message:send_as_bot", "FAIL +Feishu .*im:message:send_as_bot")]
    [InlineData("im:message:send_multi_users", "FAIL +Feishu .*im:message:send_multi_users")]
    [InlineData("contact:user.employee:readonly", "warn +Feishu .*contact:user.employee:readonly")]
    public async Task Check_names_a_permission_that_the_app_lacks(string permission, string line)
    {
        _providers.Simulator.Faults = new ProviderFaults(Lacks: [permission]);

        Assert.Matches(line, await CheckAsync(_providers.Messengers));
    }

    [Fact]
    public async Task Check_names_the_address_that_each_messenger_has_to_trust()
    {
        _providers.Simulator.Faults = new ProviderFaults(Stranger: true);

        var lines = await CheckAsync(_providers.Messengers);

        Assert.All(["WeCom", "DingTalk", "Feishu"], name => Assert.Matches($@"FAIL +{name} .*203\.0\.113\.7", lines));
    }

    [Theory]
    [InlineData("hub.example.cn", "WeCom:Agent=1", "ok +WeCom")]
    [InlineData("other.example.cn", "WeCom:Agent=1", "FAIL +WeCom .*可信域名.*hub.example.cn")]
    [InlineData("", "WeCom:Agent=1", "FAIL +WeCom .*可信域名.*hub.example.cn")]
    [InlineData("hub.example.cn", "WeCom:Agent=2", "FAIL +WeCom .*301002.*WeCom:Agent")]
    public async Task Check_compares_the_app_in_WeCom_with_the_hub(string domain, string agent, string line)
    {
        _providers.Simulator.Faults = new ProviderFaults(Domain: domain);

        Assert.Matches(line, await CheckAsync([.. _providers.Messengers, agent]));
    }

    [Theory]
    [InlineData("Aliyun", "Sms:Daily=1", "ok +Sms .*lets the hub in")]
    [InlineData("Aliyun", "Sms:KeyId=other", @"FAIL +Sms .*InvalidAccessKeyId.NotFound \(request req-\d+\)")]
    [InlineData("Aliyun", $"Sms:Secret={Simulator.WrongSecret}", "FAIL +Sms .*SignatureDoesNotMatch")]
    [InlineData("Aliyun", "Sms:Sign=别的", "FAIL +Sms .*Sms:Sign")]
    [InlineData("Aliyun", "Sms:Code=SMS_9", "FAIL +Sms .*Sms:Code")]
    [InlineData("Aliyun", $"Sms:Summons={FakeAliyunSms.WithLink}", "FAIL +Sms .*Sms:Summons.*one variable")]
    [InlineData("Tencent", "Sms:Daily=1", "ok +Sms .*lets the hub in")]
    [InlineData("Tencent", "Sms:KeyId=other", @"FAIL +Sms .*AuthFailure.SecretIdNotFound \(request req-\d+\)")]
    [InlineData("Tencent", $"Sms:Secret={Simulator.WrongSecret}", "FAIL +Sms .*AuthFailure.SignatureFailure")]
    [InlineData("Tencent", "Sms:App=1400000002", "FAIL +Sms .*Sms:App")]
    [InlineData("Tencent", "Sms:Sign=别的", "FAIL +Sms .*Sms:Sign")]
    [InlineData("Tencent", "Sms:Code=9", "FAIL +Sms .*Sms:Code")]
    [InlineData("Tencent", $"Sms:Summons={FakeTencentSms.WithLink}", "FAIL +Sms .*Sms:Summons.*one variable")]
    public async Task Check_asks_the_SMS_provider_about_the_key_the_signature_and_the_templates(
        string provider,
        string setting,
        string line
    ) => Assert.Matches(line, await CheckAsync([.. SimulatedProviders.Sms(provider, _providers.Url), setting]));

    [Theory]
    [InlineData(3, 1, "ok +Sms")]
    [InlineData(3, -1, @"warn +Sms .*with 中国电信 \(under way\)")]
    [InlineData(0, 0, @"FAIL +Sms .*中国移动 \(failed\), 中国电信 \(failed\)")]
    [InlineData(2, -1, @"FAIL +Sms .*中国移动 \(lapsed")]
    [InlineData(3, -2, @"FAIL +Sms .*with 中国电信 \(not applied for\)")]
    public async Task Check_names_the_carriers_that_have_not_registered_an_approved_signature(
        int mobile,
        int telecom,
        string line
    )
    {
        _providers.Simulator.Faults = new ProviderFaults(
            Carriers: new() { ["mobile"] = mobile, ["telecom"] = telecom }
        );

        Assert.Matches(line, await CheckAsync(SimulatedProviders.Sms("Aliyun", _providers.Url)));
    }

    private async Task<string> CheckAsync(string[] settings)
    {
        var run = CheckTests.Usual(_folder["data"]) with { Url = new Uri("https://hub.example.cn") };
        var (_, lines) = await CheckTests.CheckAsync(run, settings);
        Assert.Empty(_providers.Simulator.Rung);
        return lines;
    }
}
