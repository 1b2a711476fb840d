using Bench.Pictures;
using Demo.Simulate;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Modules.Dues;
using Platform.Http;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The demo with the cashiers on another site, as the real ones are.</summary>
public sealed class CashierHub : DemoHub
{
    private WebApplication _providers = null!;

    internal Simulator Simulator { get; } = new(TestDate.Clock);

    /// <summary>To a browser, localhost is another site than the hub's 127.0.0.1.</summary>
    internal Uri Cashier => new UriBuilder(_providers.Urls.First()) { Host = "localhost" }.Uri;

    public override async Task InitializeAsync()
    {
        _providers = await Simulator.StartAsync(Simulator, 0, default);
        await base.InitializeAsync();
    }

    public override async Task DisposeAsync()
    {
        await base.DisposeAsync();
        await _providers.StopAsync();
        await _providers.DisposeAsync();
    }

    protected override void Adjust(IServiceCollection services)
    {
        base.Adjust(services);
        services.PostConfigure<PaymentOptions>(options => options.Simulator = Cashier);
    }
}

/// <summary>A member can pay three months, and each story takes the next one, so they pass in any order.</summary>
[Trait("Category", "Browser")]
public sealed class CashierStoryTests(CashierHub hub) : IClassFixture<CashierHub>
{
    private const string Phone = "Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 Chrome/126.0 Mobile Safari/537.36";
    private const string WeChat = $"{Phone} MicroMessenger/8.0.50";
    private const string WeCom = $"{Phone} wxwork/4.1.26 MicroMessenger/7.0.1";
    private const string Computer = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/126.0";

    [Fact]
    public async Task The_H5_cashier_on_another_site_gets_the_hubs_origin_as_its_referer_and_no_path()
    {
        await using var phone = await VisitAsync("cashier-h5", Phone);
        await OpenSheetAsync(phone, "weChat");

        var visit = await phone.Page.RunAndWaitForRequestAsync(
            () => phone.At("dues-pay").ClickAsync(),
            request => request.Url.StartsWith($"{hub.Cashier}pay/h5", StringComparison.Ordinal)
        );

        Assert.Equal($"{hub.Origin}/", await visit.HeaderValueAsync("referer"));
        await phone.At("provider-pay").ClickAsync();
        await Expect(phone.At("dues-receipt")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Inside_WeChat_the_member_stays_signed_in_through_the_detour_and_pays_by_JSAPI()
    {
        await using var phone = await VisitAsync("cashier-jsapi", WeChat);
        await OpenSheetAsync(phone, "weChat");

        await phone.At("dues-pay").ClickAsync();
        await phone.At("provider-pay").ClickAsync();

        await Expect(phone.At("dues-receipt")).ToBeVisibleAsync();
        Assert.Equal("jsapi", hub.Simulator.Payments.Orders[new Uri(phone.Page.Url).Segments[^1]].Product);
    }

    [Fact]
    public async Task A_computer_shows_a_QR_code_and_notices_the_payment_without_a_callback()
    {
        await using var desk = await VisitAsync("cashier-native", Computer);
        await OpenSheetAsync(desk, "weChat");
        await desk.ShootAsync("pay-sheet");

        await desk.At("dues-pay").ClickAsync();
        await ScanAndPayAsync(desk);

        await Expect(desk.At("dues-receipt")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Inside_WeCom_the_sheet_says_where_to_pay_and_offers_a_link()
    {
        await using var phone = await VisitAsync("cashier-wecom", WeCom);
        await OpenSheetAsync(phone, "weChat", person: 3);

        await phone.At("dues-pay").ClickAsync();
        await Expect(phone.At("pay-elsewhere")).ToContainTextAsync("请用微信、手机浏览器或电脑打开");
        await phone.ShootAsync("pay-elsewhere");
        await phone.CheckAccessAsync("pay-elsewhere");
        await phone.At("pay-get-link").ClickAsync();

        await Expect(phone.At("dues-link")).ToContainTextAsync($"{hub.Origin}/pay#");
    }

    [Theory]
    [InlineData("wechat", WeChat, "weChat")]
    [InlineData("browser", Phone, "alipay")]
    [InlineData("computer", Computer, "weChat")]
    public async Task A_relative_pays_and_is_told_that_the_money_has_arrived(string name, string agent, string channel)
    {
        await using var relative = await VisitAsync($"relative-{name}", agent);
        await relative.Page.GotoAsync($"/pay#{await LinkAsync()}");
        await relative.Page.Locator($"input[value={channel}]").CheckAsync();
        await relative.ShootAsync("pay-link");

        await relative.At("link-pay").ClickAsync();
        await (agent == Computer ? ScanAndPayAsync(relative) : relative.At("provider-pay").ClickAsync());

        await Expect(relative.At("link-state")).ToHaveAttributeAsync("data-state", "paid");
        await relative.ShootAsync("pay-link-paid");
    }

    private async Task<Visitor> VisitAsync(string name, string agent)
    {
        var browser = await Chromium.SharedAsync(draws: Visitor.Pictured);
        var context = await browser.NewContextAsync(
            new BrowserNewContextOptions
            {
                ViewportSize =
                    agent == Computer ? new() { Width = 1440, Height = 900 } : new() { Width = 360, Height = 740 },
                UserAgent = agent,
                Locale = "zh-CN",
                BaseURL = hub.Origin,
                ServiceWorkers = ServiceWorkerPolicy.Block,
                ReducedMotion = ReducedMotion.Reduce,
            }
        );
        if (agent == WeChat)
        {
            var bridge = await context.APIRequest.GetAsync($"{hub.Cashier}pay/bridge.js");
            await context.AddInitScriptAsync(await bridge.TextAsync());
        }

        // Each page has to find the payment by asking.
        hub.Simulator.Payments.SetFaults([PaymentFault.CallbackLost]);
        return await Visitor.OpenAsync(name, context, english: false);
    }

    private async Task OpenSheetAsync(Visitor member, string channel, int person = 1)
    {
        await member.ReturnAsync(hub.SignIns[person]);
        var month = await NextMonthAsync(member);
        await member.GoAsync("/me/dues");
        await member.At("dues-ahead").ClickAsync();
        await member.Page.Locator($"select:has(option[value='{month}'])").SelectOptionAsync(month);
        await member.Page.Locator($"input[value={channel}]").CheckAsync();
    }

    private async Task ScanAndPayAsync(Visitor desk)
    {
        var code = await desk.At("qr").GetAttributeAsync("data-address");
        await desk.ShootAsync("pay-qr");
        await desk.CheckAccessAsync("pay-qr");
        await using var phone = await VisitAsync("scanner", WeChat);
        await phone.Page.GotoAsync(code!);
        await phone.At("provider-pay").ClickAsync();
        await Expect(phone.Page.GetByRole(AriaRole.Status)).ToHaveTextAsync("支付成功");
    }

    private async Task<string> LinkAsync()
    {
        await using var member = await VisitAsync("link-maker", Phone);
        await member.ReturnAsync(hub.SignIns[5]);
        var answer = await member.Context.APIRequest.PostAsync(
            "/api/me/dues/link",
            new APIRequestContextOptions
            {
                DataObject = new { upTo = await NextMonthAsync(member) },
                Headers = new Dictionary<string, string> { [OwnOrigin.Header] = "1" },
            }
        );
        return (await answer.JsonAsync())!.Value.GetProperty("token").GetString()!;
    }

    private static async Task<string> NextMonthAsync(Visitor member)
    {
        var dues = await (await member.Context.APIRequest.GetAsync("/api/me/dues")).JsonAsync();
        return dues!.Value.GetProperty("bills")[0].GetProperty("upTo").GetString()!;
    }
}
