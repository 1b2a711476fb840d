using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A branch tries the hub out: the summons on an open 今天, who is reached, and the end.</summary>
[Trait("Category", "Browser")]
public sealed class TrialTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task A_trial_is_plainly_one_and_its_card_is_the_same_as_after_a_reload_and_its_link_is_copied_on_plain_HTTP()
    {
        await using var chair = await hub.VisitAsync("chair", phone: false);
        await using var phone = await hub.VisitAsync("member", phone: true, "en-GB");
        await chair.Context.AddInitScriptAsync(
            """
            delete Navigator.prototype.clipboard
            document.addEventListener('copy', () => {
              const it = document.activeElement
              window.copied = it.value.slice(it.selectionStart, it.selectionEnd)
            })
            """
        );
        await chair.ReturnAsync(hub.SignIns[4]);
        await phone.ReturnAsync(hub.SignIns[1]);
        await phone.GoAsync("/");
        await phone.At("search-open").WaitForAsync();
        await phone.LoadedAsync();

        await chair.GoAsync("/summon?trial=1");
        await Expect(chair.At("summon-trial")).ToBeCheckedAsync();
        await LookAsync(chair, "trial-form");
        await chair.At("summon-submit").ClickAsync();
        await chair.At("trial-line").WaitForAsync();
        var id = chair.Page.Url.Split('/')[^1];

        var card = phone.Page.Locator($"[data-testid=now-live-card][data-gathering='{id}']");
        await card.GetByTestId("now-trial").WaitForAsync();
        await card.GetByTestId("excuse").WaitForAsync();
        await Expect(card.Locator(".seats b")).ToHaveTextAsync("1");
        var pushed = await card.TextContentAsync();
        await LookAsync(phone, "trial-card");
        await phone.Page.ReloadAsync();
        await Expect(card).ToHaveTextAsync(pushed!);
        await card.GetByTestId("now-live-enter").ClickAsync();
        await phone.At("trial-line").WaitForAsync();
        await LookAsync(phone, "trial-room", fills: true);

        await chair.GoAsync($"/console/{id}");
        await chair.At("console-again").ClickAsync();
        // In the demo everybody has a phone that rings.
        await chair.At("console-reached").WaitForAsync();
        await chair.At("console-copy-link").ClickAsync();
        Assert.EndsWith(
            $"{hub.Origin}/room/{id}",
            await chair.Page.EvaluateAsync<string>("window.copied"),
            StringComparison.Ordinal
        );
        await LookAsync(chair, "trial-console", fills: true);
        await chair.At("console-close").ClickAsync();
        await chair.AnswerAsync();

        await chair.At("trial-over").WaitForAsync();
        await phone.At("trial-over").WaitForAsync();
        await phone.Page.ReloadAsync();
        await phone.At("trial-over").WaitForAsync();
        await LookAsync(chair, "trial-over", fills: true);
    }

    private static async Task LookAsync(Visitor visitor, string screen, bool fills = false)
    {
        var size = visitor.Page.ViewportSize!;
        Assert.Empty(await Look.EverywhereAsync(visitor, screen, fills: fills, again: true));
        await visitor.Page.EvaluateAsync("document.documentElement.classList.remove('large-type')");
        await visitor.Page.EmulateMediaAsync(new PageEmulateMediaOptions { ColorScheme = ColorScheme.Light });
        foreach (var (width, height) in new[] { (360, 740), (1440, 900) })
        {
            await visitor.Page.SetViewportSizeAsync(width, height);
            await visitor.ShootAsync($"{screen}-{width}");
        }

        await visitor.Page.SetViewportSizeAsync(size.Width, size.Height);
    }
}
