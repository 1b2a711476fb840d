using System.Globalization;
using Grains.Gatherings;
using SkiaSharp;

namespace Modules.Meetings;

/// <summary>
/// The child process that draws a PDF for printing. In its working folder it reads <see cref="Pdf"/>, and writes
/// <see cref="Count"/> and then N.jpg for each page. Where it stops early, it names the cause in <see cref="Fault"/>.
/// </summary>
public static class ScanDrawer
{
    public const string Argument = "draw-scan";

    internal const int MaxPages = 50;
    internal const string Pdf = "in.pdf";
    internal const string Count = "pages";
    internal const string Fault = "fault";

    public static int Run()
    {
        if (Draw() is { } fault)
        {
            File.WriteAllText(Fault, fault.ToString());
        }

        return 0;
    }

    private static PrintFault? Draw()
    {
        var (pdf, refusal) = PdfFile.Open(Pdf, SlideDrawer.UnpackFont("fonts"));
        if (pdf is not { Pages: > 0 and var pages })
        {
            return refusal == StageRefusals.Locked ? PrintFault.Locked : PrintFault.Unreadable;
        }

        File.WriteAllText(Count, pages.ToString(CultureInfo.InvariantCulture));
        var size = WordPictures.Size;
        for (var page = 1; page <= Math.Min(pages, MaxPages); page++)
        {
            using var picture = pdf.Draw(page - 1, new SKSizeI((int)size.Width, (int)size.Height))?.Picture;
            if (picture is null)
            {
                return PrintFault.Unreadable;
            }

            // A process that is ended leaves no half page.
            File.WriteAllBytes("page", SmallPicture.Create(picture, size).Jpeg);
            File.Move("page", $"{page}.jpg");
        }

        return pages > MaxPages ? PrintFault.TooLong : null;
    }
}
