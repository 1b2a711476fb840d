using System.Collections.Concurrent;
using Bench.Pictures;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>Old browsers get help, older ones a notice, and current ones neither.</summary>
[Trait("Category", "Browser")]
public sealed class BrowserFloorTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Theory]
    [InlineData(OldBrowser.Chrome80)]
    [InlineData(OldBrowser.Ios14)]
    public async Task At_the_floor_a_long_room_opens_at_its_end_and_its_sheets_open_and_close(string browser)
    {
        await using var desk = await hub.VisitAsync("floor-desk", phone: false);
        await using var phone = await hub.VisitAsync($"floor-{browser}", phone: true);
        await OldBrowser.ImitateAsync(browser, phone);
        await desk.ReturnAsync(hub.SignIns[0]);
        await phone.ReturnAsync(hub.SignIns[1]);
        var room = "/room/" + await desk.OpenGatheringAsync("旧手机");
        await desk.Page.GotoAsync(room);
        await desk.SayAsync("第一条");
        await desk.SayAsync(new string('长', 450));
        await desk.SayAsync("最后一条");

        await phone.GoAsync(room);
        await Expect(phone.MessageWith("最后一条")).ToBeInViewportAsync();
        await Expect(phone.MessageWith("第一条")).Not.ToBeInViewportAsync();
        await Expect(phone.At("composer")).ToBeInViewportAsync(new() { Ratio = 1 });
        await phone.ShootAsync("room");

        await phone.At("room-more").ClickAsync();
        await Expect(phone.Page.GetByRole(AriaRole.Dialog)).ToBeInViewportAsync();
        await phone.ShootAsync("sheet");
        await phone.Page.Mouse.ClickAsync(180, 20);
        await Expect(phone.Page.Locator("dialog, .backdrop")).ToHaveCountAsync(0);
        await Expect(phone.At("room-more")).ToBeFocusedAsync();

        await desk.GoAsync(room.Replace("room", "console", StringComparison.Ordinal));
        await desk.At("console-close").ClickAsync();
        await desk.AnswerAsync();
    }

    [Fact]
    public async Task At_the_floor_the_reporters_page_takes_its_help_from_its_own_folder()
    {
        await using var phone = await hub.VisitAsync("floor-box", phone: true);
        await OldBrowser.ImitateAsync(OldBrowser.Chrome80, phone);
        var requested = new ConcurrentQueue<string>();
        phone.Page.Request += (_, request) => requested.Enqueue(new Uri(request.Url).AbsolutePath);
        await phone.GoAsync("/box/");
        await phone.At("box-warning").WaitForAsync();
        Assert.Contains(requested, static path => path.StartsWith("/box/old-", StringComparison.Ordinal));
        Assert.All(requested, static path => Assert.Matches("^(/api)?/box(/|$)", path));
    }

    [Fact]
    public async Task A_current_browser_neither_loads_nor_keeps_what_old_ones_need()
    {
        await using var phone = await hub.VisitAsync("current", phone: true, worker: true);
        await phone.SignInAsync(hub.SignIns[1]);
        var files = await phone.Page.EvaluateAsync<string[]>(
            """
            async () => {
              await navigator.serviceWorker.ready
              const kept = await (await caches.open((await caches.keys()).find(it => it.includes('precache')))).keys()
              return [...kept.map(it => it.url), ...performance.getEntriesByType('resource').map(it => it.name)]
            }
            """
        );
        Assert.All(files, static file => Assert.DoesNotMatch(@"/(old|notice)-\w{7}\.", file));
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/box/")]
    public async Task Below_the_floor_a_notice_says_what_to_do(string path)
    {
        await using var phone = await hub.VisitAsync("too-old", phone: true);
        await OldBrowser.ImitateAsync(OldBrowser.Chrome80, phone);
        // As in Chrome 79.
        await phone.Context.AddInitScriptAsync("delete window.DecompressionStream");
        await phone.Page.GotoAsync(path, new PageGotoOptions { WaitUntil = WaitUntilState.Commit });
        await Expect(phone.At("too-old")).ToContainTextAsync("浏览器版本太旧");
        await Expect(phone.At("too-old")).ToBeInViewportAsync();
        await Expect(phone.Page.Locator("#app")).ToHaveCountAsync(0);
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/box/")]
    public async Task Without_JavaScript_the_page_asks_for_it(string path)
    {
        var browser = await Chromium.SharedAsync(draws: Visitor.Pictured);
        await using var context = await browser.NewContextAsync(new() { JavaScriptEnabled = false });
        context.SetDefaultTimeout(Chromium.Patience);
        var page = await context.NewPageAsync();
        await page.GotoAsync(hub.Origin + path);
        Assert.Contains("请开启 JavaScript", await page.Locator("body").InnerTextAsync(), StringComparison.Ordinal);
    }
}
