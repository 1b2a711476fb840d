using System.IO.Compression;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Http;

namespace Platform.Sockets;

/// <summary>
/// WebSocket compression (RFC 7692) without a compressor for each connection. A message refers back at most to the
/// compressed message before it, so all clients that got the same two messages share one frame. Messages must carry no
/// credentials, because their compressed length could reveal them.
/// </summary>
public static class PerMessageDeflate
{
    /// <summary>
    /// The size in bytes from which a shared message is compressed. Shorter ones are sent as they are, and leave the
    /// client's window unchanged.
    /// </summary>
    public const int MinShared = 256;

    /// <summary>The size in bytes from which a message for one client, or for only a few, is compressed.</summary>
    public const int MinOwn = 8_192;

    private const string Name = "permessage-deflate";
    private const byte CompressedBit = 0x40;

    /// <summary>
    /// The number of fixed bytes that end a flush. They are not sent, and the client adds them again.
    /// </summary>
    private const int FlushTail = 4;

    public static WebSocketDeflateOptions Options { get; } = new() { ClientContextTakeover = false };

    /// <summary>
    /// Accepts the client's offer of compression if it puts no conditions on the server, as is true of browsers.
    /// Returns whether it did.
    /// </summary>
    public static bool Negotiate(HttpContext context)
    {
        var headers = context.Request.Headers;
        if (
            $"{headers.SecWebSocketExtensions}" is not (Name or $"{Name}; client_max_window_bits")
            || IsApple($"{headers.UserAgent}")
        )
        {
            return false;
        }

        context.Response.Headers.SecWebSocketExtensions = $"{Name}; client_no_context_takeover";
        return true;
    }

    /// <summary>Compresses the payload into a whole text frame.</summary>
    /// <param name="before">The message that the client decompressed last, or empty.</param>
    public static byte[] Frame(ReadOnlySpan<byte> payload, ReadOnlySpan<byte> before)
    {
        using var output = new MemoryStream();
        using var deflate = new DeflateStream(output, CompressionLevel.Optimal);
        deflate.Write(before);
        deflate.Flush();
        var start = (int)output.Length;
        deflate.Write(payload);
        deflate.Flush();

        var length = (int)output.Length - start - FlushTail;
        var frame = new byte[ReadyMessage.HeaderSize(length) + length];
        ReadyMessage.WriteHeader(frame, length);
        frame[0] |= CompressedBit;
        output.GetBuffer().AsSpan(start, length).CopyTo(frame.AsSpan(^length));
        return frame;
    }

    // Safari 15 ignores client_no_context_takeover and loses the connection (uNetworking/uWebSockets#1347). Later ones are untried.
    private static bool IsApple(string browser) =>
        browser.Contains("AppleWebKit/", StringComparison.Ordinal)
        && !browser.Contains("Chrome/", StringComparison.Ordinal);
}
