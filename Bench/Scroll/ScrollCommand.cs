using System.CommandLine;
using Bench.Pictures;
using Microsoft.Playwright;

namespace Bench.Scroll;

/// <summary>How a phone kept up.</summary>
/// <param name="Due">Frames in which the log was to move.</param>
/// <param name="Shown">Their share that was shown, whole and in its turn, in percent.</param>
/// <param name="Blank">Those among them that lacked a part which was not drawn yet.</param>
/// <param name="Frames">Frames that the page itself had a part in.</param>
/// <param name="OnTime">
/// Their share that the next one followed within one and a half of its 16.7 ms, in percent.
/// </param>
/// <param name="LongestMs">The longest wait for a frame.</param>
/// <param name="MainMs">Processor time that the page's main thread took for each frame, in milliseconds.</param>
/// <param name="Passed">How many messages the flings led past.</param>
/// <param name="Loaded">How many entries of the log the page had been scrolled through before, and held.</param>
internal sealed record ScrollFigures(
    int Due,
    double Shown,
    int Blank,
    int Frames,
    double OnTime,
    double MedianMs,
    double P95Ms,
    double LongestMs,
    double MainMs,
    double ScriptMs,
    double LayoutMs,
    int Passed,
    int Loaded
);

/// <summary><c>scroll</c>: flings through a large room's log on a slow phone while people write.</summary>
internal static class ScrollCommand
{
    private const int Writers = 20;
    private const int PostsASecond = 10;
    private const int PostsAtOnce = 200;
    private const string Words =
        "同志们好，今天我们学习文件精神，谈谈各自的体会。旺季夜班人手紧，三号门的灯和叉车分道要先改，大家看看还有什么补充。";

    public static Command Create()
    {
        var members = Shared.Number("--members", 2_000, "members who are called");
        var messages = Shared.Number("--messages", 10_000, "messages in the log");
        var slower = Shared.Number("--slower", 4, "how many times slower than this machine the phone is");
        var flings = Shared.Number("--flings", 12, "flings up, and a third as many down again");
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("scroll", "measure the frames of a phone that scrolls through a large room")
        {
            members,
            messages,
            slower,
            flings,
            json,
            hub,
        };
        command.SetAction(
            (parsed, cancellation) =>
                RunAsync(
                    parsed.GetValue(members),
                    parsed.GetValue(messages),
                    parsed.GetValue(slower),
                    parsed.GetValue(flings),
                    parsed.GetValue(json),
                    parsed.GetValue(hub),
                    cancellation
                )
        );
        return command;
    }

    private static async Task<int> RunAsync(
        int members,
        int messages,
        int slower,
        int flings,
        string? json,
        string? dll,
        CancellationToken cancellation
    )
    {
        await using var hub = await BenchHub.StartAsync(members, dll);
        var room = await hub.OpenAsync(cancellation);
        var writers = Enumerable.Range(0, Writers).Select(static _ => new LeanClient(new Tally())).ToArray();
        for (var i = 0; i < Writers; i++)
        {
            await writers[i].ConnectAsync(hub.Url, hub.Tokens[i + 2], cancellation);
            await writers[i].JoinAsync(room);
        }

        for (var at = 0; at < messages; at += PostsAtOnce)
        {
            // The hub ends a connection that sends more than 100 messages a second.
            await Task.WhenAll([
                Task.Delay(125, cancellation),
                .. Enumerable.Range(at, Math.Min(PostsAtOnce, messages - at)).Select(SayAsync),
            ]);
        }

        var browser = await Chromium.SharedAsync();
        await using var context = await browser.NewContextAsync(
            new BrowserNewContextOptions(Chromium.Phone(hub.Url))
            {
                // It keeps the app for later once a device, and takes the processor meanwhile.
                ServiceWorkers = ServiceWorkerPolicy.Block,
            }
        );
        await context.AddCookiesAsync([
            new Cookie
            {
                Name = "hub-session",
                Value = hub.Tokens[1],
                Url = hub.Url,
            },
        ]);
        var page = await context.NewPageAsync();
        await page.GotoAsync($"/room/{room}");
        await page.GetByTestId("room-message").Last.WaitForAsync();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var talking = TalkAsync(messages, over.Token);
        var loaded = await page.EvaluateAsync<int>(ReadBack);
        var phone = await context.NewCDPSessionAsync(page);
        await phone.SendAsync("Emulation.setCPUThrottlingRate", new() { ["rate"] = slower });
        // Processor time, so that what else runs here does not count.
        await phone.SendAsync("Performance.enable", new() { ["timeDomain"] = "threadTicks" });

        // The browser compiles.
        await FlingAsync(2, up: true);
        await page.EvaluateAsync(Watch);
        var frames = await FrameLog.StartAsync(phone);
        var before = await SpentAsync();
        var from = await page.EvaluateAsync<int>(Passed);
        await FlingAsync(flings, up: true);
        var passed = from - await page.EvaluateAsync<int>(Passed);
        await FlingAsync(flings / 3, up: false);
        var after = await SpentAsync();
        await frames.EndAsync();
        var waits = await page.EvaluateAsync<double[]>("window.frameTimes");
        await over.CancelAsync();
        await talking;

        var sorted = waits.Order().ToArray();
        double Each(int metric) => Math.Round((after[metric] - before[metric]) * 1_000 / waits.Length, 1);
        var figures = new ScrollFigures(
            frames.Due,
            Math.Round(100d * (frames.Due - frames.Dropped - frames.Blank) / frames.Due, 1),
            frames.Blank,
            waits.Length,
            Math.Round(100d * waits.Count(static wait => wait < 25) / waits.Length, 1),
            Math.Round(sorted[sorted.Length / 2], 1),
            Math.Round(sorted[(int)(sorted.Length * 0.95)], 1),
            Math.Round(sorted[^1], 1),
            Each(0),
            Each(1),
            Each(2),
            passed,
            loaded
        );
        Report.Show(
            $"a phone {slower} times slower than this machine, {messages} messages, {PostsASecond} more a second",
            [("phone", figures)],
            "Chromium without a graphics card, on the same machine as the hub"
        );
        await Report.WriteAsync(figures, json, cancellation);
        foreach (var writer in writers)
        {
            writer.Dispose();
        }

        return 0;

        Task<(bool Ok, long Seq)> SayAsync(int n) =>
            writers[n % Writers].PostAsync(room, $"c-{n}", Words[..(8 + (n * 7 % (Words.Length - 8)))]);

        async Task TalkAsync(int from, CancellationToken stop)
        {
            using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1d / PostsASecond));
            try
            {
                for (var n = from; await timer.WaitForNextTickAsync(stop); n++)
                {
                    await SayAsync(n);
                }
            }
            catch (OperationCanceledException)
            {
                // The reader has put the phone away.
            }
        }

        async Task FlingAsync(int times, bool up)
        {
            for (var i = 0; i < times; i++)
            {
                // By wheel: a finger that the browser plays moves nothing in Chromium without windows.
                await phone.SendAsync(
                    "Input.synthesizeScrollGesture",
                    new()
                    {
                        ["x"] = 180,
                        ["y"] = 400,
                        ["yDistance"] = up ? 1_500 : -1_500,
                        ["speed"] = 3_000,
                        ["gestureSourceType"] = "mouse",
                    }
                );
            }
        }

        async Task<double[]> SpentAsync()
        {
            var metrics = (await phone.SendAsync("Performance.getMetrics"))!
                .Value.GetProperty("metrics")
                .EnumerateArray()
                .ToDictionary(
                    static m => m.GetProperty("name").GetString()!,
                    static m => m.GetProperty("value").GetDouble()
                );
            return
            [
                metrics["TaskDuration"],
                metrics["ScriptDuration"],
                metrics["LayoutDuration"] + metrics["RecalcStyleDuration"],
            ];
        }
    }

    /// <summary>Scrolls back to the first message and jumps to the end again; answers how far apart they are.</summary>
    private const string ReadBack = """
        async () => {
          const log = document.querySelector('[data-testid=room-log]')
          const seqs = () => [...log.querySelectorAll('[data-seq]')].map(it => Number(it.dataset.seq))
          const last = seqs().at(-1)
          // The log draws three more rows a frame, which would take minutes.
          const frame = window.requestAnimationFrame
          window.requestAnimationFrame = then => scheduler.postTask(then, { priority: 'background' })
          while (seqs()[0] > 2) {
            log.scrollTop = -log.scrollHeight
            log.dispatchEvent(new Event('scroll'))
            await new Promise(requestAnimationFrame)
          }
          window.requestAnimationFrame = frame
          const first = seqs()[0]
          document.querySelector('[data-testid=room-latest]')?.click()
          return last - first + 1
        }
        """;

    /// <summary>The first row that is seen.</summary>
    private const string Passed = """
        () => {
          const log = document.querySelector('[data-testid=room-log]')
          const { top } = log.getBoundingClientRect()
          return Number([...log.querySelectorAll('[data-seq]')].find(it => it.getBoundingClientRect().bottom > top).dataset.seq)
        }
        """;

    /// <summary>Notes how long each frame had to be waited for.</summary>
    private const string Watch = """
        () => {
          window.frameTimes = []
          let last = performance.now()
          const frame = () => {
            const now = performance.now()
            window.frameTimes.push(now - last)
            last = now
            requestAnimationFrame(frame)
          }
          requestAnimationFrame(frame)
        }
        """;
}
