using System.Net;
using Bench.Pictures;
using Bench.Voice;
using Web.Tests.Support;
using Xunit.Abstractions;

namespace Web.Tests.Browser;

/// <summary>Speech goes into the microphone of each engine, and is compared with what a listener's Chromium plays.</summary>
[Trait("Category", "Browser"), Trait("Category", "Sound"), Collection(Alone.Name)]
public sealed class EverySpeakerTests(SmallHub hub, ITestOutputHelper output) : IClassFixture<SmallHub>
{
    [Fact]
    public async Task A_speaker_in_Chromium_is_heard()
    {
        await using var speaker = await VisitAsync("sound-speaker", Tenant.Officer);
        await IsHeardAsync(async room =>
        {
            await speaker.GoAsync(room);
            await speaker.TapAsync("microphone-open");
            await speaker.Page.Locator("[data-testid=microphone-own][data-state=open]").WaitForAsync();
        });
    }

    [Fact]
    public async Task A_speaker_in_Firefox_is_heard()
    {
        await using var speaker = new FirefoxSpeaker();
        await IsHeardAsync(speaker, "Firefox/");
    }

    [Fact]
    public async Task A_speaker_in_Chromium_102_is_heard()
    {
        await using var speaker = new QtSpeaker();
        await IsHeardAsync(speaker, "Chrome/102.");
    }

    [Fact]
    public async Task Silence_a_tone_other_words_and_broken_speech_do_not_pass_for_what_was_spoken()
    {
        const int Length = 6 * Recording.Rate;
        const int Packet = Recording.Rate / 50;
        var all = await Speech.SamplesAsync();
        var spoken = all[..Length];
        Dictionary<string, IEnumerable<float>> others = new()
        {
            ["silence"] = new float[Length],
            ["a tone"] = spoken.Select(static (_, at) => MathF.Sin(at * 0.2f)),
            ["other words of the same voice"] = all[Length..],
            ["every third packet"] = spoken.Where(static (_, at) => at / Packet % 3 == 0),
            ["half the speed"] = spoken.Select((_, at) => spoken[at / 2]),
            ["one syllable over and over"] = spoken.Select((_, at) => spoken[Recording.Rate + (at % Recording.Window)]),
        };

        Assert.True(new SpeechMatch(spoken).Add(spoken.Skip(Packet).Select(static it => it / 2)).IsRecognised);
        foreach (var (name, sound) in others)
        {
            var match = new SpeechMatch(spoken).Add(sound);
            output.WriteLine($"{name}: {match}");
            Assert.False(match.IsRecognised, name);
        }
    }

    private async Task IsHeardAsync(RemoteSpeaker speaker, string engine)
    {
        await speaker.StartAsync();
        Assert.Contains(engine, await speaker.EvaluateAsync("navigator.userAgent"), StringComparison.Ordinal);
        await IsHeardAsync(async room =>
        {
            using var caller = await hub.SignInAsync(Tenant.Officer);
            await speaker.OpenAsync(new Uri(hub.Origin + room), caller.Token!);
            await speaker.OpenMicrophoneAsync();
        });
    }

    private async Task IsHeardAsync(Func<string, Task> speakIn)
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var id = TestGatherings.NewId();
        (await officer.PostAsync("/api/gatherings", TestGatherings.Body(id, extra: ",\"voice\":\"free\""))).Expect(
            HttpStatusCode.Created
        );
        await using var listener = await VisitAsync("sound-listener", Tenant.Member);
        await Ear.AttachAsync(listener.Context);
        await listener.GoAsync($"/room/{id}");
        await listener.At("microphone-open").WaitForAsync();
        // Any tap lets the page play, as the one on 入座 does.
        await listener.Page.Locator("h1").ClickAsync();

        await speakIn($"/room/{id}");

        output.WriteLine($"{await Ear.HearsSpeechAsync(listener.Page)}");
    }

    private async Task<Visitor> VisitAsync(string name, Person person)
    {
        var browser = await Chromium.SpeakingAsync(Visitor.Pictured);
        var visitor = await DemoHub.VisitAsync(hub.Origin, name, phone: true, english: false, browser: browser);
        using var caller = await hub.SignInAsync(person);
        await visitor.Context.AddCookiesAsync([
            new()
            {
                Name = "hub-session",
                Value = caller.Token!,
                Url = hub.Origin,
            },
        ]);
        return visitor;
    }
}
