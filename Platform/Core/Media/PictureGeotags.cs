using System.Buffers.Binary;
using System.IO.Hashing;

namespace Platform.Core;

/// <summary>
/// Erases positions from a picture. Exif, XMP and video are found by their own signatures, whatever holds them: phones
/// append second pictures and short videos in ways of their own, and each of those may name the place again.
/// </summary>
internal sealed class PictureGeotags(byte[] bytes)
{
    private const int GpsTag = 0x8825;
    private const int EntryBytes = 12;
    private const int MaxValue = 1024;
    private const int MaxVideos = 4;

    /// <summary>Bounds the work that a hostile file can cause. A photo has some dozens.</summary>
    private int _entriesLeft = 1_000_000;

    public void Remove()
    {
        // A PNG's checksums are renewed last, after all that may change its chunks.
        var notes = bytes is [0x89, ..] ? PngNotes() : [];
        foreach (var start in Find([.. "II*\0"u8]).Concat(Find([.. "MM\0*"u8])))
        {
            EraseExif(bytes.AsSpan(start));
        }

        EraseXmp([.. "Latitude"u8]);
        EraseXmp([.. "Longitude"u8]);
        EraseXmp([.. "Altitude"u8]);
        foreach (var type in Find([.. "ftyp"u8]).Where(static at => at >= 4).Take(MaxVideos))
        {
            using var video = new MemoryStream(bytes, type - 4, bytes.Length - type + 4);
            Recording.RemoveLocation(video);
        }

        foreach (var note in notes)
        {
            CleanPngNote(bytes.AsSpan(note));
        }
    }

    private IEnumerable<int> Find(byte[] signature)
    {
        for (var from = 0; bytes.AsSpan(from).IndexOf(signature) is >= 0 and var at; from += at + signature.Length)
        {
            yield return from + at;
        }
    }

    /// <summary>Empties the GPS directory. An entry is a tag, a type, a count, and the value or its offset.</summary>
    private void EraseExif(Span<byte> tiff)
    {
        var first = Number(tiff, 4, 4);
        for (long entry = first + 2, left = Entries(tiff, first); left > 0; left--, entry += EntryBytes)
        {
            if (
                Number(tiff, entry, 2) == GpsTag
                && Number(tiff, entry + 2, 2) is 4 or 13
                && Number(tiff, entry + 4, 4) == 1
            )
            {
                EraseDirectory(tiff, Number(tiff, entry + 8, 4));
            }
        }
    }

    private void EraseDirectory(Span<byte> tiff, long directory)
    {
        var entries = Entries(tiff, directory);
        for (long entry = directory + 2, left = entries; left > 0; left--, entry += EntryBytes)
        {
            var width = Number(tiff, entry + 2, 2) switch
            {
                3 or 8 => 2,
                4 or 9 or 11 => 4,
                5 or 10 or 12 => 8,
                _ => 1,
            };
            if (width * Number(tiff, entry + 4, 4) is > 4 and <= MaxValue and var length)
            {
                Clear(tiff, Number(tiff, entry + 8, 4), length);
            }
        }

        if (entries > 0)
        {
            Clear(tiff, directory, 2 + (entries * EntryBytes));
        }
    }

    private int Entries(ReadOnlySpan<byte> tiff, long directory)
    {
        var entries = directory < 8 ? 0 : (int)Math.Min(Number(tiff, directory, 2), _entriesLeft);
        _entriesLeft -= entries;
        return entries;
    }

    private static void Clear(Span<byte> tiff, long at, long length)
    {
        if (at >= 8 && at + length <= tiff.Length)
        {
            tiff.Slice((int)at, (int)length).Clear();
        }
    }

    /// <summary>In the byte order that the header names; 0 beyond the end.</summary>
    private static long Number(ReadOnlySpan<byte> tiff, long at, int width)
    {
        var value = 0L;
        for (var nth = 0; nth < width && at + width <= tiff.Length; nth++)
        {
            value = (value << 8) | tiff[(int)at + (tiff[0] == 'M' ? nth : width - 1 - nth)];
        }

        return value;
    }

    /// <summary>Blanks the value of each attribute or element whose name ends so.</summary>
    private void EraseXmp(byte[] name)
    {
        foreach (var at in Find(name))
        {
            var rest = bytes.AsSpan(at + name.Length);
            var value = rest switch
            {
                [(byte)'=', (byte)'"' or (byte)'\'', ..] => rest[2..],
                [(byte)'>', ..] => rest[1..],
                _ => [],
            };
            if (value[..Math.Min(value.Length, MaxValue)].IndexOfAny("\"'<"u8) is > 0 and var end)
            {
                value[..end].Fill((byte)' ');
            }
        }
    }

    /// <summary>The chunks with text or Exif, each from its type to its checksum.</summary>
    private List<Range> PngNotes()
    {
        var notes = new List<Range>();
        for (var at = 8; at + 12 <= bytes.Length; )
        {
            var end = at + 12L + BinaryPrimitives.ReadUInt32BigEndian(bytes.AsSpan(at));
            if (end > bytes.Length)
            {
                break;
            }

            var type = bytes.AsSpan(at + 4, 4);
            if (type.EndsWith("Xt"u8) || type.SequenceEqual("eXIf"u8))
            {
                notes.Add((at + 4)..(int)end);
            }

            at = (int)end;
        }

        return notes;
    }

    /// <summary>Metadata that may be compressed or spelled in hex becomes an empty private chunk, which readers skip.</summary>
    private static void CleanPngNote(Span<byte> chunk)
    {
        var content = chunk[4..^4];
        if (
            content.StartsWith("Raw profile type"u8)
            || content.StartsWith("XML:com.adobe.xmp"u8)
            || content.StartsWith("exif:GPS"u8)
        )
        {
            "frEe"u8.CopyTo(chunk);
            content.Clear();
        }

        BinaryPrimitives.WriteUInt32BigEndian(chunk[^4..], Crc32.HashToUInt32(chunk[..^4]));
    }
}
