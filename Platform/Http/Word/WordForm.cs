using System.Text.RegularExpressions;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using WordRow = DocumentFormat.OpenXml.Wordprocessing.TableRow;

namespace Platform.Http;

/// <summary>
/// Finds and fills placeholders such as <c>{{会议时间}}</c> in somebody's own document. Word cuts a paragraph's text into runs
/// wherever it was edited, so a placeholder is looked for in the text of the whole paragraph.
/// </summary>
public static partial class WordForm
{
    private const int MaxShown = 20;

    /// <summary>The names between the braces, each once, without blanks.</summary>
    public static string[] Placeholders(WordprocessingDocument form) =>
        [.. AllTexts(form).SelectMany(static it => Placeholder().Matches(it)).Select(NameOf).Distinct()];

    /// <summary>The text around the first pair of braces that lacks its partner; null if there is none.</summary>
    public static string? Unclosed(WordprocessingDocument form) =>
        AllTexts(form)
            .Select(static it => Stray().Match(Placeholder().Replace(it, "")))
            .FirstOrDefault(static it => it.Success)
            ?.Value;

    /// <summary>A value takes the format of its placeholder's first character, and is not searched for placeholders.</summary>
    public static void Fill(WordprocessingDocument form, IReadOnlyDictionary<string, string> values)
    {
        foreach (var (text, write) in SideTexts(form).Where(static it => Placeholder().IsMatch(it.Text)).ToList())
        {
            write(
                CellText.ForXml(
                    Placeholder()
                        .Replace(text, it => string.Join(' ', WordText.Lines(values.GetValueOrDefault(NameOf(it), ""))))
                )
            );
        }

        foreach (var paragraph in Paragraphs(form).Reverse().ToList())
        {
            var text = TextOf(paragraph);
            var found = Placeholder().Matches(text);
            if (found.Count > 0)
            {
                MakeRoom(paragraph);
            }

            if (found is [var only] && only.Value == text.Trim() && IsPlain(paragraph))
            {
                FillWhole(paragraph, only, WordText.Lines(values.GetValueOrDefault(NameOf(only), "")));
                continue;
            }

            foreach (var match in found.Reverse())
            {
                Replace(paragraph, match, values.GetValueOrDefault(NameOf(match), ""));
            }
        }
    }

    /// <summary>Lets its rows grow, and keeps Word from putting a stored value back into its content controls.</summary>
    private static void MakeRoom(Paragraph paragraph)
    {
        foreach (var row in paragraph.Ancestors<TableCell>().SelectMany(RowsOf))
        {
            row.TableRowProperties?.RemoveAllChildren<CantSplit>();
            if (row.TableRowProperties?.GetFirstChild<TableRowHeight>() is { HeightType.InnerText: "exact" } height)
            {
                height.HeightType = HeightRuleValues.AtLeast;
            }
        }

        foreach (var control in paragraph.Ancestors<SdtElement>().Concat(paragraph.Descendants<SdtElement>()))
        {
            control.SdtProperties?.RemoveAllChildren<DataBinding>();
        }
    }

    /// <summary>Its own, and those below into which it is merged.</summary>
    private static IEnumerable<WordRow> RowsOf(TableCell cell)
    {
        var (own, column) = (cell.Ancestors<WordRow>().First(), ColumnOf(cell));
        return own.ElementsAfter()
            .OfType<WordRow>()
            .TakeWhile(row =>
                CellsOf(row)
                    .Any(it =>
                        ColumnOf(it) == column
                        && it.TableCellProperties?.VerticalMerge is { } merge
                        && merge.Val?.InnerText != "restart"
                    )
            )
            .Prepend(own);

        static IEnumerable<TableCell> CellsOf(WordRow row) =>
            row.Descendants<TableCell>().Where(it => it.Ancestors<WordRow>().First() == row);

        static int ColumnOf(TableCell cell)
        {
            var row = cell.Ancestors<WordRow>().First();
            return (row.TableRowProperties?.GetFirstChild<GridBefore>()?.Val?.Value ?? 0)
                + CellsOf(row)
                    .TakeWhile(it => it != cell)
                    .Sum(static it => it.TableCellProperties?.GridSpan?.Val?.Value ?? 1);
        }
    }

    private static IEnumerable<string> AllTexts(WordprocessingDocument form) =>
        Paragraphs(form).Select(TextOf).Concat(SideTexts(form).Select(static it => it.Text));

    private static IEnumerable<(string Text, Action<string> Write)> SideTexts(WordprocessingDocument form) =>
        WordSideTexts.InShapes(Roots(form)).Concat(WordSideTexts.InProperties(form));

    private static IEnumerable<Paragraph> Paragraphs(WordprocessingDocument form) =>
        Roots(form).SelectMany(static it => it.Descendants<Paragraph>());

    private static IEnumerable<OpenXmlElement> Roots(WordprocessingDocument form)
    {
        var main = form.MainDocumentPart!;
        OpenXmlPartRootElement?[] roots =
        [
            main.Document,
            .. main.HeaderParts.Select(static it => it.Header),
            .. main.FooterParts.Select(static it => it.Footer),
            main.FootnotesPart?.Footnotes,
            main.EndnotesPart?.Endnotes,
        ];
        return roots.OfType<OpenXmlElement>();
    }

    /// <summary>Without those of the text boxes in it, which have paragraphs of their own.</summary>
    private static List<Text> Texts(Paragraph paragraph) =>
        [.. paragraph.Descendants<Text>().Where(it => it.Ancestors<Paragraph>().First() == paragraph)];

    private static string TextOf(Paragraph paragraph) => string.Concat(Texts(paragraph).Select(static it => it.Text));

    private static string NameOf(Match match)
    {
        var name = string.Concat(match.Groups["name"].Value.Where(static it => !char.IsWhiteSpace(it)));
        return string.Concat(name.EnumerateRunes().Take(MaxShown));
    }

    private static bool IsPlain(Paragraph paragraph) => paragraph.ParagraphProperties?.SectionProperties is null;

    /// <summary>A placeholder that has its paragraph to itself becomes a paragraph for each line, each with the same indent.</summary>
    private static void FillWhole(Paragraph paragraph, Match match, string[] lines)
    {
        var format = (Replace(paragraph, match, lines[0]).Parent as Run)?.RunProperties;
        foreach (var line in lines.Skip(1).Reverse())
        {
            var next = new Paragraph(new Run(WordText.Text(line)) { RunProperties = Copy(format) })
            {
                ParagraphProperties = Copy(paragraph.ParagraphProperties),
            };
            next.ParagraphProperties?.PageBreakBefore?.Remove();
            paragraph.InsertAfterSelf(next);
        }
    }

    /// <summary>Answers the text in which the value begins.</summary>
    private static Text Replace(Paragraph paragraph, Match match, string value)
    {
        var (start, first) = (0, (Text?)null);
        foreach (var text in Texts(paragraph))
        {
            var (from, to) = (
                Math.Max(0, match.Index - start),
                Math.Min(text.Text.Length, match.Index + match.Length - start)
            );
            start += text.Text.Length;
            if (from >= to)
            {
                continue;
            }

            var lines = WordText.Lines(text.Text[..from] + (first is null ? value : "") + text.Text[to..]);
            first ??= text;
            (text.Text, text.Space) = (CellText.ForXml(lines[0]), SpaceProcessingModeValues.Preserve);
            foreach (var line in lines.Skip(1).Reverse())
            {
                text.InsertAfterSelf(WordText.Text(line));
                text.InsertAfterSelf(new Break());
            }
        }

        return first!;
    }

    private static T? Copy<T>(T? element)
        where T : OpenXmlElement => (T?)element?.CloneNode(deep: true);

    /// <summary>A Chinese keyboard may give full-width braces.</summary>
    [GeneratedRegex("[{｛]{2}(?<name>[^{｛}｝]*)[}｝]{2}")]
    private static partial Regex Placeholder();

    [GeneratedRegex("[{｛]{2}.{0,12}|.{0,12}[}｝]{2}")]
    private static partial Regex Stray();
}
