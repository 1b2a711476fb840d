using System.Buffers.Binary;

namespace Platform.Core;

/// <summary>The length of one stream of mono or stereo Opus in Ogg, from its pages (RFC 3533, RFC 7845).</summary>
internal static class OggProbe
{
    private const int HeaderBytes = 27;
    private const int OpusHeadBytes = 19;
    private const double SamplesPerSecond = 48_000;

    /// <summary>Null for anything else.</summary>
    /// <exception cref="EndOfStreamException">It is cut off.</exception>
    public static Recording? Read(Stream file)
    {
        Span<byte> header = stackalloc byte[HeaderBytes];
        Span<byte> lengths = stackalloc byte[byte.MaxValue];
        Span<byte> head = stackalloc byte[OpusHeadBytes];
        (int Serial, int Skipped)? stream = null;
        var samples = 0L;
        for (var page = 0L; page != file.Length; )
        {
            file.Position = page;
            file.ReadExactly(header);
            file.ReadExactly(lengths[..header[26]]);
            page = file.Position;
            foreach (var length in lengths[..header[26]])
            {
                page += length;
            }

            var serial = BinaryPrimitives.ReadInt32LittleEndian(header[14..]);
            if (stream is null)
            {
                file.ReadExactly(head);
                stream =
                    head.StartsWith("OpusHead"u8) && head[18] == 0
                        ? (serial, BinaryPrimitives.ReadUInt16LittleEndian(head[10..]))
                        : null;
            }

            if (!header.StartsWith("OggS"u8) || serial != stream?.Serial || page > file.Length)
            {
                return null;
            }

            samples = Math.Max(samples, BinaryPrimitives.ReadInt64LittleEndian(header[6..]));
        }

        return samples > stream?.Skipped
            ? new Recording("audio/ogg", (samples - stream.Value.Skipped) / SamplesPerSecond)
            : null;
    }
}
