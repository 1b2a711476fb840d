using System.IO.Compression;
using System.Text;
using System.Xml.Linq;

namespace Modules.Study;

/// <summary>Reads a DOCX file as it looks with all tracked changes accepted.</summary>
internal sealed class WordReader
{
    private const int MaxStyleChain = 10;
    private const int BodyTextLevel = 9;

    private readonly WordPackage _package;
    private readonly ProseWriter _prose;
    private readonly CancellationToken _cancellation;
    private readonly Dictionary<string, XElement> _styles;
    private readonly WordNumbering _numbering;
    private readonly StringBuilder _field = new();
    private readonly List<(string Kind, string Id)> _notes = [];

    /// <summary>Those of the part that is being read.</summary>
    private Dictionary<string, WordRelation> _relations;

    /// <summary>The mark that the next paragraph of a note begins with.</summary>
    private string? _noteMark;
    private string? _fieldLink;

    private WordReader(WordPackage package, string main, ProseWriter prose, CancellationToken cancellation)
    {
        (_package, _prose, _cancellation, _relations) = (package, prose, cancellation, package.Relations(main));
        _styles = package.Xml(PartOf(_relations, "styles")).Index("style", "styleId");
        _numbering = new WordNumbering(package.Xml(PartOf(_relations, "numbering")), _styles);
    }

    public static void Read(byte[] file, ProseWriter prose, CancellationToken cancellation)
    {
        using var zip = new ZipArchive(new MemoryStream(file));
        var package = new WordPackage(zip);
        var main = PartOf(package.Relations(""), "officeDocument") ?? "word/document.xml";
        var body = package.Xml(main).Child("body") ?? throw new ImportRefusedException(StudyRefusals.ImportType);
        if (
            package
                .Xml("docProps/core.xml")
                ?.Elements()
                .Any(static it => it is { Name.LocalName: "creator" or "lastModifiedBy", Value.Length: > 0 }) == true
        )
        {
            prose.Drop(Dropped.AuthorData);
        }

        var reader = new WordReader(package, main, prose, cancellation);
        if (PartOf(reader._relations, "vbaProject") is not null)
        {
            prose.Drop(Dropped.Scripts);
        }

        reader.Content(body, default);
        reader.Notes();
    }

    private static string? PartOf(Dictionary<string, WordRelation> relations, string type) =>
        relations.Values.FirstOrDefault(it => it.Type == type && !it.IsExternal)?.Target;

    private static Dropped? DroppedAs(XElement element) =>
        element.Name.LocalName switch
        {
            "del" or "moveFrom" => Dropped.DeletedText,
            "commentReference" => Dropped.Comments,
            "headerReference" or "footerReference" => Dropped.HeadersAndFooters,
            "object" or "oMath" or "altChunk" or "sym" => Dropped.Objects,
            "color" or "highlight" or "rFonts" or "sz" or "u" or "i" or "vertAlign" => Dropped.Styles,
            _ => null,
        };

    /// <summary>Rows and cells may be wrapped in content controls.</summary>
    private static IEnumerable<XElement> Unwrapped(XElement parent, string name) =>
        parent
            .Elements()
            .SelectMany(it =>
                it.Name.LocalName == name ? [it]
                : it.Name.LocalName is "sdt" or "sdtContent" or "customXml" ? Unwrapped(it, name)
                : []
            );

    private void Content(XElement parent, RunStyle style)
    {
        foreach (var element in parent.Elements())
        {
            _cancellation.ThrowIfCancellationRequested();
            switch (element.Name.LocalName)
            {
                // Web systems export a DOCX that only wraps a saved page.
                case "altChunk" when PageOf(element) is { } page:
                    SavedPage.Read(page, _prose, _cancellation);
                    break;
                case var _ when DroppedAs(element) is { } dropped:
                    _prose.Drop(dropped);
                    break;
                case "p":
                    Paragraph(element);
                    break;
                case "tbl":
                    _prose.Table(Unwrapped(element, "tr").Select(Cells));
                    break;
                case "r":
                    Run(element, style);
                    break;
                case "t":
                    _prose.Write(element.Value, style);
                    break;
                case "tab" or "noBreakHyphen":
                    _prose.Write(element.Name.LocalName == "tab" ? " " : "-", style);
                    break;
                case "br" or "cr":
                    _prose.EndLine();
                    break;
                case "hyperlink" when _relations.GetValueOrDefault(element.Attr("id") ?? "") is { } link:
                    Content(element, _prose.Link(style, link.Target));
                    break;
                case "footnoteReference" or "endnoteReference":
                    _notes.Add((element.Name.LocalName[..^"Reference".Length], element.Attr("id") ?? ""));
                    _prose.Write($"[^{_notes.Count}]");
                    break;
                case "drawing" or "pict":
                    Drawing(element);
                    break;
                // A fallback repeats its choice for older versions of Word, and "rt" is the pinyin above a word.
                case "pPr" or "Fallback" or "rt":
                    break;
                default:
                    Content(element, style);
                    break;
            }
        }
    }

    private byte[]? PageOf(XElement chunk) =>
        _relations.GetValueOrDefault(chunk.Attr("id") ?? "") is { IsExternal: false } part
        && _package.Bytes(part.Target, TextImport.MaxFileBytes) is { } bytes
        && SavedPage.Is(bytes)
            ? bytes
            : null;

    private void Run(XElement run, RunStyle style)
    {
        var own = run.Child("rPr");
        XElement?[] properties = [own, .. StyleChain(own.Val("rStyle")).Select(static it => it.Child("rPr"))];
        // Struck-out words would read as valid once the line through them is gone.
        if (IsOn("vanish") || IsOn("strike") || IsOn("dstrike"))
        {
            _prose.Drop(IsOn("vanish") ? Dropped.HiddenText : Dropped.DeletedText);
            return;
        }

        Content(
            run,
            style with
            {
                Strong = IsOn("b"),
                Link = style.Link ?? FieldLink(run),
                Superscript = own.Val("vertAlign") == "superscript",
            }
        );

        bool IsOn(string name) => Array.Find(properties, it => it.Child(name) is not null).IsOn(name);
    }

    // WPS writes a link as a field: runs with its instruction, a separator, runs with its words, and an end.
    private string? FieldLink(XElement run)
    {
        _field.Append(run.Child("instrText")?.Value);
        if (run.Child("fldChar").Attr("fldCharType") is { } step)
        {
            _fieldLink =
                step == "separate"
                && _field.ToString().Split('"', 3, StringSplitOptions.TrimEntries) is ["HYPERLINK", var address, _]
                    ? _prose.Link(default, address).Link
                    : null;
            _field.Clear();
        }

        return _fieldLink;
    }

    private void Paragraph(XElement paragraph)
    {
        var own = paragraph.Child("pPr");
        if (
            (own.Child("rPr").Child("del") ?? own.Child("rPr").Child("moveFrom")) is not null
            && paragraph.Child("r") is null
        )
        {
            // A deleted paragraph takes no number.
            Content(paragraph, default);
            return;
        }

        var chain = StyleChain(own.Val("pStyle")).ToList();
        XElement?[] properties = [own, .. chain.Select(static it => it.Child("pPr"))];
        var name = (chain.FirstOrDefault().Val("name") ?? own.Val("pStyle") ?? "").ToLowerInvariant();
        var outline = ListNumbers.Parse(Inherited(static it => it.Val("outlineLvl")))
            ?? (
                name.StartsWith("heading", StringComparison.Ordinal) ? ListNumbers.Parse(name["heading".Length..]) - 1
                : name == "title" ? 0
                : null
            );
        var item = _numbering.Next(
            Inherited(static it => it.Child("numPr").Val("numId")) ?? "",
            ListNumbers.Parse(Inherited(static it => it.Child("numPr").Val("ilvl"))),
            own.Val("pStyle")
        );

        _prose.BeginLine(
            _noteMark
                ?? (
                    outline is { } level and < BodyTextLevel
                        ? ProseWriter.HeadingMark(level + 1) + ProseWriter.ListMark(0, item?.Number ?? "")
                    : item is { } listed ? ProseWriter.ListMark(listed.Level, listed.Number)
                    : name.EndsWith("quote", StringComparison.Ordinal) ? "> "
                    : ""
                )
        );
        _noteMark = null;
        // Official documents seldom use the title style: their title is centred.
        _prose.Look =
            item is not null || !_prose.IsOpening
                ? default
                : new LineFormat(
                    Inherited(static it => it.Val("jc")) == "center",
                    name == "title",
                    LineFormat.Red(Letters("color")),
                    Letters("sz"),
                    paragraph
                );
        Content(paragraph, default);
        _prose.EndLine();

        string? Letters(string property) =>
            paragraph
                .Descendants()
                .FirstOrDefault(static it =>
                    it.Name.LocalName == "r" && !string.IsNullOrWhiteSpace(it.Child("t")?.Value)
                )
                .Child("rPr")
                .Val(property)
            ?? chain.Select(it => it.Child("rPr").Val(property)).FirstOrDefault(static value => value is not null);

        string? Inherited(Func<XElement?, string?> read) =>
            properties.Select(read).FirstOrDefault(static value => value is not null);
    }

    private IEnumerable<XElement> StyleChain(string? id)
    {
        for (
            var step = 0;
            step < MaxStyleChain && id is not null && _styles.TryGetValue(id, out var style);
            step++, id = style.Val("basedOn")
        )
        {
            yield return style;
        }
    }

    private IEnumerable<Action?> Cells(XElement row)
    {
        if (row.Child("trPr").Child("del") is not null)
        {
            _prose.Drop(Dropped.DeletedText);
            return [];
        }

        return Covered(row.Child("trPr").Number("gridBefore") ?? 0)
            .Concat(
                Unwrapped(row, "tc")
                    .SelectMany(cell =>
                    {
                        var span = cell.Child("tcPr").Number("gridSpan") ?? 1;
                        if (span > 1 || cell.Child("tcPr").Val("vMerge") == "restart")
                        {
                            _prose.Drop(Dropped.TableLayout);
                        }

                        return Covered(span - 1).Prepend(() => Content(cell, default));
                    })
            );

        static IEnumerable<Action?> Covered(int cells) => new Action?[Math.Clamp(cells, 0, ProseWriter.MaxColumns)];
    }

    private void Drawing(XElement drawing)
    {
        var inside = drawing.Descendants().ToLookup(static it => it.Name.LocalName);
        var pictures = inside["blip"].Concat(inside["imagedata"]).ToList();
        if (inside.Contains("txbxContent") || pictures.Count == 0)
        {
            _prose.Drop(inside.Contains("txbxContent") ? Dropped.Frames : Dropped.Objects);
            // Authors put a picture in a text box to keep it with its caption. Several boxes are a diagram, whose pieces mean nothing alone.
            if (inside["txbxContent"].ToList() is [var box])
            {
                box.Children("p")
                    .SelectMany(static it => it.Children("r"))
                    .Where(static it => (it.Child("drawing") ?? it.Child("pict")) is not null)
                    .ToList()
                    .ForEach(run => Run(run, default));
            }

            return;
        }

        // Word fills in the picture's path, which names the author's account.
        var alt =
            inside["docPr"].FirstOrDefault().Attr("descr") is { } text && text.AsSpan().IndexOfAny('\\', '/') < 0
                ? text
                : null;
        foreach (var picture in pictures)
        {
            if (
                _relations.GetValueOrDefault(picture.Attr("embed") ?? picture.Attr("id") ?? "") is
                { IsExternal: false } part
            )
            {
                _prose.Picture(_package.Bytes(part.Target, TextImport.MaxFileBytes), alt);
            }
            else
            {
                _prose.Drop(Dropped.LinkedPictures);
            }
        }
    }

    private void Notes()
    {
        var parts = _notes
            .Select(static note => note.Kind)
            .Distinct()
            .ToDictionary(
                static kind => kind,
                kind =>
                {
                    var part = PartOf(_relations, kind + "s") ?? $"word/{kind}s.xml";
                    return (Notes: _package.Xml(part).Index(kind, "id"), Relations: _package.Relations(part));
                }
            );
        // A copy, because a crafted note can refer to itself.
        foreach (var (index, (kind, id)) in _notes.ToArray().Index())
        {
            if (parts[kind].Notes.TryGetValue(id, out var note))
            {
                (_noteMark, _relations) = ($"[^{index + 1}]: ", parts[kind].Relations);
                Content(note, default);
            }
        }
    }
}
