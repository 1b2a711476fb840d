using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class StageTests
{
    [Theory]
    [InlineData("h264.mp4", "video/mp4", true)]
    [InlineData("hevc.mp4", "video/mp4", false)]
    [InlineData("h264-opus.mp4", "video/mp4", true)]
    [InlineData("opus.webm", "audio/mp4", false)]
    [InlineData("sound.mp3", "audio/mpeg", false)]
    public async Task A_film_is_converted_after_its_request_into_what_phones_play(
        string name,
        string type,
        bool soundAlone
    )
    {
        Tools.Require("ffmpeg");
        var id = await Open("lesson", Member);

        var film = await AddFilm(id, SampleRecordings.Read(name));

        Assert.True(film.GetProperty("ready").GetBoolean(), $"{film}");
        Assert.InRange(film.GetProperty("length").GetInt32(), 1_800, 2_300);
        var file = $"{id}/films/{film.GetProperty("id")}/file";
        (await Get(Member, file)).Expect(HttpStatusCode.NotFound);
        await Do(Chair, $"{id}/stage/film", new { film = film.GetProperty("id"), playing = true });
        Assert.Equal(type, Recording.Probe(new MemoryStream((await Get(Member, file)).Bytes))?.ContentType);
        Assert.Equal(soundAlone ? true : null, (await ProceedingsOf(id)).Film!.SoundAlone);
        if (soundAlone)
        {
            Assert.Equal(
                "audio/mp4",
                Recording.Probe(new MemoryStream((await Get(Member, $"{file}?sound=true")).Bytes))?.ContentType
            );
        }
    }

    [Theory]
    [InlineData("这不是影片")]
    [InlineData("ffconcat version 1.0\nfile 'in'\n")]
    [InlineData("#EXTM3U\n#EXT-X-TARGETDURATION:1\n#EXTINF:1,\nin\n#EXT-X-ENDLIST\n")]
    public async Task What_is_no_film_is_refused_with_its_cause(string content)
    {
        Tools.Require("ffmpeg");
        var id = await Open();

        var film = await AddFilm(id, System.Text.Encoding.UTF8.GetBytes(content));

        Assert.Equal("film.format", film.GetProperty("fault").GetProperty("rule").GetString());
        await Do(Chair, $"{id}/stage/film", new { film = film.GetProperty("id") }, "film.not-ready");
        Assert.Equal("film.empty", (await UploadFilm(id, ShowFixture.NewFilmId(), [])).Rule);
    }

    [Fact]
    public async Task A_failed_film_shows_its_cause_until_that_file_is_tried_again()
    {
        Tools.Require("ffmpeg");
        var id = await Open();
        await AddFilm(id, "不是影片"u8.ToArray());
        var again = await AddFilm(id, "还不是影片"u8.ToArray());

        var other = ShowFixture.NewFilmId();
        await Send(Chair, HttpMethod.Post, $"{id}/films?film={other}&name=另一个.mp4", new StringContent("也不是"));
        await hub.Services.SettleAsync();

        Assert.Equivalent(
            new[] { again.GetProperty("id").GetString(), other },
            (await Read(Chair, $"{id}/films", "films")).EnumerateArray().Select(it => it.GetProperty("id").GetString()),
            strict: true
        );
    }

    [Fact]
    public async Task A_phones_film_in_HDR_plays_without_the_place_where_it_was_taken()
    {
        Tools.Require("ffmpeg");
        var id = await Open();

        var film = await AddFilm(id, SampleRecordings.Geotagged("hevc-hdr.mov"));

        var file = (await Get(Chair, $"{id}/films/{film.GetProperty("id")}/file")).Bytes;
        Assert.True(Recording.Probe(new MemoryStream(file)) is { IsVideo: true, IsHdr: false });
        Assert.Equal(-1, file.AsSpan().IndexOf("+39.9"u8));
    }

    [Fact]
    public async Task Without_a_converter_only_what_phones_play_is_taken()
    {
        var (id, options) = (await Open(), hub.Services.GetRequiredService<IOptions<UploadOptions>>().Value);
        var before = options.ConvertSeconds;
        options.ConvertSeconds = 0;
        try
        {
            Assert.True((await AddFilm(id, SampleRecordings.Read("h264.mp4"))).GetProperty("ready").GetBoolean());
            Assert.Equal(
                "film.no-converter",
                (await UploadFilm(id, ShowFixture.NewFilmId(), SampleRecordings.Read("hevc.mp4"))).Rule
            );
        }
        finally
        {
            options.ConvertSeconds = before;
        }
    }

    [Fact]
    public async Task Play_pause_and_seek_are_entries_from_which_the_position_follows_also_in_the_replay()
    {
        var id = await Open("lesson", Member);
        var film = (await AddFilm(id, SampleRecordings.Mp3(seconds: 600))).GetProperty("id").GetString();
        await Do(Chair, $"{id}/recording", new { on = true });
        await Do(
            Chair,
            $"{id}/stage/film",
            new
            {
                film,
                playing = true,
                position = 601_000,
            },
            "film.position"
        );
        await Do(
            Chair,
            $"{id}/stage/film",
            new
            {
                film,
                playing = true,
                position = 100_000,
            }
        );
        var playing = (await ProceedingsOf(id)).Film!;
        await Do(Chair, $"{id}/stage/film", new { film, playing = true });
        await Do(Member, $"{id}/stage/film", new { film, playing = false }, "stage.presenter");
        Assert.Equal(playing, (await ProceedingsOf(id)).Film);

        for (var beat = 0; beat < 4; beat++)
        {
            hub.Clock.Elapse(TimeSpan.FromSeconds(3));
            await Hall(id).Tick();
        }

        await Do(Chair, $"{id}/stage/film", new { film, playing = false });

        var paused = (await ProceedingsOf(id)).Film!;
        Assert.Equal((false, 100_000 + paused.At - playing.At), (paused.Playing, paused.Position));
        await hub.SubmitAsync(id, new Close(await hub.ActorAsync(Chair)));
        Assert.Null((await ProceedingsOf(id)).Film);
        // Nobody spoke, and the time is in the replay all the same.
        Assert.InRange((await Read(Other, $"{id}/replay", "length")).GetInt32(), 9_000, int.MaxValue);
        (await Send(Chair, HttpMethod.Delete, $"{id}/films/{film}")).Expect(HttpStatusCode.NoContent);
        (await Get(Other, $"{id}/films/{film}/file")).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_screen_a_video_and_new_slides_take_each_others_place_and_music_plays_beside_them()
    {
        var (id, chair) = (await Open(), await hub.ActorAsync(Chair));
        var video = new StageFilm(
            ShowFixture.NewFilmId(),
            "宣传片",
            Video: true,
            60_000,
            0,
            0,
            Playing: true,
            Chair.Id
        );
        await Share(Chair, id);

        await hub.SubmitAsync(id, new CueFilm(chair, video));
        Assert.True(await ProceedingsOf(id) is { Screen: null, Film.Video: true });
        await Share(Chair, id, tap: "t-2");
        Assert.True(await ProceedingsOf(id) is { Screen: not null, Film: null });
        await ShowFixture.PlayAsync(hub, id, Chair.Id);
        Assert.True(await ProceedingsOf(id) is { Screen: not null, Film.Video: false });
        await StageFixture.ShowAsync(hub, id, Chair.Id);
        Assert.True(await ProceedingsOf(id) is { Screen: null, Film.Video: false, Stage: not null });
    }

    private Task<Reply> UploadFilm(string id, string film, byte[] file) =>
        Send(Chair, HttpMethod.Post, $"{id}/films?film={film}&name=宣传片.mp4", new ByteArrayContent(file));

    private async Task<JsonElement> AddFilm(string id, byte[] file)
    {
        var film = ShowFixture.NewFilmId();
        (await UploadFilm(id, film, file)).Expect(HttpStatusCode.OK);
        await hub.Services.SettleAsync();
        return (await Read(Chair, $"{id}/films", "films"))
            .EnumerateArray()
            .Single(it => it.GetProperty("id").GetString() == film);
    }
}
