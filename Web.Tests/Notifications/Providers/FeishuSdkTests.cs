using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Platform.Notifications;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

public sealed class FeishuSdkTests
{
    [Fact]
    public async Task Feishus_own_SDK_makes_the_same_requests_for_a_message()
    {
        await using var providers = new SimulatedProviders();
        await providers.StartAsync();
        await using var feishu = await Listener.StartAsync(static _ =>
            Results.Json(
                new
                {
                    code = 0,
                    tenant_access_token = "t-1",
                    expire = 7_200,
                }
            )
        );
        var card = new MessageCard("你有一条提醒", "/room/g-1", DateTimeOffset.MaxValue);
        await providers.Client<Feishu>($"Feishu:Base={feishu.Url}").Send(["ou_1"], card);
        var sent = JsonNode.Parse(feishu.Heard.Last().Body)!;

        await SecondOpinion.AskAsync(
            "feishu.mjs",
            new
            {
                domain = feishu.Url,
                appId = "demo",
                appSecret = "a-secret",
                person = "ou_1",
                content = sent["content"],
                uuid = sent["uuid"],
            }
        );

        var requests = feishu
            .Heard.Select(static it =>
                $"{it.Method} {it.Url} {it.Headers.GetValueOrDefault("authorization")} {JsonNode.Parse(it.Body)}"
            )
            .ToList();
        Assert.Equal(4, requests.Count);
        Assert.Equal(requests[2..], requests[..2]);
    }
}
