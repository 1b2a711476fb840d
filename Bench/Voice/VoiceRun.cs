using System.Diagnostics;
using Bench.Pictures;
using Microsoft.Playwright;

namespace Bench.Voice;

/// <summary>One lecture on a hub of its own.</summary>
internal sealed class VoiceRun(VoicePlan plan, BenchHub hub, LossyProxy way, IPage mouth, IPage ear, Audience audience)
{
    /// <summary>How long the delay is watched after a loss has ended.</summary>
    private static readonly TimeSpan Recovery = TimeSpan.FromSeconds(15);
    internal const string InlineSockets = "DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS";
    private const int MaxDelayMs = 2_500;
    private const int NormalWithinMs = 50;

    public static async Task<VoiceFigures> MeasureAsync(VoicePlan plan, CancellationToken cancellation)
    {
        // The protocol clients read on the thread that polls their sockets, which halves their cost. The hub runs as ever.
        Environment.SetEnvironmentVariable(InlineSockets, "1");
        string[] settings = [$"{InlineSockets}=0", .. plan.Tls ? BenchTls.Settings : []];
        await using var hub = await BenchHub.StartAsync(plan.Listeners + 1, plan.Hub, settings);
        using var way = new LossyProxy(hub.Url, TimeSpan.FromMilliseconds(plan.RoundTripMs));
        // The proxy runs in this process, and so waits for the protocol clients.
        var isFar = plan.RoundTripMs > 0;
        var browser = await Chromium.SpeakingAsync();
        await using var speaker = await VisitAsync(browser, hub.Url, hub.Tokens[0], Probes.Mouth);
        await using var listener = await VisitAsync(browser, isFar ? way.Url : hub.Url, hub.Tokens[1], Probes.Ear);
        var room = await SummonAsync(speaker);
        using var audience = await Audience.EnterAsync(hub.Url, hub.Tokens[2..], room, cancellation);
        await hub.CalledAsync(cancellation);
        var (mouth, ear) = (await EnterAsync(speaker, room), await EnterAsync(listener, room));
        await mouth.GetByTestId("microphone-open").ClickAsync();
        await ear.Locator("[data-testid=voice]:has([data-testid=voice-speaker]) .says").ClickAsync();
        await ear.GetByTestId("sound-off").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await GiveWayToBrowserAsync(cancellation);
        return await new VoiceRun(plan, hub, way, mouth, ear, audience).RunAsync(cancellation);
    }

    private async Task<VoiceFigures> RunAsync(CancellationToken cancellation)
    {
        await audience.TalkAsync(plan.Rate, plan.Warmup, cancellation);
        var (before, cpu, from) = (await CountAsync(), hub.Process.Cpu(), Now());
        audience.BeginCounting();
        way.Loss = plan.Loss / 100.0;
        await audience.TalkAsync(plan.Rate, plan.Seconds, cancellation);
        way.Loss = 0;
        var (used, until, after) = (hub.Process.Cpu() - cpu, Now(), await CountAsync());
        var (delivered, seconds) = (audience.DeliveredShare(), (until - from) / 1_000);
        await Task.Delay(plan.Loss > 0 ? Recovery : TimeSpan.Zero, cancellation);

        // Handing the recordings over would disturb what is still being played.
        await mouth.GetByTestId("microphone-close").ClickAsync();
        var delays = Delays(await Recording.TakeAsync(mouth), await Recording.TakeAsync(ear));
        double[] measured = [.. delays.Where(it => it.At >= from && it.At < until).Select(static it => it.Ms).Order()];
        if (measured.Length < plan.Seconds)
        {
            throw new InvalidOperationException("What the listener heard is not what was spoken.");
        }

        return new VoiceFigures(
            plan.Listeners,
            (int)measured[measured.Length / 2],
            (int)measured[measured.Length * 95 / 100],
            Math.Round(Math.Min(1, (after.Heard - before.Heard) / (double)(after.Spoken - before.Spoken)), 4),
            after.Gaps - before.Gaps,
            Math.Round(delivered, 4),
            audience.Tally.Delivery.Percentile(0.99),
            Math.Round((after.Bytes - before.Bytes) / seconds * 3_600 / 1e6, 1),
            plan.Loss > 0 ? BackToNormal(delays, from, until) : null,
            Math.Round(used / seconds, 3),
            Math.Round(used / seconds / plan.Listeners * 1e6, 1)
        );
    }

    /// <summary>For each window of speech that the listener put out: when, and how long after it was spoken.</summary>
    internal static List<(double At, double Ms)> Delays(Recording spoken, Recording heard, int every = 1)
    {
        var delays = new List<(double, double)>();
        foreach (var at in heard.Speech.Where((_, nth) => nth % every == 0))
        {
            var time = heard.TimeOf(at);
            var first = spoken.SampleAt(time - MaxDelayMs);
            var last = Math.Min(spoken.Samples.Length, spoken.SampleAt(time) + Recording.Window);
            if (Recording.Find(heard.Cut(at), spoken.Samples[first..last]) is { Likeness: > Recording.Alike } found)
            {
                delays.Add((time, time - spoken.TimeOf(first + found.At)));
            }
        }

        return delays;
    }

    private static double BackToNormal(List<(double At, double Ms)> delays, double lossFrom, double lossUntil)
    {
        double[] before = [.. delays.Where(it => it.At < lossFrom).Select(static it => it.Ms).Order()];
        var lastSlow = delays.FindLast(it => it.Ms > before[before.Length / 2] + NormalWithinMs);
        return Math.Round(Math.Max(0, lastSlow.At - lossUntil) / 1_000, 1);
    }

    private async Task<(int Spoken, int Heard, int Gaps, int Bytes)> CountAsync()
    {
        // The frame that has just come may not be decoded yet, so the share is exact to a frame.
        var counts = await ear.EvaluateAsync<int[]>(
            "[probe.spoken, probe.played + probe.shortened, probe.gaps, probe.bytes]"
        );
        return (counts[0], counts[1], counts[2], counts[3]);
    }

    internal static double Now() => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();

    internal static async Task<IBrowserContext> VisitAsync(
        IBrowser browser,
        string url,
        string token,
        string probe,
        bool isPhone = true
    )
    {
        var context = await browser.NewContextAsync(
            new BrowserNewContextOptions(Chromium.Phone(url))
            {
                ViewportSize = isPhone ? new() { Width = 360, Height = 740 } : new() { Width = 1920, Height = 1080 },
                IsMobile = isPhone,
                DeviceScaleFactor = 1,
                ServiceWorkers = ServiceWorkerPolicy.Block,
                ReducedMotion = ReducedMotion.Reduce,
                IgnoreHTTPSErrors = true,
                BypassCSP = true,
            }
        );
        context.SetDefaultTimeout(Chromium.Patience);
        await context.AddInitScriptAsync(probe);
        await context.AddCookiesAsync([
            new Cookie
            {
                Name = "hub-session",
                Value = token,
                Url = url,
            },
        ]);
        return context;
    }

    internal static async Task<string> SummonAsync(IBrowserContext secretary)
    {
        var id = $"g-{Guid.NewGuid():N}"[..24];
        var answer = await secretary.APIRequest.PostAsync(
            "/api/gatherings",
            new APIRequestContextOptions
            {
                DataObject = new
                {
                    id,
                    node = Provision.Node,
                    subtree = false,
                    type = "flash",
                    topic = "压测",
                    minutes = 240,
                    voice = "turns",
                },
                Headers = new Dictionary<string, string> { ["X-Hub-Client"] = "1" },
            }
        );
        return answer.Ok ? id : throw new InvalidOperationException(await answer.TextAsync());
    }

    internal static async Task<IPage> EnterAsync(IBrowserContext person, string room)
    {
        var page = await person.NewPageAsync();
        await page.GotoAsync($"/room/{room}");
        // Two browsers share the machine with the hub and all other listeners. They take the messages in, but need not draw them.
        await page.AddStyleTagAsync(new() { Content = "[role=log] { display: none !important }" });
        return page;
    }

    /// <summary>
    /// A real listener's browser does not wait for thousands of other people's sockets. Chromium runs already, and keeps its
    /// priority and both cores.
    /// </summary>
    internal static async Task GiveWayToBrowserAsync(CancellationToken cancellation)
    {
        var own = $"/proc/{Environment.ProcessId}/task";
        var script = $"taskset -a -p -c 1 {Environment.ProcessId}; renice -n 5 -p $(ls {own})";
        using var shell = Process.Start(new ProcessStartInfo("sh", ["-c", script]) { RedirectStandardOutput = true })!;
        await shell.StandardOutput.ReadToEndAsync(cancellation);
    }
}
