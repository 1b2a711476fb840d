using System.Diagnostics;
using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Cuts in a screen of six pages, 3 s apart. Each page is one shade of grey, so a decoded picture tells its number.</summary>
public sealed partial class StageTests
{
    private const int PageSide = 64;
    private const int ShadeStep = 30;

    [Theory]
    [InlineData(2, 4, 0, "1 4 5 6")]
    [InlineData(1, 3, 0, "3 4 5 6")]
    // Page 3 came up during the cut, and stays for two seconds after it.
    [InlineData(2, 3, 1_000, "1 3 4 5 6")]
    // The cut ends a moment before page 3 goes.
    [InlineData(2, 4, -300, "1 4 5 6")]
    // The last page rests, and no frame follows the cut.
    [InlineData(5, 6, 500, "1 2 3 4 6")]
    [InlineData(5, 6, 60_000, "1 2 3 4")]
    public async Task A_cut_takes_its_own_pages_and_the_screen_after_it_still_decodes(
        int first,
        int last,
        int later,
        string kept
    )
    {
        var (id, shownAt) = await RecordPages(keyEvery: 100);
        var (from, to) = (shownAt[first - 1], shownAt[last - 1] + later);

        await Do(Chair, $"{id}/replay/cuts", new { from, to });
        await Do(Chair, $"{id}/replay/cuts", new { from, to });

        var stored = await StoredFrames(id);
        Assert.Equal(kept, await DecodePages(stored));
        Assert.DoesNotContain(stored, it => it.Header.At >= from && it.Header.At < to);
        var atEnd = await Get(Other, $"{id}/replay/screen?at={shownAt[^1] + 2_000}");
        Assert.Equal(kept[^1], (await DecodePages(FramesIn(atEnd.Expect(HttpStatusCode.OK).Bytes)))[^1]);
    }

    [Fact]
    public async Task Two_cuts_at_once_bring_back_nothing_of_each_other()
    {
        var (id, shownAt) = await RecordPages(keyEvery: 100);

        await Task.WhenAll(
            Do(Chair, $"{id}/replay/cuts", new { from = shownAt[1], to = shownAt[2] }),
            Do(Chair, $"{id}/replay/cuts", new { from = shownAt[3], to = shownAt[4] })
        );

        Assert.Equal("1 3 5 6", await DecodePages(await StoredFrames(id)));
    }

    [Fact]
    public async Task Without_a_converter_the_screen_goes_on_at_its_next_key_frame()
    {
        var (id, shownAt) = await RecordPages(keyEvery: 3);
        var options = hub.Services.GetRequiredService<IOptions<UploadOptions>>().Value;
        var before = options.ConvertSeconds;
        options.ConvertSeconds = 0;
        try
        {
            var exact = new
            {
                from = shownAt[1],
                to = shownAt[2],
                exact = true,
            };
            await hub.DoAsync(Chair, $"/api/gatherings/{id}/replay/cuts", exact, RecordingRefusals.CutLosesScreen.Rule);
            Assert.Equal("1 2 3 4 5 6", await DecodePages(await StoredFrames(id)));

            await Do(Chair, $"{id}/replay/cuts", new { from = shownAt[1], to = shownAt[2] });
            await Do(Chair, $"{id}/replay/cuts", new { from = shownAt[3], to = shownAt[3] + 500 });
        }
        finally
        {
            options.ConvertSeconds = before;
        }

        Assert.Equal("1 4 5 6", await DecodePages(await StoredFrames(id)));
    }

    [Fact]
    public async Task A_recorded_screen_that_has_changed_is_asked_for_a_key_frame_every_ten_seconds()
    {
        var id = await Open();
        await Do(Chair, $"{id}/recording", new { on = true });
        var feed = await Share(Chair, id);
        await SendAccepted(Chair, id, feed, Frame(1, isKey: true));

        hub.Clock.Elapse(TimeSpan.FromSeconds(5));
        Assert.False((await SendAccepted(Chair, id, feed, Frame(2))).GetProperty("key").GetBoolean());
        hub.Clock.Elapse(TimeSpan.FromSeconds(5));
        Assert.True((await SendAccepted(Chair, id, feed, [])).GetProperty("key").GetBoolean());
    }

    private async Task<(string Id, long[] ShownAt)> RecordPages(int keyEvery)
    {
        byte[] delimiter = [0, 0, 0, 1, 9];
        var stream = await RunFfmpeg(
            $"-f lavfi -i nullsrc=s={PageSide}x{PageSide},geq=lum={ShadeStep}*(N+1):cb=128:cr=128 -frames:v 6 "
                + $"-pix_fmt yuv420p -profile:v baseline -x264-params aud=1:scenecut=0:keyint={keyEvery} -f h264 -",
            []
        );
        int[] starts =
        [
            .. Enumerable.Range(0, stream.Length).Where(at => stream.AsSpan(at).StartsWith(delimiter)),
            stream.Length,
        ];
        var id = await Open();
        await Do(Chair, $"{id}/recording", new { on = true });
        var feed = await Share(Chair, id);
        for (var nth = 0; nth < starts.Length - 1; nth++)
        {
            var traits = nth % keyEvery == 0 ? FrameTraits.Key : FrameTraits.None;
            var header = new FrameHeader(traits, 0, (uint)nth + 1, PageSide, PageSide, 0, 0);
            await SendAccepted(Chair, id, feed, header.WithPayload(stream.AsSpan(starts[nth]..starts[nth + 1])));
            hub.Clock.Elapse(TimeSpan.FromSeconds(3));
            await Hall(id).Tick();
        }

        await hub.SubmitAsync(id, new Close(await hub.ActorAsync(Chair)));
        long[] shownAt = [.. (await StoredFrames(id)).Select(static it => it.Header.At)];
        var talk = Take.Silent(Chair.Id, TakeSource.Voice, shownAt[0], shownAt[^1] + 3_000);
        await hub.Services.GetRequiredService<Recordings>().Save(id, talk);
        return (id, shownAt);
    }

    private async Task<List<(FrameHeader Header, byte[] Payload)>> StoredFrames(string id)
    {
        using var all = new MemoryStream();
        await hub
            .Services.GetRequiredService<ScreenRecordings>()
            .Write(id, 0, long.MaxValue, 0, all, CancellationToken.None);
        return FramesIn(all.ToArray());
    }

    private static async Task<string> DecodePages(List<(FrameHeader Header, byte[] Payload)> frames)
    {
        // A page drops a frame that does not follow the last, where ffmpeg would guess.
        Assert.All(frames, (it, nth) =>
            Assert.True(it.Header.IsKey || (nth > 0 && frames[nth - 1].Header.Number + 1 == it.Header.Number))
        );
        var pictures = await RunFfmpeg(
            "-f h264 -i - -vsync 0 -f rawvideo -",
            [.. frames.SelectMany(static it => it.Payload)]
        );
        return string.Join(
            ' ',
            pictures.Chunk(PageSide * PageSide * 3 / 2).Select(static it => (it[0] + (ShadeStep / 2)) / ShadeStep)
        );
    }

    private static async Task<byte[]> RunFfmpeg(string arguments, byte[] input)
    {
        using var output = new MemoryStream();
        using var ffmpeg = Process.Start(
            new ProcessStartInfo(Tools.Require("ffmpeg"), $"-v error {arguments}")
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;
        await ffmpeg.StandardInput.BaseStream.WriteAsync(input);
        ffmpeg.StandardInput.Close();
        await ffmpeg.StandardOutput.BaseStream.CopyToAsync(output);
        await ffmpeg.WaitForExitAsync();
        Assert.Equal(0, ffmpeg.ExitCode);
        return output.ToArray();
    }
}
