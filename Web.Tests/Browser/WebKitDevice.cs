using System.Diagnostics;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Bench.Pictures;
using Web.Tests.Support;

namespace Web.Tests.Browser;

/// <summary>The system's WebKitGTK on a screen of its own, by WebDriver: Playwright drives only its own build.</summary>
internal sealed class WebKitDevice : IDevice, IAsyncDisposable
{
    private const string Find = """
        const [id, text, onScreen, done] = arguments
        const ready = (it) => {
          const { top, bottom, height } = it.getBoundingClientRect()
          return height && !it.disabled && it.textContent.includes(text) && (!onScreen || (bottom > 0 && top < innerHeight))
        }
        const look = () => {
          const found = [...document.querySelectorAll(`[data-testid="${id}"]`)].find(ready)
          found ? done(found) : requestAnimationFrame(look)
        }
        look()
        """;

    private readonly TemporaryFolder _home = new();
    private readonly Stack<Process> _started = new();
    private readonly HttpClient _driver = new(new SocketsHttpHandler { UseProxy = false })
    {
        BaseAddress = new Uri($"http://127.0.0.1:{FreePort.Find()}"),
    };
    private string _session = "/session";

    public async Task StartAsync()
    {
        // It tells the number of its display once that is ready.
        var screen = Start(new("Xvfb", ["-displayfd", "1", "-nolisten", "tcp"]) { RedirectStandardOutput = true });
        var driver = Start(
            new("WebKitWebDriver", [$"--port={_driver.BaseAddress!.Port}"])
            {
                Environment =
                {
                    ["DISPLAY"] = $":{await screen.StandardOutput.ReadLineAsync()}",
                    ["GDK_BACKEND"] = "x11",
                    ["HOME"] = _home.Path,
                    ["FONTCONFIG_FILE"] = BrowserFonts.Configuration,
                    ["WEBKIT_DISABLE_COMPOSITING_MODE"] = "1",
                },
            }
        );
        // The driver says nothing when it listens.
        while (!await ListensAsync())
        {
            Assert.False(driver.HasExited, "WebKitWebDriver ended.");
        }

        var alwaysMatch = new { timeouts = new { script = Chromium.Patience }, proxy = new { proxyType = "direct" } };
        var session = await PostAsync("", new { capabilities = new { alwaysMatch } });
        _session += $"/{session.GetProperty("sessionId").GetString()}";
    }

    public async Task OpenAsync(string address)
    {
        await PostAsync("/url", new { url = address });
        // WebDriver runs no script ahead of the page's own. This is early enough where the sign-in page comes first.
        await PostAsync(
            "/execute/sync",
            new { args = Array.Empty<object>(), script = BrowserClock.Script(TestDate.Clock) }
        );
    }

    public async Task TapAsync(string testId) => await PostAsync($"{await FindAsync(testId)}/click", new { });

    public async Task TypeAsync(string testId, string text) =>
        await PostAsync($"{await FindAsync(testId)}/value", new { text });

    public Task SeeAsync(string testId, string text = "") => FindAsync(testId, text, onScreen: true);

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _started)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
            process.Dispose();
        }

        _driver.Dispose();
        _home.Dispose();
    }

    private Process Start(ProcessStartInfo program)
    {
        program.FileName = Tools.Require(program.FileName);
        _started.Push(Process.Start(program)!);
        return _started.Peek();
    }

    private async Task<bool> ListensAsync()
    {
        try
        {
            (await _driver.GetAsync("/status")).Dispose();
            return true;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private async Task<string> FindAsync(string testId, string text = "", bool onScreen = false)
    {
        object[] args = [testId, text, onScreen];
        var found = await PostAsync("/execute/async", new { args, script = Find });
        return $"/element/{found.EnumerateObject().Single().Value.GetString()}";
    }

    private async Task<JsonElement> PostAsync(string command, object body)
    {
        var requested = JsonSerializer.Serialize(body);
        using var content = new StringContent(requested, Encoding.UTF8, "application/json");
        using var answer = await _driver.PostAsync(_session + command, content);
        var value = (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("value");
        Assert.True(answer.IsSuccessStatusCode, $"{value} for {command} {requested}");
        return value;
    }
}
