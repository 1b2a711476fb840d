using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Platform.Http;

/// <summary>Turns what phones produce into what every phone shows, where the tools for it are installed.</summary>
public sealed class MediaConverter(
    Spool spool,
    IOptions<UploadOptions> options,
    TimeProvider clock,
    ILogger<MediaConverter> log
) : IWebFeature, IDisposable
{
    private const int PictureSeconds = 60;
    private const int MaxSeconds = 3600;

    /// <summary>ffmpeg's filter for at most 1280 px, with even sides. Before 4.3 it has no <c>force_divisible_by</c>.</summary>
    public const string Shrink =
        "scale='max(2,2*trunc(iw*min(1280,max(iw,ih))/max(iw,ih)/2))':'max(2,2*trunc(ih*min(1280,max(iw,ih))/max(iw,ih)/2))'";

    /// <summary>Without it, HDR looks washed out in 8 bits.</summary>
    public const string ToneMap =
        "zscale=t=linear:npl=100,format=gbrpf32le,zscale=p=bt709,tonemap=hable:desat=0,zscale=t=bt709:m=bt709:r=tv";

    /// <summary>As the client draws a photo.</summary>
    private static readonly PictureSize Photo = new(1600, 1600, MediaStore.MaxBytes);

    /// <summary>libheif renamed it in 1.18.</summary>
    private readonly MediaTool _heif = new(["heif-dec", "heif-convert"], atOnce: 2, log);
    private readonly MediaTool _ffmpeg = new(["ffmpeg"], atOnce: 1, log);

    /// <summary>One video a member: nobody fills the queue, not even a phone that repeats its request.</summary>
    private readonly ConcurrentDictionary<string, bool> _senders = new(StringComparer.Ordinal);

    public bool HasLibheif => _heif.Program is not null;

    public bool HasFfmpeg => _ffmpeg.Program is not null;

    /// <summary>Replaces a HEIC picture by a JPEG, or says how else to send it. Any other file stays as it is.</summary>
    public async Task<Refusal?> HeicToJpegAsync(Stream file, CancellationToken cancellation) =>
        Geotags.IsHeif(file)
            ? await ReplaceAsync(file, _heif, PictureSeconds, MediaRefusals.Heic, DrawAsync, cancellation)
            : null;

    /// <summary>Replaces an HEVC video by H.264, or says how else to send it. Any other file stays as it is.</summary>
    /// <param name="tooLong">The answer to a video of more than five minutes.</param>
    public async Task<Refusal?> HevcToH264Async(
        Stream file,
        string member,
        Refusal tooLong,
        CancellationToken cancellation
    )
    {
        if (Recording.ProbeHevc(file) is not { } video)
        {
            return null;
        }

        if (video.Seconds > UploadLimits.VideoSeconds)
        {
            return tooLong;
        }

        if (!_senders.TryAdd(member, true))
        {
            return MediaRefusals.Busy;
        }

        try
        {
            return await ReplaceAsync(
                file,
                _ffmpeg,
                MaxSeconds,
                MediaRefusals.RecordingType,
                (folder, deadline) => EncodeAsync(folder, video.IsHdr, deadline),
                cancellation
            );
        }
        finally
        {
            _senders.TryRemove(member, out _);
        }
    }

    public void Dispose()
    {
        _heif.Dispose();
        _ffmpeg.Dispose();
    }

    private async Task<Stream?> DrawAsync(DirectoryInfo folder, CancellationToken cancellation) =>
        await _heif.RunAsync(folder, "-q 92 in out.jpg", cancellation)
        // The pictures of a burst are numbered.
        && (folder.GetFiles("out.jpg").FirstOrDefault() ?? folder.GetFiles("out-1.jpg").FirstOrDefault()) is { } made
        && await File.ReadAllBytesAsync(made.FullName, cancellation) is var jpeg
        && await HeavyWork.Compute(() => SmallPicture.From(jpeg, Photo, upright: true)) is { } small
            ? new MemoryStream(small.Jpeg)
            : null;

    private async Task<Stream?> EncodeAsync(DirectoryInfo folder, bool hdr, CancellationToken cancellation)
    {
        // Not every ffmpeg is built with zscale.
        return (hdr && await RunAsync($"{Shrink},{ToneMap}")) || await RunAsync(Shrink)
            ? File.OpenRead(Path.Combine(folder.FullName, "out.mp4"))
            : null;

        // The format is named, so that no file can pass for a playlist and have others opened.
        Task<bool> RunAsync(string filters) =>
            _ffmpeg.RunAsync(
                folder,
                $"-nostdin -y -v error -protocol_whitelist file -f mov -max_pixels {PictureInfo.MaxPixels} -threads 2 -i in "
                    + $"-map 0:V:0 -map 0:a:0? -map_metadata -1 -map_chapters -1 -t {UploadLimits.VideoSeconds} "
                    + $"-filter_threads 2 -vf fps=30,{filters},format=yuv420p -threads 2 "
                    + "-c:v libx264 -preset veryfast -crf 24 -maxrate 3M -bufsize 6M "
                    + "-c:a aac -ac 2 -b:a 96k -movflags +faststart out.mp4",
                cancellation
            );
    }

    /// <param name="convert">Is given a folder with the file <c>in</c>; null where it fails.</param>
    private async Task<Refusal?> ReplaceAsync(
        Stream file,
        MediaTool tool,
        int secondsMost,
        Refusal cannot,
        Func<DirectoryInfo, CancellationToken, Task<Stream?>> convert,
        CancellationToken cancellation
    )
    {
        var time = TimeSpan.FromSeconds(Math.Min(options.Value.ConvertSeconds, secondsMost));
        if (time <= TimeSpan.Zero || tool.Program is null)
        {
            return cannot;
        }

        if (!await tool.Turns.WaitAsync(time / 2, cancellation))
        {
            return MediaRefusals.Busy;
        }

        DirectoryInfo? folder = null;
        try
        {
            using var timeout = new CancellationTokenSource(time, clock);
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
            folder = spool.CreateFolder();
            await using (var input = new FileStream(Path.Combine(folder.FullName, "in"), PrivateFiles.New()))
            {
                file.Position = 0;
                await file.CopyToAsync(input, cancellation);
            }

            await using var made = await convert(folder, deadline.Token);
            if (made is null)
            {
                return cannot;
            }

            file.SetLength(0);
            await made.CopyToAsync(file, cancellation);
            return null;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return MediaRefusals.ConvertTime;
        }
        finally
        {
            tool.Turns.Release();
            folder?.Delete(recursive: true);
        }
    }
}
