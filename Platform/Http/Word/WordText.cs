using System.Globalization;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;

namespace Platform.Http;

/// <summary>Paragraphs, runs and fields, and how Chinese documents write dates and ordinals.</summary>
public static class WordText
{
    private const string Digits = "〇一二三四五六七八九";

    public static Paragraph Paragraph(WordStyle style, params OpenXmlElement[] content)
    {
        var paragraph = new Paragraph(new ParagraphProperties(new ParagraphStyleId { Val = style.ToString() }));
        paragraph.Append(content);
        return paragraph;
    }

    /// <summary>One for each line of the text.</summary>
    public static IEnumerable<Paragraph> Paragraphs(WordStyle style, string text) =>
        Lines(text).Select(line => Paragraph(style, Run(line)));

    public static string[] Lines(string text) => text.ReplaceLineEndings("\n").Split('\n');

    public static Run Run(string text) => new(Text(text));

    /// <summary>Whatever it holds, it stays text: only <see cref="Field"/> makes an instruction.</summary>
    public static Text Text(string text) => new(CellText.ForXml(text)) { Space = SpaceProcessingModeValues.Preserve };

    /// <param name="shown">What stands there until Word has worked the field out.</param>
    public static Run[] Field(string instruction, string shown) =>
        [
            new(new FieldChar { FieldCharType = FieldCharValues.Begin }),
            new(new FieldCode($" {instruction} ") { Space = SpaceProcessingModeValues.Preserve }),
            new(new FieldChar { FieldCharType = FieldCharValues.Separate }),
            Run(shown),
            new(new FieldChar { FieldCharType = FieldCharValues.End }),
        ];

    /// <summary>Without leading zeros, as GB/T 9704 asks.</summary>
    public static string Date(DateOnly day) =>
        string.Create(CultureInfo.InvariantCulture, $"{day.Year}年{day.Month}月{day.Day}日");

    /// <summary>For tables and the names of files: 2026-09-05.</summary>
    public static string InFigures(this DateOnly day) => day.ToString("O", CultureInfo.InvariantCulture);

    /// <summary>一、 to 九十九、</summary>
    public static string Ordinal(int number) =>
        number switch
        {
            < 10 => $"{Digits[number]}、",
            < 100 => $"{(number < 20 ? "" : Digits[number / 10])}十{(number % 10 == 0 ? "" : Digits[number % 10])}、",
            _ => $"{number}、",
        };
}
