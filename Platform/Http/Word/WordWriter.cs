using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using Table = DocumentFormat.OpenXml.Wordprocessing.Table;

namespace Platform.Http;

/// <summary>Writes an A4 document with page numbers. The file is complete once this is disposed of.</summary>
public sealed class WordWriter : IDisposable
{
    public const string ContentType = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    private const uint MarginText = 851;

    private readonly WordprocessingDocument _document;
    private readonly MainDocumentPart _main;
    private readonly Body _body = new();
    private readonly WordLayout _look;
    private readonly string _header;
    private readonly List<string> _chapters = [];
    private Paragraph? _contents;
    private uint _pictures;

    /// <param name="stream">Must be seekable: a package is a ZIP archive.</param>
    /// <param name="header">Stands above every page; may be empty.</param>
    public WordWriter(Stream stream, WordLayout look, string title, string header)
    {
        (_look, _header) = (look, header);
        _document = WordprocessingDocument.Create(stream, WordprocessingDocumentType.Document);
        _document.PackageProperties.Title = CellText.ForXml(title);
        _main = _document.AddMainDocumentPart();
        _main.Document = new Document(_body);
        _main.AddNewPart<StyleDefinitionsPart>().Styles = WordStyles.For(look);
        _main.AddNewPart<FontTablePart>().Fonts = WordStyles.Fonts();
    }

    public void Text(WordStyle style, string text)
    {
        Paragraph[] lines = [.. WordText.Paragraphs(style, text)];
        if (style == WordStyle.Signature)
        {
            // A signature alone on a page would sign nothing.
            IEnumerable<Paragraph> before = _body.LastChild switch
            {
                Table table => table.LastChild!.Descendants<Paragraph>(),
                Paragraph paragraph => [paragraph],
                _ => [],
            };
            foreach (var line in before.Concat(lines[..^1]))
            {
                line.ParagraphProperties!.KeepNext = new KeepNext();
            }
        }

        _body.Append(lines);
    }

    /// <summary>Running text that begins with who speaks, or with what it is.</summary>
    public void Labelled(string label, string text)
    {
        var lines = WordText.Paragraphs(WordStyle.BodyText, text).ToList();
        lines[0].ParagraphProperties!.InsertAfterSelf(new Run(new RunProperties(new Bold()), WordText.Text(label)));
        _body.Append(lines);
    }

    public void OnNewPage(WordStyle style, string text) =>
        _body.Append(BeginsPage(WordText.Paragraph(style, WordText.Run(text))));

    /// <summary>A heading with its number, which the contents list.</summary>
    public void Chapter(string title, bool onNewPage)
    {
        _chapters.Add(WordText.Ordinal(_chapters.Count + 1) + title);
        var id = WordStyles.Number(_chapters.Count);
        var heading = WordText.Paragraph(
            WordStyle.Heading1,
            new BookmarkStart { Id = id, Name = BookmarkOf(_chapters.Count) },
            WordText.Run(_chapters[^1]),
            new BookmarkEnd { Id = id }
        );
        _body.Append(onNewPage ? [BeginsPage(heading)] : [WordText.Paragraph(WordStyle.BodyText), heading]);
    }

    public void Table(WordColumn[] columns, IEnumerable<string[]> rows, uint rowHeight = 0) =>
        _body.Append(WordTables.List(_look, columns, rows, rowHeight));

    /// <param name="otherwise">The note that stands in the place of a table without rows.</param>
    public void TableOr(string otherwise, WordColumn[] columns, IReadOnlyList<string[]> rows) =>
        _body.Append(
            rows.Count > 0
                ? [WordTables.List(_look, columns, rows)]
                : WordText.Paragraphs(WordStyle.Note, otherwise).Cast<OpenXmlElement>()
        );

    public void Facts(IEnumerable<(string Label, string Value)[]> rows) => _body.Append(WordTables.Facts(_look, rows));

    /// <summary>Facts, and below them boxes with room to write in.</summary>
    public void Form(IEnumerable<(string Label, string Value)[]> facts, WordBox[] boxes) =>
        _body.Append(WordTables.Form(_look, facts, boxes));

    /// <summary>Only in a file that <see cref="WordFiles"/> makes.</summary>
    public void Picture(MediaRow picture, string caption) =>
        _body.Append(
            WordText.Paragraph(WordStyle.Subtitle, WordPictures.Add(_main, picture, caption, ++_pictures)),
            WordText.Paragraph(WordStyle.Caption, WordText.Run(caption))
        );

    /// <summary>Ends the cover with a page that lists the chapters to come. Page numbers begin after it.</summary>
    public void Contents()
    {
        OnNewPage(WordStyle.ContentsTitle, "目　录");
        _contents = WordText.Paragraph(WordStyle.BodyText);
        _contents.ParagraphProperties!.Append(new SectionProperties(Paper(), Margins()));
        _body.Append(_contents);
    }

    public void Dispose()
    {
        if (_contents is not null)
        {
            ListChapters(_contents);
        }

        // Word wants a paragraph between a table and the end of the text.
        if (_body.LastChild is Table)
        {
            _body.Append(WordText.Paragraph(WordStyle.Caption));
        }

        _body.Append(Section());
        _main.AddNewPart<DocumentSettingsPart>().Settings = Settings();
        _document.Dispose();
    }

    private static string BookmarkOf(int chapter) => $"_Toc{900_000 + chapter}";

    private static Paragraph BeginsPage(Paragraph paragraph)
    {
        paragraph.ParagraphProperties!.PageBreakBefore = new PageBreakBefore();
        return paragraph;
    }

    private static PageSize Paper() => new() { Width = WordLayout.PageWidth, Height = WordLayout.PageHeight };

    private PageMargin Margins() =>
        new()
        {
            Top = _look.Top,
            Bottom = _look.Bottom,
            Left = (uint)_look.Left,
            Right = (uint)_look.Right,
            Header = MarginText,
            Footer = (uint)(_look.Bottom - 600),
            Gutter = 0,
        };

    // Only the program that lays the pages out knows their numbers, so each is a field. Inside a TOC field
    // LibreOffice would leave them empty.
    private void ListChapters(Paragraph end)
    {
        foreach (var (at, title) in _chapters.Index())
        {
            var link = new Hyperlink(WordText.Run(title), new Run(new TabChar())) { Anchor = BookmarkOf(at + 1) };
            link.Append(WordText.Field($"PAGEREF {BookmarkOf(at + 1)} \\h", ""));
            end.InsertBeforeSelf(WordText.Paragraph(WordStyle.TOC1, link));
        }
    }

    private SectionProperties Section()
    {
        var section = new SectionProperties();
        (HeaderFooterValues Pages, JustificationValues Side)[] kinds = _look.NumbersOutside
            ?
            [
                (HeaderFooterValues.Default, JustificationValues.Right),
                (HeaderFooterValues.Even, JustificationValues.Left),
            ]
            : [(HeaderFooterValues.Default, JustificationValues.Center)];
        foreach (var (pages, side) in kinds)
        {
            var (header, footer) = (_main.AddNewPart<HeaderPart>(), _main.AddNewPart<FooterPart>());
            var number = WordText.Paragraph(
                WordStyle.Footer,
                [WordText.Run("　— "), .. WordText.Field("PAGE", "1"), WordText.Run(" —　")]
            );
            number.ParagraphProperties!.Justification = new Justification { Val = side };
            header.Header = new Header(WordText.Paragraph(WordStyle.Header, WordText.Run(_header)));
            footer.Footer = new Footer(number);
            section.Append(
                new HeaderReference { Type = pages, Id = _main.GetIdOfPart(header) },
                new FooterReference { Type = pages, Id = _main.GetIdOfPart(footer) }
            );
        }

        section.Append(Paper(), Margins(), new PageNumberType { Start = 1 });
        return section;
    }

    private Settings Settings()
    {
        var mode = new CompatibilitySetting
        {
            Name = CompatSettingNameValues.CompatibilityMode,
            Uri = "http://schemas.microsoft.com/office/word",
            Val = "15",
        };
        OpenXmlElement?[] all =
        [
            _look.NumbersOutside ? new EvenAndOddHeaders() : null,
            _contents is null ? null : new UpdateFieldsOnOpen { Val = true },
            new Compatibility(mode),
        ];
        return new Settings(all.OfType<OpenXmlElement>());
    }
}
