using System.Buffers.Binary;

namespace Modules.Meetings;

/// <summary>Packets of 20 ms of mono Opus as an Ogg file (RFC 3533, RFC 7845), a second on each page.</summary>
internal sealed class OggWriter(Stream file)
{
    private const int SamplesPerPacket = 960;
    private const int PacketsPerPage = 50;
    private const int HeaderBytes = 27;
    private const byte First = 2;
    private const byte Last = 4;
    private const uint Polynomial = 0x04C11DB7;

    private static readonly uint[] Checksums =
    [
        .. Enumerable.Range(0, 256).Select(static value => OfByte((uint)value << 24)),
    ];

    private readonly List<ReadOnlyMemory<byte>> _packets = [];
    private long _samples;
    private int _pages;

    public async Task BeginAsync(CancellationToken cancellation)
    {
        // Version 1, one channel, the encoder's delay of 312 samples to skip, 48 kHz, no gain, no mapping.
        _packets.Add((byte[])[.. "OpusHead"u8, 1, 1, 0x38, 0x01, 0x80, 0xBB, 0, 0, 0, 0, 0]);
        await WritePageAsync(First, cancellation);
        _packets.Add((byte[])[.. "OpusTags"u8, 3, 0, 0, 0, .. "Hub"u8, 0, 0, 0, 0]);
        await WritePageAsync(0, cancellation);
    }

    /// <param name="packet">At most 255 bytes.</param>
    public async ValueTask AddAsync(ReadOnlyMemory<byte> packet, CancellationToken cancellation)
    {
        if (_packets.Count == PacketsPerPage)
        {
            await WritePageAsync(0, cancellation);
        }

        _packets.Add(packet);
        _samples += SamplesPerPacket;
    }

    public Task EndAsync(CancellationToken cancellation) => WritePageAsync(Last, cancellation);

    private async Task WritePageAsync(byte flags, CancellationToken cancellation)
    {
        // A length of 255 says that the packet goes on, so one of exactly that ends with a 0.
        byte[] lengths = [.. _packets.SelectMany(static it => it.Length == 255 ? (byte[])[255, 0] : [(byte)it.Length])];
        byte[] page =
        [
            .. "OggS"u8,
            0,
            flags,
            .. new byte[HeaderBytes - 7],
            (byte)lengths.Length,
            .. lengths,
            .. _packets.SelectMany(static it => it.ToArray()),
        ];
        BinaryPrimitives.WriteInt64LittleEndian(page.AsSpan(6), _samples);
        BinaryPrimitives.WriteInt32LittleEndian(page.AsSpan(14), 1);
        BinaryPrimitives.WriteInt32LittleEndian(page.AsSpan(18), _pages++);
        BinaryPrimitives.WriteUInt32LittleEndian(
            page.AsSpan(22),
            page.Aggregate(0u, static (sum, next) => (sum << 8) ^ Checksums[(sum >> 24) ^ next])
        );
        _packets.Clear();
        await file.WriteAsync(page, cancellation);
    }

    private static uint OfByte(uint value)
    {
        for (var bit = 0; bit < 8; bit++)
        {
            value = (value << 1) ^ ((value & 0x80000000) == 0 ? 0 : Polynomial);
        }

        return value;
    }
}
