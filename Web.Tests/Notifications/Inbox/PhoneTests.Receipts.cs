using System.Net;
using Demo.Simulate;
using Microsoft.AspNetCore.Http;
using Platform.Notifications;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>发给自己 by SMS says what the carrier did, and not only what 阿里云 took.</summary>
public sealed partial class PhoneTests
{
    [Theory]
    [InlineData(3, "", 1, "^{}$")]
    [InlineData(2, "", 0, """^{"missed":"refused","why":"UNDELIV",.*hub check""")]
    [InlineData(3, "dysms:QuerySendDetails", 1, """^{"why":"isp.RAM_PERMISSION_DENY",.*"kind":"passing".*receipt""")]
    public async Task A_trial_SMS_is_answered_with_its_receipt(int registered, string lacks, int rung, string answer)
    {
        _provider.Faults = new ProviderFaults(Carriers: new() { ["mobile"] = registered }, Lacks: [lacks]);

        Assert.Matches(answer, await TrySmsAsync(_app!.Urls.First()));
        Assert.Equal(rung, _provider.Rung.Count);
    }

    [Fact]
    public async Task A_receipt_is_asked_for_again_until_patience_ends_and_the_SMS_is_sent_once()
    {
        var requested = 0;
        await using var provider = await Listener.StartAsync(heard =>
        {
            if (heard.Headers["x-acs-action"] == "QuerySendDetails" && ++requested == 2)
            {
                hub.Clock.Elapse(SmsReceipts.Patience);
            }

            return Results.Text(
                """{"Code":"OK","BizId":"1^0","SmsSendDetailDTOs":{"SmsSendDetailDTO":[{"SendStatus":1}]}}""",
                "application/json"
            );
        });

        Assert.Matches("""^{"why":"",.*no receipt yet""", await TrySmsAsync(provider.Url));
        Assert.Equal(
            ["SendSms", "QuerySendDetails", "QuerySendDetails"],
            provider.Heard.Select(static it => it.Headers["x-acs-action"])
        );
    }

    private async Task<string> TrySmsAsync(string url)
    {
        await OnlyBySmsAsync("Aliyun", url);
        using var operators = await hub.OperatorAsync();
        await AddressAsync(operators, "sms", FirstPhone);
        var reply = await operators.PostAsync("/api/admin/channels/try", """{"channel":"sms"}""");
        await AddressAsync(operators, "sms", "");
        return reply.Expect(HttpStatusCode.OK).Text;
    }
}
