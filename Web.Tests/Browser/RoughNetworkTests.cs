using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Platform.Http;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>Phones that lock, sessions that end, proxies in the way, and browsers that store nothing.</summary>
[Trait("Category", "Browser")]
public sealed class RoughNetworkTests(SmallHub hub) : IClassFixture<SmallHub>, IAsyncLifetime
{
    private Person _member = null!;
    private Visitor _phone = null!;
    private string _gathering = "";

    private string Room => $"/room/{_gathering}";

    public async Task InitializeAsync()
    {
        _member = await hub.AddMemberAsync();
        _gathering = await hub.OpenAsync();
        _phone = await DemoHub.VisitAsync(hub.Origin, "rough", phone: true, english: false);
        await _phone.ReturnAsync((_member.Number, Person.Password));
    }

    public async Task DisposeAsync() => await _phone.DisposeAsync();

    [Fact]
    public async Task An_open_room_keeps_the_screen_on_and_the_chair_sees_a_dropped_phone_keep_its_hand()
    {
        await using var chair = await DemoHub.VisitAsync(hub.Origin, "rough-chair", phone: false, english: false);
        await chair.ReturnAsync((Tenant.Officer.Number, Person.Password));
        await chair.GoAsync($"/console/{_gathering}");
        await _phone.Context.AddInitScriptAsync(
            """
            const show = (state) => (document.documentElement.dataset.screen = state)
            navigator.wakeLock.request = async () => (show('on'), { release: async () => show('free') })
            """
        );
        await EnterAsync();
        await Expect(_phone.Page.Locator("html")).ToHaveAttributeAsync("data-screen", "on");
        await _phone.Page.Locator("button[data-testid^=hand-]").First.ClickAsync();
        await chair.At("queue-hand").WaitForAsync();

        await _phone.Page.EvaluateAsync(
            "window.WebSocket = undefined; window.fetch = () => new Promise(() => {}); dispatchEvent(new Event('offline'))"
        );

        await Expect(chair.At("console-dropped")).ToContainTextAsync(_phone.Name);
        await Expect(chair.At("queue-hand")).ToHaveCountAsync(1);
        await chair.ShootAsync("dropped");
        await EnterAsync();
        await Expect(chair.At("console-dropped")).ToHaveCountAsync(0);
        await Expect(_phone.At("hand-place")).ToBeVisibleAsync();

        await _phone.LeaveSeatAsync();
        await Expect(chair.At("queue-hand")).ToHaveCountAsync(0);
        await Expect(_phone.Page.Locator("html")).ToHaveAttributeAsync("data-screen", "free");
    }

    [Fact]
    public async Task Pasted_cells_and_rare_characters_arrive_and_half_a_character_blocks_nothing()
    {
        await EnterAsync();
        await _phone
            .At("composer")
            .EvaluateAsync(@"field => { field.value = '半\ud83d'; field.dispatchEvent(new Event('input')) }");
        await _phone.At("composer-send").ClickAsync();
        await SendAsync(_phone, "补助标准\t300\t5人 刘\uE863\U000323B0");

        await Expect(_phone.At("room-message")).ToContainTextAsync(["半\uFFFD", "补助标准 300 5人 刘\uE863\U000323B0"]);
    }

    [Fact]
    public async Task Unsent_words_outlast_two_closed_tabs_and_an_ended_session()
    {
        var other = await Visitor.OpenAsync("other-tab", _phone.Context, english: false);
        await other.GoAsync(Room);
        await other.At("composer").WaitForAsync();
        await EnterAsync();
        await _phone.GoOfflineAsync();
        await Expect(other.At("connection")).ToContainTextAsync("没有网络");
        await SendAsync(other, "第一页");
        await Expect(_phone.At("outbox-row")).ToHaveCountAsync(1);
        await SendAsync(_phone, "第二页");
        await _phone.At("composer").FillAsync("写到一半");
        await other.Page.CloseAsync();

        await _phone.Context.APIRequest.PostAsync(
            "/api/sign-out",
            new()
            {
                DataObject = new { everywhere = false },
                Headers = new Dictionary<string, string> { [OwnOrigin.Header] = "1" },
            }
        );
        await _phone.Context.SetOfflineAsync(false);
        await _phone.At("sign-in-number").WaitForAsync();
        await _phone.Page.ReloadAsync();
        await SignInAsync();

        await Expect(_phone.At("room-message")).ToContainTextAsync(["第一页", "第二页"]);
        await Expect(_phone.At("composer")).ToHaveValueAsync("写到一半");
    }

    [Fact]
    public async Task A_suggestion_that_was_begun_outlasts_a_reload()
    {
        await _phone.GoAsync("/services/suggest");
        await _phone.TapAsync("suggestion-new");
        await _phone.At("suggestion-text").FillAsync("写到一半");

        await _phone.Page.ReloadAsync();

        await _phone.TapAsync("suggestion-new");
        await Expect(_phone.At("suggestion-text")).ToHaveValueAsync("写到一半");
    }

    [Fact]
    public async Task A_file_that_a_proxy_finds_too_large_is_called_too_large()
    {
        await EnterAsync();
        await _phone.Context.RouteAsync(
            static url => url.Contains("/api/media?", StringComparison.Ordinal),
            static route => route.FulfillAsync(new() { Status = 413, Body = "<html>413</html>" })
        );

        await _phone
            .At("composer")
            .EvaluateAsync(
                """
                it => {
                  const dataTransfer = new DataTransfer()
                  dataTransfer.items.add(new File(['%PDF-1.7'], '讲义.pdf'))
                  it.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
                }
                """
            );
        await _phone.At("composer-send").ClickAsync();

        await Expect(_phone.Page.Locator("form [role=alert]")).ToContainTextAsync("文件太大");
    }

    [Fact]
    public async Task Without_WebSocket_the_page_takes_part_and_a_hub_that_is_away_is_not_called_no_network()
    {
        await _phone.Page.RouteWebSocketAsync("**/hub", static socket => _ = socket.CloseAsync());
        await EnterAsync();
        await _phone.SayAsync("走 HTTP 也能到会");

        await _phone.Page.RouteAsync(new Regex("/(hub|api)[/?]"), static route =>
            route.FulfillAsync(new() { Status = 502 })
        );
        await SendAsync(_phone, "等一会儿");

        await Expect(_phone.At("connection")).ToContainTextAsync("连不上服务器，1 条待发");
        await _phone.ShootAsync("hub-away");
        await _phone.Page.UnrouteAllAsync();
        await Expect(_phone.MessageWith("等一会儿")).ToHaveCountAsync(1);
    }

    [Theory]
    [InlineData(
        "for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get() { throw new DOMException('', 'SecurityError') } })"
    )]
    [InlineData("Object.defineProperty(window, 'localStorage', { value: null })")]
    [InlineData("Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError') }")]
    public async Task A_browser_that_stores_nothing_takes_part(string limit)
    {
        await _phone.Context.AddInitScriptAsync(limit);
        await _phone.GoAsync("/");
        await _phone.At("now-live-enter").First.ClickAsync();

        await SendAsync(_phone, _member.Id);

        await Expect(_phone.MessageWith(_member.Id)).ToHaveCountAsync(1);
    }

    [Fact]
    public async Task A_download_link_leads_through_the_sign_in_to_its_file_and_never_shows_JSON()
    {
        await _phone.Context.ClearCookiesAsync();
        await _phone.Page.GotoAsync(
            $"/api/gatherings/{await hub.PlanAsync()}/calendar.ics",
            new() { WaitUntil = WaitUntilState.Commit }
        );

        var download = await _phone.Page.RunAndWaitForDownloadAsync(SignInAsync);

        Assert.StartsWith(
            "BEGIN:VCALENDAR",
            await File.ReadAllTextAsync(await download.PathAsync()),
            StringComparison.Ordinal
        );
        var refused = await _phone.Page.GotoAsync($"/api/gatherings/{TestGatherings.NewId()}/calendar.ics");
        Assert.Equal(404, refused!.Status);
        await Expect(_phone.Page.GetByRole(AriaRole.Heading)).ToHaveTextAsync("打不开这个链接");
    }

    [Theory]
    [InlineData("**/assets/**", 502, "页面没有载入")]
    [InlineData("**/api/**", 502, "服务器暂时无法处理")]
    [InlineData("**/api/**", 403, "被网络代理拦下")]
    [InlineData("**/api/**", 200, "被网络代理拦下")]
    public async Task A_page_that_cannot_start_names_the_cause(string paths, int status, string cause)
    {
        await _phone.Page.RouteAsync(paths, route => route.FulfillAsync(new() { Status = status, Body = "<html>" }));

        await _phone.Page.GotoAsync(Room);

        await Expect(_phone.Page.GetByText(cause)).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_half_written_decision_outlasts_a_reload()
    {
        await using var chair = await DemoHub.VisitAsync(hub.Origin, "rough-chair", phone: false, english: false);
        await chair.ReturnAsync((Tenant.Officer.Number, Person.Password));
        await chair.GoAsync($"/console/{_gathering}");
        await chair.At("console-decide").ClickAsync();
        await chair.At("ask-text").FillAsync("每周三学习");

        await chair.Page.ReloadAsync();

        await chair.At("console-decide").ClickAsync();
        await Expect(chair.At("ask-text")).ToHaveValueAsync("每周三学习");
        await chair.AnswerAsync();
        await chair.At("console-decide").ClickAsync();
        await Expect(chair.At("ask-text")).ToHaveValueAsync("");
    }

    private static async Task SendAsync(Visitor tab, string text)
    {
        await tab.At("composer").FillAsync(text);
        await tab.At("composer-send").ClickAsync();
    }

    private async Task EnterAsync()
    {
        await _phone.Page.GotoAsync(Room);
        await _phone.At("composer").WaitForAsync();
    }

    private async Task SignInAsync()
    {
        await _phone.At("sign-in-number").FillAsync(_member.Number);
        await _phone.At("sign-in-password").FillAsync(Person.Password);
        await _phone.At("sign-in-submit").ClickAsync();
    }
}
