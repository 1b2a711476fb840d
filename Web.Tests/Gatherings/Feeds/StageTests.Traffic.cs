using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Web.Live;

namespace Web.Tests.Gatherings;

public sealed partial class StageTests
{
    [Fact]
    public async Task A_film_is_played_in_the_rendition_that_the_chair_was_told()
    {
        var (id, options) = (await Open("lesson", Member), hub.Services.GetRequiredService<LiveOptions>());
        var noise = await RunFfmpeg(
            "-f lavfi -i testsrc=s=320x180:d=6,noise=alls=60:allf=t -f lavfi -i anoisesrc=d=6 -q:v 5 -f avi -",
            []
        );
        var film = (await AddFilm(id, noise)).GetProperty("id").GetString();
        var small = (await Get(Chair, $"{id}/films/{film}/file?small=true")).Bytes;
        Assert.True(Recording.Probe(new MemoryStream(small))?.IsVideo);
        Assert.InRange(small.Length / 6, 10_000, 40_000);
        Assert.InRange((await Get(Chair, $"{id}/films/{film}/file?sound=true")).Bytes.Length / 6, 3_000, 5_000);
        Assert.Equal("full", (await Read(Chair, $"{id}/feeds/plan", "films"))[0].GetProperty("quality").GetString());

        var before = options.UplinkMegabits;
        options.UplinkMegabits = 1;
        try
        {
            // Until the rooms of other tests have given their shares back.
            hub.Clock.Elapse(TimeSpan.FromSeconds(6));
            var told = (await Read(Chair, $"{id}/feeds/plan", "films"))[0];
            await Do(Chair, $"{id}/stage/film", new { film, playing = true });

            Assert.Equal($$"""{"film":"{{film}}","quality":"sound","hallQuality":"small","fits":true}""", $"{told}");
            Assert.True(
                (await ProceedingsOf(id)).Film
                    is { Quality: FilmQuality.Sound, HallQuality: FilmQuality.Small, HasSmall: true }
            );
            var plan = (await Get(Chair, $"{id}/feeds/plan")).Json;
            Assert.Equal(
                (2, false, 4),
                (
                    plan.GetProperty("viewers").GetInt32(),
                    plan.GetProperty("scrolls").GetBoolean(),
                    plan.GetProperty("pageSeconds").GetInt32()
                )
            );
        }
        finally
        {
            options.UplinkMegabits = before;
        }
    }

    [Fact]
    public async Task A_film_without_a_small_rendition_gives_its_only_one()
    {
        var id = await Open("lesson", Member);
        var film = await ShowFixture.PlayAsync(hub, id, Chair.Id);

        var file = await Get(Member, $"{id}/films/{film}/file?small=true");

        Assert.Equal(SampleRecordings.Read("sound.mp3"), file.Expect(HttpStatusCode.OK).Bytes);
    }

    [Theory]
    [InlineData("screen")]
    [InlineData("camera")]
    public async Task A_feed_whose_page_lost_its_network_is_resumed_without_a_new_tap(string kind)
    {
        var id = await Open();
        var lost = await Lapse(id, kind);

        Assert.Equal("feed.closed", (await SendFrame(Chair, id, lost, [])).Rule);
        await SendAccepted(Chair, id, await Share(Chair, id, kind, resume: true), Frame(9, isKey: true));
    }

    [Theory]
    [InlineData("slides")]
    [InlineData("recording")]
    [InlineData("stopped")]
    [InlineData("late")]
    public async Task A_lost_screen_does_not_come_back_once_the_room_has_moved_on(string meanwhile)
    {
        var id = await Open();
        var lost = await Lapse(id, "screen");

        hub.Clock.Elapse(meanwhile == "late" ? FeedLimits.MaxLapse : TimeSpan.Zero);
        await (
            meanwhile switch
            {
                "slides" => StageFixture.ShowAsync(hub, id, Chair.Id),
                "recording" => Do(Chair, $"{id}/recording", new { on = true }),
                "stopped" => Send(Chair, HttpMethod.Delete, $"{id}/feeds/{lost}"),
                _ => Hall(id).Tick(),
            }
        );

        await hub.SubmitAsync(id, new Enter(await hub.ActorAsync(Chair), Device));
        await Do(
            Chair,
            $"{id}/feeds",
            new
            {
                kind = "screen",
                clientId = "t-1",
                resume = true,
            },
            "feed.closed"
        );
    }

    private async Task<int> Lapse(string id, string kind)
    {
        var feed = await Share(Chair, id, kind);
        hub.Clock.Elapse(FeedLimits.MaxSilence);
        await Hall(id).Tick();
        return feed;
    }
}
