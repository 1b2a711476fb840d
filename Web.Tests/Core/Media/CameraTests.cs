using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Http;
using Platform.Storage;
using SkiaSharp;
using Web.Tests.Study;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>What cameras produce: HEIC, HEVC and positions. Needs ffmpeg, libheif's tools and ExifTool.</summary>
public sealed class CameraTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Position = @"116\.3|39\.9";

    [Theory]
    [InlineData("picture", "photo.jpg")]
    [InlineData("picture", "photo.png")]
    [InlineData("picture", "photo.webp")]
    [InlineData("file", "photo.heic")]
    [InlineData("file", "photo.tiff")]
    [InlineData("file", "motion.jpg")]
    [InlineData("file", "hevc-hdr.mov")]
    [InlineData("file", "trailer.mp4")]
    [InlineData("video", "trail.mp4")]
    public async Task An_upload_loses_its_position_and_keeps_what_it_shows(string part, string name)
    {
        var sent = SampleRecordings.Geotagged(name);
        var before = await ExifTool.ReadAsync(sent);
        Assert.Matches(Position, before);

        var stored = await FetchAsync(await UploadAsync(part, sent));

        var after = await ExifTool.ReadAsync(stored.Bytes);
        Assert.DoesNotMatch(Position, after + stored.Text);
        Assert.DoesNotMatch("Bad CRC", after);
        Assert.Equal(sent.Length, stored.Bytes.Length);
        Assert.Equal(Turn(before), Turn(after));
        Assert.Equal(Recording.Probe(new MemoryStream(sent)), Recording.Probe(new MemoryStream(stored.Bytes)));
        if (part == "picture")
        {
            using SKBitmap was = SKBitmap.Decode(sent),
                now = SKBitmap.Decode(stored.Bytes);
            Assert.Equal(was.Bytes, now.Bytes);
        }

        static string Turn(string tags) =>
            tags.Split('\n').First(static line => line.Split(':')[0] is "Orientation" or "Rotation");
    }

    [Fact]
    public async Task A_Matroska_file_loses_its_position_and_nothing_else()
    {
        var bytes = SampleRecordings.Geotagged("clip.mkv");

        var stored = await FetchAsync(await UploadAsync("file", bytes));

        var position = "+39.9000+116.3000/"u8;
        bytes.AsSpan(bytes.AsSpan().IndexOf(position), position.Length).Fill((byte)' ');
        // The CRC-32 of the Tags element around it, and what zlib computes for the blanked tags.
        Convert.FromHexString("2F4529AC").CopyTo(bytes, bytes.AsSpan().IndexOf(Convert.FromHexString("C1C75C5E")));
        Assert.Equal(bytes, stored.Bytes);
    }

    [Fact]
    public async Task A_WebM_file_loses_its_position_and_nothing_else()
    {
        var sent = SampleRecordings.Geotagged("clip.webm");
        Assert.Matches(Position, await ExifTool.ReadAsync(sent));

        var stored = await FetchAsync(await UploadAsync("file", sent));

        Assert.DoesNotMatch(Position, await ExifTool.ReadAsync(stored.Bytes));
        var position = "+39.9000+116.3000/"u8;
        sent.AsSpan(sent.AsSpan().IndexOf(position), position.Length).Fill((byte)' ');
        Assert.Equal(sent, stored.Bytes);
    }

    [Fact]
    public void A_Matroska_file_that_breaks_off_anywhere_still_loses_its_position()
    {
        var whole = SampleRecordings.Geotagged("clip.mkv");
        for (var length = 0; length < whole.Length; length++)
        {
            using var file = new MemoryStream(whole[..length]);
            Geotags.Remove(file);
            Assert.Equal(-1, file.ToArray().AsSpan().IndexOf("+39.9000+116.3000/g"u8));
        }
    }

    [Fact]
    public async Task A_document_that_speaks_of_places_stays_as_it_is()
    {
        var sent = """<venue Latitude="39.9" Longitude="116.3"/>"""u8.ToArray();
        Assert.Equal(sent, (await FetchAsync(await UploadAsync("file", sent))).Bytes);
    }

    [Theory]
    [InlineData("")]
    [InlineData("/thumb")]
    public async Task A_HEIC_picture_reaches_the_others_as_JPEG(string size)
    {
        Tools.Require("heif-dec", "heif-convert");
        var stored = await FetchAsync(await UploadAsync("picture", SampleRecordings.Geotagged("photo.heic")), size);

        Assert.Equal(new PictureInfo(PictureKind.Jpeg, 96, 64), PictureHeader.Read(stored.Bytes));
        Assert.DoesNotMatch(Position, await ExifTool.ReadAsync(stored.Bytes));
    }

    [Fact]
    public async Task An_HEVC_video_in_HDR_reaches_the_others_upright_as_H264_with_its_sound()
    {
        Tools.Require("ffmpeg");
        var stored = await FetchAsync(await UploadAsync("video", SampleRecordings.Geotagged("hevc-hdr.mov")));

        var tags = await ExifTool.ReadAsync(stored.Bytes);
        Assert.Superset(
            new HashSet<string>
            {
                "CompressorID: avc1",
                "AudioFormat: mp4a",
                "ImageSize: 64 96",
                "TransferCharacteristics: 1",
            },
            tags.Split('\n').ToHashSet()
        );
        Assert.DoesNotMatch(Position, tags);
    }

    [Theory]
    [InlineData("hevc-hdr.mov")]
    [InlineData("trail.mp4")]
    public async Task A_lesson_plays_everywhere_and_names_no_place(string name)
    {
        Tools.Require("ffmpeg");
        var id = await LessonFixture.SendAsync(hub, SampleRecordings.Geotagged(name));

        using var listener = await hub.CallAsync(Tenant.Officer);
        var stored = await listener.GetAsync($"/api/lessons/{id}/recording");
        Assert.Equal(2, Recording.Probe(new MemoryStream(stored.Bytes))?.Seconds);
        Assert.DoesNotMatch(Position, await ExifTool.ReadAsync(stored.Bytes));
    }

    [Theory]
    [InlineData("picture", "photo.heic", "media.heic")]
    [InlineData("video", "hevc-hdr.mov", "media.recording-type")]
    public async Task A_hub_that_does_not_convert_says_how_to_send_it(string part, string name, string rule)
    {
        var options = hub.Services.GetRequiredService<IOptions<UploadOptions>>().Value;
        options.ConvertSeconds = 0;
        try
        {
            var answer = await UploadAsync(part, SampleRecordings.Geotagged(name));
            Assert.Matches("Most Compatible", answer.Expect(HttpStatusCode.UnsupportedMediaType, rule).Text);
        }
        finally
        {
            options.ConvertSeconds = new UploadOptions().ConvertSeconds;
        }
    }

    [Fact]
    public async Task A_damaged_HEIC_picture_is_refused() =>
        Assert.Equal(
            "media.heic",
            (await UploadAsync("picture", SampleRecordings.Geotagged("photo.heic")[..200])).Rule
        );

    [Fact]
    public async Task An_HEVC_video_that_goes_into_a_consultation_as_a_file_is_converted_too()
    {
        Tools.Require("ffmpeg");
        using var member = await hub.CallAsync(Tenant.Member);
        using var form = new MultipartFormDataContent
        {
            { new ByteArrayContent(SampleRecordings.Read("hevc.mp4")), "file", "clip.mp4" },
        };

        var sent = await member.SendAsync(
            new(HttpMethod.Post, $"/api/media?consultation={await hub.AskAsync()}") { Content = form }
        );

        var stored = await member.GetAsync($"/api/media/{sent.Json.GetProperty("media")}");
        Assert.Equal("video/mp4", Recording.Probe(new MemoryStream(stored.Bytes))?.ContentType);
    }

    [Fact]
    public async Task A_conversion_whose_time_is_up_leaves_no_file_and_frees_its_turn()
    {
        Tools.Require("ffmpeg");
        using var converter = new MediaConverter(
            hub.Services.GetRequiredService<Spool>(),
            Options.Create(new UploadOptions()),
            new TimeIsUp(),
            NullLogger<MediaConverter>.Instance
        );
        using var video = new MemoryStream(SampleRecordings.Read("hevc.mp4"));

        for (var attempt = 0; attempt < 2; attempt++)
        {
            Assert.Equal(
                MediaRefusals.ConvertTime,
                await converter.HevcToH264Async(video, "m-1", MediaRefusals.ClipSize, default)
            );
        }

        Assert.Empty(Directory.GetDirectories(Path.Combine(hub.Storage.Data, "spool")));
    }

    private async Task<Reply> UploadAsync(string part, byte[] bytes)
    {
        using var member = await hub.CallAsync(Tenant.Member);
        var form = new MultipartFormDataContent { { new ByteArrayContent(bytes), part, "IMG_0001" } };
        return await member.SendAsync(
            new HttpRequestMessage(HttpMethod.Post, $"/api/media?gathering=chat-{Tenant.Branch}") { Content = form }
        );
    }

    private async Task<Reply> FetchAsync(Reply upload, string size = "")
    {
        using var other = await hub.CallAsync(Tenant.Officer);
        var id = upload.Expect(HttpStatusCode.Created).Json.GetProperty("media");
        return (await other.GetAsync($"/api/media/{id}{size}")).Expect(HttpStatusCode.OK);
    }
}
