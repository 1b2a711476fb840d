using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The records that fill themselves.</summary>
[Trait("Category", "Browser")]
public sealed class RecordsStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task A_result_reaches_the_secretary_by_itself_and_then_the_ledger_and_a_bulletin_that_members_read()
    {
        await using var secretary = await hub.VisitAsync("records-desk", phone: false);
        await using var member = await hub.VisitAsync("records-phone", phone: true);
        await secretary.ReturnAsync(hub.SignIns[4]);
        await member.ReturnAsync(hub.SignIns[1]);
        await secretary.GoAsync("/org/results");
        await member.GoAsync("/me/work");
        await member.At("result-new").ClickAsync();
        await member.At("result-title").FillAsync("夜班交接单减到一页");
        await member.At("result-day").FillAsync($"{TestDate.Now.AddHours(8):yyyy-MM-dd}");
        await member.At("result-send").ClickAsync();
        var mine = new LocatorFilterOptions { HasText = "夜班交接单减到一页" };
        await secretary.At("result-line").Filter(mine).GetByTestId("result-confirm").ClickAsync();
        await Expect(member.At("result-line").Filter(mine)).ToContainTextAsync(secretary.Name);
        await secretary.At("place-back").ClickAsync();
        await secretary.At("ledger-year").SelectOptionAsync($"{TestDate.Now.AddHours(8).Year}");
        await Expect(secretary.At("ledger-results")).ToContainTextAsync("夜班交接单减到一页");

        await secretary.At("to-bulletins").ClickAsync();
        await secretary.At("bulletin-draft").ClickAsync();
        await Expect(secretary.At("bulletin-facts")).ToContainTextAsync("夜班交接单减到一页");
        await secretary.At("bulletin-words").FillAsync($"感谢{member.Name}。");
        List<string> faults = [.. await Look.EverywhereAsync(secretary, "bulletin-draft")];
        await secretary.At("bulletin-publish").ClickAsync();
        await Expect(secretary.At("bulletin-text")).ToHaveTextAsync("感谢某同志。");
        await member.Page.GotoAsync("/study");
        await member.At("study-news").GetByTestId("bulletin-line").GetByRole(AriaRole.Link).First.ClickAsync();
        await member.At("bulletin-agree").ClickAsync();
        await Expect(secretary.At("bulletin-text")).ToHaveTextAsync($"感谢{member.Name}。");
        Assert.True(faults.Count == 0, string.Join("\n", faults));
    }
}
