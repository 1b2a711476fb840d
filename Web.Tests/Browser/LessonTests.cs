using System.Collections.Concurrent;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// In the same collection as the other story that records, so that they take turns at the one test microphone.
/// </summary>
[Trait("Category", "Browser")]
public sealed class LessonTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task A_lesson_is_recorded_as_Opus_and_an_upload_survives_flight_mode_and_a_closed_page()
    {
        await using var phone = await hub.VisitAsync("lesson", phone: true);
        await phone.ReturnAsync(hub.SignIns[1]);
        await phone.GoAsync("/study/lessons");
        await Record(phone);
        await UploadThroughFlightMode(phone);
    }

    private static async Task Record(Visitor phone)
    {
        await phone.At("lesson-new").ClickAsync();
        await phone.At("record-voice").ClickAsync();
        await phone.RecordAsync();
        await phone.At("record-stop").ClickAsync();
        await Send(phone, "早班的三件事");
        await Row(phone, "早班的三件事").ClickAsync();
        // What comes back has to decode to the beep of Chromium's test microphone.
        Assert.InRange(
            await phone
                .At("lesson-player")
                .EvaluateAsync<double>(
                    """
                    async player => {
                      const sound = await new OfflineAudioContext(1, 1, 16000).decodeAudioData(await (await fetch(player.src)).arrayBuffer())
                      return sound.getChannelData(0).reduce((peak, sample) => Math.max(peak, sample), 0)
                    }
                    """
                ),
            0.01,
            1.5
        );
        await phone.At("lesson-back").ClickAsync();
    }

    private static async Task UploadThroughFlightMode(Visitor phone)
    {
        var (offsets, landed) = (new ConcurrentQueue<string>(), false);
        await phone.Context.RouteAsync(
            static url => url.Contains("?offset=", StringComparison.Ordinal),
            async route =>
            {
                if (!offsets.IsEmpty && !landed)
                {
                    await phone.Context.SetOfflineAsync(true);
                    await route.AbortAsync("internetdisconnected");
                    return;
                }

                offsets.Enqueue(route.Request.Url.Split('=')[^1]);
                await route.ContinueAsync();
            }
        );
        await phone.At("lesson-new").ClickAsync();
        await phone
            .At("lesson-file")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "lesson.mp4",
                    MimeType = "video/mp4",
                    Buffer = SampleRecordings.Video(600_000),
                }
            );
        await Send(phone, "飞行模式");
        await Expect(phone.At("lesson-sending")).ToHaveAttributeAsync("data-waiting", "true");
        await phone.ShootAsync("offline");

        await phone.Page.CloseAsync();
        landed = true;
        await phone.Context.SetOfflineAsync(false);
        var page = await phone.Context.NewPageAsync();
        await page.GotoAsync("/study/lessons");
        await page.GetByTestId("lesson-row").GetByText("飞行模式").WaitForAsync();
        Assert.Equal(["0", "524288"], offsets);
    }

    private static async Task Send(Visitor phone, string title)
    {
        await phone.At("lesson-title").FillAsync(title);
        await phone.At("lesson-send").ClickAsync();
    }

    private static ILocator Row(Visitor phone, string title) =>
        phone.At("lesson-row").Filter(new LocatorFilterOptions { HasText = title });
}
