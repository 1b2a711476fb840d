using System.Buffers.Binary;
using System.IO.Compression;

namespace Bench.Rush;

/// <summary>Sound and SignalR's messages out of a WebSocket (RFC 6455), compressed (RFC 7692) or not.</summary>
internal sealed class SocketReader(
    Action<ReadOnlySpan<byte>> said,
    Action<ReadOnlySpan<byte>> sound,
    Action? closed = null
) : Reader
{
    public const byte Final = 0x80,
        Compressed = 0x40,
        Masked = 0x80,
        Text = 1,
        Separator = 0x1E;
    private const byte Binary = 2,
        Close = 8,
        Kind = 0x0F;
    private DeflateStream? _inflater;
    private byte[] _begun = [];
    private byte _first;
    private bool _skims;

    public static ReadOnlySpan<byte> FlushTail => [0, 0, 0xFF, 0xFF];

    /// <summary>From now on compressed text is passed over: thousands need not each inflate what the room says.</summary>
    public void Skim()
    {
        _skims = true;
        _inflater?.Dispose();
        _inflater = null;
    }

    protected override int Take(ReadOnlySpan<byte> bytes)
    {
        var size = bytes.Length < 2 ? 0 : bytes[1] & ~Masked;
        var isMasked = bytes.Length >= 2 && bytes[1] >= Masked;
        var start =
            (
                size == 127 ? 10
                : size == 126 ? 4
                : 2
            ) + (isMasked ? 4 : 0);
        if (bytes.Length < start)
        {
            return 0;
        }

        size =
            size == 127 ? (int)BinaryPrimitives.ReadInt64BigEndian(bytes[2..])
            : size == 126 ? BinaryPrimitives.ReadUInt16BigEndian(bytes[2..])
            : size;
        if (bytes.Length < start + size)
        {
            return 0;
        }

        var payload = bytes.Slice(start, size);
        if ((bytes[0] & Kind) < Close)
        {
            Part(bytes[0], isMasked ? SocketFrames.Mask(payload, bytes.Slice(start - 4, 4)) : payload);
        }
        else if ((bytes[0] & Kind) == Close)
        {
            closed?.Invoke();
        }

        return start + size;
    }

    private void Part(byte head, ReadOnlySpan<byte> payload)
    {
        _first = (head & Kind) == 0 ? _first : head;
        var message = _begun.Length == 0 ? payload : (byte[])[.. _begun, .. payload];
        _begun = head < Final ? message.ToArray() : [];
        var isCompressed = (_first & Compressed) != 0;
        if (head < Final || (isCompressed && _skims))
        {
            return;
        }

        message = isCompressed ? Inflate(message) : message;
        if ((_first & Kind) == Binary)
        {
            sound(message);
            return;
        }

        while (message.IndexOf(Separator) is >= 0 and var end)
        {
            said(message[..end]);
            message = message[(end + 1)..];
        }
    }

    private ReadOnlySpan<byte> Inflate(ReadOnlySpan<byte> message)
    {
        _inflater ??= new DeflateStream(new MemoryStream(), CompressionMode.Decompress);
        var input = _inflater.BaseStream;
        input.SetLength(0);
        input.Write(message);
        input.Write(FlushTail);
        input.Position = 0;
        using var output = new MemoryStream();
        _inflater.CopyTo(output);
        return output.GetBuffer().AsSpan(0, (int)output.Length);
    }
}
