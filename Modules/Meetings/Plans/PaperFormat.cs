using System.IO.Compression;
using System.Xml;
using System.Xml.Linq;

namespace Modules.Meetings;

/// <summary>Recognises a paper by its content. The name and type that the sender claims are not trusted.</summary>
internal static class PaperFormat
{
    private const int MaxManifestChars = 1_000_000;
    private const string OfficePrefix = "application/vnd.openxmlformats-officedocument.";

    private static readonly Dictionary<string, string> MainParts = new(StringComparer.Ordinal)
    {
        [OfficePrefix + "wordprocessingml.document.main+xml"] = ".docx",
        [OfficePrefix + "spreadsheetml.sheet.main+xml"] = ".xlsx",
        [OfficePrefix + "presentationml.presentation.main+xml"] = ".pptx",
    };

    private static readonly string[] MacroMarks = ["vbaProject", "macroEnabled", "macrosheet", "activeX"];

    /// <summary>The extension that fits the content; null if it is not an allowed format or has macros.</summary>
    public static string? ExtensionOf(Stream file)
    {
        var start = new byte[Math.Min(PictureHeader.Enough, file.Length)];
        file.Position = 0;
        file.ReadExactly(start);
        if (start.AsSpan().StartsWith("%PDF-"u8))
        {
            return HasScript(file) ? null : ".pdf";
        }

        return PictureHeader.Read(start) switch
        {
            { Bomb: true } => null,
            { ContentType: "image/jpeg" } => ".jpg",
            { } picture => "." + picture.ContentType["image/".Length..],
            null => OfficeExtension(file),
        };
    }

    // Finds scripts that are declared openly. One inside a compressed stream is left to the reader's sandbox.
    private static bool HasScript(Stream pdf)
    {
        var bytes = new byte[pdf.Length];
        pdf.Position = 0;
        pdf.ReadExactly(bytes);
        return bytes.AsSpan().IndexOf("/JavaScript"u8) >= 0 || bytes.AsSpan().IndexOf("/Launch"u8) >= 0;
    }

    private static string? OfficeExtension(Stream file)
    {
        try
        {
            using var package = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
            using var manifest = package.GetEntry("[Content_Types].xml")?.Open() ?? Stream.Null;
            using var reader = XmlReader.Create(
                manifest,
                new XmlReaderSettings { MaxCharactersInDocument = MaxManifestChars }
            );
            string[] types =
            [
                .. XDocument.Load(reader).Descendants().Attributes("ContentType").Select(static it => it.Value),
            ];
            var hasMacros = types
                .Concat(package.Entries.Select(static entry => entry.FullName))
                .Any(static name => MacroMarks.Any(mark => name.Contains(mark, StringComparison.OrdinalIgnoreCase)));
            return hasMacros ? null : types.Select(MainParts.GetValueOrDefault).OfType<string>().FirstOrDefault();
        }
        catch (Exception error) when (error is InvalidDataException or XmlException)
        {
            return null;
        }
    }
}
