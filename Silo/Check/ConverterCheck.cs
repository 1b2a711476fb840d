using System.Runtime.CompilerServices;
using Microsoft.Extensions.Options;
using Modules.Meetings;
using Platform.Core;
using Platform.Http;
using Platform.Storage;

namespace Silo.Check;

/// <summary>Converts a sample with each tool that is installed, on the data folder's disk, and leaves nothing behind.</summary>
internal static class ConverterCheck
{
    private static readonly TimeSpan MaxTime = TimeSpan.FromMinutes(2);

    private static readonly Bilingual Converters = new("转换程序", "converters"),
        Slides = new("课件", "slides"),
        Heic = new("HEIC 照片", "HEIC"),
        Hevc = new("HEVC 视频", "HEVC");

    public static async IAsyncEnumerable<Finding> RunAsync(
        string data,
        string libreOffice,
        TimeProvider clock,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        if (CreateScratch(data) is not { } scratch)
        {
            yield return Finding.Warn(
                Converters,
                new("目录无法写入，未能检查", "not tried: the folder cannot be written"),
                new("请在目录可写后重新检查", "check again when it can")
            );
            yield break;
        }

        try
        {
            var (spool, log) = (new Spool(scratch.FullName), new Complaints());
            var options = Options.Create(new UploadOptions { LibreOffice = libreOffice });
            using var office = new OfficeConverter(options, log);
            using var slides = new SlideProbe(spool, office, log);
            using var media = new MediaConverter(spool, options, clock, log);
            (Bilingual Subject, Func<CancellationToken, Task<Finding>> Run)[] trials =
            [
                (Converters, async limit => Confinement(await slides.ConfinementAsync(limit))),
                (Slides, limit => SlidesAsync(slides, office, libreOffice, limit)),
                (Heic, limit => HeicAsync(media, limit)),
                (Hevc, limit => HevcAsync(media, limit)),
            ];
            foreach (var (subject, run) in trials)
            {
                log.Last = null;
                var finding = await InTimeAsync(subject, run, clock, cancellation);
                yield return finding.Verdict == Verdict.Ok || log.Last is null
                    ? finding
                    : finding with
                    {
                        State = new($"{finding.State.Zh}（{log.Last}）", $"{finding.State.En} ({log.Last})"),
                    };
            }
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    internal static Finding Confinement(Confined confined)
    {
        if (confined == Confined.Both)
        {
            return Finding.Ok(
                Converters,
                new(
                    "已隔离：不能访问网络，也不能访问工作目录以外的文件",
                    "confined: they reach neither the network nor files outside their folder"
                )
            );
        }

        Bilingual reach = confined switch
        {
            Confined.Network => new("读取 Hub 的文件", "read the hub's files"),
            Confined.Files => new("访问网络", "reach the network"),
            _ => new("读取 Hub 的文件，也能访问网络", "read the hub's files and reach the network"),
        };
        return Finding.Warn(
            Converters,
            new(
                $"未隔离：它们能{reach.Zh}，因此课件中的 SVG 图片会被略去",
                $"not confined: they can {reach.En}, so SVG pictures are left out of slides"
            ),
            new(
                "请使用启用了 Landlock 的 Linux 5.13 或更高版本，容器也须允许使用它；麒麟 V10 等内核较旧的系统请安装 bubblewrap（docs/operate/troubleshooting.zh-CN.md）。请及时更新转换程序",
                "use Linux 5.13 or later with Landlock enabled, and a container that allows it, or install bubblewrap (docs/operate/media.md); keep the tools patched"
            )
        );
    }

    private static async Task<Finding> SlidesAsync(
        SlideProbe trial,
        OfficeConverter office,
        string setting,
        CancellationToken limit
    )
    {
        if (!await trial.DrawsPdfAsync(limit))
        {
            return Finding.Fail(
                Slides,
                new("PDF 样例未能转成图片", "a sample PDF was not drawn"),
                new("请允许运行 Hub 的用户启动 Hub 程序本身", "let the hub's user start the hub's own program")
            );
        }

        if (!office.IsInstalled)
        {
            return setting switch
            {
                "" => Finding.Ok(
                    Slides,
                    new(
                        "只支持 PDF 和图片；要支持 PPTX、PPT 和 DOCX，请安装 LibreOffice（libreoffice-impress、libreoffice-writer）",
                        "PDF and pictures only; for PPTX, PPT and DOCX install LibreOffice (libreoffice-impress, libreoffice-writer)"
                    )
                ),
                OfficeConverter.Off => Finding.Ok(
                    Slides,
                    new(
                        "只支持 PDF 和图片：Uploads:LibreOffice 已设为 off",
                        "PDF and pictures only: Uploads:LibreOffice is off"
                    )
                ),
                _ => Finding.Fail(
                    Slides,
                    new($"找不到程序 {setting}", $"there is no program at {setting}"),
                    new(
                        "请把 Uploads:LibreOffice 设为 soffice 的完整路径，或者留空",
                        "set Uploads:LibreOffice to the full path of soffice, or leave it empty"
                    )
                ),
            };
        }

        using var pptx = Sample("slides.pptx");
        return await trial.DocxLeaksAsync(limit) switch
        {
            true => Finding.Fail(
                Slides,
                new(
                    "LibreOffice 把本机磁盘上的图片放进了样例页面",
                    "LibreOffice put a picture from this machine's disk on a sample's page"
                ),
                new(
                    "隔离转换程序之前，请把 Uploads:LibreOffice 设为 off",
                    "set Uploads:LibreOffice to off until converters are confined"
                )
            ),
            null => Broken(
                Slides,
                "LibreOffice",
                new("DOCX", "DOCX"),
                new("libreoffice-writer，并保持 /tmp 可写", "libreoffice-writer, and keep /tmp writable")
            ),
            _ when !await trial.DrawsPptxAsync(pptx.ToArray(), limit) => Broken(
                Slides,
                "LibreOffice",
                new("PPTX", "PPTX"),
                new("libreoffice-impress", "libreoffice-impress")
            ),
            _ => Finding.Ok(
                Slides,
                new(
                    "支持 PDF 和图片；PPTX、PPT 和 DOCX 由 LibreOffice 转换",
                    "PDF and pictures; PPTX, PPT and DOCX through LibreOffice"
                )
            ),
        };
    }

    private static async Task<Finding> HeicAsync(MediaConverter media, CancellationToken limit)
    {
        using var photo = Sample("photo.heic");
        return !media.HasLibheif
                ? Finding.Ok(
                    Heic,
                    new(
                        "不转换；要支持 iPhone 的照片，请安装 libheif-examples",
                        "not converted; for iPhones' pictures install libheif-examples"
                    )
                )
            : await media.HeicToJpegAsync(photo, limit) is null
                ? Finding.Ok(Heic, new("libheif 已成功转换样例", "libheif converted a sample"))
            : Broken(
                Heic,
                "libheif",
                new("照片", "picture"),
                new("HEVC 解码器（libheif-plugin-libde265）", "its decoder for HEVC (libheif-plugin-libde265)")
            );
    }

    private static async Task<Finding> HevcAsync(MediaConverter media, CancellationToken limit)
    {
        using var video = Sample("hevc.mp4");
        return !media.HasFfmpeg
                ? Finding.Ok(
                    Hevc,
                    new(
                        "不转换；要支持 iPhone 的视频，请安装 ffmpeg",
                        "not converted; for iPhones' videos install ffmpeg"
                    )
                )
            : await media.HevcToH264Async(video, "check", MediaRefusals.LessonSize, limit) is null
                ? Finding.Ok(Hevc, new("ffmpeg 已成功转换样例", "ffmpeg converted a sample"))
            : Broken(Hevc, "ffmpeg", new("视频", "video"), new("ffmpeg（须带 libx264）", "an ffmpeg with libx264"));
    }

    private static Finding Broken(Bilingual subject, string tool, Bilingual sample, Bilingual package) =>
        Finding.Warn(
            subject,
            new(
                $"已安装 {tool}，但未能转换样例（{sample.Zh}）",
                $"{tool} is installed, but did not convert a sample {sample.En}"
            ),
            new($"请安装 {package.Zh}", $"install {package.En}")
        );

    private static async Task<Finding> InTimeAsync(
        Bilingual subject,
        Func<CancellationToken, Task<Finding>> trial,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        using var timeout = new CancellationTokenSource(MaxTime, clock);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timeout.Token);
        try
        {
            return await trial(limit.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return Finding.Warn(
                subject,
                new(
                    $"样例在 {MaxTime.TotalMinutes} 分钟内没有转换完",
                    $"a sample was not converted within {MaxTime.TotalMinutes} minutes"
                ),
                new(
                    "请检查服务器的负载，以及是否有 C.UTF-8 区域设置",
                    "look at the machine's load, and whether it has the locale C.UTF-8"
                )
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
