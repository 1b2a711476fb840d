using System.Runtime.InteropServices;
using System.Text;
using Grains.Gatherings;
using SkiaSharp;

namespace Modules.Meetings;

/// <summary>
/// A PDF in PDFium, for a <see cref="ChildHub"/>: nothing but pages is closed. It calls PDFium itself
/// (fpdfview.h, fpdf_text.h, fpdf_formfill.h), because PDFtoImage can neither read a page's text nor name a folder of fonts.
/// </summary>
public sealed partial class PdfFile
{
    private const string Library = "pdfium";
    private const int PasswordError = 4;
    private const int SecurityError = 5;
    private const int Bgrx = 3;
    private const int WithAnnotations = 0x01;
    private const int LimitedImageCache = 0x200;

    /// <summary>More than FPDF_FORMFILLINFO has: its version, and callbacks that may all be null.</summary>
    private const int FormInfoWords = 64;

    private readonly nint _document;
    private nint? _form;

    private PdfFile(nint document) => _document = document;

    public int Pages => FPDF_GetPageCount(_document);

    /// <param name="fonts">The folder with the fonts for text whose own are not embedded.</param>
    public static (PdfFile? File, Refusal? Refusal) Open(string path, string fonts)
    {
        var folders = Marshal.AllocHGlobal(2 * nint.Size);
        Marshal.Copy([Marshal.StringToCoTaskMemUTF8(fonts), 0], 0, folders, 2);
        FPDF_InitLibraryWithConfig(new Config(Version: 2, folders, Isolate: 0, Slot: 0));
        var document = FPDF_LoadDocument(Encoding.UTF8.GetBytes(path + '\0'), password: 0);
        return document != 0 ? (new PdfFile(document), null)
            : FPDF_GetLastError().Value is PasswordError or SecurityError ? (null, StageRefusals.Locked)
            : (null, StageRefusals.Damaged);
    }

    /// <summary>The page as large as fits, and its text. Null if it is damaged.</summary>
    public (SKBitmap Picture, string Text)? Draw(int index, SKSizeI within)
    {
        var page = FPDF_LoadPage(_document, index);
        if (page == 0)
        {
            return null;
        }

        var (wide, high) = (FPDF_GetPageWidthF(page), FPDF_GetPageHeightF(page));
        var scale = Math.Min(within.Width / wide, within.Height / high);
        var (width, height) = (
            Math.Clamp((int)MathF.Round(wide * scale), 1, within.Width),
            Math.Clamp((int)MathF.Round(high * scale), 1, within.Height)
        );
        var picture = new SKBitmap(width, height, SKColorType.Bgra8888, SKAlphaType.Opaque);
        picture.Erase(SKColors.White);
        var bitmap = FPDFBitmap_CreateEx(width, height, Bgrx, picture.GetPixels(), picture.RowBytes);
        FPDF_RenderPageBitmap(bitmap, page, 0, 0, width, height, rotate: 0, WithAnnotations | LimitedImageCache);
        // Filled fields, and seals in signature fields, are drawn only by the form.
        var form = _form ??= OpenForm();
        FORM_OnAfterLoadPage(page, form);
        FPDF_FFLDraw(form, bitmap, page, 0, 0, width, height, rotate: 0, WithAnnotations | LimitedImageCache);
        FORM_OnBeforeClosePage(page, form);
        FPDFBitmap_Destroy(bitmap);
        var text = TextOf(page);
        FPDF_ClosePage(page);
        return (picture, text);
    }

    private nint OpenForm()
    {
        var info = Marshal.AllocHGlobal(FormInfoWords * nint.Size);
        Marshal.Copy(new nint[FormInfoWords], 0, info, FormInfoWords);
        Marshal.WriteInt32(info, 1);
        return FPDFDOC_InitFormFillEnvironment(_document, info);
    }

    private static string TextOf(nint page)
    {
        var text = FPDFText_LoadPage(page);
        var count = Math.Clamp(FPDFText_CountChars(text), 0, StageLimits.MaxPageText);
        var units = new ushort[count + 1];
        // With the terminator.
        var written = count == 0 ? 0 : FPDFText_GetText(text, 0, count, units);
        FPDFText_ClosePage(text);
        return new string(MemoryMarshal.Cast<ushort, char>(units.AsSpan(0, Math.Max(0, written - 1))));
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Config(int Version, nint FontFolders, nint Isolate, uint Slot);

    [DllImport(Library)]
    private static extern void FPDF_InitLibraryWithConfig(in Config config);

    [DllImport(Library)]
    private static extern nint FPDF_LoadDocument(byte[] path, nint password);

    [DllImport(Library)]
    private static extern CULong FPDF_GetLastError();

    [DllImport(Library)]
    private static extern int FPDF_GetPageCount(nint document);

    [DllImport(Library)]
    private static extern nint FPDF_LoadPage(nint document, int index);

    [DllImport(Library)]
    private static extern void FPDF_ClosePage(nint page);

    [DllImport(Library)]
    private static extern float FPDF_GetPageWidthF(nint page);

    [DllImport(Library)]
    private static extern float FPDF_GetPageHeightF(nint page);

    [DllImport(Library)]
    private static extern nint FPDFBitmap_CreateEx(int width, int height, int format, nint pixels, int stride);

    [DllImport(Library)]
    private static extern void FPDFBitmap_Destroy(nint bitmap);

    [DllImport(Library)]
    private static extern void FPDF_RenderPageBitmap(
        nint bitmap,
        nint page,
        int x,
        int y,
        int width,
        int height,
        int rotate,
        int flags
    );

    [DllImport(Library)]
    private static extern nint FPDFDOC_InitFormFillEnvironment(nint document, nint info);

    [DllImport(Library)]
    private static extern void FORM_OnAfterLoadPage(nint page, nint form);

    [DllImport(Library)]
    private static extern void FORM_OnBeforeClosePage(nint page, nint form);

    [DllImport(Library)]
    private static extern void FPDF_FFLDraw(
        nint form,
        nint bitmap,
        nint page,
        int x,
        int y,
        int width,
        int height,
        int rotate,
        int flags
    );

    [DllImport(Library)]
    private static extern nint FPDFText_LoadPage(nint page);

    [DllImport(Library)]
    private static extern int FPDFText_CountChars(nint text);

    [DllImport(Library)]
    private static extern int FPDFText_GetText(nint text, int start, int count, [Out] ushort[] units);

    [DllImport(Library)]
    private static extern void FPDFText_ClosePage(nint text);
}
