using System.Text;
using Platform.Core;

namespace Grains.Tests.Core;

/// <summary>Recordings are checked by their content.</summary>
public sealed class RecordingTests
{
    [Theory]
    [InlineData("aac.m4a", "audio/mp4", 2)]
    [InlineData("sound.mp3", "audio/mpeg", 2)]
    [InlineData("h264.mp4", "video/mp4", 2)]
    [InlineData("h264.mov", "video/mp4", 2)]
    [InlineData("fragmented.mp4", "video/mp4", 2)]
    [InlineData("video-301s.mp4", "video/mp4", 301)]
    public void H264_AAC_and_MP3_are_recognised_and_measured(string file, string type, int seconds)
    {
        var recording = Probe(SampleRecordings.Read(file));
        Assert.Equal((type, seconds), (recording?.ContentType, recording?.Seconds ?? 0));
    }

    [Theory]
    [InlineData("opus.webm")]
    [InlineData("opus.mp4")]
    [InlineData("h264-opus.mp4")]
    [InlineData("vp9.mp4")]
    [InlineData("hevc.mp4")]
    [InlineData("h264-444.mp4")]
    public void What_does_not_play_on_every_phone_is_refused(string file) =>
        Assert.Null(Probe(SampleRecordings.Read(file)));

    [Theory]
    [InlineData("android-location.mp4")]
    [InlineData("iphone-location.mov")]
    public void The_place_where_a_video_was_taken_is_erased(string file)
    {
        var bytes = SampleRecordings.Read(file);
        Assert.Contains("+116.3", Encoding.Latin1.GetString(bytes), StringComparison.Ordinal);
        Recording.RemoveLocation(new MemoryStream(bytes));
        Assert.DoesNotContain("+116.3", Encoding.Latin1.GetString(bytes), StringComparison.Ordinal);
        Assert.Equal(2, Probe(bytes)!.Seconds);
    }

    [Fact]
    public void A_truncated_file_or_one_that_only_starts_like_a_recording_is_refused()
    {
        Assert.Null(Probe([]));
        Assert.Null(Probe(SampleRecordings.Read("h264.mp4")[..^1]));
        Assert.Null(Probe([.. SampleRecordings.Mp3(1), .. new byte[5000]]));
    }

    [Theory]
    [InlineData("h264.mov")]
    [InlineData("fragmented.mp4")]
    [InlineData("sound.mp3")]
    public void No_damaged_byte_makes_the_check_throw(string file)
    {
        var bytes = SampleRecordings.Read(file);
        for (var at = 0; at < bytes.Length; at++)
        {
            bytes[at] ^= 0xFF;
            Assert.Null(Record.Exception(() => Probe(bytes)));
            Assert.Null(Record.Exception(() => Recording.RemoveLocation(new MemoryStream([.. bytes]))));
            bytes[at] ^= 0xFF;
        }
    }

    private static Recording? Probe(byte[] bytes) => Recording.Probe(new MemoryStream(bytes));
}
