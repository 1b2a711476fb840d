using System.Collections.Concurrent;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;

namespace Bench.Rush;

/// <summary>SignalR's messages as a browser frames them. A crowd says the same things, so each is encoded once.</summary>
internal static class SocketFrames
{
    private static readonly ConcurrentDictionary<(string Json, bool Deflates), byte[]> Known = new();

    public static byte[] Of(string json, bool deflates) =>
        Known.GetOrAdd((json, deflates), static it => Encode(it.Json, it.Deflates));

    public static byte[] Mask(ReadOnlySpan<byte> payload, ReadOnlySpan<byte> key)
    {
        var masked = payload.ToArray();
        for (var at = 0; at < masked.Length; at++)
        {
            masked[at] ^= key[at % key.Length];
        }

        return masked;
    }

    private static byte[] Encode(string json, bool deflates)
    {
        var payload = Encoding.UTF8.GetBytes(json + (char)SocketReader.Separator);
        if (deflates)
        {
            using var output = new MemoryStream();
            using var deflate = new DeflateStream(output, CompressionLevel.Optimal);
            deflate.Write(payload);
            deflate.Flush();
            payload = output.ToArray()[..^SocketReader.FlushTail.Length];
        }

        var (key, length) = (RandomNumberGenerator.GetBytes(4), checked((ushort)payload.Length));
        byte[] size =
            length < 126
                ? [(byte)(SocketReader.Masked | length)]
                : [SocketReader.Masked | 126, (byte)(length >> 8), (byte)length];
        return
        [
            (byte)(SocketReader.Final | SocketReader.Text | (deflates ? SocketReader.Compressed : 0)),
            .. size,
            .. key,
            .. Mask(payload, key),
        ];
    }
}
