using System.Collections.Concurrent;
using Demo.Seed;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// Somebody reports on a phone, and an inspector answers one of the demo's reports, whose hour has passed.
/// </summary>
[Trait("Category", "Browser")]
public sealed class DisclosureStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    private const string Labels = "h1,legend,.field > label,.field > span";

    [Fact]
    public async Task A_report_is_sent_from_a_tab_that_keeps_nothing_and_is_answered_through_its_code()
    {
        await using var visitor = await hub.VisitAsync("reporter", phone: true);
        await visitor.Page.GotoAsync("/");
        var tab = await visitor.Context.RunAndWaitForPageAsync(() => visitor.At("report-link").ClickAsync());
        await tab.GetByTestId("box-warning").WaitForAsync();
        Assert.True(
            await tab.EvaluateAsync<bool>("opener === null && document.referrer === '' && document.title === '闪聚'")
        );
        await tab.CloseAsync();

        await visitor.ReturnAsync(hub.SignIns[1]);
        await visitor.Page.GotoAsync("/box/");
        // The app's router has saved its scroll position on leaving. The page is loaded again below.
        await visitor.Page.EvaluateAsync("sessionStorage.clear()");
        var stored = await visitor.Context.StorageStateAsync();
        var requested = new ConcurrentQueue<string>();
        visitor.Page.Request += (_, request) => requested.Enqueue(request.Url);
        visitor.Page.WebSocket += (_, socket) => requested.Enqueue(socket.Url);
        await visitor.Page.ReloadAsync();
        await visitor.At("unit").FillAsync("青石站");
        await visitor.At("unit-option").First.ClickAsync();
        await visitor.At("box-name").FillAsync("贾正经");
        await visitor.At("box-text").FillAsync("加班费被扣下，说是支部活动经费。");
        await visitor.DeclineReloadAsync();
        await visitor
            .At("box-pictures")
            .SetInputFilesAsync(Path.Combine(Repository.Root(), "Demo", "Seed", "Study", "probation.jpg"));
        await Look.LookAsync(visitor, "box", Labels);
        Assert.Empty(await Look.EverywhereAsync(visitor, "box", again: true));
        var fold = visitor.Page.Locator("details[data-optional] > summary");
        await fold.ClickAsync();
        await visitor.At("box-reporter").FillAsync("Wang Fang");
        await visitor.At("box-contact").FillAsync("13700000021");
        await fold.ClickAsync();
        await visitor.At("box-next").ClickAsync();
        await Expect(visitor.At("box-sender")).ToContainTextAsync(visitor.Says("匿名", "anonymous"));
        await visitor.At("box-send").ClickAsync();
        await Expect(visitor.Page.Locator(".fault")).ToBeVisibleAsync();
        await visitor.ShootAsync("box-code");
        Assert.DoesNotContain(requested, static it => it.EndsWith("/send", StringComparison.Ordinal));
        await visitor.At("box-last-four").FillAsync((await visitor.At("box-receipt").InnerTextAsync())[^4..]);
        var sent = await visitor.Page.RunAndWaitForRequestAsync(() => visitor.At("box-send").ClickAsync(), "**/send");
        Assert.DoesNotMatch("Wang Fang|13700000021", sent.PostData!);
        await Expect(visitor.At("box-facts")).ToContainTextAsync(visitor.Says("1 张图片", "1 picture"));
        await visitor.At("box-leave").ClickAsync();

        await AnswerAsync("这个月内给你答复。");
        await visitor.At("box-ask").ClickAsync();
        await visitor.At("box-code").FillAsync("demo-demo-demo-demo-0001");
        await visitor.At("box-open").ClickAsync();
        await Expect(visitor.At("box-said").Last).ToContainTextAsync("这个月内给你答复。");
        await Look.LookAsync(visitor, "box-own", Labels);
        Assert.All(requested, static it => Assert.Matches(@"//[^/]+(/api)?/box/[\w.-]*$", it));
        Assert.Empty(await visitor.Page.EvaluateAsync<string[]>("Object.keys(sessionStorage)"));
        Assert.Equal(stored, await visitor.Context.StorageStateAsync());
        Assert.Equal(
            0,
            await visitor.Page.EvaluateAsync<int>(
                "async () => (await caches.keys()).length + (await indexedDB.databases()).length"
            )
        );
    }

    private async Task AnswerAsync(string text)
    {
        await using var reader = await hub.VisitAsync("inspector", phone: false);
        await reader.ReturnAsync(hub.SignIns[^2]);
        await reader.Page.GotoAsync("/org");
        await Expect(reader.At("matter-sealed")).ToContainTextAsync(reader.Says("2 件待办", "2 matters"));
        await reader.At("matter-sealed").GetByRole(AriaRole.Link).ClickAsync();
        await reader.At("sealed-passphrase").FillAsync(DemoDisclosures.Passphrase);
        await reader.ShootAsync("sealed-gate");
        await reader.At("sealed-unlock").ClickAsync();
        await reader.At("sealed-own").Nth(1).ClickAsync();
        await reader.At("sealed-write").ClickAsync();
        await reader.At("sealed-text").FillAsync(text);
        await reader.At("sealed-confirm").ClickAsync();
        await Expect(reader.At("sealed-original")).ToContainTextAsync(text);
        await Look.LookAsync(reader, "sealed", Labels);
        Assert.Empty(await Look.EverywhereAsync(reader, "sealed", again: true));
        await reader.ShootAsync("sealed-narrow");

        await reader.Page.EmulateMediaAsync(new PageEmulateMediaOptions { Media = Microsoft.Playwright.Media.Print });
        await Expect(reader.At("sealed-original")).ToBeHiddenAsync();
    }
}
