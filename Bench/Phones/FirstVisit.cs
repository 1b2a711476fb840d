using Microsoft.Playwright;

namespace Bench.Phones;

/// <summary>How long a screen took, and what was downloaded meanwhile.</summary>
internal sealed record Waited(double From, double To, Transfer[] Transfers)
{
    public double Ms => To - From;
}

/// <summary>A phone that has never seen the hub: nothing cached, nothing stored, no service worker yet.</summary>
internal sealed class FirstVisit(IPage page, Waterfall waterfall)
{
    /// <summary>Notes when a tap came, and when each marked part of a screen was first painted.</summary>
    private const string Watch = """
        const now = () => performance.timeOrigin + performance.now()
        const seen = new Set()
        window.painted = {}
        addEventListener('click', event => (window.tapped = performance.timeOrigin + event.timeStamp), true)
        new MutationObserver(() => {
          for (const { dataset: { testid } } of document.querySelectorAll('[data-testid]'))
            if (seen.size < seen.add(testid).size) requestAnimationFrame(() => setTimeout(() => (window.painted[testid] = now())))
        }).observe(document, { childList: true, subtree: true })
        """;

    private const float PatienceMs = 60_000;

    public static async Task<FirstVisit> BeginAsync(IBrowserContext context, Network network, int slower)
    {
        var page = await context.NewPageAsync();
        page.SetDefaultTimeout(PatienceMs);
        await page.AddInitScriptAsync($"{{ {Watch} }}");
        var phone = await context.NewCDPSessionAsync(page);
        var waterfall = new Waterfall(phone);
        var bytesASecond = network.Kbits * 1_000 / 8;
        await phone.SendAsync("Network.enable");
        await phone.SendAsync(
            "Network.emulateNetworkConditions",
            new()
            {
                ["offline"] = false,
                ["latency"] = network.LatencyMs,
                ["downloadThroughput"] = bytesASecond,
                ["uploadThroughput"] = bytesASecond,
            }
        );
        await phone.SendAsync("Emulation.setCPUThrottlingRate", new() { ["rate"] = slower });
        return new FirstVisit(page, waterfall);
    }

    /// <summary>Opens the hub's address; the time runs until all the parts are painted.</summary>
    public async Task<Waited> OpenAsync(params string[] parts)
    {
        await page.GotoAsync("/", new PageGotoOptions { WaitUntil = WaitUntilState.Commit });
        return await PaintedAsync("performance.timeOrigin", parts);
    }

    /// <summary>The time from the start of the visit until the first of these parts was painted.</summary>
    public Task<double> FirstOfAsync(params string[] parts) =>
        page.EvaluateAsync<double>(
            "parts => Math.min(...parts.map(it => window.painted[it] ?? Infinity)) - performance.timeOrigin",
            parts
        );

    /// <summary>Taps; the time runs from the tap until all the parts are painted.</summary>
    public async Task<Waited> TapAsync(string button, params string[] parts)
    {
        // At once: a click by Playwright would first wait for the page to stand still.
        await page.EvaluateAsync("id => document.querySelector(`[data-testid=${id}]`).click()", button);
        return await PaintedAsync("window.tapped", parts);
    }

    private async Task<Waited> PaintedAsync(string since, string[] parts)
    {
        await page.WaitForFunctionAsync("parts => parts.every(it => window.painted?.[it])", parts);
        var times = await page.EvaluateAsync<double[]>(
            $"parts => [{since}, Math.max(...parts.map(it => window.painted[it]))]",
            parts
        );
        return new Waited(
            times[0],
            times[1],
            [.. waterfall.Transfers.Where(it => it.To > times[0] && it.To <= times[1])]
        );
    }
}
