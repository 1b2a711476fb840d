using System.Collections.Concurrent;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// What a first visit waits for. Instead of slowing the network, the test holds requests back: what appears meanwhile
/// does not need them. The client's build limits the bytes, and <c>./hub bench phone</c> takes the times.
/// </summary>
[Trait("Category", "Browser")]
public sealed class FirstVisitTests(DemoHub hub) : IClassFixture<DemoHub>
{
    /// <summary>The app, the script that runs ahead of it, the bundler's helper and the style sheet.</summary>
    private const int Files = 4;

    [Fact]
    public async Task Today_is_readable_before_the_app_has_come_and_then_needs_no_further_round_trip()
    {
        await using var phone = await DemoHub.VisitAsync(hub.Origin, "first", phone: true, english: false);
        await phone.ReturnAsync(hub.SignIns[1]);
        var start = await (await phone.Context.APIRequest.GetAsync("/")).TextAsync();
        var reading = (await (await phone.Context.APIRequest.GetAsync("/api/study")).JsonAsync())!
            .Value.GetProperty("pick")
            .GetProperty("title")
            .GetString()!;
        var app = new TaskCompletionSource<IRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        var connected = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var answered = new ConcurrentBag<string>();
        phone.Page.WebSocket += (_, socket) => socket.FrameReceived += (_, _) => connected.TrySetResult();
        await phone.Page.RouteAsync("**/{assets,api}/**", async route =>
        {
            var path = new Uri(route.Request.Url).AbsolutePath;
            if (path.StartsWith("/assets/index-", StringComparison.Ordinal))
            {
                app.SetResult(route);
            }
            else if (
                start.Contains(path, StringComparison.Ordinal)
                || (path is "/api/me" or "/api/today" && !answered.Contains(path))
            )
            {
                answered.Add(path);
                await route.ContinueAsync();
            }
        });

        await phone.Page.GotoAsync("/", new PageGotoOptions { WaitUntil = WaitUntilState.Commit });
        await Expect(phone.At("now-glance")).ToContainTextAsync(reading);
        await connected.Task.WaitAsync(TimeSpan.FromMilliseconds(Bench.Pictures.Chromium.Patience));

        await (await app.Task).ContinueAsync();
        await Expect(phone.At("study-feature")).ToContainTextAsync(reading);
        await Expect(phone.At("now-glance")).ToHaveCountAsync(0);
        Assert.InRange(
            answered.Count(static path => path.StartsWith("/assets/", StringComparison.Ordinal)) + 1,
            1,
            Files
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_app_whose_download_breaks_off_says_so_and_starts_anew_at_a_tap_or_when_the_network_is_back(
        bool tap
    )
    {
        await using var phone = await DemoHub.VisitAsync(hub.Origin, "broken-off", phone: true, english: false);
        await phone.ReturnAsync(hub.SignIns[1]);
        var app = new TaskCompletionSource<IRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        // Where a gathering runs, Chromium asks for the app again along with the room. That fails too, until a new start.
        var starts = 0;
        phone.Page.Request += (_, request) => starts += request.IsNavigationRequest ? 1 : 0;
        Task AgainAsync(IRoute route) => starts == 1 ? route.AbortAsync() : route.ContinueAsync();
        await phone.Page.RouteAsync("**/assets/index-*", route =>
            app.TrySetResult(route) ? Task.CompletedTask : AgainAsync(route)
        );
        await phone.Page.GotoAsync("/", new PageGotoOptions { WaitUntil = WaitUntilState.Commit });
        await phone.At("now-glance").WaitForAsync();

        await phone.Context.SetOfflineAsync(!tap);
        await (await app.Task).AbortAsync();
        await Expect(phone.At("app-stalled")).ToContainTextAsync("连不上服务器");
        await Expect(phone.At("now-glance")).ToHaveCountAsync(0);

        await (
            tap ? phone.At("app-stalled").GetByRole(AriaRole.Button).ClickAsync() : phone.Context.SetOfflineAsync(false)
        );
        await phone.At("study-feature").WaitForAsync();
    }
}
