using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Spreadsheet;
using CellFormat = DocumentFormat.OpenXml.Spreadsheet.CellFormat;

namespace Platform.Http;

/// <summary>How the cells of a workbook are shown. The values are places in <see cref="CellStyles.Sheet"/>.</summary>
internal enum CellStyle : uint
{
    General,

    /// <summary>
    /// What is typed there stays as it is: a 工号 keeps its zeros, and a registration number its last digits.
    /// </summary>
    Text,

    /// <summary>
    /// Text that begins like a formula. The mark belongs to the cell and not to its value, and holds when the cell is edited.
    /// </summary>
    Quoted,

    /// <summary>With all digits: the general format rounds from twelve on.</summary>
    Whole,
    Hundredths,
}

internal static class CellStyles
{
    public static CellStyle Get(object cell) =>
        cell switch
        {
            int or long => CellStyle.Whole,
            decimal number => number.Scale == 2 ? CellStyle.Hundredths : CellStyle.General,
            _ => CellText.LooksLikeFormula((string)cell) ? CellStyle.Quoted : CellStyle.Text,
        };

    /// <summary>
    /// The number formats are built in (ECMA-376, part 1, 18.8.30): 1 is <c>0</c>, 2 is <c>0.00</c>, 49 is <c>@</c>.
    /// </summary>
    public static Stylesheet Sheet() =>
        new()
        {
            Fonts = new Fonts(
                new Font
                {
                    FontSize = new FontSize { Val = 11 },
                    FontName = new FontName { Val = "宋体" },
                }.Alone()
            ),
            Fills = new Fills(Fill(PatternValues.None), Fill(PatternValues.Gray125)),
            Borders = new Borders(new Border().Alone()),
            CellStyleFormats = new CellStyleFormats(new CellFormat().Alone()),
            CellFormats = new CellFormats(Format(0), Format(49), Format(49, quoted: true), Format(1), Format(2)),
        };

    // An element is itself a sequence of its children, which a constructor would take in its place.
    private static OpenXmlElement[] Alone(this OpenXmlElement element) => [element];

    private static Fill Fill(PatternValues pattern) =>
        new() { PatternFill = new PatternFill { PatternType = pattern } };

    private static CellFormat Format(uint number, bool quoted = false) =>
        new()
        {
            NumberFormatId = number,
            FontId = 0,
            FillId = 0,
            BorderId = 0,
            FormatId = 0,
            ApplyNumberFormat = true,
            QuotePrefix = quoted,
        };
}
