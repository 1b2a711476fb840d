using System.Net.Http.Json;
using System.Text.Json;
using Bench.Voice;

namespace Web.Tests.Browser;

/// <summary>Debian 12's Qt WebEngine: a real Chromium 102, about as old as the one in Android's 钉钉.</summary>
internal sealed class QtSpeaker : RemoteSpeaker
{
    public override async Task StartAsync()
    {
        if (!File.Exists("/usr/lib/python3/dist-packages/PyQt6/QtWebEngineWidgets.abi3.so"))
        {
            throw new MissingToolException("PyQt6's WebEngine");
        }

        var debugger = $"127.0.0.1:{FreePort.Find()}";
        // Qt splits its flags at spaces, which the checkout's path may have.
        var speech = File.CreateSymbolicLink(Path.Combine(Programs.Home, "speech.wav"), await Speech.FileAsync());
        Programs.Variables["QT_QPA_PLATFORM"] = "offscreen";
        Programs.Variables["QT_QUICK_BACKEND"] = "software";
        Programs.Variables["QTWEBENGINE_REMOTE_DEBUGGING"] = debugger;
        Programs.Variables["QTWEBENGINE_CHROMIUM_FLAGS"] = string.Join(
            ' ',
            "--no-sandbox --disable-gpu --disable-dev-shm-usage --disable-audio-output",
            "--disable-background-networking --disable-component-update --no-proxy-server",
            $"--use-fake-device-for-media-stream --use-file-for-fake-audio-capture={speech.FullName}"
        );
        Programs.Start(
            "/usr/bin/python3",
            Path.Combine(Repository.Root(), "Web.Tests", "Browser", "Sound", "chromium102.py")
        );
        await Programs.PrintedAsync("DevTools listening");
        await Programs.PrintedAsync("page is loaded");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var pages = await http.GetFromJsonAsync<JsonElement>($"http://{debugger}/json");
        await ConnectAsync(pages[0].GetProperty("webSocketDebuggerUrl").GetString()!);
        await AskAsync("Page.enable", new { });
        await AskAsync("Page.addScriptToEvaluateOnNewDocument", new { source = BrowserClock.Script(TestDate.Clock) });
    }

    public override async Task OpenAsync(Uri address, string session)
    {
        await AskAsync(
            "Network.setCookie",
            new
            {
                name = "hub-session",
                value = session,
                url = address,
                path = "/",
            }
        );
        await AskAsync("Page.navigate", new { url = address });
        await ReceiveAsync(static it =>
            it.TryGetProperty("method", out var name) && name.ValueEquals("Page.loadEventFired")
        );
    }

    public override async Task<string> EvaluateAsync(string expression) =>
        (await AskAsync("Runtime.evaluate", new { expression, awaitPromise = true }))
            .GetProperty("result")
            .GetProperty("value")
            .GetString()!;

    protected override Task PressEnterAsync() =>
        AskAsync(
            "Input.dispatchKeyEvent",
            new
            {
                type = "keyDown",
                key = "Enter",
                text = "\r",
                windowsVirtualKeyCode = 13,
            }
        );
}
