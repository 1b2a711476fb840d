using System.IO.Compression;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;
using Microsoft.VisualBasic.FileIO;
using Prose = DocumentFormat.OpenXml.Wordprocessing;

namespace Web.Tests.Releases;

/// <summary>Reads the headings and labels of an exported file, and leaves out its data. Numbers become #.</summary>
internal sealed partial class ExportReader(string export, string[] words)
{
    private readonly HashSet<string> _fixed = [.. words.SelectMany(Pieces)];

    public ExportRow[] Read(string ending, byte[] bytes)
    {
        using var file = new MemoryStream(bytes);
        return ending switch
        {
            ".csv" => [.. Labels("table", Csv(file))],
            ".xlsx" => [.. Workbook(file, isPacked: false)],
            ".docx" => [.. Labels("text", Document(file))],
            ".zip" => [.. Archive(file)],
            // Its lines are arrays without headings, so the sample's values show what stands where.
            ".jsonl" => [.. Csv(file).Select(it => RowOf("lines", it))],
            _ => throw new NotSupportedException($"{export}: teach {nameof(ExportReader)} to read '{ending}'."),
        };
    }

    private IEnumerable<ExportRow> Archive(Stream file)
    {
        using var zip = new ZipArchive(file);
        foreach (var entry in zip.Entries)
        {
            yield return RowOf("files", [entry.FullName]);
            using var content = new MemoryStream();
            entry.Open().CopyTo(content);
            content.Position = 0;
            var rows =
                Path.GetExtension(entry.Name) == ".json"
                    ? [RowOf(ExportRow.Words, JsonNode.Parse(content)!.AsObject().Select(static it => it.Key))]
                    : Workbook(content, isPacked: true);
            foreach (var row in rows)
            {
                yield return row;
            }
        }
    }

    /// <param name="isPacked">
    /// A member's own data: each feature adds its sheets among the others, and the headings are names of columns.
    /// </param>
    private List<ExportRow> Workbook(Stream file, bool isPacked)
    {
        using var book = SpreadsheetDocument.Open(file, isEditable: false);
        var sheets = book.WorkbookPart!.Workbook!.Descendants<Sheet>().ToList();
        List<ExportRow> read = isPacked ? [] : [RowOf("sheets", sheets.Select(static it => $"{it.Name}"))];
        foreach (var sheet in sheets)
        {
            var rows = ((WorksheetPart)book.WorkbookPart.GetPartById(sheet.Id!))
                .Worksheet!.Descendants<Row>()
                .Select(static row => row.Elements<Cell>().Select(static it => it.InnerText).ToArray());
            read.AddRange(isPacked ? [RowOf($"{sheet.Name}", rows.FirstOrDefault([]))] : Labels($"{sheet.Name}", rows));
        }

        return read;
    }

    private static IEnumerable<string[]> Csv(Stream file)
    {
        using var csv = new TextFieldParser(file) { Delimiters = [","], HasFieldsEnclosedInQuotes = false };
        while (csv.ReadFields() is { } cells)
        {
            yield return Array.ConvertAll(cells, static it => it.Trim('"', '[', ']'));
        }
    }

    private static IEnumerable<string[]> Document(Stream file)
    {
        using var word = WordprocessingDocument.Open(file, isEditable: false);
        foreach (var element in word.MainDocumentPart!.Document!.Descendants())
        {
            if (element is Prose.TableRow)
            {
                yield return [.. element.Elements<Prose.TableCell>().Select(static it => it.InnerText)];
            }
            else if (element is Prose.Paragraph { Parent: Prose.Body })
            {
                yield return element.InnerText.Split('：', 2);
            }
        }
    }

    // A row of data begins with a name, a day or a number.
    private IEnumerable<ExportRow> Labels(string part, IEnumerable<string[]> rows) =>
        rows.Where(row => IsFixed(row.FirstOrDefault(static it => it != "", "")))
            .Select(row => RowOf(part, row.Select(it => IsFixed(it) ? it : "")))
            .DistinctBy(static it => it.Line());

    // A list of choices may grow. Its words are held one by one.
    private bool IsFixed(string cell) =>
        cell.AsSpan().Count('、') < 3 && ExportWords.IsChinese(cell) && Pieces(cell).All(_fixed.Contains);

    private ExportRow RowOf(string part, IEnumerable<string> cells) =>
        new(export, Masked(part), [.. cells.Select(Masked)]);

    private static string Masked(string text) => Number().Replace(text, "#").ReplaceLineEndings(" ").Replace('\t', ' ');

    private static IEnumerable<string> Pieces(string text) =>
        Letters().Matches(Number().Replace(text, " ")).Select(static it => it.Value);

    [GeneratedRegex(@"\d+|^[一二三四五六七八九十]+(?=、)")]
    private static partial Regex Number();

    [GeneratedRegex(@"\p{L}+")]
    private static partial Regex Letters();
}
