using Microsoft.Extensions.Logging;
using SkiaSharp;

namespace Modules.Meetings;

/// <summary>Converts samples as an upload would be, for <c>hub check</c>. The caller removes the spool.</summary>
public sealed class SlideProbe(Spool spool, OfficeConverter office, ILogger log) : IDisposable
{
    private readonly ChildHub _drawer = new(atOnce: 1, log);

    public Task<Confined> ConfinementAsync(CancellationToken cancellation) =>
        _drawer.ConfinementAsync(spool.CreateFolder(), cancellation);

    public async Task<bool> DrawsPdfAsync(CancellationToken cancellation)
    {
        using var file = new MemoryStream();
        using (var pdf = SKDocument.CreatePdf(file))
        {
            pdf.BeginPage(160, 90).DrawColor(SKColors.Red, SKBlendMode.SrcOver);
            pdf.Close();
        }

        using var page = await FirstPageAsync(file.ToArray(), SlideFormat.Pdf, cancellation);
        return page is not null && HasRed(page);
    }

    public async Task<bool> DrawsPptxAsync(byte[] sample, CancellationToken cancellation)
    {
        using var page = await FirstPageAsync(sample, SlideFormat.Pptx, cancellation);
        return page is not null;
    }

    /// <summary>Whether a DOCX gets a picture from outside its folder onto its page. Null if it was not converted.</summary>
    public async Task<bool?> DocxLeaksAsync(CancellationToken cancellation)
    {
        var outside = Path.Combine(spool.CreateFolder().FullName, "red.png");
        using var red = new SKBitmap(64, 64);
        red.Erase(SKColors.Red);
        using var png = red.Encode(SKEncodedImageFormat.Png, 100);
        await File.WriteAllBytesAsync(outside, png.ToArray(), cancellation);
        using var page = await FirstPageAsync(LinkingDocument.To(outside), SlideFormat.Docx, cancellation);
        return page is null ? null : HasRed(page);
    }

    public void Dispose() => _drawer.Dispose();

    private static bool HasRed(SKBitmap page) =>
        page.Pixels.Count(static it => it is { Red: > 200, Green: < 60, Blue: < 60 }) > page.Width * page.Height / 100;

    private async Task<SKBitmap?> FirstPageAsync(byte[] file, SlideFormat format, CancellationToken cancellation)
    {
        var (folder, isPdf) = (spool.CreateFolder(), format == SlideFormat.Pdf);
        await File.WriteAllBytesAsync(
            Path.Combine(folder.FullName, isPdf ? SlideDrawer.Pdf : "in"),
            file,
            cancellation
        );
        return
            (isPdf || await office.ToPdfAsync(folder, format, cancellation) is null)
            && await _drawer.ExitCodeAsync(folder, SlideDrawer.Argument, cancellation) == 0
            ? SKBitmap.Decode(Path.Combine(folder.FullName, "1.jpg"))
            : null;
    }
}
