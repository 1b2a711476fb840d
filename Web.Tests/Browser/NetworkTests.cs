using System.Collections.Concurrent;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// A phone that loses its network keeps what was typed and sends it once; English screens; the keyboard.
/// </summary>
[Trait("Category", "Browser")]
public sealed class NetworkTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    [Trait("Tier", "gate")]
    public async Task What_is_typed_offline_is_sent_once_when_the_network_is_back()
    {
        await using var secretary = await hub.VisitAsync("desk-en", phone: false, "en-GB");
        await using var phone = await hub.VisitAsync("phone-en", phone: true, "en-GB", worker: true);
        await secretary.ReturnAsync(hub.SignIns[0]);
        await phone.SignInAsync(hub.SignIns[3]);
        var room = "/room/" + await secretary.OpenGatheringAsync("断网也不丢");
        await secretary.Page.GotoAsync(room);
        await phone.GoAsync(room);
        await phone.SayAsync("online 1");

        await phone.GoOfflineAsync();
        await Expect(phone.At("connection")).ToHaveAttributeAsync("data-state", "offline");
        await phone.At("composer").FillAsync("typed offline");
        await phone.At("composer-send").ClickAsync();
        await phone.At("outbox-row").First.WaitForAsync();
        await phone.ShootAsync("offline");
        await secretary.SayAsync("said meanwhile");

        await phone.Context.SetOfflineAsync(false);
        await phone.MessageWith("said meanwhile").WaitForAsync();
        await secretary.MessageWith("typed offline").WaitForAsync();
        await Expect(phone.At("outbox-row")).ToHaveCountAsync(0);
        await Expect(secretary.MessageWith("typed offline")).ToHaveCountAsync(1);
        await Expect(phone.MessageWith("typed offline")).ToHaveCountAsync(1);
        await phone.ShootAsync("room");
        await secretary.ShootAsync("room");
    }

    [Fact]
    public async Task Today_makes_the_calls_that_the_lunch_break_plays()
    {
        await using var phone = await hub.VisitAsync("noon", phone: true);
        await phone.ReturnAsync(hub.SignIns[1]);
        string[] played = ["/api/me", .. Bench.Noon.Phone.Today.Select(static path => $"/api/{path}")];
        var made = new System.Collections.Concurrent.ConcurrentBag<Microsoft.Playwright.IRequest>();
        phone.Page.Request += (_, request) => made.Add(request);
        var all = Task.WhenAll(
            played
                .Select(path => phone.Page.WaitForResponseAsync(response => new Uri(response.Url).AbsolutePath == path))
                .ToList()
        );
        await phone.GoAsync("/");
        await all;
        Assert.Empty(
            made.Where(static it => it is { Method: "GET", ResourceType: "fetch" })
                .Select(static it => new Uri(it.Url).AbsolutePath)
                .Except(played)
                // A new device first asks what the others have seen.
                .Except([.. Bench.Noon.Phone.Again.Select(static path => $"/api/{path}"), "/api/me/own"])
        );
    }

    [Fact]
    public async Task Today_is_read_to_its_end_on_3G()
    {
        await using var phone = await hub.VisitAsync("3g", phone: true);
        await phone.ReturnAsync(hub.SignIns[1]);
        var network = await phone.Context.NewCDPSessionAsync(phone.Page);
        await network.SendAsync("Network.enable");
        await network.SendAsync(
            "Network.emulateNetworkConditions",
            new Dictionary<string, object>
            {
                ["offline"] = false,
                ["latency"] = 150,
                ["downloadThroughput"] = 750_000 / 8,
                ["uploadThroughput"] = 250_000 / 8,
            }
        );
        await phone.GoAsync("/");
        await Expect(phone.Page.GetByText(phone.Says("今天就到这里", "That is all for today"))).ToBeVisibleAsync();
        await Expect(phone.At("refusal")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_later_visit_loads_at_most_50_KB()
    {
        await using var phone = await hub.VisitAsync("later", phone: true, worker: true);
        await phone.SignInAsync(hub.SignIns[1]);
        // Active once it has kept the app.
        await phone.Page.EvaluateAsync("navigator.serviceWorker.ready.then(() => true)");
        await phone.Page.CloseAsync();

        var page = await phone.Context.NewPageAsync();
        var network = await phone.Context.NewCDPSessionAsync(page);
        var kept = new ConcurrentDictionary<string, bool>();
        var loaded = new ConcurrentQueue<(string What, double Bytes)>();
        network.Event("Network.responseReceived").OnEvent += (_, told) =>
        {
            var response = told!.Value.GetProperty("response");
            kept[told.Value.GetProperty("requestId").GetString()!] =
                response.TryGetProperty("fromServiceWorker", out var worker) && worker.GetBoolean();
        };
        network.Event("Network.loadingFinished").OnEvent += (_, told) =>
        {
            var request = told!.Value.GetProperty("requestId").GetString()!;
            if (!kept.GetValueOrDefault(request))
            {
                loaded.Enqueue((request, told.Value.GetProperty("encodedDataLength").GetDouble()));
            }
        };
        network.Event("Network.webSocketFrameReceived").OnEvent += (_, told) =>
            loaded.Enqueue(
                ("frame", told!.Value.GetProperty("response").GetProperty("payloadData").GetString()!.Length)
            );
        await network.SendAsync("Network.enable");
        await page.GotoAsync("/");
        await page.GetByTestId("nav-now").WaitForAsync();
        await page.WaitForLoadStateAsync(LoadState.NetworkIdle);
        // The browser asks for the worker's script by itself, where the page does not see it.
        await page.EvaluateAsync("fetch('/sw.js', { cache: 'no-store' }).then(it => it.text())");

        Assert.Contains(true, kept.Values);
        Assert.InRange(loaded.Sum(static it => it.Bytes), 1_000, 50 * 1024);
    }

    [Fact]
    public async Task A_wrong_password_is_told_in_a_sentence()
    {
        await using var stranger = await hub.VisitAsync("stranger", phone: true);
        await stranger.Page.GotoAsync("/");
        await stranger.At("sign-in-number").FillAsync(hub.SignIns[1].Number);
        await stranger.At("sign-in-password").FillAsync("not the password");
        await stranger.At("sign-in-submit").ClickAsync();
        await Expect(stranger.At("refusal")).ToHaveAttributeAsync("data-rule", "sign-in.wrong");
        await stranger.ShootAsync("sign-in-refused");
    }
}
