using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>Today's notices arrive while a member presses an answer of the census below them.</summary>
[Trait("Category", "Browser")]
public sealed class PressTests(SmallHub hub) : IClassFixture<SmallHub>
{
    [Fact]
    public async Task A_press_counts_for_its_button_although_a_late_card_moves_it_away()
    {
        var member = await hub.AddMemberAsync();
        await hub.CensusAsync();
        await using var phone = await DemoHub.VisitAsync(hub.Origin, "press", phone: true, english: false);
        // A page that is scrolled may be kept still by the browser.
        await phone.Page.SetViewportSizeAsync(360, 2_000);
        await phone.ReturnAsync((member.Number, Person.Password));
        var pressed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await phone.Page.RouteAsync("**/api/{today/cards,me/notices}", async route =>
        {
            await pressed.Task;
            await route.ContinueAsync();
        });
        await phone.GoAsync("/");
        await Expect(phone.At("connection")).ToHaveAttributeAsync("data-state", "live");
        var answer = phone.At("census-answer-registered");
        await answer.HoverAsync();
        var before = (await answer.BoundingBoxAsync())!;

        await phone.Page.Mouse.DownAsync();
        pressed.SetResult();
        await phone.At("notices").WaitForAsync();
        Assert.True((await answer.BoundingBoxAsync())!.Y > before.Y + before.Height, "The answer has not moved.");
        await phone.Page.Mouse.UpAsync();

        await Expect(phone.At("census-mine")).ToContainTextAsync("已收到");
        await Expect(answer).ToHaveAttributeAsync("aria-pressed", "true");
    }
}
