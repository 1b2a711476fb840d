using System.Text.Json;
using Bench.Voice;

namespace Web.Tests.Browser;

/// <summary>The system's Firefox. It takes no file for a microphone, so it gets a PulseAudio of its own that has one.</summary>
internal sealed class FirefoxSpeaker : RemoteSpeaker
{
    private const string EnterKey = "\uE007";

    private static readonly Dictionary<string, object> Preferences = new()
    {
        ["media.navigator.permission.disabled"] = true,
        // It looks up no name and uses no proxy, so it reaches nothing but the hub's address.
        ["network.dns.disabled"] = true,
        ["network.proxy.type"] = 0,
        ["network.trr.mode"] = 5,
        ["network.captive-portal-service.enabled"] = false,
        ["network.connectivity-service.enabled"] = false,
        ["app.normandy.enabled"] = false,
        ["datareporting.healthreport.uploadEnabled"] = false,
        ["datareporting.policy.dataSubmissionEnabled"] = false,
        ["datareporting.usage.uploadEnabled"] = false,
        ["toolkit.telemetry.unified"] = false,
        ["dom.push.connection.enabled"] = false,
        ["media.gmp-manager.updateEnabled"] = false,
        // Fewer processes, and less to do for them.
        ["dom.ipc.processPrelaunch.enabled"] = false,
        ["dom.serviceWorkers.enabled"] = false,
        ["browser.newtab.preload"] = false,
        ["layout.frame_rate"] = 5,
    };

    private string _tab = "";

    public override async Task StartAsync()
    {
        await StartMicrophoneAsync();
        var profile = Directory.CreateDirectory(Path.Combine(Programs.Home, "profile")).FullName;
        await File.WriteAllLinesAsync(
            Path.Combine(profile, "user.js"),
            Preferences.Select(static it => $"user_pref(\"{it.Key}\", {JsonSerializer.Serialize(it.Value)});")
        );
        Programs.Variables["MOZ_CRASHREPORTER_DISABLE"] = "1";
        Programs.Start(
            "firefox-esr",
            "--headless",
            "--no-remote",
            "--profile",
            profile,
            "--remote-debugging-port=0",
            "about:blank"
        );
        await ConnectAsync($"{await Programs.PrintedAsync("WebDriver BiDi listening on ")}/session");
        await AskAsync("session.new", new { capabilities = new { } });
        await AskAsync(
            "script.addPreloadScript",
            new { functionDeclaration = $"() => {BrowserClock.Script(TestDate.Clock)}" }
        );
        _tab = (await AskAsync("browsingContext.create", new { type = "tab" })).GetProperty("context").GetString()!;
    }

    public override async Task OpenAsync(Uri address, string session)
    {
        var cookie = new
        {
            name = "hub-session",
            value = new { type = "string", value = session },
            domain = address.Host,
        };
        await AskAsync("storage.setCookie", new { cookie });
        await AskAsync(
            "browsingContext.navigate",
            new
            {
                context = _tab,
                url = address,
                wait = "complete",
            }
        );
    }

    public override async Task<string> EvaluateAsync(string expression)
    {
        var answer = await AskAsync(
            "script.evaluate",
            new
            {
                expression,
                target = new { context = _tab },
                awaitPromise = true,
            }
        );
        return answer.GetProperty("result").GetProperty("value").GetString()!;
    }

    protected override Task PressEnterAsync()
    {
        object[] actions = [new { type = "keyDown", value = EnterKey }, new { type = "keyUp", value = EnterKey }];
        object[] devices =
        [
            new
            {
                type = "key",
                id = "keyboard",
                actions,
            },
        ];
        return AskAsync("input.performActions", new { context = _tab, actions = devices });
    }

    // The speech is played round and round into a sink, whose monitor is the microphone.
    private async Task StartMicrophoneAsync()
    {
        var (socket, script) = (Path.Combine(Programs.Home, "sound"), Path.Combine(Programs.Home, "sound.pa"));
        await File.WriteAllTextAsync(
            script,
            $"""
            load-module module-native-protocol-unix socket={socket} auth-anonymous=1
            load-module module-null-sink sink_name=loudspeaker rate=48000 norewinds=1
            load-module module-null-sink sink_name=mouth rate=48000 channels=1 norewinds=1
            load-module module-remap-source source_name=microphone master=mouth.monitor
            set-default-sink loudspeaker
            set-default-source microphone
            """
        );
        Programs.Variables["PULSE_SERVER"] = $"unix:{socket}";
        Programs.Variables["DBUS_SESSION_BUS_ADDRESS"] = Programs.Variables["DBUS_SYSTEM_BUS_ADDRESS"] = "disabled:";
        Programs.Start(
            "pulseaudio",
            "-n",
            "-F",
            script,
            "--exit-idle-time=-1",
            "--log-level=info",
            "--log-target=stderr"
        );
        await Programs.PrintedAsync("Daemon startup complete");
        Programs.Start(
            "ffmpeg",
            [
                .. "-nostdin -v error -stream_loop -1 -i".Split(' '),
                await Speech.FileAsync(),
                .. "-f pulse -device mouth speech".Split(' '),
            ]
        );
    }
}
