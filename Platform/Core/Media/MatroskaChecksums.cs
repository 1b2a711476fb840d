using System.Buffers.Binary;
using System.IO.Hashing;
using System.Numerics;

namespace Platform.Core;

/// <summary>
/// An EBML element may begin with a CRC-32 of the rest of its data, stored little-endian, and a player may ignore an
/// element whose checksum is wrong.
/// </summary>
internal static class MatroskaChecksums
{
    private const uint Segment = 0x18538067;
    private const uint Tags = 0x1254C367;
    private const uint Tag = 0x7373;
    private const uint SimpleTag = 0x67C8;
    private const uint Checksum = 0xBF;
    private const int MaxHeaderBytes = 12;

    /// <summary>Tags nest without limit, and each level may cost a pass over the whole file.</summary>
    private const int MaxDepth = 8;

    /// <summary>Recomputes the checksums of the elements that hold tags, innermost first.</summary>
    public static void RenewAroundTags(Stream file) => Renew(file, 0, file.Length, depth: 0);

    private static void Renew(Stream file, long start, long end, int depth)
    {
        for (var at = start; depth < MaxDepth && Read(file, at, end) is { } element; )
        {
            at += element.Header;
            if (element.Id is Segment or Tags or Tag or SimpleTag)
            {
                var size = element.Size ?? (end - at);
                Renew(file, at, at + size, depth + 1);
                at += size;
            }
            else
            {
                // A cluster that was recorded live has no size. Its children have, and lead to what follows it.
                at += element.Size ?? 0;
            }
        }

        if (Read(file, start, end) is { Id: Checksum, Size: sizeof(uint), Header: var header })
        {
            WriteChecksum(file, start + header, end);
        }
    }

    private static void WriteChecksum(Stream file, long at, long end)
    {
        var checksum = new Crc32();
        Span<byte> buffer = stackalloc byte[4096];
        file.Position = at + sizeof(uint);
        while (file.Position < end)
        {
            var part = buffer[..(int)Math.Min(buffer.Length, end - file.Position)];
            file.ReadExactly(part);
            checksum.Append(part);
        }

        BinaryPrimitives.WriteUInt32LittleEndian(buffer, checksum.GetCurrentHashAsUInt32());
        file.Position = at;
        file.Write(buffer[..sizeof(uint)]);
    }

    /// <summary>Null where no element begins. One that breaks off is as long as what is left.</summary>
    private static Element? Read(Stream file, long at, long end)
    {
        Span<byte> bytes = stackalloc byte[(int)Math.Min(MaxHeaderBytes, end - at)];
        file.Position = at;
        file.ReadExactly(bytes);
        var idWidth = Width(bytes);
        if (idWidth is 0 or > sizeof(uint) || Width(bytes[idWidth..]) is not (> 0 and var sizeWidth))
        {
            return null;
        }

        var header = idWidth + sizeWidth;
        var unknown = (1UL << (7 * sizeWidth)) - 1;
        var size = Number(bytes[idWidth..header]) & unknown;
        return new Element(
            (uint)Number(bytes[..idWidth]),
            header,
            size == unknown ? null : Math.Min((long)size, end - at - header)
        );
    }

    /// <summary>The bytes of a number: one more than its leading zero bits. 0 where there is none.</summary>
    private static int Width(ReadOnlySpan<byte> bytes) =>
        bytes is [> 0 and var first, ..] && 8 - BitOperations.Log2(first) is var width && width <= bytes.Length
            ? width
            : 0;

    private static ulong Number(ReadOnlySpan<byte> bytes)
    {
        var number = 0UL;
        foreach (var next in bytes)
        {
            number = (number << 8) | next;
        }

        return number;
    }

    /// <param name="Header">Bytes before its data.</param>
    /// <param name="Size">Null: unknown.</param>
    private readonly record struct Element(uint Id, int Header, long? Size);
}
