using System.IO.Compression;
using System.Xml;
using System.Xml.Linq;

namespace Modules.Study;

/// <summary>A link from one part of a Word file to another, or to an address outside.</summary>
/// <param name="Type">The last segment of the type's URI, such as <c>numbering</c>.</param>
internal sealed record WordRelation(string Type, string Target, bool IsExternal);

/// <summary>
/// The parts of a DOCX file, read within limits. The Open XML SDK has none for nesting, and a deep document would
/// overflow the stack.
/// </summary>
internal sealed class WordPackage
{
    private const long MaxUnpacked = 100 * 1024 * 1024;
    private const int MaxEntries = 5_000;
    private const int MaxXmlBytes = 16 * 1024 * 1024;
    private const int MaxXmlNodes = 1_000_000;
    private static readonly XmlReaderSettings Settings = new()
    {
        DtdProcessing = DtdProcessing.Prohibit,
        XmlResolver = null,
        CloseInput = true,
    };

    private readonly ZipArchive _zip;
    private long _unpacked;
    private int _nodes;

    public WordPackage(ZipArchive zip) =>
        _zip =
            zip.Entries.Count > MaxEntries || zip.Entries.Sum(static entry => (double)(ulong)entry.Length) > MaxUnpacked
                ? throw new ImportRefusedException(StudyRefusals.ImportSize)
                : zip;

    /// <summary>Reads no more than the archive declares, so a false size gains nothing.</summary>
    public byte[]? Bytes(string? part, int max)
    {
        if (part is null || _zip.GetEntry(part) is not { } entry)
        {
            return null;
        }

        if (entry.Length > max || (_unpacked += entry.Length) > MaxUnpacked)
        {
            throw new ImportRefusedException(StudyRefusals.ImportLength);
        }

        var bytes = new byte[entry.Length];
        using var stream = entry.Open();
        stream.ReadExactly(bytes);
        return bytes;
    }

    public XElement? Xml(string? part)
    {
        if (Bytes(part, MaxXmlBytes) is not { } bytes)
        {
            return null;
        }

        using var scan = XmlReader.Create(new MemoryStream(bytes), Settings);
        while (scan.Read())
        {
            if (scan.Depth > ProseWriter.MaxDepth || (_nodes += 1 + scan.AttributeCount) > MaxXmlNodes)
            {
                throw new ImportRefusedException(StudyRefusals.ImportLength);
            }
        }

        using var reader = XmlReader.Create(new MemoryStream(bytes), Settings);
        return XElement.Load(reader);
    }

    /// <param name="part">Empty for the package itself.</param>
    public Dictionary<string, WordRelation> Relations(string part)
    {
        var folder = part[..(part.LastIndexOf('/') + 1)];
        return Xml($"{folder}_rels/{part[folder.Length..]}.rels")
            .Index("Relationship", "Id")
            .ToDictionary(
                static it => it.Key,
                it =>
                {
                    var (target, external) = (it.Value.Attr("Target") ?? "", it.Value.Attr("TargetMode") == "External");
                    return new WordRelation(
                        (it.Value.Attr("Type") ?? "").Split('/')[^1],
                        external
                            ? target
                            : new Uri(new Uri($"zip://file/{folder}"), target).GetComponents(
                                UriComponents.Path,
                                UriFormat.Unescaped
                            ),
                        external
                    );
                }
            );
    }
}

/// <summary>Finds XML by local names, because strict and transitional Word files differ in their namespaces.</summary>
internal static class WordXml
{
    public static IEnumerable<XElement> Children(this XElement? parent, string name) =>
        parent?.Elements().Where(it => it.Name.LocalName == name) ?? [];

    public static XElement? Child(this XElement? parent, string name) => parent.Children(name).FirstOrDefault();

    public static string? Attr(this XElement? element, string name) =>
        element?.Attributes().FirstOrDefault(it => it.Name.LocalName == name)?.Value;

    public static string? Val(this XElement? parent, string name) => parent.Child(name).Attr("val");

    public static int? Number(this XElement? parent, string name) => ListNumbers.Parse(parent.Val(name));

    public static bool IsOn(this XElement? parent, string name) =>
        parent.Child(name) is { } flag && flag.Attr("val") is not ("0" or "false" or "off");

    public static Dictionary<string, XElement> Index(this XElement? parent, string name, string key) =>
        parent
            .Children(name)
            .GroupBy(it => it.Attr(key) ?? "")
            .ToDictionary(static same => same.Key, static same => same.First());
}
