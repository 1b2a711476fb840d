using System.Net;
using System.Text.Json.Nodes;
using System.Web;
using Demo.Simulate;
using Modules.Dues;
using static Testing.DuesFixture;

namespace Web.Tests.Dues;

/// <summary>The way from the hub to the provider's cashier, on each device.</summary>
[Trait("Database", "Both")]
public sealed class CashierTests(PayingHub paying) : PayingSuite(paying), IClassFixture<PayingHub>
{
    [Theory]
    [InlineData("weChat", "computer", "native", "qrCode")]
    [InlineData("weChat", "weChat", "jsapi", "weChat")]
    [InlineData("weChat", "phoneBrowser", "h5", "url")]
    [InlineData("weChat", null, "h5", "url")]
    [InlineData("alipay", "computer", "alipay.trade.page.pay", "url")]
    [InlineData("alipay", "phoneBrowser", "alipay.trade.wap.pay", "url")]
    [InlineData("alipay", "otherApp", "alipay.trade.wap.pay", "url")]
    public async Task Each_device_gets_the_product_that_works_there(
        string channel,
        string? device,
        string product,
        string way
    )
    {
        using var payer = await MemberOnAsync(device);
        var checkout = await payer.OrderAsync(channel);

        Assert.Equal(Payer.Admitted, await payer.OpenAsync(checkout));
        Assert.Equal(["id", way], checkout.EnumerateObject().Select(static field => field.Name));
        Assert.Equal(product, (await Bank.Pay(checkout.Text("id")!)).Product);
        Assert.Single((await OwnAsync()).Receipts);
    }

    [Theory]
    [InlineData("weChat", "weCom", "Native,Jsapi,H5", "微信、手机浏览器或电脑")]
    [InlineData("weChat", "otherApp", "Jsapi", "请用微信打开")]
    [InlineData("weChat", "weChat", "Native,H5", "手机浏览器或电脑")]
    [InlineData("weChat", "phoneBrowser", "Native", "请用电脑打开")]
    [InlineData("weChat", "computer", "H5", "请用手机浏览器打开")]
    [InlineData("alipay", "weChat", "Wap,Page", "手机浏览器或电脑")]
    [InlineData("alipay", "weCom", "Wap", "请用手机浏览器打开")]
    public async Task Where_no_contracted_product_works_the_payer_is_told_where_one_does(
        string channel,
        string device,
        string products,
        string advice
    )
    {
        await SetMerchantAsync(Enum.Parse<PayChannel>(channel, ignoreCase: true), settings =>
            settings["products"] = new JsonArray([.. products.Split(',').Select(static name => (JsonNode)name)])
        );
        using var payer = await MemberOnAsync(device);

        var reply = (await payer.AskAsync(channel)).Expect(HttpStatusCode.Conflict, "dues.device");

        Assert.Contains(advice, reply.Json.Text("zh"), StringComparison.Ordinal);
        Assert.Null((await OwnAsync()).LastChannel);
    }

    [Fact]
    public async Task Whoever_returns_after_five_minutes_gets_a_new_H5_link_for_the_same_order()
    {
        using var payer = await MemberOnAsync("phoneBrowser");
        var first = await payer.OrderAsync("weChat");
        Paying.Hub.Clock.Advance(TimeSpan.FromSeconds(320));
        var second = await payer.OrderAsync("weChat");

        Assert.Contains("已失效", await payer.OpenAsync(first), StringComparison.Ordinal);
        Assert.Equal(Payer.Admitted, await payer.OpenAsync(second));
        Assert.Equal(first.Text("id"), second.Text("id"));
    }

    [Theory]
    [InlineData("phoneBrowser", "phoneBrowser")]
    [InlineData("phoneBrowser", "computer")]
    [InlineData("weChat", "weChat")]
    public async Task A_relative_gets_a_new_order_and_the_members_is_closed(string first, string second)
    {
        using var member = await MemberOnAsync(first);
        using var relative = await RelativeOnAsync(second);
        var abandoned = await member.OrderAsync("weChat");
        Assert.Equal(Payer.Admitted, await member.OpenAsync(abandoned));

        Assert.Equal(Payer.Admitted, await relative.OpenAsync(await relative.OrderAsync("weChat")));
        Assert.Equal(TradeState.Closed, Bank.Orders[abandoned.Text("id")!].State);
    }

    [Fact]
    public async Task A_QR_code_that_one_account_has_scanned_is_not_shown_to_the_next()
    {
        using var payer = await MemberOnAsync("computer");
        using var colleague = await RelativeOnAsync("computer");
        Assert.Equal(Payer.Admitted, await payer.OpenAsync(await payer.OrderAsync("weChat")));

        Assert.Equal(Payer.Admitted, await colleague.OpenAsync(await payer.OrderAsync("weChat")));
    }

    [Fact]
    public async Task An_order_that_the_provider_has_closed_is_replaced_at_once()
    {
        using var payer = await MemberOnAsync("phoneBrowser");
        var first = (await payer.OrderAsync("weChat")).Text("id")!;
        Bank.Close(Bank.Orders[first]);

        Assert.NotEqual(first, (await payer.OrderAsync("weChat")).Text("id"));
    }

    [Fact]
    public async Task A_code_of_WeChat_works_once_and_nothing_is_ordered_without_one()
    {
        using var payer = await MemberOnAsync("weChat");
        var authorize = (await payer.AskAsync("weChat")).Json.Text("authorize");
        Assert.EndsWith("#wechat_redirect", authorize, StringComparison.Ordinal);
        Assert.Null((await OwnAsync()).LastChannel);
        var code = await payer.CodeAsync(authorize!);

        (await payer.AskAsync("weChat", code)).Expect(HttpStatusCode.OK);
        (await payer.AskAsync("weChat", code)).Expect(HttpStatusCode.Conflict, "dues.pay-again");
    }

    [Fact]
    public async Task A_relative_sees_the_payment_without_a_callback_and_after_the_link_has_ended()
    {
        Bank.SetFaults([PaymentFault.CallbackLost]);
        using var relative = await RelativeOnAsync("computer");
        var checkout = await relative.OrderAsync("weChat");
        Assert.Equal("waiting", await relative.StateAsync(checkout));

        await Bank.Pay(checkout.Text("id")!);

        Assert.Equal("paid", await relative.StateAsync(checkout));
        Assert.Single((await OwnAsync()).Receipts);
        Paying.Hub.Clock.Advance(TimeSpan.FromHours(2));
        Assert.Null(await relative.StateAsync(checkout));
    }

    [Fact]
    public async Task Alipay_brings_the_payer_back_after_paying_and_after_giving_up()
    {
        using var payer = await MemberOnAsync("phoneBrowser");
        var checkout = await payer.OrderAsync("alipay");
        var fields = HttpUtility.ParseQueryString(new Uri(checkout.Text("url")!).Query);
        var back = $"{Paying.Hub.Origin}/me/dues?order={checkout.Text("id")}";

        Assert.Equal((back, back), (fields["return_url"], $"{JsonNode.Parse(fields["biz_content"]!)!["quit_url"]}"));
    }

    [Fact]
    public async Task An_Alipay_link_that_nobody_opens_waits_until_it_expires_and_is_then_refused()
    {
        using var payer = await MemberOnAsync("phoneBrowser");
        var checkout = await payer.OrderAsync("alipay");
        Assert.DoesNotContain(checkout.Text("id"), Bank.Orders.Keys);
        Assert.Equal("waiting", await payer.StateAsync(checkout));

        Scene.SetClock("2026-06-10 00:16");
        await Scene.Get<Orders>().QueryDue(PayChannel.Alipay, all: true);

        Assert.Equal("closed", await payer.StateAsync(checkout));
        Assert.NotEqual(Payer.Admitted, await payer.OpenAsync(checkout));
        Assert.Empty(await ErrorsAsync());
    }

    [Fact]
    public async Task An_order_in_its_last_minute_is_replaced_because_Alipay_would_refuse_it()
    {
        using var payer = await MemberOnAsync("phoneBrowser");
        await payer.OrderAsync("alipay");
        Paying.Hub.Clock.Advance(TimeSpan.FromMinutes(14.2));

        Assert.Equal(Payer.Admitted, await payer.OpenAsync(await payer.OrderAsync("alipay")));
    }

    [Fact]
    public async Task An_Alipay_link_that_could_not_be_closed_is_watched_and_a_second_payment_goes_back()
    {
        using var payer = await MemberOnAsync("phoneBrowser");
        var unopened = await payer.OrderAsync("alipay");
        await Bank.Pay((await payer.OrderAsync("weChat")).Text("id")!);
        Bank.SetFaults([PaymentFault.CallbackLost]);
        Assert.Equal(Payer.Admitted, await payer.OpenAsync(unopened));
        var twice = await Bank.Pay(unopened.Text("id")!);

        Paying.Hub.Clock.Advance(TimeSpan.FromMinutes(2));
        await Scene.Get<Orders>().QueryDue(PayChannel.Alipay);
        await SendRefundsAsync();

        Assert.Equal(50_00, Assert.Single(twice.Refunds).Value.Fen);
        Assert.Single((await OwnAsync()).Receipts);
    }

    [Fact]
    public async Task A_way_that_does_not_work_on_the_device_names_one_that_does()
    {
        using var payer = await MemberOnAsync("otherApp");

        var reply = (await payer.AskAsync("weChat")).Expect(HttpStatusCode.Conflict, "dues.device");

        Assert.EndsWith("也可以在这里改用支付宝。", reply.Json.Text("zh"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_open_order_at_a_broken_merchant_blocks_no_other_and_is_refunded_if_it_was_paid()
    {
        var alipay = await SetMerchantAsync(PayChannel.Alipay);
        await SetMerchantAsync(PayChannel.WeChat);
        Bank.SetFaults([PaymentFault.CallbackLost]);
        using var payer = await MemberOnAsync("phoneBrowser");
        var checkout = await payer.OrderAsync("alipay");
        await payer.OpenAsync(checkout);
        var first = await Bank.Pay(checkout.Text("id")!);
        Bank.SetFaults([]);
        var app = alipay.App;
        alipay.App = "wrong";

        await Bank.Pay((await payer.OrderAsync("weChat")).Text("id")!);

        alipay.App = app;
        Paying.Hub.Clock.Advance(TimeSpan.FromMinutes(2));
        await Scene.Get<Orders>().QueryDue(PayChannel.Alipay);
        await SendRefundsAsync();
        Assert.Equal(PayChannel.WeChat, Assert.Single((await OwnAsync()).Receipts).Channel);
        Assert.Equal(50_00, Assert.Single(first.Refunds).Value.Fen);
    }

    [Theory]
    [InlineData("phoneBrowser", "url")]
    [InlineData("computer", "qrCode")]
    public async Task An_Alipay_merchant_with_only_the_face_to_face_contract_is_paid_through_it(
        string device,
        string way
    )
    {
        Bank.SetFaults([PaymentFault.OnlyFaceToFace]);
        await SetMerchantAsync(PayChannel.Alipay, static settings =>
            settings["products"] = new JsonArray("FaceToFace")
        );
        using var payer = await MemberOnAsync(device);
        var checkout = await payer.OrderAsync("alipay");

        Assert.NotNull(checkout.Text(way));
        await Bank.Pay(checkout.Text("id")!);
        Assert.Single((await OwnAsync()).Receipts);
    }

    [Fact]
    public async Task Alipay_is_understood_when_it_refuses_answers_and_notifies_in_GBK()
    {
        using var payer = await MemberOnAsync("phoneBrowser");
        Bank.SetFaults([PaymentFault.Gbk, PaymentFault.NotContracted]);
        (await payer.AskAsync("alipay")).Expect(HttpStatusCode.Conflict, "dues.merchant");

        Bank.SetFaults([PaymentFault.Gbk]);
        var checkout = await payer.OrderAsync("alipay");
        Assert.Equal(Payer.Admitted, await payer.OpenAsync(checkout));
        Assert.True(await Bank.CallBack(await Bank.Pay(checkout.Text("id")!)));
        Assert.Single((await OwnAsync()).Receipts);
    }

    [Fact]
    public async Task An_open_order_of_the_last_release_is_still_settled_and_refunded()
    {
        using var payer = await MemberOnAsync(null);
        var id = (await payer.OrderAsync("weChat")).Text("id")!;
        await Scene.Database.Execute($"update dues_order set payer = null where id = {id}");
        await Scene.CashAsync(Member);

        var order = await Bank.Pay(id);
        await SendRefundsAsync();

        Assert.Equal(50_00, Assert.Single(order.Refunds).Value.Fen);
    }

    [Theory]
    [InlineData("/pay-in-wechat", true)]
    [InlineData("/pay", false)]
    public async Task Only_the_page_of_JSAPI_lets_WeChat_open_its_frames(string path, bool allows)
    {
        using var caller = Paying.Hub.Anonymous();
        var policy = (await caller.GetAsync(path)).Header("Content-Security-Policy")!;

        Assert.Equal(allows, policy.Contains("frame-src weixin:", StringComparison.Ordinal));
    }

    [Fact]
    public async Task H5_is_not_ordered_with_the_address_of_a_proxy_on_the_same_machine()
    {
        var requested = new PayDues(PayChannel.WeChat, June, 50_00);

        var (refusal, _) = await Scene.Dues.Pay(Member, requested, "::ffff:127.0.0.1", "https://hub.example.cn");

        Assert.Equal("dues.merchant", refusal?.Rule);
        Assert.Contains("Proxies", Assert.Single(await ErrorsAsync()).En, StringComparison.Ordinal);
        var (_, checkout) = await Scene.Dues.Pay(Member, requested, "::ffff:203.0.113.9", "https://hub.example.cn");
        Assert.Contains("\"203.0.113.9\"", Bank.Orders[checkout!.Id].Terms, StringComparison.Ordinal);
    }
}
