using DocumentFormat.OpenXml.Wordprocessing;
using Table = DocumentFormat.OpenXml.Wordprocessing.Table;
using TableRow = DocumentFormat.OpenXml.Wordprocessing.TableRow;

namespace Platform.Http;

/// <param name="Share">Of the page's width, in proportion to the other columns.</param>
/// <param name="IsText">Its cells begin at the left instead of standing in the middle.</param>
public sealed record WordColumn(string Heading, int Share, bool IsText = false);

/// <summary>A tall row of a form.</summary>
/// <param name="Height">The least, in twips.</param>
/// <param name="Signature">Stands at its lower right.</param>
public sealed record WordBox(string Label, string Text, uint Height, string? Signature = null);

/// <summary>Tables that fill the width of the page.</summary>
internal static class WordTables
{
    private const uint FormRowHeight = 520;

    /// <summary>In twips: a character of a table's text, and the margins of a cell, both rounded up.</summary>
    private const int CharacterWidth = 280;

    /// <summary>A row of more lines may break. A page holds over twice as many.</summary>
    private const int UnbrokenLines = 12;

    private static readonly int[] FactShares = [16, 38, 16, 30];

    /// <summary>Its head repeats on every page. Only a long row breaks across pages.</summary>
    /// <param name="rowHeight">The least, in twips, for rows that are filled in by hand.</param>
    public static Table List(WordLayout look, WordColumn[] columns, IEnumerable<string[]> rows, uint rowHeight = 0)
    {
        var widths = Widths(look, [.. columns.Select(static it => it.Share)]);
        var table = Empty(widths);
        var head = new TableRow(new TableRowProperties(new CantSplit(), new TableHeader()));
        head.Append(columns.Select((it, at) => Cell(WordStyle.TableHead, it.Heading, widths[at])));
        table.Append(head);
        foreach (var cells in rows)
        {
            var row = new TableRow(RowOf(rowHeight, cells.Zip(widths)));
            row.Append(
                columns.Select(
                    (it, at) => Cell(it.IsText ? WordStyle.TableText : WordStyle.TableMiddle, cells[at], widths[at])
                )
            );
            table.Append(row);
        }

        return table;
    }

    /// <summary>The head of a form: one or two facts in a row, each after its label.</summary>
    public static Table Facts(WordLayout look, IEnumerable<(string Label, string Value)[]> rows)
    {
        var widths = Widths(look, FactShares);
        var table = Empty(widths);
        foreach (var facts in rows)
        {
            var row = new TableRow();
            foreach (var (at, (label, value)) in facts.Index())
            {
                var span = facts.Length == 1 ? widths.Length - 1 : 1;
                row.Append(
                    Cell(WordStyle.TableHead, label, widths[2 * at]),
                    Cell(WordStyle.TableText, value, widths.Skip((2 * at) + 1).Take(span).Sum(), span)
                );
            }

            table.Append(row);
        }

        return table;
    }

    public static Table Form(WordLayout look, IEnumerable<(string Label, string Value)[]> facts, WordBox[] boxes)
    {
        var (table, widths) = (Facts(look, facts), Widths(look, FactShares));
        foreach (var row in table.Elements<TableRow>())
        {
            row.PrependChild(new TableRowProperties(new TableRowHeight { Val = FormRowHeight }));
        }

        foreach (var box in boxes)
        {
            var content = Cell(WordStyle.TableText, box.Text, widths.Skip(1).Sum(), widths.Length - 1);
            if (box.Signature is not null)
            {
                var signature = WordText.Paragraph(WordStyle.TableText, WordText.Run(box.Signature));
                signature.ParagraphProperties!.Justification = new Justification { Val = JustificationValues.Right };
                content.Append(WordText.Paragraph(WordStyle.TableText), signature);
                content.TableCellProperties!.TableCellVerticalAlignment!.Val = TableVerticalAlignmentValues.Bottom;
            }

            table.Append(
                new TableRow(
                    RowOf(box.Height, [(box.Text, widths.Skip(1).Sum())]),
                    Cell(WordStyle.TableHead, box.Label, widths[0]),
                    content
                )
            );
        }

        return table;
    }

    // Word drops what does not fit on one page of a row that may not break (MS-OE376, on cantSplit).
    private static TableRowProperties RowOf(uint height, IEnumerable<(string Text, int Width)> cells)
    {
        var lines = cells.Max(static it =>
            WordText.Lines(it.Text).Sum(line => 1 + (line.Length / Math.Max(1, (it.Width / CharacterWidth) - 1)))
        );
        var min = new TableRowHeight { Val = height };
        return lines > UnbrokenLines ? new TableRowProperties(min) : new TableRowProperties(new CantSplit(), min);
    }

    private static int[] Widths(WordLayout look, int[] shares) =>
        Array.ConvertAll(shares, share => look.Width * share / shares.Sum());

    private static Table Empty(int[] widths) =>
        new(
            new TableProperties
            {
                TableStyle = new TableStyle { Val = WordStyles.TableStyle },
                TableWidth = new TableWidth
                {
                    Width = WordStyles.Number(widths.Sum()),
                    Type = TableWidthUnitValues.Dxa,
                },
                TableJustification = new TableJustification { Val = TableRowAlignmentValues.Center },
                TableLayout = new TableLayout { Type = TableLayoutValues.Fixed },
            },
            new TableGrid(widths.Select(static it => new GridColumn { Width = WordStyles.Number(it) }))
        );

    private static TableCell Cell(WordStyle style, string text, int width, int span = 1)
    {
        var properties = new TableCellProperties(
            new TableCellWidth { Width = WordStyles.Number(width), Type = TableWidthUnitValues.Dxa }
        );
        if (span > 1)
        {
            properties.Append(new GridSpan { Val = span });
        }

        properties.Append(new TableCellVerticalAlignment { Val = TableVerticalAlignmentValues.Center });
        var cell = new TableCell(properties);
        cell.Append(WordText.Paragraphs(style, text));
        return cell;
    }
}
