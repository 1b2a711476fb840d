using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Http;
using Web.Live;
using Web.Tests.Study;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>
/// Voice and video by reference: known by their bytes, bounded, and served in parts to those entitled.
/// </summary>
[Trait("Database", "Both")]
public sealed class ClipTests(HubServer hub) : IClassFixture<HubServer>
{
    [Theory]
    [InlineData("voice", "aac.m4a", "audio/mp4")]
    [InlineData("voice", "sound.mp3", "audio/mpeg")]
    [InlineData("video", "h264.mp4", "video/mp4")]
    public async Task A_recording_goes_in_and_comes_out_in_parts(string kind, string file, string type)
    {
        var id = await hub.OpenAsync();
        using var member = await hub.SignInAsync(Tenant.Member);
        var bytes = SampleRecordings.Read(file);
        var clip = (await member.SendAsync(Clips.Upload(id, kind, bytes, 12))).Expect(HttpStatusCode.Created).Json;
        Assert.Equal(
            (kind, 2, bytes.Length),
            (
                clip.GetProperty("kind").GetString(),
                clip.GetProperty("seconds").GetInt32(),
                clip.GetProperty("bytes").GetInt32()
            )
        );

        var path = $"/api/media/{clip.GetProperty("media").GetString()}";
        var whole = (await member.GetAsync(path)).Expect(HttpStatusCode.OK);
        Assert.Equal(bytes, whole.Bytes);
        Assert.Equal(type, whole.ContentHeaders.ContentType!.MediaType);
        Assert.Equal("bytes", whole.Header("Accept-Ranges"));
        Assert.Contains("sandbox", whole.Header("Content-Security-Policy"), StringComparison.Ordinal);
        var part = new HttpRequestMessage(HttpMethod.Get, path)
        {
            Headers = { Range = new RangeHeaderValue(1_000, 1_999) },
        };
        var middle = (await member.SendAsync(part)).Expect(HttpStatusCode.PartialContent);
        Assert.Equal(bytes[1_000..2_000], middle.Bytes);
        using var stranger = await hub.SignInAsync(Tenant.OffRoster);
        var stolen = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { Range = new RangeHeaderValue(0, 9) } };
        (await stranger.SendAsync(stolen)).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task What_is_no_recording_too_long_or_too_large_is_refused()
    {
        var id = await hub.OpenAsync();
        using var member = await hub.SignInAsync(Tenant.Member);
        foreach (
            var bytes in new byte[][]
            {
                [],
                "<html></html>"u8.ToArray(),
                Pictures.Png(4, 4),
                "OggS"u8.ToArray(),
                [0x1A, 0x45, 0xDF, 0xA3, .. "matroska"u8],
                "RIFF....WAVE"u8.ToArray(),
            }
        )
        {
            (await member.SendAsync(Clips.Upload(id, "voice", bytes, 5))).Expect(
                HttpStatusCode.UnsupportedMediaType,
                "media.recording-type"
            );
        }

        (await member.SendAsync(Clips.Upload(id, "voice", SampleRecordings.Mp3(61), 5))).Expect(
            HttpStatusCode.RequestEntityTooLarge,
            "media.clip-size"
        );
        (await member.SendAsync(Clips.Upload(id, "video", SampleRecordings.Read("video-301s.mp4"), 5))).Expect(
            HttpStatusCode.RequestEntityTooLarge,
            "media.clip-size"
        );
        (
            await member.SendAsync(Clips.Upload(id, "voice", SampleRecordings.Voice((int)SpooledClip.MaxVoice + 1), 60))
        ).Expect(HttpStatusCode.RequestEntityTooLarge, "media.clip-size");
        (
            await member.SendAsync(Clips.Upload(id, "voice", SampleRecordings.Voice((int)SpooledClip.MaxVoice), 60))
        ).Expect(HttpStatusCode.Created);
        (await member.SendAsync(Clips.Upload(id, "video", SampleRecordings.Read("video-300s.mp4"), 300))).Expect(
            HttpStatusCode.Created
        );
        (
            await member.SendAsync(
                Clips.Upload(id, "video", SampleRecordings.Video((int)PictureUpload.MaxBody + 1), 60)
            )
        ).Expect(HttpStatusCode.Created);
    }

    [Fact]
    public async Task A_video_sent_as_a_chat_file_loses_its_location()
    {
        using var member = await hub.CallAsync(Tenant.Member);
        byte[] video = [.. SampleRecordings.Read("vp9.mp4"), 0, 0, 0, 24, .. "udtaxyz+39.90+116.40"u8];
        var form = new MultipartFormDataContent { { new ByteArrayContent(video), "file", "home.mp4" } };
        var sent = await member.SendAsync(
            new HttpRequestMessage(HttpMethod.Post, $"/api/media?gathering=chat-{Tenant.Branch}") { Content = form }
        );

        var stored = await member.GetAsync(
            $"/api/media/{sent.Expect(HttpStatusCode.Created).Json.GetProperty("media")}"
        );
        Assert.Equal(video[..^24], stored.Bytes[..^24]);
        Assert.DoesNotContain("+116.40", stored.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_ones_own_recording_of_this_gathering_is_posted_as_what_it_is()
    {
        var (here, there) = (await hub.OpenAsync(), await hub.OpenAsync());
        using var member = await hub.SignInAsync(Tenant.Member);
        using var other = await hub.SignInAsync(Tenant.NonRegistered);
        var own = await UploadAsync(member, here);
        using var socket = await HubSocket.OpenAsync(hub.Origin, member.Token, hub.Origin);
        await socket.InvokeAsync("Join", $"\"{here}\"", "null", "null");
        Assert.Equal("post.clip", await PostAsync("c-1", Clip(await UploadAsync(other, here))));
        Assert.Equal("post.clip", await PostAsync("c-2", Clip(await UploadAsync(member, there))));
        Assert.Equal("post.clip", await PostAsync("c-3", Clip(own, seconds: 6)));
        Assert.Equal("post.clip", await PostAsync("c-4", Clip(own, kind: "video")));
        Assert.Equal("post.clip", await PostAsync("c-5", Clip(own, bytes: 99)));
        Assert.Equal("request.invalid", await PostAsync("c-6", Clip(own, kind: "film")));
        Assert.Equal("ok", await PostAsync("c-7", Clip(own)));
        var page = (await member.GetAsync($"/api/gatherings/{here}/log"))
            .Json.GetProperty("entries")
            .EnumerateArray()
            .Last();
        Assert.Equal(own, page.GetProperty("clip").GetProperty("media").GetString());

        static string Clip(string media, string kind = "voice", int seconds = 2, int bytes = 5_000) =>
            JsonSerializer.Serialize(
                new
                {
                    media,
                    kind,
                    seconds,
                    bytes,
                }
            );

        async Task<string> PostAsync(string id, string clip) =>
            HubSocket.OutcomeOf(
                await socket.InvokeAsync("Post", $"\"{here}\"", $$"""{"clientId":"{{id}}","text":"","clip":{{clip}}}""")
            );

        static async Task<string> UploadAsync(HubCaller caller, string gathering) =>
            (await caller.SendAsync(Clips.Upload(gathering, "voice", SampleRecordings.Voice(5_000), 2)))
                .Expect(HttpStatusCode.Created)
                .Json.GetProperty("media")
                .GetString()!;
    }

    [Fact]
    public async Task A_lesson_is_served_in_ranges_counts_as_listening_and_is_gone_once_withdrawn()
    {
        var id = await LessonFixture.SendAsync(hub);
        using var listener = await hub.CallAsync(Tenant.Officer);
        var range = new HttpRequestMessage(HttpMethod.Get, $"/api/lessons/{id}/recording")
        {
            Headers = { Range = new RangeHeaderValue(4, 7) },
        };
        var part = (await listener.SendAsync(range)).Expect(HttpStatusCode.PartialContent);
        Assert.Equal(("ftyp", "video/mp4"), (part.Text, part.ContentHeaders.ContentType!.MediaType));

        using var socket = await HubSocket.OpenAsync(hub.Origin, listener.Token, hub.Origin);
        for (var beat = 0; beat <= 10; beat++)
        {
            hub.Clock.Advance(TimeSpan.FromSeconds(15));
            await socket.InvokeAsync("Reading", $"\"{id}\"", "true");
        }

        Assert.True((await listener.GetAsync($"/api/lessons/{id}")).Json.GetProperty("played").GetBoolean());
        await hub.Services.GetRequiredService<ReadingReports>().Report(all: true);
        // Queues behind a report that the hub's own timer may have under way.
        await hub.GrainFactory.GetGrain<IReadingGrain>(Tenant.Officer.Id).Add([]);
        var lines = (await listener.GetAsync("/api/me/reading")).Json.GetProperty("lines").EnumerateArray();
        Assert.InRange(
            lines
                .Where(static line => line.GetProperty("title").GetString() == "交接班")
                .Sum(static line => line.GetProperty("heard").GetInt32()),
            135,
            165
        );

        (await listener.PostAsync($"/api/lessons/{id}/withdraw", """{"requestId":"r-1","why":"有误"}""")).Expect(
            HttpStatusCode.NoContent
        );
        (await listener.GetAsync($"/api/lessons/{id}/recording")).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_gathering_refuses_recordings_that_do_not_play_on_every_phone()
    {
        var id = await hub.OpenAsync();
        using var member = await hub.SignInAsync(Tenant.NonRegistered);
        foreach (
            var (kind, bytes) in new (string, byte[])[]
            {
                ("video", SampleRecordings.Read("opus.webm")),
                ("voice", SampleRecordings.Read("opus.webm")),
                ("video", SampleRecordings.Read("vp9.mp4")),
                ("voice", [.. "OggS"u8, 0, 2, .. new byte[100]]),
            }
        )
        {
            (await member.SendAsync(Clips.Upload(id, kind, bytes, 2))).Expect(
                HttpStatusCode.UnsupportedMediaType,
                "media.recording-type"
            );
        }
    }
}
