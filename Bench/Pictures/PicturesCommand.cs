using System.CommandLine;
using System.Text.Json;
using Microsoft.Playwright;
using Spectre.Console;

namespace Bench.Pictures;

/// <summary>
/// <c>pictures</c>: every screen, taken in the demo while one of its branches meets. The README's come from here.
/// </summary>
internal static class PicturesCommand
{
    private static readonly int[] Widths = [360, 1440];
    private const int Phone = 700;
    private static readonly TimeSpan Settled = TimeSpan.FromSeconds(1.5);

    /// <summary>
    /// Who looks (a row of the table of sign-ins that the demo prints) and at what. LIVE and OVER stand for gatherings,
    /// BRANCH for the branch that meets, CHAT for that of the smallest group.
    /// </summary>
    private static readonly (int Who, string[] Screens)[] Shots =
    [
        (
            1,
            [
                "/",
                "/room/LIVE",
                "/minutes/OVER",
                "/branch/BRANCH",
                "/chat/CHAT",
                "/points",
                "/me",
                "/me/life",
                "/me/rights",
                "/me/privacy",
                "/me/month",
                "/me/work",
                "/me/data",
                "/me/programs",
                "/ask",
                "/transfer",
                "/transfer/new",
                "/services",
                "/services/requests",
                "/services/appeal",
                "/services/code",
                "/services/mediation",
                "/services/suggest",
                "/services/forum",
                "/card/new",
                "/groups",
                "/groups/find",
                "/groups/new/virtual",
                "/register",
                "/find",
                "/search",
                "/declare",
                "/declare/status",
                "/password",
                "/forgot",
                "/activities/all",
                "/activities/all/ac-demo-aid",
                "/activities/all/ac-demo-bid",
                "/activities/venues",
                "/activities/venues/vn-demo",
                "/services/appointments",
                "/services/appointments/dd-demo",
                "/activities/projects",
                "/activities/projects/pj-demo-long",
                "/activities/volunteering",
            ]
        ),
        (
            4,
            [
                "/org",
                "/org/meetings",
                "/org/ledger",
                "/org/forms",
                "/org/bulletins",
                "/org/results",
                "/org/figures",
                "/org/year",
                "/org/year/BRANCH/talks",
                "/org/unseen/BRANCH",
                "/summon",
                "/console/LIVE",
                "/hall/LIVE",
                "/console/OVER",
                "/desk",
                "/org/transfers",
                "/org/pocket",
                "/org/cards",
                "/org/members",
                "/org/birthdays",
                "/org/invite",
                "/org/offices",
                "/org/development",
                "/org/declarations",
                "/org/corrections",
                "/org/import",
                "/org/export",
                "/org/audit",
                "/org/virtual",
                "/org/peers",
                "/org/volunteering",
                "/org/rota",
            ]
        ),
        (
            6,
            [
                "/org/assessment",
                "/org/criteria",
                "/org/audits/ba-demo",
                "/org/tasks/tb-demo",
                "/org/files",
                "/org/year",
                "/org/duty-policy",
                "/org/tree",
                "/org/enterprises",
                "/org/coverage",
                "/org/instructors",
                "/org/visits",
                "/stats",
                "/census",
                "/org/unit-transfer",
                "/org/filings",
                "/org/texts",
                "/org/report-policy",
                "/org/case-limits",
                "/operate",
            ]
        ),
        (10, ["/org/sealed"]),
        (0, ["/org/agencies", "/org/desk-duty", "/org/cases"]),
        (6, ["/org/contracts", "/org/attestations", "/org/selections/sl-demo", "/selections"]),
    ];

    public static Command Create()
    {
        var folder = new Argument<DirectoryInfo>("DIR") { Description = "folder for the pictures" };
        var widths = new Option<int[]>("--width")
        {
            Description = "width of the window; 360 and 1440 where nothing is said",
            HelpName = "N",
        };
        var dark = new Option<bool>("--dark") { Description = "as they look at night" };
        var language = new Option<string>("--language")
        {
            Description = "zh or en",
            DefaultValueFactory = static _ => "zh",
            HelpName = "zh|en",
        };
        language.AcceptOnlyFromAmong("zh", "en");
        var command = new Command("pictures", "take a picture of every screen in the demo")
        {
            folder,
            widths,
            dark,
            language,
        };
        command.SetAction(
            (parsed, _) =>
                TakeAsync(
                    parsed.GetValue(folder)!,
                    parsed.GetValue(widths) is { Length: > 0 } asked ? asked : Widths,
                    parsed.GetValue(dark),
                    parsed.GetValue(language) == "en"
                )
        );
        return command;
    }

    private static async Task<int> TakeAsync(DirectoryInfo folder, int[] widths, bool dark, bool english)
    {
        var data = Directory.CreateTempSubdirectory("hub-pictures-").FullName;
        await using (
            var hub = await ServerProcess.StartAsync(
                Repository.Hub,
                ["run", "--demo", "--port", "0", "--data", data],
                anywhere: true
            )
        )
        {
            var people = File.ReadLines(Path.Combine(data, "demo-sign-ins.txt"))
                .Select(static line => line.Split('\t'))
                .ToList();
            var browser = await Chromium.SharedAsync();
            foreach (var width in widths)
            {
                await using var context = await browser.NewContextAsync(
                    new BrowserNewContextOptions
                    {
                        BaseURL = hub.Url,
                        ViewportSize = new ViewportSize { Width = width, Height = width < Phone ? 740 : width * 5 / 8 },
                        HasTouch = width < Phone,
                        DeviceScaleFactor = 2,
                        Locale = english ? "en-GB" : "zh-CN",
                        ColorScheme = dark ? ColorScheme.Dark : ColorScheme.Light,
                        ReducedMotion = ReducedMotion.Reduce,
                    }
                );
                await context.AddInitScriptAsync($"localStorage.setItem('hub.locale', '{(english ? "en" : "zh")}')");
                var page = await context.NewPageAsync();
                await ShootAsync("/sign-in");
                foreach (var (who, screens) in Shots)
                {
                    var ids = await page.EvaluateAsync<JsonElement>(SignIn, people[who][1..]);
                    foreach (var screen in screens)
                    {
                        await ShootAsync(screen, ids);
                    }
                }

                async Task ShootAsync(string screen, JsonElement ids = default)
                {
                    var last = screen.Split('/')[^1];
                    await page.GotoAsync(
                        ids.ValueKind == JsonValueKind.Object && ids.TryGetProperty(last, out var id)
                            ? screen.Replace(last, id.GetString(), StringComparison.Ordinal)
                            : screen
                    );
                    await page.Locator("h1").First.WaitForAsync();
                    // What comes over the live socket has no end to wait for.
                    await Task.Delay(Settled);
                    var name =
                        screen == "/"
                            ? "today"
                            : (last is "LIVE" or "BRANCH" or "CHAT" ? screen[..^(last.Length + 1)] : screen)[1..]
                                .Replace('/', '-')
                                .ToLowerInvariant();
                    var file = Path.Combine(folder.FullName, $"{name}-{width}.png");
                    await page.ScreenshotAsync(new PageScreenshotOptions { Path = file });
                    AnsiConsole.WriteLine(file);
                }
            }
        }

        Directory.Delete(data, recursive: true);
        return 0;
    }

    /// <summary>Signs in, and answers what the paths need.</summary>
    private const string SignIn = """
        async ([number, password]) => {
          await fetch('/api/sign-in', {
            method: 'POST',
            headers: { 'X-Hub-Client': '1', 'Content-Type': 'application/json' },
            body: JSON.stringify({ number, password }),
          });
          const now = await (await fetch('/api/now')).json();
          const { chats } = await (await fetch('/api/chats')).json();
          return { CHAT: chats[0]?.id, LIVE: now.live[0]?.id, OVER: now.recent[0]?.id, BRANCH: now.branch?.id };
        }
        """;
}
