using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.Playwright;
using Web.Live;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>What a page asks of the hub between a summons and the sound. <c>./hub bench rush</c> takes the times.</summary>
[Trait("Category", "Browser")]
public sealed class WarmRoutesTests(CrowdedHub hub) : IClassFixture<CrowdedHub>, IAsyncLifetime
{
    private readonly ConcurrentQueue<string> _requests = new();
    private readonly ConcurrentQueue<string> _calls = new();
    private Visitor _phone = null!;
    private string _room = "";

    public async Task InitializeAsync()
    {
        var member = await hub.AddMemberAsync();
        _room = await hub.OpenWithVoiceAsync("turns");
        _phone = await DemoHub.VisitAsync(hub.Origin, "way-in", phone: true, english: false);
        await _phone.ReturnAsync((member.Number, Person.Password));
        _phone.Page.Request += (_, request) =>
        {
            if (new Uri(request.Url) is { Scheme: "http" } url)
            {
                _requests.Enqueue(url.AbsolutePath);
            }
        };
        _phone.Page.WebSocket += (_, socket) =>
            socket.FrameSent += (_, frame) =>
                _calls.Enqueue($"{JsonNode.Parse(frame.Text!.TrimEnd('\u001e'))!["target"]}");
    }

    public async Task DisposeAsync() => await _phone.DisposeAsync();

    [Fact]
    public async Task A_link_leads_to_sound_in_seven_requests_and_one_call_and_the_rest_follows_later()
    {
        // However slow the machine is, what the page puts off waits for the test.
        await _phone.Context.AddInitScriptAsync(
            """
            const soon = setTimeout
            window.putOff = new Map()
            window.setTimeout = (act, ms) => {
              const timer = soon(ms >= 3000 ? () => {} : act, ms)
              if (ms >= 3000 && ms < 5000) putOff.set(timer, act)
              return timer
            }
            """
        );

        await _phone.Page.GotoAsync($"/room/{_room}");
        await HearAsync();

        Assert.Equal(
            [$"/room/{_room}", $"/api/gatherings/{_room}/entrance"],
            _requests.Where(static it => !it.StartsWith("/assets/", StringComparison.Ordinal))
        );
        Assert.Equal(7, _requests.Count);
        Assert.Equal(["Arrive"], _calls.Where(static it => it is not ("" or "Heard")));
        await _phone.CheckAccessAsync("way-in");
        await _phone.Page.RunAndWaitForResponseAsync(
            () => _phone.Page.EvaluateAsync("putOff.forEach((act) => act())"),
            "**/api/me/own"
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_page_in_the_queue_says_so_and_goes_on_by_itself(bool isOpenAlready)
    {
        await (isOpenAlready ? _phone.GoAsync("/") : Task.CompletedTask);
        hub.Door.Hold();
        try
        {
            await (
                isOpenAlready ? _phone.At("now-live-enter").First.ClickAsync() : _phone.Page.GotoAsync($"/room/{_room}")
            );
            await Expect(_phone.At("waiting")).ToContainTextAsync("不用刷新");
            await _phone.ShootAsync("waiting");
        }
        finally
        {
            hub.Door.Release();
        }

        await HearAsync();
        await Expect(_phone.At("waiting")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_browser_whose_handshake_was_overdue_waits_without_the_app_and_keeps_its_place()
    {
        hub.Handshake = new HandshakeWait(AdmissionQueue.Overdue, default);
        hub.Door.Hold();
        try
        {
            var page = await _phone.Context.APIRequest.GetAsync(
                $"/room/{_room}",
                new() { Headers = [new("Sec-Fetch-Mode", "navigate")] }
            );
            Assert.Contains("正在等候入场", await page.TextAsync(), StringComparison.Ordinal);

            hub.Handshake = new HandshakeWait(AdmissionQueue.Overdue, default);
            await _phone.Page.RunAndWaitForRequestAsync(
                () => _phone.Page.GotoAsync($"/room/{_room}", new() { WaitUntil = WaitUntilState.Commit }),
                _ => _requests.Count > 1
            );
            Assert.Equal([$"/room/{_room}"], _requests.Distinct());
            await hub.Door.WaitingAsync(2);
        }
        finally
        {
            hub.Door.Release();
            hub.Handshake = null;
        }

        await HearAsync();
    }

    [Theory]
    [InlineData(200, "{}")]
    [InlineData(404, "")]
    public async Task A_page_that_is_told_to_ask_again_or_finds_no_entrance_still_gets_in(int status, string body)
    {
        await _phone.Page.RouteAsync(
            "**/entrance",
            route => route.FulfillAsync(new() { Status = status, Body = body }),
            new() { Times = 1 }
        );

        await _phone.Page.GotoAsync($"/room/{_room}");

        await HearAsync();
        Assert.Equal(status == 404, _requests.Contains("/api/me"));
    }

    [Fact]
    [Trait("Tier", "gate")]
    public async Task A_first_sign_in_from_a_link_ends_in_its_room()
    {
        await _phone.Context.ClearCookiesAsync();
        await _phone.Page.GotoAsync($"/room/{_room}");
        await _phone.At("sign-in-number").FillAsync(Tenant.MustChange.Number);
        await _phone.At("sign-in-password").FillAsync(Person.Password);
        await _phone.At("sign-in-submit").ClickAsync();

        await _phone.At("password-current").FillAsync(Person.Password);
        foreach (var field in await _phone.Page.Locator("[autocomplete=new-password]").AllAsync())
        {
            await field.FillAsync("a long new password");
        }

        await _phone.Page.Keyboard.PressAsync("Enter");

        await HearAsync();
    }

    private async Task HearAsync()
    {
        await _phone.At("voice").WaitForAsync();
        await _phone.Page.GetByRole(AriaRole.Heading, new() { Level = 1 }).ClickAsync();
        await _phone.At("sound-off").WaitForAsync(new() { State = WaitForSelectorState.Attached });
    }
}
