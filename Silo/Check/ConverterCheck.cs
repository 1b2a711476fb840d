using System.Runtime.CompilerServices;
using Grains.Core;
using Microsoft.Extensions.Options;
using Storage;
using Web.Core;
using Web.Gatherings;

namespace Silo.Check;

/// <summary>Converts a sample with each tool that is installed, on the data folder's disk, and leaves nothing behind.</summary>
internal static class ConverterCheck
{
    private static readonly TimeSpan MaxTime = TimeSpan.FromMinutes(2);

    public static async IAsyncEnumerable<Finding> RunAsync(
        string data,
        string libreOffice,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        if (CreateScratch(data) is not { } scratch)
        {
            yield return Finding.Warn(
                "converters",
                "not tried: the folder cannot be written",
                "check again when it can"
            );
            yield break;
        }

        try
        {
            var (spool, log) = (new Spool(scratch.FullName), new Complaints());
            var options = Options.Create(new UploadOptions { LibreOffice = libreOffice });
            using var office = new OfficeConverter(options, log);
            using var slides = new SlideTrial(spool, office, log);
            using var media = new MediaConverter(spool, options, TimeProvider.System, log);
            (string Subject, Func<CancellationToken, Task<Finding>> Run)[] trials =
            [
                ("converters", async limit => Confinement(await slides.ConfinementAsync(limit))),
                ("slides", limit => SlidesAsync(slides, office, libreOffice, limit)),
                ("HEIC", limit => HeicAsync(media, limit)),
                ("HEVC", limit => HevcAsync(media, limit)),
            ];
            foreach (var (subject, run) in trials)
            {
                log.Last = null;
                var finding = await InTimeAsync(subject, run, cancellation);
                yield return finding.Verdict == Verdict.Ok || log.Last is null
                    ? finding
                    : finding with
                    {
                        State = $"{finding.State} ({log.Last})",
                    };
            }
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    internal static Finding Confinement(Confined confined) =>
        confined == Confined.Both
            ? Finding.Ok("converters", "confined: they reach neither the network nor files outside their folder")
            : Finding.Warn(
                "converters",
                confined switch
                {
                    Confined.Network => "not confined: they can read the hub's files",
                    Confined.Files => "not confined: they can reach the network",
                    _ => "not confined: they can read the hub's files and reach the network",
                } + ", so SVG pictures are left out of slides",
                "use Linux 5.13 or later with Landlock enabled, and a container that allows it; keep the tools patched"
            );

    private static async Task<Finding> SlidesAsync(
        SlideTrial trial,
        OfficeConverter office,
        string setting,
        CancellationToken limit
    )
    {
        const string Subject = "slides";
        if (!await trial.DrawsPdfAsync(limit))
        {
            return Finding.Fail(
                Subject,
                "a sample PDF was not drawn",
                "let the hub's user start the hub's own program"
            );
        }

        if (!office.IsInstalled)
        {
            return setting switch
            {
                "" => Finding.Ok(
                    Subject,
                    "PDF and pictures only; for PPTX, PPT and DOCX install LibreOffice (libreoffice-impress, libreoffice-writer)"
                ),
                OfficeConverter.Off => Finding.Ok(Subject, "PDF and pictures only: Uploads:LibreOffice is off"),
                _ => Finding.Fail(
                    Subject,
                    $"there is no program at {setting}",
                    "set Uploads:LibreOffice to the full path of soffice, or leave it empty"
                ),
            };
        }

        using var pptx = Sample("slides.pptx");
        return await trial.DocxLeaksAsync(limit) switch
        {
            true => Finding.Fail(
                Subject,
                "LibreOffice put a picture from this machine's disk on a sample's page",
                "set Uploads:LibreOffice to off until converters are confined"
            ),
            null => Broken(Subject, "LibreOffice", "DOCX", "libreoffice-writer, and keep /tmp writable"),
            _ when !await trial.DrawsPptxAsync(pptx.ToArray(), limit) => Broken(
                Subject,
                "LibreOffice",
                "PPTX",
                "libreoffice-impress"
            ),
            _ => Finding.Ok(Subject, "PDF and pictures; PPTX, PPT and DOCX through LibreOffice"),
        };
    }

    private static async Task<Finding> HeicAsync(MediaConverter media, CancellationToken limit)
    {
        const string Subject = "HEIC";
        using var photo = Sample("photo.heic");
        return !media.HasLibheif ? Finding.Ok(Subject, "not converted; for iPhones' pictures install libheif-examples")
            : await media.HeicToJpegAsync(photo, limit) is null ? Finding.Ok(Subject, "libheif converted a sample")
            : Broken(Subject, "libheif", "picture", "its decoder for HEVC (libheif-plugin-libde265)");
    }

    private static async Task<Finding> HevcAsync(MediaConverter media, CancellationToken limit)
    {
        const string Subject = "HEVC";
        using var video = Sample("hevc.mp4");
        return !media.HasFfmpeg ? Finding.Ok(Subject, "not converted; for iPhones' videos install ffmpeg")
            : await media.HevcToH264Async(video, "check", MediaRefusals.LessonSize, limit) is null
                ? Finding.Ok(Subject, "ffmpeg converted a sample")
            : Broken(Subject, "ffmpeg", "video", "an ffmpeg with libx264");
    }

    private static Finding Broken(string subject, string tool, string sample, string package) =>
        Finding.Warn(subject, $"{tool} is installed, but did not convert a sample {sample}", $"install {package}");

    private static async Task<Finding> InTimeAsync(
        string subject,
        Func<CancellationToken, Task<Finding>> trial,
        CancellationToken cancellation
    )
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(MaxTime);
        try
        {
            return await trial(limit.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return Finding.Warn(
                subject,
                $"a sample was not converted within {MaxTime.TotalMinutes} minutes",
                "look at the machine's load, and whether it has the locale C.UTF-8"
            );
        }
    }

    private static DirectoryInfo? CreateScratch(string data)
    {
        try
        {
            return Directory.CreateDirectory(Path.Combine(MachineCheck.Existing(data), $".trial-{Guid.NewGuid():N}"));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static MemoryStream Sample(string name)
    {
        using var stored = typeof(ConverterCheck).Assembly.GetManifestResourceStream($"samples/{name}")!;
        var sample = new MemoryStream();
        stored.CopyTo(sample);
        return sample;
    }

    /// <summary>Keeps what a tool said last.</summary>
    private sealed class Complaints : ILogger<OfficeConverter>, ILogger<MediaConverter>
    {
        public string? Last { get; set; }

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) =>
            Last =
                (state as IEnumerable<KeyValuePair<string, object?>>)
                    ?.FirstOrDefault(static it => it.Key == "Complaint")
                    .Value as string
                ?? exception?.Message
                ?? Last;
    }
}
