using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class StageTests
{
    [Fact]
    public async Task The_pointer_and_the_full_width_reach_the_room_and_the_hall_until_the_page_turns()
    {
        var id = await Open("lesson", Member);
        var (deck, pointer) = (await AddDeck(id), new { x = 250, y = 900 });

        await Do(
            Chair,
            $"{id}/stage",
            new
            {
                deck,
                page = 1,
                scroll = 75,
                pointer,
            }
        );

        Assert.True((await ProceedingsOf(id)).Stage is { Scroll: 75, Pointer: { X: 250, Y: 900 } });
        Assert.Equal(
            $$$"""{"deck":"{{{deck}}}","page":1,"pages":3,"scroll":75,"pointer":{"x":250,"y":900}}""",
            $"{await Read(Chair, $"{id}/hall", "slide")}"
        );
        await Do(Member, $"{id}/stage", new { deck, pointer }, "stage.presenter");
        await Do(Chair, $"{id}/stage", new { deck, scroll = 101 }, "stage.off-page");
        await Do(Chair, $"{id}/stage", new { deck, pointer = new { x = 0, y = -1 } }, "stage.off-page");

        await Do(Chair, $"{id}/stage", new { deck, page = 2 });

        Assert.Equal($$"""{"deck":"{{deck}}","page":2,"pages":3}""", $"{await Read(Chair, $"{id}/hall", "slide")}");
    }

    [Fact]
    public async Task A_deck_remembers_the_page_on_which_it_was_left()
    {
        var id = await Open();
        var (deck, other) = (await AddDeck(id), await AddDeck(id));
        Assert.DoesNotContain("leftOn", (await Get(Chair, $"{id}/stage")).Text, StringComparison.Ordinal);

        await Do(Chair, $"{id}/stage", new { deck, page = 3 });
        await Do(Chair, $"{id}/stage", new { deck, page = 2 });
        await Do(Chair, $"{id}/stage", new { deck = other });

        var left = (await Read(Chair, $"{id}/stage", "decks"))
            .EnumerateArray()
            .Single(it => it.GetProperty("id").GetString() == deck);
        Assert.Equal((2, 3), (left.GetProperty("leftOn").GetInt32(), left.GetProperty("shown").GetInt32()));
    }

    [Fact]
    public async Task A_lesson_keeps_the_slides_of_its_sound_after_the_meetings_media_expire_and_until_it_is_withdrawn()
    {
        var id = await Open("lesson", Member);
        var (deck, lesson) = (await AddDeck(id), $"y-{id[2..]}");
        await Do(Chair, $"{id}/stage", new { deck, page = 1 });
        await Do(
            Chair,
            $"{id}/stage",
            new
            {
                deck,
                page = 2,
                pointer = new { x = 1, y = 2 },
            }
        );
        var later = hub.Clock.GetUtcNow().AddMinutes(1).ToUnixTimeMilliseconds() / SoundPackets.PacketMilliseconds;
        byte[] silence = [0, 1, 0, 0, 3, 0xF8, 0xFF, 0xFE];
        await hub.Services.GetRequiredService<Recordings>().Save(id, new Take(Chair.Id, later, 1, silence));
        await hub.SubmitAsync(id, new Close(await hub.ActorAsync(Chair)));
        var picture = $"{await Read(Chair, $"{id}/decks/{deck}/pages/2", "picture")}";

        await Do(Chair, $"{id}/replay/lesson", new { id = lesson, title = "三句话" });
        await Do(Chair, $"{id}/minutes", new { version = 1 });
        await hub
            .Services.GetRequiredService<RetentionJob>()
            .Delete(DataKind.RoomMedia, hub.Clock.GetUtcNow().AddYears(3));

        Assert.DoesNotContain(
            "picture",
            (await Get(Chair, $"{id}/decks/{deck}/pages/1")).Text,
            StringComparison.Ordinal
        );
        var path = $"/api/lessons/{lesson}";
        Assert.Equal("""[{"position":0,"page":1,"pointer":{"x":1,"y":2}}]""", $"{await Read(Member, path, "slides")}");
        Assert.Equal(picture, $"{await Read(Member, $"{path}/pages/1", "picture")}");
        (await Get(Member, $"{path}/pages/2")).Expect(HttpStatusCode.NotFound);

        await Do(Chair, $"{path}/withdraw", new { requestId = Moves.Request(), why = "有误" });

        (await Get(Chair, $"{path}/pages/1")).Expect(HttpStatusCode.NotFound);
        Assert.DoesNotContain("slides", (await Get(Chair, path)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_lessons_pages_keep_time_with_its_sound_where_a_pause_is_left_out()
    {
        // From 20 s to 30 s, and from 100 s on for longer than a lesson lasts.
        var sound = new ReplayTimeline([new("a", "m", 1_000, 500), new("b", "m", 5_000, 20_000)]);
        (long At, int? Page)[] turned =
        [
            (0, 1),
            (10_000, 2),
            (24_000, 3),
            (50_000, 4),
            (60_000, 5),
            (102_000, null),
            (399_000, 6),
        ];

        var shown = LessonSlides.During(
            sound,
            [.. turned.Select(static it => (it.At, it.Page is { } page ? new StagePage("k", page, 9, 9, "m") : null))]
        );

        Assert.Equal(
            [(0, 2), (4_000, 3), (11_000, 5), (13_000, null)],
            shown.Select(static it => (it.Position, it.Page?.Page))
        );
    }

    private async Task<string> AddDeck(string id)
    {
        var deck = StageFixture.NewDeckId();
        (await Upload(id, deck, StageFixture.Pdf(pages: 3))).Expect(HttpStatusCode.OK);
        return deck;
    }
}
