using System.Globalization;
using System.Text.RegularExpressions;
using Modules.Meetings;

namespace Modules.Study;

/// <summary>
/// Puts the printed lines of a PDF together again. A paragraph goes on where a line reaches the right margin and the next one
/// begins at the left.
/// </summary>
internal static class PdfReader
{
    /// <summary>In characters: a line breaks early before a word or a sign that must not begin the next.</summary>
    private const float ShortBy = 2;

    /// <summary>In characters: the right margin may be so much wider than the left.</summary>
    private const float UnevenBy = 1;

    public static ProseWriter Read(List<PdfPage> pages)
    {
        var prose = new ProseWriter();
        var lines = pages.SelectMany(page => Body(page, prose).Select(line => (Line: line, page.Width))).ToList();
        if (lines.Count == 0)
        {
            throw new ImportRefusedException(UnreadableFile.Scanned);
        }

        var (left, right) = (lines.Min(static it => it.Line.Left), lines.Max(static it => it.Line.Right));
        var bodySize = lines
            .GroupBy(static it => it.Line.Size)
            .MaxBy(static it => it.Sum(static one => one.Line.Text.Length))!
            .Key;
        PdfLine? open = null;
        foreach (var (line, width) in lines)
        {
            var isAtLeft = line.Left - left < line.Size;
            var isFull = line.Right > Math.Max(right, width - left - (UnevenBy * line.Size)) - (ShortBy * line.Size);
            var isCentred =
                Math.Abs(line.Left + line.Right - width) < line.Size * 1.5f
                && (line.Size > bodySize || !(isAtLeft || isFull));
            if (open is not null && open.Size == line.Size && isAtLeft && !isCentred && !ListMark.IsMatch(line.Text))
            {
                prose.Write(char.IsAscii(open.Text[^1]) && char.IsAsciiLetter(line.Text[0]) ? " " : "");
            }
            else
            {
                prose.EndLine();
                prose.Look = new LineFormat(
                    isCentred,
                    false,
                    LineFormat.Red(line.Colour),
                    line.Size.ToString(CultureInfo.InvariantCulture),
                    line
                );
            }

            prose.Write(line.Text);
            open = isFull && !isCentred ? line : null;
        }

        return prose;
    }

    private static IEnumerable<PdfLine> Body(PdfPage page, ProseWriter prose)
    {
        for (var picture = 0; picture < page.Pictures; picture++)
        {
            prose.Drop(Dropped.UnreadablePictures);
        }

        foreach (var (nth, line) in page.Lines.Index())
        {
            if ((nth == 0 || nth == page.Lines.Count - 1) && PageNumber.IsMatch(TableText.Squeeze(line.Text)))
            {
                prose.Drop(Dropped.HeadersAndFooters);
            }
            else
            {
                yield return line with
                {
                    Text = Radicals.AsCharacters(line.Text),
                };
            }
        }
    }

    private static Regex PageNumber =>
        field ??= Regexes.Compile("^[-—–]*第?[0-9]{1,3}页?([/,]?共?[0-9]{1,3}页?)?[-—–]*$");

    private static Regex ListMark =>
        field ??= Regexes.Compile(
            @"^([一二三四五六七八九十]+、|[(（][一二三四五六七八九十0-9]+[)）]|[0-9]{1,2}[.、．](?![0-9])|第.{1,4}[章节条]\s)"
        );
}
