using System.Collections;
using Microsoft.Playwright;

namespace Bench.Pictures;

/// <summary>One real Chromium, shared by the whole process. Each visitor gets a browser context of their own.</summary>
internal static class Chromium
{
    /// <summary>
    /// Debian's, where it can be without the windows that nobody sees; a machine that has another names it.
    /// </summary>
    public static string Require() =>
        Environment.GetEnvironmentVariable("HUB_CHROMIUM") ?? Tools.Require("chromium-headless-shell", "chromium");

    /// <summary>The headless shell asks for no manifest and opens no spare connection, as a person's browser does.</summary>
    public static string RequireFull() =>
        Environment.GetEnvironmentVariable("HUB_CHROMIUM")
        ?? Tools.Find(["chromium"])
        ?? throw new MissingToolException("the full Chromium", " Install Debian's package chromium.");

    /// <summary>A name of this machine in <see cref="SpeakingAsync"/>.</summary>
    public const string PlainHost = "hub.test";

    /// <summary>
    /// Milliseconds after which a step counts as hanging. A slow machine that is busy with other things stays far
    /// below.
    /// </summary>
    public const float Patience = 90_000;

    // Without memory for tiles it lays pages out and takes clicks as ever, but fills in no pixels.
    private static readonly string[] NoPixels =
    [
        "--force-gpu-mem-available-mb=0",
        "--default-tile-width=2048",
        "--default-tile-height=2048",
    ];

    private static readonly Lazy<Task<IBrowser>> Drawing = new(static () => LaunchAsync());

    private static readonly Lazy<Task<IBrowser>> Blank = new(static () =>
        LaunchAsync([
            .. NoPixels,
            // A page that lives for seconds does not repay optimising its scripts.
            "--js-flags=--no-maglev --no-turbofan",
            // A room plays silence all the time, which costs less in large pieces.
            "--audio-buffer-size=4096",
        ])
    );

    private static readonly Lazy<Task<IBrowser>> Speaking = new(static () => LaunchSpeakingAsync());

    private static readonly Lazy<Task<IBrowser>> SpeakingBlank = new(static () => LaunchSpeakingAsync(NoPixels));

    /// <summary>Its microphones hear <see cref="Voice.Speech"/>, from its beginning each time that one is opened.</summary>
    public static Task<IBrowser> SpeakingAsync(bool draws = true) => (draws ? Speaking : SpeakingBlank).Value;

    /// <param name="draws">
    /// False where nobody takes pictures or counts frames: drawing is a sixth of the browser's work.
    /// </param>
    public static Task<IBrowser> SharedAsync(bool draws = true) => (draws ? Drawing : Blank).Value;

    /// <summary>A small phone with nothing on it.</summary>
    public static BrowserNewContextOptions Phone(string url) =>
        new()
        {
            BaseURL = url,
            ViewportSize = new ViewportSize { Width = 360, Height = 740 },
            HasTouch = true,
            IsMobile = true,
            DeviceScaleFactor = 2,
            Locale = "zh-CN",
        };

    private static Dictionary<string, string> Surroundings()
    {
        var variables = Environment
            .GetEnvironmentVariables()
            .Cast<DictionaryEntry>()
            .ToDictionary(static it => (string)it.Key, static it => (string?)it.Value ?? "");
        if (BrowserFonts.Configuration is { } fonts)
        {
            variables["FONTCONFIG_FILE"] = fonts;
        }

        return variables;
    }

    private static async Task<IBrowser> LaunchSpeakingAsync(params string[] more) =>
        await LaunchAsync([
            $"--use-file-for-fake-audio-capture={await Voice.Speech.FileAsync()}",
            $"--host-resolver-rules=MAP {PlainHost} 127.0.0.1",
            "--no-proxy-server",
            .. more,
        ]);

    private static async Task<IBrowser> LaunchAsync(params string[] more)
    {
        var program = Require();
        // Its driver reads from this process and ends the browser at the end of what it reads, whichever way that comes.
        var playwright = await Playwright.CreateAsync();
        Assertions.SetDefaultExpectTimeout(Patience);
        return await playwright.Chromium.LaunchAsync(
            new BrowserTypeLaunchOptions
            {
                ExecutablePath = program,
                Env = Surroundings(),
                Args =
                [
                    "--no-sandbox",
                    "--disable-gpu",
                    "--disable-quic",
                    "--no-first-run",
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--disable-sync",
                    // A container's /dev/shm may be too small for a page; the shell without windows does not look.
                    "--disable-dev-shm-usage",
                    // A beep and a moving picture instead of what this machine does not have. A shared screen is the page's own tab.
                    "--use-fake-device-for-media-stream=display-media-type=browser",
                    "--use-fake-ui-for-media-stream",
                    .. more,
                ],
            }
        );
    }
}
