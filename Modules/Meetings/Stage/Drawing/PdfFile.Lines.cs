using System.Runtime.InteropServices;
using System.Text;

namespace Modules.Meetings;

/// <summary>A printed line. Its measures are in points, from the left edge of the page.</summary>
/// <param name="Size">The height of most of its characters.</param>
/// <param name="Colour">Of its first character, as <c>rrggbb</c>.</param>
public sealed record PdfLine(string Text, float Left, float Right, int Size, string Colour);

public sealed record PdfPage(float Width, int Pictures, List<PdfLine> Lines);

public sealed partial class PdfFile
{
    private const int ImageObject = 3;

    /// <summary>The text of a page in the order of reading. Null if the page is damaged.</summary>
    public PdfPage? Read(int index)
    {
        var page = FPDF_LoadPage(_document, index);
        if (page == 0)
        {
            return null;
        }

        var text = FPDFText_LoadPage(page);
        var (lines, first, count) = (new List<PdfLine>(), 0, FPDFText_CountChars(text));
        for (var at = 0; at <= count; at++)
        {
            if (at == count || FPDFText_GetUnicode(text, at) is '\r' or '\n')
            {
                lines.AddRange(LineOf(text, first, at) is { } line ? [line] : []);
                first = at + 1;
            }
        }

        var pictures = Enumerable
            .Range(0, Math.Max(0, FPDFPage_CountObjects(page)))
            .Count(nth => FPDFPageObj_GetType(FPDFPage_GetObject(page, nth)) == ImageObject);
        var read = new PdfPage(FPDF_GetPageWidthF(page), pictures, lines);
        FPDFText_ClosePage(text);
        FPDF_ClosePage(page);
        return read;
    }

    private static PdfLine? LineOf(nint text, int first, int end)
    {
        var (words, boxes, colour) = (new StringBuilder(), new List<Box>(), (string?)null);
        for (var at = first; at < end; at++)
        {
            // A character beyond the basic plane comes whole or as two halves.
            var code = FPDFText_GetUnicode(text, at);
            words.Append(code > char.MaxValue && Rune.IsValid(code) ? new Rune(code).ToString() : $"{(char)code}");
            if (!char.IsWhiteSpace(words[^1]) && FPDFText_GetLooseCharBox(text, at, out var box))
            {
                boxes.Add(box);
                colour ??= FPDFText_GetFillColor(text, at, out var red, out var green, out var blue, out _)
                    ? $"{red:x2}{green:x2}{blue:x2}"
                    : "";
            }
        }

        return boxes.Count == 0 || PlainText.Clean(words.ToString()) is not { Length: > 0 } line
            ? null
            : new PdfLine(
                line,
                boxes.Min(static it => it.Left),
                boxes.Max(static it => it.Right),
                (int)MathF.Round(boxes.Select(static it => it.Top - it.Bottom).Order().ElementAt(boxes.Count / 2)),
                colour!
            );
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Box(float Left, float Top, float Right, float Bottom);

    [DllImport(Library)]
    private static extern uint FPDFText_GetUnicode(nint text, int index);

    [DllImport(Library)]
    private static extern bool FPDFText_GetLooseCharBox(nint text, int index, out Box box);

    [DllImport(Library)]
    private static extern bool FPDFText_GetFillColor(
        nint text,
        int index,
        out uint red,
        out uint green,
        out uint blue,
        out uint alpha
    );

    [DllImport(Library)]
    private static extern int FPDFPage_CountObjects(nint page);

    [DllImport(Library)]
    private static extern nint FPDFPage_GetObject(nint page, int index);

    [DllImport(Library)]
    private static extern int FPDFPageObj_GetType(nint pageObject);
}
