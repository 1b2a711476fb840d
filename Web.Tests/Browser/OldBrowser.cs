using System.Diagnostics;
using System.Text.RegularExpressions;
using Bench.Pictures;
using Microsoft.Playwright;

namespace Web.Tests.Browser;

/// <summary>
/// Takes from Chromium what a browser of the floor lacks. Syntax can't be taken away: the client's build checks that.
/// </summary>
internal static partial class OldBrowser
{
    public const string Chrome80 = "chrome";
    public const string Ios14 = "safari_ios";

    public static async Task ImitateAsync(string browser, params Visitor[] visitors)
    {
        var missing = await MissingAsync(browser);
        await Task.WhenAll(visitors.Select(it => RemoveAsync(it.Context, missing)));
    }

    private static async Task RemoveAsync(IBrowserContext context, string missing)
    {
        context.SetDefaultTimeout(Chromium.Patience);
        await context.AddInitScriptAsync(
            $$"""
            const audio = window.AudioContext
            for (const [owner, name] of {{missing}}.map(([owner, name]) => [window[owner], name])) {
              delete owner?.[name]
              delete owner?.prototype?.[name]
            }
            // By MDN's data, iOS has it with a prefix until 14.5.
            if (!window.AudioContext) window.webkitAudioContext = audio
            const { supports } = CSS
            CSS.supports = (...asked) => !/{{NewStyles()}}/.test(asked.join(':')) && supports(...asked)
            """
        );
        // Misspelled, each is dropped with its declaration or its rule, as by a browser that does not know it.
        await context.RouteAsync("**/*.css", static async route =>
        {
            var sheet = await route.FetchAsync();
            var body = NewStyles().Replace(await sheet.TextAsync(), static it => it.Value.Insert(1, "unknown"));
            await route.FulfillAsync(new RouteFulfillOptions { ContentType = "text/css", Body = body });
        });
    }

    private static async Task<string> MissingAsync(string browser)
    {
        using var node = Process.Start(
            new ProcessStartInfo("node", ["scripts/floor/missing.mjs", browser])
            {
                WorkingDirectory = Path.Combine(Repository.Root(), "Web", "ClientApp"),
                RedirectStandardOutput = true,
            }
        )!;
        var missing = await node.StandardOutput.ReadToEndAsync();
        Assert.Contains("findLast", missing, StringComparison.Ordinal);
        return missing;
    }

    [GeneratedRegex(
        @"\d(dvh|cq[wi])|:(has|is|where)\(|:not\([^()]*[, ]|:focus-visible|@container|(width|height)[<>]|color-mix"
            + @"|\b(inset|aspect-ratio|container-type|field-sizing|(margin|padding|border)-(inline|block)):"
    )]
    private static partial Regex NewStyles();
}
