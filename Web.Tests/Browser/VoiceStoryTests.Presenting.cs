using Microsoft.Playwright;
using Web.Tests.Gatherings;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

public sealed partial class VoiceStoryTests
{
    [Fact]
    public async Task A_lecturer_widens_a_long_picture_and_points_and_the_phone_the_hall_and_the_lesson_follow()
    {
        var room = await SummonAsync("turns");
        await using var chair = await VisitAsync("present-chair", Tenant.Officer, phone: false);
        await using var hall = await VisitAsync("present-hall", Tenant.Officer, phone: false);
        await using var member = await VisitAsync("present-member", Tenant.Member);
        await chair.GoAsync($"/console/{room}");
        await EnterAsync(member, room);
        await hall.GoAsync($"/hall/{room}");
        await chair.TapAsync("stage-decks");
        await chair
            .At("deck-file")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "长图.png",
                    MimeType = "image/png",
                    Buffer = StageFixture.LongPicture(),
                }
            );
        await chair.TapAsync("deck-show");
        await Expect(chair.At("slide-upcoming")).ToHaveAttributeAsync("data-page", "2");

        await chair.TapAsync("slide-width");
        await chair.Page.Keyboard.PressAsync("PageDown");
        await chair.Page.Keyboard.PressAsync("PageDown");
        await Expect(hall.At("slide")).ToHaveAttributeAsync("data-scroll", "50");
        await chair.TapAsync("slide");

        foreach (var viewer in new[] { chair, hall, member })
        {
            await Expect(viewer.At("slide-pointer")).ToBeInViewportAsync();
            await UntilAsync(
                viewer,
                "(it => it.scrollTop > 0 && it.querySelector('img').width == it.clientWidth)(document.querySelector('[data-testid=slide] .view'))"
            );
            await viewer.ShootAsync("pointing");
        }

        await EnterAsync(hall, room);
        await Expect(hall.At("slide-upcoming")).ToHaveAttributeAsync("data-page", "2");
        await hall.ShootAsync("presenting");
        await hall.Page.SetViewportSizeAsync(360, 740);
        await hall.ShootAsync("presenting-narrow");
        await hall.TapAsync("slide-enlarge", "slide-zoom");
        await hall.ShootAsync("zoomed");
        await hall.Page.Keyboard.PressAsync("Escape");
        Assert.Empty(await Look.EverywhereAsync(hall, "presenting"));
        await hall.GoAsync($"/hall/{room}");
        // A presenter's window that changes its size moves nobody's page.
        await Expect(hall.At("slide")).ToHaveAttributeAsync("data-scroll", "50");
        await chair.TapAsync("recording-start", "recording-start-send");
        await chair.TapAsync("microphone-open");
        await HearsAsync(member);
        await chair.TapAsync("slide-next");
        await Expect(member.At("slide")).ToHaveAttributeAsync("data-page", "2");
        await Expect(member.At("slide-pointer")).ToHaveCountAsync(0);
        await HearsAsync(member);

        await chair.TapAsync("stage-decks", "deck-clear");
        await Expect(member.At("slide")).ToHaveCountAsync(0);
        await chair.TapAsync("stage-decks", "deck-show");
        await Expect(member.At("slide")).ToHaveAttributeAsync("data-page", "2");
        await chair.TapAsync("console-close", "ask-confirm");
        await chair.At("minutes-sign").WaitForAsync();
        using var lecturer = await hub.CallAsync(Tenant.Officer);
        var lesson = Moves.NewId("y-");
        (
            await lecturer.PostAsync(
                $"/api/gatherings/{room}/replay/lesson",
                $$"""{"id":"{{lesson}}","title":"交接班"}"""
            )
        ).Expect(System.Net.HttpStatusCode.NoContent);

        await member.GoAsync($"/study/lessons/{lesson}");
        await Expect(member.At("slide-pointer")).ToBeInViewportAsync();
        await member.ShootAsync("lesson-slides");
        Assert.Empty(await Look.EverywhereAsync(member, "lesson-slides"));
        await member.At("lesson-player").EvaluateAsync("it => void it.play()");
        await Expect(member.At("slide")).ToHaveAttributeAsync("data-page", "2");
        await Expect(member.At("slide-pointer")).ToHaveCountAsync(0);
    }
}
