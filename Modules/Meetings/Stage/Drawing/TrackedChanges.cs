using System.IO.Compression;
using System.Xml;
using System.Xml.Linq;

namespace Modules.Meetings;

/// <summary>
/// The child process that accepts the tracked changes of a DOCX (ECMA-376 part 1, 17.13.5), which LibreOffice would print.
/// In its working folder it reads <see cref="Input"/>, and writes <see cref="Output"/> only if there are any.
/// </summary>
public static class TrackedChanges
{
    public const string Argument = "accept-changes";

    internal const string Input = "in.docx";
    internal const string Output = "accepted.docx";

    private static readonly string[] Deleted = ["del", "moveFrom"];
    private static readonly string[] Inserted = ["ins", "moveTo"];
    private static readonly string[] Marks =
    [
        "moveFromRangeStart",
        "moveFromRangeEnd",
        "moveToRangeStart",
        "moveToRangeEnd",
        "cellIns",
        "cellDel",
    ];

    public static int Run()
    {
        using var original = ZipFile.OpenRead(Input);
        var changed = original
            .Entries.Where(static it => it.Name.EndsWith(".xml", StringComparison.OrdinalIgnoreCase))
            .Select(static entry => (Entry: entry, Part: Read(entry)))
            .Where(static it => it.Part is not null && Accept(it.Part))
            .ToDictionary(static it => it.Entry, static it => it.Part!);
        if (changed.Count == 0)
        {
            return 0;
        }

        using var accepted = ZipFile.Open(Output, ZipArchiveMode.Create);
        foreach (var entry in original.Entries)
        {
            using var copy = accepted.CreateEntry(entry.FullName, CompressionLevel.Fastest).Open();
            if (changed.TryGetValue(entry, out var part))
            {
                part.Save(copy, SaveOptions.DisableFormatting);
                continue;
            }

            using var content = entry.Open();
            content.CopyTo(copy);
        }

        return 0;
    }

    /// <summary>False if the part has no changes.</summary>
    internal static bool Accept(XElement part)
    {
        var word = part.Name.Namespace;
        if (
            !word.NamespaceName.Contains("wordprocessingml", StringComparison.Ordinal)
            || !part.Descendants().Any(IsChange)
        )
        {
            return false;
        }

        part.Descendants(word + "tr").Where(row => row.Elements(word + "trPr").Elements(word + "del").Any()).Remove();
        part.Descendants(word + "tc")
            .Where(cell => cell.Elements(word + "tcPr").Elements(word + "cellDel").Any())
            .Remove();
        part.Descendants(word + "tbl").Where(table => !table.Descendants(word + "tr").Any()).Remove();
        var joined = part.Descendants(word + "p")
            .Where(it => it.Elements(word + "pPr").Elements(word + "rPr").Elements().Any(mark => Is(mark, Deleted)))
            .ToList();
        part.Descendants().Where(it => IsChange(it) && !Is(it, Inserted)).Remove();
        foreach (var insertion in part.Descendants().Where(it => Is(it, Inserted)).Reverse().ToList())
        {
            insertion.ReplaceWith(insertion.Elements());
        }

        joined.ForEach(JoinWithNext);
        return true;

        bool Is(XElement element, string[] names) =>
            element.Name.Namespace == word && names.Contains(element.Name.LocalName);

        // Former formats are kept in rPrChange, pPrChange and the like.
        bool IsChange(XElement element) =>
            Is(element, Deleted)
            || Is(element, Inserted)
            || Is(element, Marks)
            || (element.Name.Namespace == word && element.Name.LocalName.EndsWith("Change", StringComparison.Ordinal));
    }

    /// <summary>The paragraph's mark was deleted.</summary>
    private static void JoinWithNext(XElement paragraph)
    {
        var word = paragraph.Name.Namespace;
        if (
            paragraph.ElementsAfterSelf().FirstOrDefault(it => it.Name == word + "p" || it.Name == word + "tbl")
                is not { } next
            || next.Name != word + "p"
        )
        {
            return;
        }

        var content = paragraph.Elements().Where(it => it.Name != word + "pPr");
        if (next.Element(word + "pPr") is { } format)
        {
            format.AddAfterSelf(content);
        }
        else
        {
            next.AddFirst(content);
        }

        paragraph.Remove();
    }

    /// <summary>Null if it is not XML. LibreOffice decides whether the document can do without it.</summary>
    private static XElement? Read(ZipArchiveEntry entry)
    {
        try
        {
            using var content = entry.Open();
            return XElement.Load(content, LoadOptions.PreserveWhitespace);
        }
        catch (XmlException)
        {
            return null;
        }
    }
}
