using System.Globalization;
using System.Text;

namespace Modules.Meetings;

/// <summary>Cuts a text into pages that can be read on a phone and from the back of a hall.</summary>
internal static class TextPages
{
    /// <summary>Characters of a page. A paragraph counts some more, for the line that it ends.</summary>
    public const int PageLength = 180;
    private const int ParagraphWeight = 20;
    private const string SentenceEnds = "。！？；!?;";

    /// <summary>A page ends with a paragraph where it can, and otherwise with a sentence.</summary>
    public static List<string> GetAll(string text)
    {
        var (pages, page, weight) = (new List<string>(), new StringBuilder(), 0);
        foreach (
            var paragraph in text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        )
        {
            foreach (var piece in Pieces(paragraph))
            {
                if (weight > 0 && weight + piece.Length > PageLength)
                {
                    pages.Add(page.ToString().TrimEnd());
                    (page.Length, weight) = (0, 0);
                }

                page.Append(piece);
                weight += piece.Length;
            }

            page.Append('\n');
            weight += ParagraphWeight;
        }

        return weight > 0 ? [.. pages, page.ToString().TrimEnd()] : pages;
    }

    private static IEnumerable<string> Pieces(string paragraph)
    {
        if (paragraph.Length <= PageLength)
        {
            yield return paragraph;
            yield break;
        }

        for (var (start, end) = (0, 0); end < paragraph.Length; )
        {
            end += StringInfo.GetNextTextElementLength(paragraph, end);
            var endsSentence = SentenceEnds.Contains(paragraph[end - 1]) || paragraph.AsSpan(0, end).EndsWith(". ");
            if (endsSentence || end - start >= PageLength || end == paragraph.Length)
            {
                yield return paragraph[start..end];
                start = end;
            }
        }
    }
}
