using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Markdig;

namespace Modules.Study;

/// <summary>Reads HTML, and Markdown by way of HTML. The parser has no network and runs no script.</summary>
internal sealed class HtmlReader(ProseWriter prose, CancellationToken cancellation)
{
    private const string Embedded = "embedded:";
    private const int MaxMarkdown = 5 * StudyRules.TextCodePoints;

    /// <summary>Unclosed tags can make a parser copy elements without end.</summary>
    private const long MaxParserBytes = 200 * 1024 * 1024;

    /// <summary>Where a page keeps the address of a picture until it is scrolled into view.</summary>
    private static readonly string[] LazySources = ["data-src", "data-original", "data-lazy-src", "data-actualsrc"];

    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder()
        .UsePipeTables()
        .UseFootnotes()
        .UseYamlFrontMatter()
        .UseCjkFriendlyEmphasis()
        .UseEmphasisExtras(Markdig.Extensions.EmphasisExtras.EmphasisExtraOptions.Strikethrough)
        .UseSoftlineBreakAsHardlineBreak()
        .Build();

    private readonly List<Group> _embedded = [];
    private int _topHeading = 1;

    /// <summary>The page's one <c>h1</c>, if it has no other.</summary>
    private IElement? _titleHeading;

    /// <summary>Finds a picture that was saved with the page by its address.</summary>
    public Func<string, byte[]?> Attached { get; init; } = static _ => null;

    public void ReadHtml(string html) => Read(SetPicturesAside(html));

    public void ReadMarkdown(string markdown)
    {
        var text = SetPicturesAside(markdown);
        var document =
            text.Length <= MaxMarkdown
                ? Markdown.Parse(text, Pipeline)
                : throw new ImportRefusedException(StudyRefusals.ImportLength);
        if (document is [Markdig.Extensions.Yaml.YamlFrontMatterBlock, ..])
        {
            prose.Drop(Dropped.AuthorData);
        }

        Read(document.ToHtml(Pipeline));
    }

    private static Dropped? DroppedAs(IElement element) =>
        element.LocalName switch
        {
            "script" or "noscript" or "template" => Dropped.Scripts,
            "style" or "link" => Dropped.Styles,
            "iframe" or "frame" or "noframes" => Dropped.Frames,
            "del" or "s" or "strike" => Dropped.DeletedText,
            "object"
            or "embed"
            or "noembed"
            or "svg"
            or "math"
            or "canvas"
            or "video"
            or "audio"
            or "input"
            or "select"
            or "textarea"
            or "button" => Dropped.Objects,
            "meta" when "author".Equals(element.GetAttribute("name"), StringComparison.OrdinalIgnoreCase) =>
                Dropped.AuthorData,
            // As Word puts them on the clipboard.
            _ when element.ClassList.Contains("MsoCommentReference") || Css(element, "mso-element") == "comment-list" =>
                Dropped.Comments,
            _ when element.HasAttribute("hidden") || Css(element, "display") == "none" => Dropped.HiddenText,
            _ => null,
        };

    private static string? Css(IElement element, string property) =>
        element
            .GetAttribute("style")
            ?.ToLowerInvariant()
            .Split(';')
            .Select(static rule => rule.Split([':', '!'], StringSplitOptions.TrimEntries))
            .LastOrDefault(rule => rule.Length > 1 && rule[0] == property)
            ?[1];

    private static (string Format, string End) NumberingOf(IElement list) =>
        (Css(list, "list-style-type") ?? Css(list, "list-style") ?? list.GetAttribute("type")) switch
        {
            "cjk-ideographic" or "simp-chinese-informal" or "trad-chinese-informal" => ("chineseCounting", "、"),
            "cjk-decimal" => ("ideographDigital", "、"),
            "a" or "lower-alpha" or "lower-latin" => ("lowerLetter", "."),
            "A" or "upper-alpha" or "upper-latin" => ("upperLetter", "."),
            "i" or "lower-roman" => ("lowerRoman", "."),
            "I" or "upper-roman" => ("upperRoman", "."),
            _ => ("decimal", "."),
        };

    // Embedded pictures are most of a file, and the parsers need not see them.
    private string SetPicturesAside(string text) => DataUri.Replace(text, match =>
        {
            _embedded.Add(match.Groups[1]);
            return _embedded.Count <= StudyRules.TextCodePoints
                ? $"{Embedded}{_embedded.Count - 1}"
                : throw new ImportRefusedException(StudyRefusals.ImportLength);
        });

    private void Read(string html)
    {
        var document = Parse(html);
        var article = PageArticle.In(document);
        var title = article?.Title ?? PlainText.Clean(document.Title);
        var fits = PlainText.CodePoints(title) <= StudyRules.TitleCodePoints;
        prose.Title = fits ? title : "";
        _titleHeading = document.GetElementsByTagName("h1") is { Length: 1 } headings ? headings[0] : null;
        if (article is not null)
        {
            prose.IsTitled = title.Length > 0;
            prose.Drop(Dropped.PageFrame);
            prose.Write(fits ? "" : title);
            prose.EndLine();
        }

        Content(article?.Content ?? (INode)document, default, 0);
    }

    private LineFormat LookOf(IText text)
    {
        List<IElement> around = [.. text.GetAncestors().OfType<IElement>()];
        var align = Nearest(static it =>
            Css(it, "text-align")
            ?? (
                it.LocalName == "center" ? "center"
                : it is IHtmlTableElement ? ""
                : it.GetAttribute("align")
            )
        );
        // Sites centre their menus too. In a page that has a title of its own, a first line has to be part of that.
        var isMenu =
            prose.IsEmpty
            && prose.Title.Length > 0
            && !prose.Title.Contains(text.Data.Trim(), StringComparison.Ordinal);
        return new LineFormat(
            !isMenu && "center".Equals(align, StringComparison.OrdinalIgnoreCase),
            _titleHeading is not null && around.Contains(_titleHeading),
            LineFormat.Red(Nearest(static it => Css(it, "color") ?? it.GetAttribute("color"))),
            Nearest(static it =>
                Css(it, "font-size") ?? (it is IHtmlHeadingElement ? it.LocalName : it.GetAttribute("size"))
            ),
            around.Find(static it => it is IHtmlHeadingElement || it.LocalName is "p" or "div" or "section" or "center")
        );

        string? Nearest(Func<IElement, string?> read) =>
            around.Select(read).FirstOrDefault(static value => value is not null);
    }

    private IHtmlDocument Parse(string html)
    {
        var budget = GC.GetAllocatedBytesForCurrentThread() + MaxParserBytes;
        IElement? previous = null;
        return new HtmlParser(
            new HtmlParserOptions
            {
                // Looking for duplicates among a tag's attributes takes quadratic time.
                ShouldEmitAttribute = (ref token, _) => token.Attributes.Count < ProseWriter.MaxDepth,
                OnCreated = (element, _) =>
                {
                    cancellation.ThrowIfCancellationRequested();
                    // A new element has no parent yet, so the one before it tells the depth.
                    if (
                        previous?.GetAncestors().Count() > ProseWriter.MaxDepth
                        || GC.GetAllocatedBytesForCurrentThread() > budget
                    )
                    {
                        throw new ImportRefusedException(StudyRefusals.ImportLength);
                    }

                    previous = element;
                },
            }
        ).ParseDocument(html);
    }

    private void Content(INode parent, RunStyle style, int depth)
    {
        if (depth > ProseWriter.MaxDepth)
        {
            throw new ImportRefusedException(StudyRefusals.ImportLength);
        }

        foreach (var node in parent.ChildNodes)
        {
            cancellation.ThrowIfCancellationRequested();
            switch (node)
            {
                case IText text:
                    prose.Look = prose.IsOpening && !string.IsNullOrWhiteSpace(text.Data) ? LookOf(text) : prose.Look;
                    prose.Write(text.Data, style);
                    break;
                // The others are markers of Word and of the clipboard.
                case IComment { Data: not (['[', ..] or "StartFragment" or "EndFragment") }:
                    prose.Drop(Dropped.Comments);
                    break;
                case IElement element when Keeps(element):
                    var strong = Css(element, "font-weight") is { } weight
                        ? weight is "bold" or "600" or "700"
                        : style.Strong || element.LocalName is "b" or "strong";
                    Element(
                        element,
                        style with
                        {
                            Strong = strong,
                            Superscript = style.Superscript || element.LocalName == "sup",
                        },
                        depth + 1
                    );
                    break;
            }
        }
    }

    /// <summary>Whether the element's content is read. Notes what is left out.</summary>
    private bool Keeps(IElement element)
    {
        if (DroppedAs(element) is { } dropped)
        {
            prose.Drop(dropped);
            return false;
        }

        foreach (var attribute in element.Attributes.Where(static it => it.Name is "style" or ['o', 'n', ..]))
        {
            prose.Drop(attribute.Name == "style" ? Dropped.Styles : Dropped.Scripts);
        }

        return element.LocalName is not ("title" or "rt" or "rp") && !element.ClassList.Contains("footnote-back-ref");
    }

    private void Element(IElement element, RunStyle style, int depth)
    {
        switch (element.LocalName)
        {
            case ['h', >= '1' and <= '6' and var level]:
                prose.BeginLine(ProseWriter.HeadingMark(level - '0' - _topHeading + 1));
                _topHeading = element == _titleHeading && prose.IsEmpty && prose.IsOpening ? 2 : _topHeading;
                Content(element, style, depth);
                prose.BeginLine("");
                break;
            case "ol" or "ul":
                List(element, style, depth);
                break;
            case "table" when element is IHtmlTableElement table:
                Table(table, depth);
                break;
            case "img":
                Picture(element);
                break;
            case "a" when element.ClassList.Contains("footnote-ref"):
                prose.Write($"[^{element.TextContent}]");
                break;
            case "a" when element.GetAttribute("href") is [not '#', ..] address:
                Content(element, prose.Link(style, address), depth);
                break;
            case "pre" when element.Children.All(static it => it is { LocalName: "code", ChildElementCount: 0 }):
                foreach (var line in element.TextContent.Split('\n'))
                {
                    prose.BeginLine("");
                    prose.Write(line);
                }

                prose.EndLine();
                break;
            case "blockquote":
            case "p" when element.ParentElement?.LocalName == "blockquote":
                prose.BeginLine("> ");
                Content(element, style, depth);
                prose.BeginLine("");
                break;
            case "p"
            or "div"
            or "br"
            or "hr"
            or "li"
            or "dt"
            or "dd"
            or "pre"
            or "section"
            or "article"
            or "header"
            or "footer"
            or "aside"
            or "nav"
            or "center"
            or "figcaption"
            or "summary":
                prose.EndLine();
                Content(element, style, depth);
                prose.EndLine();
                break;
            default:
                Content(element, style, depth);
                break;
        }
    }

    private void List(IElement list, RunStyle style, int depth)
    {
        var level = list.GetAncestors().OfType<IElement>().Count(static it => it.LocalName is "ol" or "ul");
        var (format, end) = NumberingOf(list);
        var (step, isNotes) = (
            list.HasAttribute("reversed") ? -1 : 1,
            list.ParentElement?.ClassList.Contains("footnotes") == true
        );
        var number = ListNumbers.Parse(list.GetAttribute("start")) ?? (step < 0 ? list.ChildElementCount : 1);
        foreach (var item in list.Children.Where(Keeps))
        {
            if (item.LocalName == "li")
            {
                number = ListNumbers.Parse(item.GetAttribute("value")) ?? number;
                prose.BeginLine(
                    isNotes
                        ? $"[^{number}]: "
                        : ProseWriter.ListMark(
                            level,
                            list.LocalName == "ol" ? ListNumbers.Format(number, format) + end : null
                        )
                );
                number += step;
            }

            Element(item, style, depth + 1);
        }

        prose.BeginLine("");
    }

    private void Table(IHtmlTableElement table, int depth)
    {
        prose.EndLine();
        if (table.Caption is { } caption)
        {
            Content(caption, default, depth);
        }

        // Older sites lay a whole article out in a table of one column.
        var rows = table.Rows.Where(Keeps).ToList();
        if (rows.TrueForAll(static row => row.Cells.Length <= 1) && table.QuerySelector("th") is null)
        {
            foreach (var row in rows)
            {
                Content(row, default, depth);
                prose.EndLine();
            }

            return;
        }

        // For each column, the first row that no merged cell covers.
        var freeFrom = new Dictionary<int, int>();
        prose.Table(rows.Select(Cells));

        IEnumerable<Action?> Cells(IHtmlTableRowElement row, int index)
        {
            var column = 0;
            foreach (var cell in row.Cells.Where(Keeps))
            {
                for (; freeFrom.GetValueOrDefault(column) > index; column++)
                {
                    yield return null;
                }

                if (cell.ColumnSpan > 1 || cell.RowSpan > 1)
                {
                    prose.Drop(Dropped.TableLayout);
                }

                for (var part = 0; part < Math.Clamp(cell.ColumnSpan, 1, ProseWriter.MaxColumns); part++)
                {
                    freeFrom[column++] = index + cell.RowSpan;
                    yield return part == 0 ? () => Content(cell, default, depth) : null;
                }
            }
        }
    }

    private void Picture(IElement image)
    {
        var lazy = LazySources
            .Select(name => image.GetAttribute(name))
            .FirstOrDefault(static it => !string.IsNullOrEmpty(it));
        var shown = BytesAt(image.GetAttribute("src"));
        // Until a lazy picture is loaded, a dot or a drawing keeps its place.
        var isPlaceholder =
            lazy is not null
            && (
                shown is null
                || PictureHeader.Read(shown) is not { Width: > 2, Height: > 2 }
                || image.ClassList.Any(static it => it.EndsWith("placeholder", StringComparison.Ordinal))
            );
        if ((isPlaceholder ? BytesAt(lazy) : shown) is { } bytes)
        {
            prose.Picture(bytes, image.GetAttribute("alt"));
        }
        else
        {
            prose.Drop(Dropped.LinkedPictures);
        }
    }

    /// <summary>Null where the file does not hold the picture, and empty where it is damaged.</summary>
    private byte[]? BytesAt(string? source)
    {
        if (string.IsNullOrEmpty(source) || !source.StartsWith(Embedded, StringComparison.Ordinal))
        {
            return string.IsNullOrEmpty(source) ? null : Attached(source);
        }

        if (_embedded.ElementAtOrDefault(ListNumbers.Parse(source[Embedded.Length..]) ?? -1) is not { } base64)
        {
            return null;
        }

        var bytes = new byte[base64.Length];
        return Convert.TryFromBase64Chars(base64.ValueSpan, bytes, out var length) ? bytes[..length] : [];
    }

    // Only between quotes may the data run over several lines.
    private static Regex DataUri =>
        field ??= Regexes.Compile(
            """data:image/[\w+.-]{1,20};base64,((?>[A-Za-z0-9+/=\s]+)(?=["'][\s/>])|[A-Za-z0-9+/=]+)"""
        );
}
