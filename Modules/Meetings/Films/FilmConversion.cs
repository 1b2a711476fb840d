using System.Globalization;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>The paths of a film's renditions, or why there are none.</summary>
internal sealed record ConvertedFilm(Refusal? Refusal, string? File = null, string? Sound = null, string? Small = null);

/// <summary>
/// Turns one file into what every phone plays, at a rate that a room can take: H.264 and AAC in MP4 with the sound beside it,
/// or sound alone. Either gets a small rendition too.
/// </summary>
/// <param name="ffmpeg">Null: the file plays as it is.</param>
internal sealed class FilmConversion(MediaTool? ffmpeg, DirectoryInfo folder, TimeProvider clock)
{
    /// <summary>A video above this, in bits a second, is encoded again although phones could play it.</summary>
    private const double MaxKeptRate = 2_000_000;
    private const double VideoRate = 1_200_000;
    private const double SoundRate = 96_000;
    private const string ProgressFile = "progress";
    private const string Out = "out.mp4";
    private const string SoundOut = "sound.m4a";
    private const string Aac = "-c:a aac -ac 2 -b:a 96k";
    private const string SmallOut = "small.mp4";

    /// <summary>2,000 listeners fit into the default budget for traffic, beside a voice.</summary>
    private const string SmallAac = "-c:a aac -ac 1 -ar 24000 -b:a 32k";
    private const double SmallVideoRate = 200_000;
    private const string SmallScale =
        "scale='min(640,iw)':'min(640,ih)':force_original_aspect_ratio=decrease:force_divisible_by=2";

    /// <summary>No playlist is among them, so no file can have others opened.</summary>
    private const string Formats = "mov,matroska,avi,asf,flv,mpeg,mpegts,rm,mp3,wav,ogg,flac,aac,amr";
    private static readonly TimeSpan MaxTime = TimeSpan.FromHours(1);

    /// <summary>In seconds; 0 until the long step begins.</summary>
    private volatile float _length;
    private int _percent;

    /// <summary>The percentages between which the running step lies.</summary>
    private (int From, int To) _step = (0, 70);

    public int Percent =>
        _percent =
            _length > 0
                ? Math.Clamp(_step.From + (int)((_step.To - _step.From) * SecondsDone() / _length), _percent, 99)
                : _percent;

    /// <exception cref="OperationCanceledException">Also if it took too long.</exception>
    public async Task<ConvertedFilm> RunAsync(CancellationToken cancellation)
    {
        var (known, isHdr, bytes) = Probe();
        if (ffmpeg is null)
        {
            return new ConvertedFilm(null, PathOf(FilmConverter.Input));
        }

        await ffmpeg.Turns.WaitAsync(cancellation);
        try
        {
            using var timeout = new CancellationTokenSource(MaxTime, clock);
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
            if (known is { ContentType: "audio/mpeg" or "audio/mp4" })
            {
                return await WithRenditionsAsync(isVideo: false, known.Duration, deadline.Token);
            }

            var isKept = known is { IsVideo: true } && bytes * 8 / known.Duration <= MaxKeptRate;
            return await ConvertAsync(isKept, isHdr, deadline.Token);
        }
        finally
        {
            ffmpeg.Turns.Release();
        }
    }

    private async Task<ConvertedFilm> ConvertAsync(bool isKept, bool isHdr, CancellationToken cancellation)
    {
        // Reading it through without decoding tells whether it has pictures, and how long it is.
        var isVideo = await RunAsync("-map 0:V:0 -map 0:a:0? -c copy -f null -", cancellation) == 0;
        if (!isVideo && await RunAsync("-map 0:a:0 -c copy -f null -", cancellation) != 0)
        {
            return new ConvertedFilm(FilmRefusals.Format);
        }

        var length = SecondsDone();
        if (length <= 0 || length > FilmLimits.MaxLength.TotalSeconds)
        {
            return new ConvertedFilm(length > 0 ? FilmRefusals.TooLong : FilmRefusals.Format);
        }

        File.Delete(PathOf(ProgressFile));
        _length = (float)length;
        var streams =
            !isVideo ? $"-map 0:a:0 {Aac}"
            : isKept ? "-map 0:V:0 -map 0:a:0? -c copy"
            : Encoded(length, MediaConverter.Shrink);
        // Not every ffmpeg is built with zscale.
        var toneMapped = Written(Encoded(length, $"{MediaConverter.Shrink},{MediaConverter.ToneMap}"), Out);
        var exitCode =
            isHdr && await RunAsync(toneMapped, cancellation) == 0
                ? 0
                : await RunAsync(Written(streams, Out), cancellation);
        if (exitCode != 0)
        {
            return new ConvertedFilm(exitCode is null ? FilmRefusals.TooHeavy : FilmRefusals.Format);
        }

        File.Move(PathOf(Out), PathOf(FilmConverter.Input), overwrite: true);
        return await WithRenditionsAsync(isVideo, length, cancellation);
    }

    /// <summary>A film plays without those that cannot be made.</summary>
    private async Task<ConvertedFilm> WithRenditionsAsync(bool isVideo, double seconds, CancellationToken cancellation)
    {
        File.Delete(PathOf(ProgressFile));
        (_step, _length) = ((_percent, 100), (float)seconds);
        var sound = $"-map 0:a:0 {SmallAac}";
        var hasSmall = await RunAsync(Written(isVideo ? SmallVideo(seconds) : sound, SmallOut), cancellation) == 0;
        var hasSound = isVideo && await RunAsync(Written(sound, SoundOut), cancellation) == 0;
        return new ConvertedFilm(
            null,
            PathOf(FilmConverter.Input),
            hasSound ? PathOf(SoundOut) : null,
            hasSmall ? PathOf(SmallOut) : null
        );
    }

    /// <summary>A long film's pictures get half the largest file at most.</summary>
    private static string SmallVideo(double seconds)
    {
        var rate = (long)Math.Min(SmallVideoRate, 0.5 * FilmLimits.MaxFileBytes * 8 / seconds);
        return $"-map 0:V:0 -map 0:a:0? {SmallAac} -filter_threads 2 -vf fps=15,{SmallScale},format=yuv420p -threads 2 "
            + FormattableString.Invariant(
                $"-c:v libx264 -preset veryfast -crf 28 -g 30 -maxrate {rate} -bufsize {2 * rate}"
            );
    }

    /// <summary>A key frame every two seconds lets a latecomer land quickly. A long film gets a rate at which it fits.</summary>
    private static string Encoded(double seconds, string filters)
    {
        var rate = (long)Math.Min(VideoRate, (0.9 * FilmLimits.MaxFileBytes * 8 / seconds) - SoundRate);
        return $"-map 0:V:0 -map 0:a:0? {Aac} -filter_threads 2 -vf fps=25,{filters},format=yuv420p -threads 2 "
            + FormattableString.Invariant(
                $"-c:v libx264 -preset veryfast -crf 25 -g 50 -maxrate {rate} -bufsize {2 * rate}"
            );
    }

    private static string Written(string streams, string name) =>
        $"{streams} -map_metadata -1 -map_chapters -1 -movflags +faststart {name}";

    private Task<int?> RunAsync(string output, CancellationToken cancellation) =>
        ffmpeg!.ExitCodeAsync(
            folder,
            $"-nostdin -y -v error -progress {ProgressFile} -protocol_whitelist file -format_whitelist {Formats} "
                + $"-max_pixels {PictureInfo.MaxPixels} -threads 2 -i {FilmConverter.Input} {output}",
            [],
            cancellation
        );

    /// <summary>The last position that ffmpeg has reported.</summary>
    private double SecondsDone()
    {
        const string Key = "out_time_us=";
        try
        {
            using var report = new StreamReader(
                new FileStream(
                    PathOf(ProgressFile),
                    FileMode.Open,
                    FileAccess.Read,
                    FileShare.ReadWrite | FileShare.Delete
                )
            );
            var last = report
                .ReadToEnd()
                .Split('\n')
                .LastOrDefault(static it => it.StartsWith(Key, StringComparison.Ordinal));
            return long.TryParse(last?[Key.Length..], CultureInfo.InvariantCulture, out var micro) ? micro / 1e6 : 0;
        }
        catch (FileNotFoundException)
        {
            return 0;
        }
    }

    private (Recording? Known, bool IsHdr, long Bytes) Probe()
    {
        using var file = File.OpenRead(PathOf(FilmConverter.Input));
        return (Recording.Probe(file), Recording.ProbeHevc(file) is { IsHdr: true }, file.Length);
    }

    private string PathOf(string name) => Path.Combine(folder.FullName, name);
}
