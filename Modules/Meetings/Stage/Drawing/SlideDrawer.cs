using System.Globalization;
using System.Reflection;
using Grains.Gatherings;
using SkiaSharp;

namespace Modules.Meetings;

/// <summary>
/// The child process that turns a file into pages, so that no file can crash the hub or fill its memory. In its working folder
/// it reads <see cref="Pdf"/> or <see cref="Picture"/>, and writes <see cref="Count"/>, then for each page N.jpg, N.webp and
/// last N.txt. Where it gives up, it writes the refusal's rule to <see cref="Fault"/>.
/// </summary>
public static class SlideDrawer
{
    public const string Argument = "draw-slides";

    /// <summary>In base64 and with its text, a page stays under 100 KB.</summary>
    public const int MaxSmallBytes = 66 * 1024;

    internal const string Pdf = "in.pdf";
    internal const string Picture = "in.picture";
    internal const string Count = "pages";
    internal const string Fault = "fault";

    private const int LargeQuality = 82;
    private const float SmallWidth = 1080;
    private const float SmallHeight = 1280;
    private const float ShrinkStep = 0.8f;
    private static readonly int[] SmallQualities = [75, 45];
    private static readonly SKSizeI Large = new(1920, 2200);

    public static int Run()
    {
        if ((File.Exists(Picture) ? DrawPicture() : DrawPdf()) is { } refusal)
        {
            File.WriteAllText(Fault, refusal.Rule);
        }

        return 0;
    }

    /// <summary>The font comes with the browser client's packages, so <c>Web</c> embeds it. Null in a build without them.</summary>
    internal static Stream? OpenFont() => Assembly.Load("Web").GetManifestResourceStream("slides.otf");

    /// <summary>Puts the Chinese font that the hub carries into a folder.</summary>
    public static string UnpackFont(string folder)
    {
        using var font = OpenFont();
        using var file = File.Create(Path.Combine(Directory.CreateDirectory(folder).FullName, "slides.otf"));
        font?.CopyTo(file);
        return Path.GetFullPath(folder);
    }

    private static Refusal? DrawPicture()
    {
        using var codec = SKCodec.Create(Picture);
        if (codec is { EncodedOrigin: SKEncodedOrigin.TopLeft } && LongPicture.IsLong(codec.Info.Size))
        {
            return DrawLongPicture(codec);
        }

        var max = new PictureSize(Large.Width, Large.Height, MediaStore.MaxBytes);
        if (SmallPicture.From(File.ReadAllBytes(Picture), max) is not { } upright)
        {
            return StageRefusals.Damaged;
        }

        using var picture = SKBitmap.Decode(upright.Jpeg);
        File.WriteAllText(Count, "1");
        Write(1, picture, "");
        return null;
    }

    private static Refusal? DrawLongPicture(SKCodec codec)
    {
        using var srgb = SKColorSpace.CreateSrgb();
        using var whole = new SKBitmap(
            new SKImageInfo(codec.Info.Width, codec.Info.Height, SKColorType.Rgba8888, SKAlphaType.Premul, srgb)
        );
        if (codec.GetPixels(whole.Info, whole.GetPixels()) != SKCodecResult.Success)
        {
            return StageRefusals.Damaged;
        }

        var parts = LongPicture.Pages(whole).Take(StageLimits.MaxPages + 1).ToList();
        if (parts.Count > StageLimits.MaxPages)
        {
            return StageRefusals.TooManyPages;
        }

        File.WriteAllText(Count, parts.Count.ToString(CultureInfo.InvariantCulture));
        whole.SetImmutable();
        using var image = SKImage.FromBitmap(whole);
        foreach (var (nth, part) in parts.Index())
        {
            var scale = Math.Min(1, Math.Min((float)Large.Width / part.Width, (float)Large.Height / part.Height));
            using var page = new SKBitmap((int)(part.Width * scale), (int)(part.Height * scale));
            using var canvas = new SKCanvas(page);
            canvas.Clear(SKColors.White);
            canvas.DrawImage(
                image,
                part,
                page.Info.Rect,
                new SKSamplingOptions(SKFilterMode.Linear, SKMipmapMode.Linear)
            );
            Write(nth + 1, page, "");
        }

        return null;
    }

    private static Refusal? DrawPdf()
    {
        var (pdf, refusal) = PdfFile.Open(Pdf, UnpackFont("fonts"));
        if (pdf is not { Pages: > 0 and <= StageLimits.MaxPages and var pages })
        {
            return refusal ?? (pdf!.Pages > 0 ? StageRefusals.TooManyPages : StageRefusals.Empty);
        }

        File.WriteAllText(Count, pages.ToString(CultureInfo.InvariantCulture));
        for (var page = 1; page <= pages; page++)
        {
            if (pdf.Draw(page - 1, Large) is not var (picture, text))
            {
                return StageRefusals.Damaged;
            }

            using (picture)
            {
                Write(page, picture, text);
            }
        }

        return null;
    }

    private static void Write(int page, SKBitmap picture, string text)
    {
        using var large = picture.Encode(SKEncodedImageFormat.Jpeg, LargeQuality);
        File.WriteAllBytes($"{page}.jpg", large.AsSpan());
        File.WriteAllBytes($"{page}.webp", ForPhones(picture));
        File.WriteAllText("text", PlainText.Clean(text, lines: true));
        File.Move("text", $"{page}.txt");
    }

    private static byte[] ForPhones(SKBitmap picture)
    {
        var sampling = new SKSamplingOptions(SKFilterMode.Linear, SKMipmapMode.Linear);
        var fits = Math.Min(1, Math.Min(SmallWidth / picture.Width, SmallHeight / picture.Height));
        for (var scale = fits; ; scale *= ShrinkStep)
        {
            var size = new SKSizeI(
                Math.Max(1, (int)(picture.Width * scale)),
                Math.Max(1, (int)(picture.Height * scale))
            );
            using var small = picture.Resize(size, sampling);
            foreach (var quality in SmallQualities)
            {
                using var webp = small.Encode(SKEncodedImageFormat.Webp, quality);
                if (webp.Size <= MaxSmallBytes)
                {
                    return webp.ToArray();
                }
            }
        }
    }
}
