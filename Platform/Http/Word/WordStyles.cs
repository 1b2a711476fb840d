using System.Globalization;
using DocumentFormat.OpenXml.Wordprocessing;

namespace Platform.Http;

/// <summary>The names are the ids of the styles in the file.</summary>
public enum WordStyle
{
    BodyText,
    Title,
    Subtitle,
    Heading1,
    Heading2,
    Heading3,

    /// <summary>发文机关标志, in red above a red line.</summary>
    Letterhead,

    /// <summary>主送机关: running text without an indent.</summary>
    Salutation,

    /// <summary>落款</summary>
    Signature,

    /// <summary>Says that a document is a draft, void or entered afterwards.</summary>
    Mark,
    Note,
    CoverTitle,
    CoverText,
    ContentsTitle,
    TOC1,
    TableText,
    TableMiddle,
    TableHead,
    Caption,
    Header,
    Footer,
}

/// <summary>The styles of the hub's Word files. Text carries no format of its own, so that an office can restyle it.</summary>
internal static class WordStyles
{
    public const string TableStyle = "TableGrid";

    private const string Normal = "Normal";
    private const string Red = "C00000";
    private const string Song = "宋体",
        FangSong = "仿宋",
        Hei = "黑体",
        Kai = "楷体",
        TitleSong = "方正小标宋简体";

    /// <summary>初号, 二号, 三号, 四号, 小四 and 五号, in half-points.</summary>
    private const int Largest = 84,
        Second = 44,
        Third = 32,
        Fourth = 28,
        SmallFourth = 24,
        Fifth = 21;

    public static Styles For(WordLayout look)
    {
        var styles = new Styles(Defaults(), Plain(), Grid());
        styles.Append(Enum.GetValues<WordStyle>().Select(style => StyleOf(style, look)));
        return styles;
    }

    /// <summary>小标宋 is not part of Windows. Where it is missing, Word takes the other name.</summary>
    public static Fonts Fonts() =>
        new(
            new Font(
                new AltName { Val = Song },
                new FontCharSet { Val = "86" },
                new FontFamily { Val = FontFamilyValues.Roman }
            )
            {
                Name = TitleSong,
            }
        );

    internal static string Number(int value) => value.ToString(CultureInfo.InvariantCulture);

    private static Style StyleOf(WordStyle style, WordLayout look)
    {
        var (centre, left, right) = (JustificationValues.Center, JustificationValues.Left, JustificationValues.Right);
        var running = new Format(FangSong, look.TextSize, JustificationValues.Both) { Line = look.Line };
        var format = style switch
        {
            WordStyle.BodyText => running with { Name = "Body Text", IsIndented = true },
            WordStyle.Salutation => running with { Alignment = left },
            WordStyle.Signature => running with { Alignment = right },
            WordStyle.Title => new Format(TitleSong, Second, centre) { After = 120, KeepsNext = true },
            WordStyle.Subtitle => new Format(Kai, Fourth, centre) { After = 160, KeepsNext = true },
            WordStyle.Heading1 => new Format(Hei, Third + 4, centre)
            {
                Name = "heading 1",
                Level = 0,
                After = 240,
            },
            WordStyle.Heading2 => new Format(Hei, Third, centre)
            {
                Name = "heading 2",
                Level = 1,
                After = 120,
            },
            WordStyle.Heading3 => running with { Name = "heading 3", Font = Hei, Level = 2, IsIndented = true },
            WordStyle.Letterhead => new Format(TitleSong, Second + 12, centre) { Colour = Red, After = 2 * look.Line },
            WordStyle.Mark => new Format(Hei, SmallFourth, centre)
            {
                Colour = Red,
                After = 120,
                KeepsNext = true,
            },
            WordStyle.Note => new Format(Kai, SmallFourth, left) { Before = 120, After = 120 },
            WordStyle.CoverTitle => new Format(TitleSong, Largest, centre) { Before = 3200, After = 3200 },
            WordStyle.CoverText => new Format(Kai, Third, centre) { After = 240 },
            WordStyle.ContentsTitle => new Format(Hei, Third + 4, centre) { Name = "TOC Heading", After = 240 },
            WordStyle.TOC1 => running with { Name = "toc 1", Alignment = left },
            WordStyle.TableText => new Format(FangSong, SmallFourth, left),
            WordStyle.TableMiddle => new Format(FangSong, SmallFourth, centre),
            WordStyle.TableHead => new Format(Hei, SmallFourth, centre),
            WordStyle.Caption => new Format(Kai, Fifth, centre)
            {
                Name = "caption",
                Before = 60,
                After = 120,
            },
            WordStyle.Header => new Format(Song, Fifth, centre) { Name = "header" },
            _ => new Format(Song, Fourth, centre) { Name = "footer" },
        };
        return new Style
        {
            Type = StyleValues.Paragraph,
            StyleId = $"{style}",
            StyleName = new StyleName { Val = format.Name ?? $"{style}" },
            BasedOn = new BasedOn { Val = Normal },
            PrimaryStyle = new PrimaryStyle(),
            StyleParagraphProperties = ParagraphOf(style, format, look),
            StyleRunProperties = new StyleRunProperties
            {
                RunFonts = FontsOf(format.Font),
                Color = format.Colour is null ? null : new Color { Val = format.Colour },
                FontSize = new FontSize { Val = Number(format.Size) },
            },
        };
    }

    private static StyleParagraphProperties ParagraphOf(WordStyle style, Format format, WordLayout look) =>
        new()
        {
            KeepNext = format.KeepsNext || format.Level is not null ? new KeepNext() : null,
            ParagraphBorders =
                style == WordStyle.Letterhead
                    ? new ParagraphBorders(
                        new BottomBorder
                        {
                            Val = BorderValues.Single,
                            Size = 18,
                            Space = 12,
                            Color = Red,
                        }
                    )
                    : null,
            Tabs =
                style == WordStyle.TOC1
                    ? new Tabs(
                        new TabStop
                        {
                            Val = TabStopValues.Right,
                            Leader = TabStopLeaderCharValues.Dot,
                            Position = look.Width,
                        }
                    )
                    : null,
            SpacingBetweenLines = new SpacingBetweenLines
            {
                Before = Number(format.Before),
                After = Number(format.After),
                Line = Number(format.Line ?? 240),
                LineRule = format.Line is null ? LineSpacingRuleValues.Auto : LineSpacingRuleValues.Exact,
            },
            Indentation =
                format.IsIndented ? new Indentation { FirstLineChars = 200, FirstLine = Number(20 * format.Size) }
                : style == WordStyle.Signature ? new Indentation { RightChars = 200, Right = Number(20 * format.Size) }
                : null,
            Justification = new Justification { Val = format.Alignment },
            OutlineLevel = format.Level is { } level ? new OutlineLevel { Val = level } : null,
        };

    private static DocDefaults Defaults() =>
        new(
            new RunPropertiesDefault(
                new RunPropertiesBaseStyle(
                    FontsOf(FangSong),
                    new FontSize { Val = Number(SmallFourth) },
                    new Languages { Val = "en-US", EastAsia = "zh-CN" }
                )
            )
        );

    private static Style Plain() =>
        new()
        {
            Type = StyleValues.Paragraph,
            StyleId = Normal,
            Default = true,
            StyleName = new StyleName { Val = Normal },
            PrimaryStyle = new PrimaryStyle(),
            StyleParagraphProperties = new StyleParagraphProperties { WidowControl = new WidowControl() },
        };

    private static Style Grid() =>
        new()
        {
            Type = StyleValues.Table,
            StyleId = TableStyle,
            StyleName = new StyleName { Val = "Table Grid" },
            StyleTableProperties = new StyleTableProperties
            {
                TableBorders = new TableBorders(
                    Thin<TopBorder>(),
                    Thin<LeftBorder>(),
                    Thin<BottomBorder>(),
                    Thin<RightBorder>(),
                    Thin<InsideHorizontalBorder>(),
                    Thin<InsideVerticalBorder>()
                ),
                TableCellMarginDefault = new TableCellMarginDefault
                {
                    TopMargin = new TopMargin { Width = "50", Type = TableWidthUnitValues.Dxa },
                    TableCellLeftMargin = new TableCellLeftMargin { Width = 80, Type = TableWidthValues.Dxa },
                    BottomMargin = new BottomMargin { Width = "50", Type = TableWidthUnitValues.Dxa },
                    TableCellRightMargin = new TableCellRightMargin { Width = 80, Type = TableWidthValues.Dxa },
                },
            },
        };

    private static T Thin<T>()
        where T : BorderType, new() =>
        new()
        {
            Val = BorderValues.Single,
            Size = 4,
            Color = "auto",
        };

    private static RunFonts FontsOf(string font) =>
        new()
        {
            Ascii = font,
            HighAnsi = font,
            EastAsia = font,
        };

    private sealed record Format(string Font, int Size, JustificationValues Alignment)
    {
        /// <summary>Word knows its own styles by these names, in every language.</summary>
        public string? Name { get; init; }
        public string? Colour { get; init; }
        public int? Line { get; init; }
        public int? Level { get; init; }
        public int Before { get; init; }
        public int After { get; init; }
        public bool IsIndented { get; init; }
        public bool KeepsNext { get; init; }
    }
}
