using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Bench.Rush;

/// <summary>Protects the records of one direction (RFC 8446, 5.2).</summary>
internal sealed class TlsKeys(TlsSuite suite, byte[] secret) : IDisposable
{
    public const byte ChangeCipher = 20,
        Alert = 21,
        Handshake = 22,
        Data = 23;
    public const int HeadBytes = 5;
    private const int TagBytes = 16,
        NonceBytes = 12;
    private readonly AesGcm _cipher = new(suite.Expand(secret, "key"u8, [], suite.KeyBytes), TagBytes);
    private readonly byte[] _start = suite.Expand(secret, "iv"u8, [], NonceBytes);
    private long _records;

    public byte[] Secret => secret;

    public byte[] Seal(byte kind, ReadOnlySpan<byte> content)
    {
        var length = content.Length + 1 + TagBytes;
        byte[] record = [Data, 3, 3, (byte)(length >> 8), (byte)length, .. content, kind, .. stackalloc byte[TagBytes]];
        var text = record.AsSpan(HeadBytes..^TagBytes);
        _cipher.Encrypt(
            Next(stackalloc byte[NonceBytes]),
            text,
            text,
            record.AsSpan(^TagBytes),
            record.AsSpan(0, HeadBytes)
        );
        return record;
    }

    /// <summary>Answers the content, and its kind as the last byte.</summary>
    public ReadOnlySpan<byte> Open(ReadOnlySpan<byte> record, byte[] scratch)
    {
        var text = scratch.AsSpan(0, record.Length - HeadBytes - TagBytes);
        _cipher.Decrypt(
            Next(stackalloc byte[NonceBytes]),
            record[HeadBytes..^TagBytes],
            record[^TagBytes..],
            text,
            record[..HeadBytes]
        );
        return text.TrimEnd((byte)0);
    }

    public void Dispose() => _cipher.Dispose();

    private Span<byte> Next(Span<byte> nonce)
    {
        _start.CopyTo(nonce);
        BinaryPrimitives.WriteInt64BigEndian(nonce[4..], BinaryPrimitives.ReadInt64BigEndian(nonce[4..]) ^ _records++);
        return nonce;
    }
}
