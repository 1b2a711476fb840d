using System.Xml;

namespace Modules.Study;

/// <summary>Converts a DOCX, Markdown, HTML or MHTML file, or a single picture, to an item's text.</summary>
internal static class TextImport
{
    public const int MaxFileBytes = 20 * 1024 * 1024;

    /// <param name="name">Only tells Markdown from HTML. Everything else is known by its content.</param>
    /// <exception cref="ImportRefusedException">The file is of another kind, damaged or too large.</exception>
    public static ProseWriter Read(byte[] file, string? name, CancellationToken cancellation)
    {
        var prose = new ProseWriter();
        try
        {
            if (file is [(byte)'P', (byte)'K', 3, 4, ..])
            {
                WordReader.Read(file, prose, cancellation);
            }
            else if (PictureHeader.Read(file) is not null)
            {
                prose.Picture(file, null);
            }
            else if (SavedPage.Is(file))
            {
                SavedPage.Read(file, prose, cancellation);
            }
            else if (IsDisguised(file, name))
            {
                throw new ImportRefusedException(UnreadableFile.Disguised);
            }
            else
            {
                ReadText(
                    PageText.Decode(file),
                    Path.GetExtension(name)?.ToLowerInvariant(),
                    new HtmlReader(prose, cancellation)
                );
            }
        }
        catch (Exception fault)
            when (fault
                    is InvalidDataException
                        or IOException
                        or XmlException
                        or FormatException
                        or ArgumentException
                        or NotSupportedException
            )
        {
            throw new ImportRefusedException(StudyRefusals.ImportType);
        }

        return prose;
    }

    // Web systems name their pages .doc. A compound file that came this far is a damaged one, or no Word file.
    private static bool IsDisguised(byte[] file, string? name) =>
        file is not [0xD0, 0xCF, 0x11, 0xE0, ..]
        && DisguisedFile.Is(file, name)
        && (DisguisedFile.IsNoise(file) || Path.GetExtension(name)?.ToLowerInvariant() is not (".doc" or ".wps"));

    private static void ReadText(string text, string? extension, HtmlReader reader)
    {
        if (
            string.IsNullOrWhiteSpace(text)
            || text.Contains('\0', StringComparison.Ordinal)
            || text.StartsWith("%PDF", StringComparison.Ordinal)
            || text.StartsWith(@"{\rtf", StringComparison.Ordinal)
        )
        {
            throw new ImportRefusedException(StudyRefusals.ImportType);
        }

        if (
            extension is ".html" or ".htm"
            || (extension is not (".md" or ".markdown") && text.AsSpan().TrimStart() is ['<', ..])
        )
        {
            reader.ReadHtml(text);
        }
        else
        {
            reader.ReadMarkdown(text);
        }
    }
}
