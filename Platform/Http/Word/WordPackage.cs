using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace Platform.Http;

public enum WordFault
{
    /// <summary>No DOCX, or a damaged one.</summary>
    Format,
    TooLarge,

    /// <summary>It holds a macro, a control or an embedded file.</summary>
    Macro,

    /// <summary>Opening it would fetch or run something outside it, or it links there.</summary>
    Link,
}

/// <summary>Looks into an uploaded Word file before the hub passes copies of it on under its own name.</summary>
public static partial class WordPackage
{
    private const long MaxUnpackedAllowed = 20 * 1024 * 1024;
    private const long MaxXml = 2 * 1024 * 1024;
    private const int MaxEntriesAllowed = 300;
    private const int MaxDepth = 100;

    private static readonly string[] ActiveParts =
    [
        "vbaProject",
        "macroEnabled",
        "activeX",
        "oleObject",
        "embeddings/",
        "JDEData",
    ];

    /// <summary>Null if nothing is wrong. The detail names the link.</summary>
    /// <param name="file">Loses the path of the template from which it was made, which shows nowhere and which Word would fetch.</param>
    public static (WordFault Fault, string Detail)? Admit(Stream file)
    {
        var fault = Check(file);
        if (fault is not (WordFault.Link, _))
        {
            return fault;
        }

        try
        {
            DropTemplate(file);
        }
        catch (Exception error) when (error is InvalidDataException or XmlException)
        {
            return (WordFault.Format, "");
        }

        return Check(file);
    }

    private static void DropTemplate(Stream file)
    {
        using var package = new ZipArchive(file, ZipArchiveMode.Update, leaveOpen: true);
        foreach (
            var entry in package.Entries.Where(static it =>
                it.Name is "settings.xml" or "settings.xml.rels" or "app.xml"
            )
        )
        {
            using var part = entry.Open();
            using var reader = Reader(part);
            var xml = XDocument.Load(reader, LoadOptions.PreserveWhitespace);
            xml.Root!.Elements()
                .Where(static it =>
                    it.Name.LocalName is "attachedTemplate" or "Template"
                    || it.Attribute("Type")?.Value.EndsWith("/attachedTemplate", StringComparison.Ordinal) == true
                )
                .Remove();
            part.SetLength(0);
            xml.Save(part, SaveOptions.DisableFormatting);
        }
    }

    private static (WordFault Fault, string Detail)? Check(Stream file)
    {
        try
        {
            using var package = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
            if (
                package.Entries.Count > MaxEntriesAllowed
                || package.Entries.Sum(static it => Math.Min(it.Length, int.MaxValue)) > MaxUnpackedAllowed
            )
            {
                return (WordFault.TooLarge, "");
            }

            return package.Entries.Select(Check).Where(static it => it is not null).MinBy(static it => it!.Value.Fault);
        }
        catch (Exception error) when (error is InvalidDataException or XmlException)
        {
            return (WordFault.Format, "");
        }
    }

    private static (WordFault Fault, string Detail)? Check(ZipArchiveEntry entry)
    {
        if (IsActive(entry.FullName))
        {
            return (WordFault.Macro, "");
        }

        // A part may have any name, so its first bytes say whether it is XML.
        using var bytes = new MemoryStream();
        using (var packed = entry.Open())
        {
            packed.CopyTo(bytes);
        }

        if (
            bytes.GetBuffer()
            is not [(byte)'<' or 0xEF or (byte)' ' or (byte)'\r' or (byte)'\n' or (byte)'\t', ..]
                and not [0xFF, 0xFE, ..]
                and not [0xFE, 0xFF, ..]
        )
        {
            return null;
        }

        if (bytes.Length > MaxXml || IsTooDeep(bytes))
        {
            return (WordFault.TooLarge, "");
        }

        using var reader = Reader(bytes);
        XElement[] all = [.. XDocument.Load(reader, LoadOptions.PreserveWhitespace).Descendants()];
        return all.Any(IsActive) ? (WordFault.Macro, "")
            : all.Select(Target)
                .Concat(Instructions(all).Where(static it => Outside().IsMatch(it)))
                .OfType<string>()
                .FirstOrDefault()
                is { } link
                ? (WordFault.Link, link.Trim())
            : null;
    }

    private static XmlReader Reader(Stream bytes)
    {
        bytes.Position = 0;
        return XmlReader.Create(bytes, new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit });
    }

    // The SDK reads elements by recursion.
    private static bool IsTooDeep(MemoryStream bytes)
    {
        using var reader = Reader(bytes);
        while (reader.Read())
        {
            if (reader.Depth > MaxDepth)
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsActive(string name) =>
        ActiveParts.Any(mark => name.Contains(mark, StringComparison.OrdinalIgnoreCase));

    private static bool IsActive(XElement element) =>
        element.Name.LocalName is "altChunk" or "OLEObject" or "control"
        || (element.Name.LocalName == "Override" && IsActive((string?)element.Attribute("ContentType") ?? ""));

    private static string? Target(XElement element) =>
        string.Equals((string?)element.Attribute("TargetMode"), "External", StringComparison.OrdinalIgnoreCase)
            ? (string?)element.Attribute("Target") ?? ""
            : element
                .Attributes()
                .FirstOrDefault(static it => it.Name.LocalName is "src" or "href" && it.Value is [not '#', ..])
                ?.Value;

    /// <summary>The instruction of each field, which may be spread over several runs.</summary>
    private static string[] Instructions(XElement[] all) =>
        string.Concat(
                all.Select(static it =>
                    it.Name.LocalName switch
                    {
                        "instrText" => it.Value,
                        "fldChar" => "\0",
                        "fldSimple" => $"\0{it.Attribute(it.Name.Namespace + "instr")?.Value}\0",
                        _ => "",
                    }
                )
            )
            .Split('\0');

    [GeneratedRegex(
        @"^\s*(INCLUDE\w*|IMPORT|DDE\w*|LINK|EMBED|DATABASE|RD|MACROBUTTON\s+(?!NoMacro)\w+|HYPERLINK(?!\s+\\l))\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Outside();
}
