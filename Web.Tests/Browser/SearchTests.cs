using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A search on the phone, from the page on which people look for it to the very place, and back.</summary>
[Trait("Category", "Browser")]
public sealed class SearchTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task What_is_found_opens_where_it_was_said_and_the_way_back_leads_to_what_was_found()
    {
        await using var phone = await hub.VisitAsync("search-phone", phone: true);
        await phone.ReturnAsync(hub.SignIns[1]);
        await phone.GoAsync("/study");
        await phone.At("search-open").ClickAsync();
        await phone.At("search-words").FillAsync("班");
        await phone.At("search-short").WaitForAsync();
        await phone.At("search-words").FillAsync("没人说过的话");
        await phone.At("search-none").WaitForAsync();
        await phone.At("search-words").FillAsync("夜班");
        // The demo has just begun: what was said before is taken in within seconds.
        var hit = phone.Page.Locator("a[href*='/chat-']").First;
        while (await hit.CountAsync() == 0)
        {
            await phone.At("search-words").PressAsync("Enter");
            await Expect(phone.Page.Locator("[aria-live][aria-busy=false]")).ToBeVisibleAsync();
        }

        var said = await hit.Locator("mark").First.InnerTextAsync();
        Assert.Equal("夜班", said);
        await Look.LookAsync(phone, "search", "h1");

        await hit.ClickAsync();
        await Expect(phone.Page.Locator("[data-found]")).ToContainTextAsync(said);
        await Expect(phone.Page.Locator("[data-found]")).ToBeInViewportAsync();
        await phone.Page.GoBackAsync();
        await Expect(phone.At("search-words")).ToHaveValueAsync("夜班");
        await phone.Page.Locator("a[href^='/study/s-']:not([href*='thread'])").First.ClickAsync();
        await phone.Page.Locator(".prose").WaitForAsync();
    }
}
