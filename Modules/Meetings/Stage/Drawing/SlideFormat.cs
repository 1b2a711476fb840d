using System.IO.Compression;
using System.Text;
using Grains.Gatherings;

namespace Modules.Meetings;

public enum SlideFormat
{
    Pdf,
    Picture,
    Pptx,
    Ppt,
    Docx,
    Doc,
}

/// <summary>Recognises slides by their content. The name that the sender gives is not trusted.</summary>
public static class SlideFormats
{
    /// <summary>Readers find a PDF's header anywhere in so many bytes.</summary>
    private const int PdfHeaderWithin = 1024;

    /// <summary>A compound file's directory has entries of this size, aligned, each beginning with its name.</summary>
    private const int EntryBytes = 128;

    private static ReadOnlySpan<byte> CompoundFile => [0xD0, 0xCF, 0x11, 0xE0];

    public static (SlideFormat Format, Refusal? Refusal) Get(Stream file)
    {
        var start = new byte[Math.Min(PictureHeader.Enough, file.Length)];
        file.Position = 0;
        file.ReadExactly(start);
        return start switch
        {
            [] => (default, StageRefusals.Empty),
            _ when start.StartsWith("PK\x03\x04"u8) => OfPackage(file),
            _ when start.StartsWith(CompoundFile) => OfCompoundFile(file),
            _ when PictureHeader.Read(start) is { } picture => (
                SlideFormat.Picture,
                picture.Bomb ? StageRefusals.TooHeavy : null
            ),
            _ when start.AsSpan(0, Math.Min(PdfHeaderWithin, start.Length)).IndexOf("%PDF-"u8) >= 0 => (
                SlideFormat.Pdf,
                null
            ),
            _ => (default, StageRefusals.Format),
        };
    }

    /// <summary>It has none of the formats, although its name may say so.</summary>
    public static bool IsDisguised(Stream file, string? name)
    {
        var start = new byte[Math.Min(DisguisedFile.HeadBytes, file.Length)];
        file.Position = 0;
        file.ReadExactly(start);
        // A HEIC picture is converted later. Rich text is often named .doc.
        return !start.StartsWith("PK\x03\x04"u8)
            && !start.StartsWith(CompoundFile)
            && start
                is not ([_, _, _, _, (byte)'f', (byte)'t', (byte)'y', (byte)'p', ..] or [(byte)'{', (byte)'\\', ..])
            && Get(file).Refusal == StageRefusals.Format
            && DisguisedFile.Is(start, name);
    }

    private static (SlideFormat, Refusal?) OfPackage(Stream file)
    {
        try
        {
            using var package = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
            _ = package.Entries;
        }
        catch (InvalidDataException)
        {
            return (default, StageRefusals.Damaged);
        }

        return PaperFormat.ExtensionOf(file) switch
        {
            ".pptx" => (SlideFormat.Pptx, null),
            ".docx" => (SlideFormat.Docx, null),
            _ => (default, StageRefusals.Format),
        };
    }

    // Office wraps a PPTX or DOCX with a password in one of these too.
    private static (SlideFormat, Refusal?) OfCompoundFile(Stream file) =>
        HasStream(file, "EncryptedPackage") || HasStream(file, "EncryptedSummary") ? (default, StageRefusals.Locked)
        : HasStream(file, "PowerPoint Document") ? (SlideFormat.Ppt, null)
        : HasStream(file, "WordDocument") ? (SlideFormat.Doc, null)
        : (default, HasStream(file, "Workbook") ? StageRefusals.Format : StageRefusals.Damaged);

    private static bool HasStream(Stream file, string name)
    {
        var (wanted, chunk) = (Encoding.Unicode.GetBytes(name + '\0'), new byte[512 * EntryBytes]);
        file.Position = 0;
        while (file.ReadAtLeast(chunk, chunk.Length, throwOnEndOfStream: false) is > 0 and var read)
        {
            for (var at = 0; at + EntryBytes <= read; at += EntryBytes)
            {
                if (chunk.AsSpan(at).StartsWith(wanted))
                {
                    return true;
                }
            }
        }

        return false;
    }
}
