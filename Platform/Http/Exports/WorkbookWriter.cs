using System.Globalization;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;

namespace Platform.Http;

/// <summary>
/// Writes sheets row by row, one after the other, so that a roster of any length costs little memory. Text goes in as
/// inline strings, which no spreadsheet program ever takes for a formula. The stream must be seekable: a package is a ZIP archive.
/// </summary>
public sealed class WorkbookWriter : IDisposable
{
    private const int MeasuredRows = 500;

    /// <summary>In digits. A Chinese character is as wide as two.</summary>
    private const int NarrowestColumn = 8,
        EmptyColumn = 22,
        WidestColumn = 60;

    private readonly SpreadsheetDocument _document;
    private readonly WorkbookPart _book;
    private readonly List<(string Name, string Id)> _sheets = [];
    private readonly HashSet<string> _hidden = [];
    private OpenXmlWriter? _sheet;
    private List<object[]>? _first;

    public WorkbookWriter(Stream stream, string sheetName)
    {
        _document = SpreadsheetDocument.Create(stream, SpreadsheetDocumentType.Workbook);
        _book = _document.AddWorkbookPart();
        CellStyles.Sheet().Save(_book.AddNewPart<WorkbookStylesPart>());
        Sheet(sheetName);
    }

    /// <summary>Ends the sheet so far and begins another.</summary>
    public void Sheet(string name)
    {
        End();
        var part = _book.AddNewPart<WorksheetPart>();
        _sheets.Add((name, _book.GetIdOfPart(part)));
        _sheet = OpenXmlWriter.Create(part);
        _sheet.WriteStartElement(new Worksheet());
        _first = [];
    }

    /// <summary>Leaves the current sheet out of the tabs. Programs still find it.</summary>
    public void Hide() => _hidden.Add(_sheets[^1].Id);

    /// <summary>
    /// Writes one row of <see cref="string"/>, <see cref="int"/>, <see cref="long"/> and <see cref="decimal"/> cells.
    /// </summary>
    public void Row(IEnumerable<object> cells)
    {
        if (_first is null)
        {
            Write(cells);
            return;
        }

        _first.Add([.. cells]);
        if (_first.Count == MeasuredRows)
        {
            Begin();
        }
    }

    public void Dispose()
    {
        End();
        using (var workbook = OpenXmlWriter.Create(_book))
        {
            workbook.WriteStartElement(new Workbook());
            workbook.WriteStartElement(new Sheets());
            var number = 0u;
            foreach (var (name, id) in _sheets)
            {
                workbook.WriteElement(
                    new Sheet
                    {
                        Name = name,
                        SheetId = ++number,
                        Id = id,
                        State = _hidden.Contains(id) ? new EnumValue<SheetStateValues>(SheetStateValues.Hidden) : null,
                    }
                );
            }

            workbook.WriteEndElement();
            workbook.WriteEndElement();
        }

        _document.Dispose();
    }

    /// <summary>The widths come before the rows, so the first rows wait until they have been measured.</summary>
    private void Begin()
    {
        if (_first is not { } rows)
        {
            return;
        }

        _first = null;
        if (rows.Exists(static row => row.Length > 0))
        {
            _sheet!.WriteElement(
                new Columns(
                    Enumerable.Range(0, rows.Max(static row => row.Length)).Select(column => ColumnOf(rows, column))
                )
            );
        }

        _sheet!.WriteStartElement(new SheetData());
        rows.ForEach(Write);
    }

    private void Write(IEnumerable<object> cells)
    {
        _sheet!.WriteStartElement(new Row());
        foreach (var value in cells)
        {
            var cell = value is string text
                ? new Cell
                {
                    DataType = CellValues.InlineString,
                    InlineString = new InlineString { Text = TextOf(text) },
                }
                : new Cell { DataType = CellValues.Number, CellValue = new CellValue(Shown(value)) };
            cell.StyleIndex = (uint)CellStyles.Get(value);
            _sheet.WriteElement(cell);
        }

        _sheet.WriteEndElement();
    }

    private void End()
    {
        Begin();
        _sheet?.WriteEndElement();
        _sheet?.WriteEndElement();
        _sheet?.Dispose();
        _sheet = null;
    }

    // A title or a note that has its row to itself runs on over the empty cells beside it.
    private static Column ColumnOf(List<object[]> rows, int column)
    {
        var isTable = rows.Exists(static row => row.Length > 1);
        var cells = rows.Where(row => row.Length > column && (row.Length > 1 || !isTable))
            .Select(row => row[column])
            .ToList();
        var widest = cells.Max(static cell => Shown(cell).Sum(static letter => char.IsAscii(letter) ? 1 : 2));
        return new Column
        {
            Min = (uint)column + 1,
            Max = (uint)column + 1,
            // Where there are only headings, people will type more than those.
            Width = Math.Clamp(
                widest + 2,
                cells.Count(static cell => cell is not "") > 1 ? NarrowestColumn : EmptyColumn,
                WidestColumn
            ),
            CustomWidth = true,
            Style = (uint)(cells.TrueForAll(static cell => cell is string) ? CellStyle.Text : CellStyle.General),
        };
    }

    private static string Shown(object cell) => Convert.ToString(cell, CultureInfo.InvariantCulture)!;

    private static Text TextOf(string text) =>
        new(CellText.ForXml(text)) { Space = SpaceProcessingModeValues.Preserve };
}
