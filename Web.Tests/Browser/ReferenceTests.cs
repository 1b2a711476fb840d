using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A developer reads the API on its page and tries it there, under the hub's own content policy.</summary>
[Trait("Category", "Browser")]
public sealed class ReferenceTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task A_developer_reads_the_API_and_changes_something_from_its_page()
    {
        await using var developer = await hub.VisitAsync("developer", phone: false, "en-GB");
        await developer.ReturnAsync(hub.SignIns[1]);
        await developer.Page.RunAndWaitForResponseAsync(
            () => developer.Page.GotoAsync("/api/reference#tag/members/POST/api/me/own/muted"),
            "**/openapi.json"
        );
        var attempt = developer
            .Page.GetByRole(AriaRole.Button, new() { NameRegex = new("Test Request.*own.muted") })
            .First;
        await Expect(attempt).ToBeVisibleAsync();
        await Expect(developer.Page.GetByText("Who may call:").First).ToBeVisibleAsync();
        await developer.ShootAsync("reference");

        await attempt.ClickAsync();
        var answer = await developer.Page.RunAndWaitForResponseAsync(
            () => developer.Page.GetByRole(AriaRole.Button, new() { NameRegex = new("^Send") }).First.ClickAsync(),
            static response => response.Url.EndsWith("/api/me/own/muted", StringComparison.Ordinal)
        );

        // It came through as the hub's own client would, and only its empty place was refused.
        Assert.Equal(400, answer.Status);
        await Expect(developer.Page.GetByText("request.invalid").First).ToBeVisibleAsync();
        await developer.ShootAsync("reference-answer");
    }
}
