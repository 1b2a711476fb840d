using System.Globalization;
using System.IO.Compression;
using System.Xml;
using Grains.Organisation;

namespace Web.Import;

/// <summary>
/// The visible sheets of a workbook, read forwards through its parts: a row is held at a time, besides the table of shared
/// texts. Formulas count as what they last came to; dates are told by their cell's format. A small file may unpack to
/// anything, so every part is counted while it is unpacked.
/// </summary>
internal sealed class WorkbookTables : IDisposable
{
    private const int SheetsMost = 200;
    /// <summary>Unpacked size of all sheets together: a million people are some 400 MB.</summary>
    private const long SheetsSizeMost = 512L << 20;
    /// <summary>Unpacked size of the shared texts, of which all are held.</summary>
    private const long SharedMost = 128L << 20;
    /// <summary>Unpacked size of any other part, and of any part at all whatever its packed size.</summary>
    private const long SmallMost = 16L << 20;
    /// <summary>Beyond that a part unpacks to at most so many times its packed size; office files stay below twenty.</summary>
    private const int RatioMost = 50;

    private readonly ZipArchive _package;
    private readonly Dictionary<string, ZipArchiveEntry> _parts;

    private WorkbookTables(ZipArchive package)
    {
        _package = package;
        _parts = package.Entries.DistinctBy(static entry => entry.FullName, StringComparer.OrdinalIgnoreCase)
            .ToDictionary(static entry => entry.FullName, StringComparer.OrdinalIgnoreCase);
        Tables = Read();
    }

    public IReadOnlyList<RosterTable> Tables { get; }

    /// <exception cref="FormatException">It is no workbook that can be read.</exception>
    public static WorkbookTables Open(Stream stream)
    {
        ZipArchive? package = null;
        try
        {
            package = new ZipArchive(stream, ZipArchiveMode.Read, leaveOpen: true);
            return new WorkbookTables(package);
        }
        catch (Exception fault) when (fault is InvalidDataException or XmlException or IOException or UriFormatException or NotSupportedException)
        {
            package?.Dispose();
            throw new FormatException("the file is no workbook that can be read", fault);
        }
    }

    public void Dispose() => _package.Dispose();

    /// <summary>Opens a part that may unpack to so much; what unpacks to more than the package says ends the reading.</summary>
    internal static WorkbookXml Xml(ZipArchiveEntry part, long most)
    {
        Check(part.Length, part.CompressedLength, most);
        return new WorkbookXml(part.Open(), part.Length);
    }

    private static void Check(long size, long packed, long most)
    {
        if (size > Math.Min(most, Math.Max(SmallMost, packed * RatioMost)))
        {
            throw new InvalidDataException("larger than a roster can be");
        }
    }

    private List<RosterTable> Read()
    {
        var name = Links("").Values.FirstOrDefault(static link => link.Type == "officeDocument").Part
            ?? throw new InvalidDataException("the package has no workbook");
        var links = Links(name);
        var shared = Of("sharedStrings") is { } texts ? Shared(texts) : [];
        var (sheets, from1904) = Sheets(_parts[name]);
        var formats = new WorkbookFormats(Of("styles"), from1904);
        var tables = new List<RosterTable>();
        var (size, packed) = (0L, 0L);
        foreach (var (title, id) in sheets)
        {
            if (links.TryGetValue(id, out var link) && link.Type == "worksheet" && _parts.TryGetValue(link.Part, out var part))
            {
                (size, packed) = (size + part.Length, packed + part.CompressedLength);
                Check(size, packed, SheetsSizeMost);
                tables.Add(new WorkbookSheet(part, shared, formats).Table(title));
            }
        }

        return tables;

        ZipArchiveEntry? Of(string type) => links.Values.FirstOrDefault(link => link.Type == type).Part is { } part ? _parts.GetValueOrDefault(part) : null;
    }

    /// <summary>What a part refers to, by id: the last word of the kind, and the other part's name.</summary>
    private Dictionary<string, (string Type, string Part)> Links(string part)
    {
        var (folder, file) = part.LastIndexOf('/') is var cut and >= 0 ? (part[..(cut + 1)], part[(cut + 1)..]) : ("", part);
        var links = new Dictionary<string, (string, string)>(StringComparer.Ordinal);
        if (!_parts.TryGetValue($"{folder}_rels/{file}.rels", out var entry))
        {
            return links;
        }

        using var xml = Xml(entry, SmallMost);
        var from = new Uri("part:///" + folder);
        while (xml.Next())
        {
            if (xml.Is("Relationship") && xml["TargetMode"] != "External" && xml["Id"] is { } id && xml["Target"] is { } target && xml["Type"] is { } type)
            {
                links[id] = (type[(type.LastIndexOf('/') + 1)..], Uri.UnescapeDataString(new Uri(from, target).AbsolutePath).TrimStart('/'));
            }
        }

        return links;
    }

    private static (List<(string Name, string Id)> Visible, bool From1904) Sheets(ZipArchiveEntry book)
    {
        var (sheets, from1904) = (new List<(string, string)>(), false);
        using var xml = Xml(book, SmallMost);
        while (xml.Next())
        {
            if (xml.Is("workbookPr"))
            {
                from1904 = xml["date1904"] is "1" or "true";
            }
            else if (xml.Is("sheet") && xml["state"] is null or "visible" && xml["id"] is { } id)
            {
                sheets.Add((xml["name"] ?? "", id));
                if (sheets.Count > SheetsMost)
                {
                    throw new InvalidDataException("more sheets than a roster has");
                }
            }
        }

        return (sheets, from1904);
    }

    private static List<string> Shared(ZipArchiveEntry part)
    {
        var texts = new List<string>();
        using var xml = Xml(part, SharedMost);
        while (xml.Next())
        {
            if (xml.Is("si"))
            {
                texts.Add(xml.Text());
            }
        }

        return texts;
    }
}

/// <summary>Which cell formats show a number as a day.</summary>
internal sealed class WorkbookFormats
{
    private readonly HashSet<int> _days = [];
    // Days are counted from 1904 instead of 1900.
    private readonly bool _from1904;

    public WorkbookFormats(ZipArchiveEntry? styles, bool from1904)
    {
        _from1904 = from1904;
        if (styles is null)
        {
            return;
        }

        var own = new HashSet<int>();
        var index = 0;
        using var xml = WorkbookTables.Xml(styles, long.MaxValue);
        while (xml.Next())
        {
            if (xml.Is("numFmt") && Id(xml) is { } id && ShowsDay(xml["formatCode"] ?? ""))
            {
                own.Add(id);
            }
            else if (xml.Is("cellXfs"))
            {
                for (var depth = xml.Depth; xml.Next(depth);)
                {
                    if (xml.Is("xf"))
                    {
                        if (Id(xml) is (>= 14 and <= 17) or 22 or (>= 27 and <= 36) or (>= 50 and <= 58) || own.Contains(Id(xml) ?? 0))
                        {
                            _days.Add(index);
                        }

                        index++;
                    }
                }
            }
        }

        static int? Id(WorkbookXml xml) => int.TryParse(xml["numFmtId"], CultureInfo.InvariantCulture, out var id) ? id : null;
    }

    public bool IsDay(int style) => _days.Contains(style);

    /// <summary>The day that a serial number means; null where it is none.</summary>
    public string? Day(double serial)
    {
        var days = serial + (_from1904 ? 1462 : 0);
        return days is >= 1 and < 2_958_466
            ? DateTime.FromOADate(days).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)
            : null;
    }

    // Outside of quotes and brackets y, m and d stand for parts of a day.
    private static bool ShowsDay(string code)
    {
        var (quoted, bracket, year, day) = (false, false, false, false);
        foreach (var sign in code)
        {
            quoted ^= sign == '"';
            bracket = sign == '[' || (bracket && sign != ']');
            if (!quoted && !bracket)
            {
                year |= sign is 'y' or 'Y' or 'e';
                day |= sign is 'd' or 'D' or 'm' or 'M';
            }
        }

        return year && day;
    }
}
