using System.Diagnostics;
using Bench.Pictures;
using SkiaSharp;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

public sealed partial class VoiceStoryTests
{
    /// <summary>Covers the presenter's tab, which is the one that headless Chromium captures, with text and three colours.</summary>
    private const string CoverTab = """
        (title) => {
          const sheet = (window.sheet ??= document.body.appendChild(document.createElement('div')))
          Object.assign(sheet.style, { position: 'fixed', inset: 0, zIndex: 99, padding: '40px', background: '#fff', color: '#000', font: '28px sans-serif' })
          sheet.textContent = `${title} `.repeat(40)
          for (const background of ['#c3161c', '#1d6a48', '#1d4f8c'])
            Object.assign(sheet.appendChild(document.createElement('div')).style, { height: '120px', background })
        }
        """;

    /// <summary>Goes to another page as a link does, without loading the app again.</summary>
    private const string OpenPage =
        "(path) => void document.querySelector('#app').__vue_app__.config.globalProperties.$router.push(path)";

    [Fact]
    public async Task A_screen_outlives_its_page_its_encoder_and_its_network_and_is_stopped_from_any_page()
    {
        var room = await SummonAsync("turns");
        await using var presenter = await VisitAsync("sharing-presenter", Tenant.Officer, phone: false, draws: true);
        await using var member = await VisitAsync("sharing-member", Tenant.Member);
        await EnterAsync(presenter, room);
        await EnterAsync(member, room);
        await Expect(presenter.At("screen-plan")).ToContainTextAsync("滚动");
        await presenter.ShootAsync("screen-plan");
        await presenter.TapAsync("screen-share");
        await member.At("screen").WaitForAsync();
        await presenter.Page.EvaluateAsync(OpenPage, "/me");
        await Expect(presenter.At("stage")).ToHaveCountAsync(0);
        await presenter.ShootAsync("screen-elsewhere");

        await presenter.Page.EvaluateAsync(
            """
            () => {
              const [{ encode }, { fetch }] = [VideoEncoder.prototype, window]
              VideoEncoder.prototype.encode = function (...all) {
                VideoEncoder.prototype.encode = encode
                this.close()
                this.encode(...all)
              }
              window.isCutOff = true
              window.fetch = (to, how) => (isCutOff && `${to}`.includes('/feeds') ? Promise.reject(new TypeError()) : fetch(to, how))
            }
            """
        );
        await presenter.Page.EvaluateAsync(CoverTab, "断网之后");
        await Expect(member.At("show")).ToHaveCountAsync(0);
        await presenter.Page.EvaluateAsync("isCutOff = false");
        await SeesAsync(member, await presenter.Page.ScreenshotAsync(), "browser");

        await presenter.Page.EvaluateAsync("sheet.remove()");
        await presenter.TapAsync("call-screen-stop");
        await Expect(member.At("show")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_real_tab_is_seen_and_heard_by_both_decoders_across_two_nodes_and_in_the_replay()
    {
        var room = await SummonAsync("turns");
        using var officer = await hub.CallAsync(Tenant.Officer);
        await officer.PostAsync($"/api/gatherings/{room}/recording", """{"on":true}""");
        await using var other = await WebNode.StartAsync(hub);
        await using var presenter = await VisitAsync("screen-presenter", Tenant.Officer, phone: false, draws: true);
        await using var member = await VisitAsync("screen-member", Tenant.Member, origin: other.Origin);
        var plain = other.Origin.Replace("127.0.0.1", Chromium.PlainHost, StringComparison.Ordinal);
        await using var old = await VisitAsync("screen-plain", Tenant.NonRegistered, phone: false, origin: plain);
        await old.Context.AddInitScriptAsync("localStorage.setItem('hub.polls', '1'); window.WebSocket = null");
        await EnterAsync(presenter, room);
        await EnterAsync(member, room);

        await presenter.Page.EvaluateAsync(CoverTab, "四季度隐患整改");
        await presenter.At("screen-share").DispatchEventAsync("click");

        await SeesAsync(member, await presenter.Page.ScreenshotAsync(), "browser");
        await HearsAsync(member);
        await presenter.Page.EvaluateAsync(CoverTab, "装配车间：更换护栏");
        var tab = await presenter.Page.ScreenshotAsync();
        await SeesAsync(member, tab, "browser");
        // The screen is at rest when this one comes.
        await EnterAsync(old, room);
        await SeesAsync(old, tab, "library");
        await Expect(member.At("recording")).ToContainTextAsync("屏幕");
        await Expect(presenter.At("screen-status")).ToContainTextAsync("这是大家看到的画面");
        await old.ShootAsync("screen-watching");
        await member.CheckAccessAsync("screen-watching");
        await member.ShootAsync("screen-watching");
        await member.TapAsync("show-enlarge", "show-zoom");
        Assert.InRange((await member.At("screen").BoundingBoxAsync())!.Width, 2 * 360, 3 * 360);
        await member.ShootAsync("screen-zoomed");

        await member.TapAsync("show-shrink", "pictures-off");
        await Expect(presenter.At("screen-status")).ToContainTextAsync("2 人在看");
        await HearsAsync(member);
        await presenter.At("screen-stop").DispatchEventAsync("click");
        await Expect(old.At("show")).ToHaveCountAsync(0);

        await hub.SubmitAsync(room, new Grains.Gatherings.Close(await hub.ActorAsync(Tenant.Officer)));
        await member.GoAsync($"/replay/{room}");
        await member.TapAsync("replay-play");
        await SeesAsync(member, tab, "browser");
        await member.ShootAsync("screen-replay");
    }

    [Fact]
    public async Task A_camera_opens_only_at_its_owners_tap_and_an_officer_can_close_it()
    {
        var room = await SummonAsync("free");
        await using var chair = await VisitAsync("camera-chair", Tenant.Officer, phone: false);
        await using var member = await VisitAsync("camera-member", Tenant.Member);
        await EnterAsync(chair, room);
        await EnterAsync(member, room);
        Assert.Equal(0, await member.Page.EvaluateAsync<int>("probe.tracks.length"));

        await member.TapAsync("call-more", "camera-open", "camera-flip");
        await UntilAsync(member, "probe.tracks.at(-1).getConstraints().facingMode === 'environment'");

        await Expect(chair.At("camera")).ToContainTextAsync(Tenant.Member.Name);
        await Expect(member.At("camera-own")).ToContainTextAsync("不录制");
        await member.CheckAccessAsync("camera");
        await member.ShootAsync("camera");
        await chair.ShootAsync("camera");
        await chair.TapAsync("camera-close-other");
        await UntilAsync(member, NoOpenTrack);
        await Expect(chair.At("camera")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_film_plays_in_step_for_a_latecomer_and_in_the_hall_and_as_sound_alone()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "宣传片.avi");
        // From where the chair seeks to, it lasts as long as a hang. Each second more has to be converted.
        string[] made =
        [
            .. "-v error -f lavfi -i testsrc=s=160x90:r=2:d=200 -f lavfi -i sine=d=200:r=8000 -c:a mp3".Split(' '),
            file,
        ];
        using (var ffmpeg = Process.Start(Tools.Require("ffmpeg"), made))
        {
            await ffmpeg.WaitForExitAsync();
        }

        var room = await SummonAsync("turns");
        await using var chair = await VisitAsync("film-chair", Tenant.Officer, phone: false);
        await using var member = await VisitAsync("film-member", Tenant.Member);
        await using var wall = await VisitAsync("film-hall", Tenant.Officer, phone: false);
        await EnterAsync(chair, room);
        await chair.TapAsync("stage-films");
        await chair.At("film-file").SetInputFilesAsync(file);
        await chair.At("film-play").WaitForAsync();
        await Expect(chair.At("film-plan")).ToContainTextAsync("原画质");
        await chair.ShootAsync("film-sheet");
        await chair.TapAsync("film-play");
        await chair.At("film-seek").FillAsync("20");

        await EnterAsync(member, room);
        await wall.GoAsync($"/hall/{room}");

        const string InStep =
            "((it) => it && !it.paused && Math.abs(it.currentTime * 1000 - (film.position + Date.now() - film.at)) < 1000)(document.querySelector('[data-testid=film]'))";
        await UntilAsync(chair, "document.querySelector('[data-testid=film]').currentTime >= 20");
        using var officer = await hub.CallAsync(Tenant.Officer);
        var film = (await officer.GetAsync($"/api/gatherings/{room}"))
            .Json.GetProperty("proceedings")
            .GetProperty("film");
        Assert.Equal(20_000, film.GetProperty("position").GetInt64());
        foreach (var page in new[] { member, wall })
        {
            await page.Page.EvaluateAsync($"window.film = {film}");
            await UntilAsync(page, InStep);
            await page.ShootAsync("film-playing");
        }

        await member.TapAsync("hand-raise");
        await Expect(chair.At("stage-hands")).ToContainTextAsync(Tenant.Member.Name);
        await chair.CheckAccessAsync("film-playing");
        await chair.ShootAsync("film-playing");
        const string Muted = "document.querySelector('[data-testid=film]').muted";
        await member.At("sound-off").DispatchEventAsync("click");
        await UntilAsync(member, Muted);
        await member.At("sound-on").DispatchEventAsync("click");
        await UntilAsync(member, $"!{Muted}");
        await member.Page.EvaluateAsync(OpenPage, "/me");
        await Expect(member.At("stage")).ToHaveCountAsync(0);
        await UntilAsync(member, $"{InStep} && !{Muted}");
        await member.Page.GoBackAsync();

        await member.TapAsync("pictures-off");
        await UntilAsync(member, $"{InStep} && !document.querySelector('[data-testid=film]').videoWidth");
        await chair.TapAsync("film-toggle");
        await UntilAsync(member, "document.querySelector('[data-testid=film]').paused");
        await chair.TapAsync("film-stop");
        await Expect(wall.At("film")).ToHaveCountAsync(0);
    }

    /// <summary>Waits until the viewer's pixels are those of the tab, as far as H.264 keeps them.</summary>
    private static async Task SeesAsync(Visitor viewer, byte[] tab, string decoder)
    {
        const double MaxMeanError = 4;
        using var shown = SKBitmap.Decode(tab);
        var canvas = viewer.At("screen").Locator("canvas");
        var (error, frame) = (double.MaxValue, "");
        while (error > MaxMeanError)
        {
            await Expect(viewer.At("screen"), $"The last picture was off by {error:F1} of 255.")
                .Not.ToHaveAttributeAsync("data-frame", frame);
            frame = await viewer.At("screen").GetAttributeAsync("data-frame") ?? "";
            using var seen = SKBitmap.Decode(
                Convert.FromBase64String(await canvas.EvaluateAsync<string>("(it) => it.toDataURL().split(',')[1]"))
            );
            Assert.Equal((shown.Width, shown.Height), (seen.Width, seen.Height));
            error = shown
                .Pixels.Zip(seen.Pixels, static (a, b) =>
                    (Math.Abs(a.Red - b.Red) + Math.Abs(a.Green - b.Green) + Math.Abs(a.Blue - b.Blue)) / 3.0
                )
                .Average();
        }

        await Expect(canvas).ToHaveAttributeAsync("data-decoder", decoder);
    }
}
