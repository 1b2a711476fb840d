using Grains.Gatherings;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Modules.Meetings;

/// <summary>This node's ffmpeg for cuts in a recorded screen. It does not wait behind the conversion of films.</summary>
internal sealed class ScreenEncoder(
    IOptions<UploadOptions> options,
    Spool spool,
    TimeProvider clock,
    ILogger<ScreenEncoder> log
) : IWebFeature, IScreenEncoder, IDisposable
{
    private const string Input = "in";

    /// <summary>What every viewer decodes. The buffer keeps each frame below <see cref="FeedLimits.MaxFrameBytes"/>.</summary>
    private const string Baseline =
        "-c:v libx264 -threads 1 -preset veryfast -profile:v baseline -level 4.0 -crf 20 -maxrate 20M -bufsize 6M "
        + "-x264-params keyint=infinite:scenecut=0:ref=1";

    private readonly MediaTool _ffmpeg = new(["ffmpeg"], atOnce: 1, log);

    public async Task<byte[][]?> EncodeFrom(byte[][] frames, int first)
    {
        if (options.Value.ConvertSeconds <= 0 || _ffmpeg.Program is null)
        {
            return null;
        }

        var folder = spool.CreateFolder();
        await _ffmpeg.Turns.WaitAsync();
        try
        {
            using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(options.Value.ConvertSeconds), clock);
            return await Encode(frames, first, folder, timeout.Token);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
        finally
        {
            _ffmpeg.Turns.Release();
            folder.Delete(recursive: true);
        }
    }

    public void Dispose() => _ffmpeg.Dispose();

    private async Task<byte[][]?> Encode(
        byte[][] frames,
        int first,
        DirectoryInfo folder,
        CancellationToken cancellation
    )
    {
        byte[] stream = [.. frames.SelectMany(static it => it[FrameHeader.Bytes..])];
        await File.WriteAllBytesAsync(Path.Combine(folder.FullName, Input), stream, cancellation);
        var arguments =
            $"-nostdin -v error -protocol_whitelist file -max_pixels {2 * FeedLimits.MaxPixels} -threads 1 -f h264 -r 25 "
            + $"-i {Input} -vf trim=start_frame={first},setpts=N/25/TB -r 25 {Baseline} -f image2 %06d.h264";
        var succeeded = await _ffmpeg.RunAsync(folder, arguments, cancellation);
        var files = Directory.GetFiles(folder.FullName, "*.h264").Order(StringComparer.Ordinal).ToArray();
        // With another count, nobody could tell which pictures belong to the cut.
        if (!succeeded || files.Length != frames.Length - first)
        {
            return null;
        }

        var encoded = new byte[files.Length][];
        for (var nth = 0; nth < files.Length; nth++)
        {
            var header = FrameHeader.From(frames[first + nth]);
            header = nth == 0 ? header with { Traits = header.Traits | FrameTraits.Key } : header;
            encoded[nth] = header.WithPayload(await File.ReadAllBytesAsync(files[nth], cancellation));
        }

        return encoded;
    }
}
