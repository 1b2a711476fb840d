using Demo.Simulate;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules;

namespace Web.Tests.Notifications;

/// <summary>What is wrong with a channel's settings is said at the start, not when the first message is due.</summary>
public sealed class SettingTests
{
    [Theory]
    [InlineData(
        "Sms:Secret has to be at least 24 bytes in Base64",
        "Sms:Gateway=https://sms.example.cn",
        $"Sms:Secret={"no base64"}"
    )]
    [InlineData(
        "Sms:Secret has to be at least 24 bytes in Base64",
        "Sms:Gateway=https://sms.example.cn",
        $"Sms:Secret={"c2hvcnQ="}"
    )]
    [InlineData("Sms:Secret is missing", "Sms:Gateway=https://sms.example.cn")]
    [InlineData(
        "Sms:Gateway has to begin with https://",
        "Sms:Gateway=http://sms.example.cn",
        $"Sms:Secret={SmsPlayed.Secret}"
    )]
    [InlineData(
        "Sms:KeyId is missing; Sms:Sign is missing; Sms:Summons is missing; Sms:Code is missing",
        "Sms:Provider=Aliyun",
        $"Sms:Secret={"a"}"
    )]
    [InlineData(
        "Sms:App is missing; Sms:Summons has to be the number of a template",
        "Sms:Provider=Tencent",
        "Sms:KeyId=a",
        $"Sms:Secret={"a"}",
        "Sms:Sign=党建",
        "Sms:Summons=SMS_1",
        "Sms:Code=2"
    )]
    [InlineData("WeCom:Corp is missing; WeCom:Agent is missing", "WeCom:Secret=a")]
    [InlineData("WeCom:Base has to begin with https://", "WeCom:Base=http://wecom.example.cn")]
    [InlineData("DingTalk:Secret is missing", "DingTalk:Key=a", "DingTalk:Agent=1")]
    [InlineData("Feishu:App is missing", "Feishu:Secret=a")]
    [InlineData("Mail:From is missing", "Mail:Host=mail.example.cn")]
    [InlineData("Mail:From has to be a mail address", "Mail:Host=mail.example.cn", "Mail:From=hub@")]
    [InlineData("Mail:Password is missing", "Mail:Host=mail.example.cn", "Mail:From=hub@example.cn", "Mail:User=hub")]
    [InlineData(
        "Outside:Trusted takes names and addresses of hosts, not https://10.0.0.1/",
        "Outside:Trusted=push.example.cn,https://10.0.0.1/"
    )]
    public void A_hub_does_not_start_with_settings_by_which_a_channel_would_fail(
        string sentence,
        params string[] settings
    ) => Assert.Equal(sentence, Assert.Throws<OptionsValidationException>(() => Start(settings)).Message);

    [Fact]
    public void What_the_simulator_names_is_taken() =>
        Start(
            "WeCom:Base=http://127.0.0.1:5090",
            "WeCom:Corp=demo",
            "WeCom:Agent=1",
            $"WeCom:Secret={"demo"}",
            "Mail:Host=127.0.0.1",
            "Mail:From=hub@example.cn",
            "Sms:Gateway=http://127.0.0.1:5090/sms",
            $"Sms:Secret={SmsPlayed.Secret}",
            "Outside:Trusted=push.example.cn, 10.0.0.1, ::1"
        );

    private static void Start(params string[] settings)
    {
        using var services = new ServiceCollection()
            .AddSingleton<IConfiguration>(
                new ConfigurationBuilder()
                    .AddInMemoryCollection(
                        settings.Select(static one =>
                            KeyValuePair.Create(one.Split('=', 2)[0], (string?)one.Split('=', 2)[1])
                        )
                    )
                    .Build()
            )
            .AddHubGrains()
            .BuildServiceProvider();
        services.GetRequiredService<IStartupValidator>().Validate();
    }
}
