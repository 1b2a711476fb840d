using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class YearStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task A_signature_turns_the_duty_green_on_the_open_page_and_a_member_who_was_not_seen_asks_to_be_contacted()
    {
        await using var desk = await hub.VisitAsync("year-desk", phone: false);
        await using var phone = await hub.VisitAsync("year-phone", phone: true);
        await desk.ReturnAsync(hub.SignIns[4]);
        await desk.Page.SetViewportSizeAsync(1440, 900);
        await desk.GoAsync("/org/year");
        await desk.At("year-unseen").ClickAsync();
        await desk.At("unseen-line").First.WaitForAsync();

        await phone.ReturnAsync(hub.SignIns[2]);
        await phone.GoAsync("/me/life");
        await phone.At("life-contact").ClickAsync();
        var line = desk.At("unseen-line").Filter(new() { HasText = desk.Says("请你联系", "to be contacted") });
        await line.WaitForAsync();
        Assert.Empty(
            (string[])
                [.. await Look.EverywhereAsync(desk, "unseen"), .. await Look.EverywhereAsync(phone, "life-unseen")]
        );
        await line.GetByTestId("unseen-answer").ClickAsync();
        await desk.At("unseen-save").ClickAsync();
        await Expect(phone.At("life-answer")).ToContainTextAsync(phone.Says("联系过你", "contacted you"));

        // The demo's meeting of two days ago may belong to last year.
        var year = TestDate.Now.AddDays(-2).ToOffset(TimeSpan.FromHours(8)).Year;
        await desk.GoAsync($"/org/year?year={year}");
        var waiting = desk.Page.Locator("[data-state=toSign][data-testid^=duty-life]");
        var (cell, minutes) = (await waiting.GetAttributeAsync("data-testid"), await waiting.GetAttributeAsync("href"));
        Assert.Empty(await Look.EverywhereAsync(desk, "year"));
        await desk.Page.SetViewportSizeAsync(1440, 900);
        await using var signer = await hub.VisitAsync("year-signer", phone: true);
        await signer.ReturnAsync(hub.SignIns[4]);
        await signer.GoAsync(minutes!);
        await Expect(signer.At("minutes-duties").Locator("input")).ToBeCheckedAsync();
        await signer.At("for-year").Locator($"label:has([value='{year}'])").ClickAsync();
        await signer.At("minutes-sign").ClickAsync();
        await signer.AnswerAsync();
        await Expect(desk.At(cell!)).ToHaveAttributeAsync("data-state", "done");
    }
}
