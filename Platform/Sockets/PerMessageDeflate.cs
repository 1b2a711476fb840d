using System.IO.Compression;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Http;

namespace Platform.Sockets;

/// <summary>
/// WebSocket compression (RFC 7692) without a compressor for each connection. A message refers at most to the compressed
/// message before it, so all who got the same two share one frame. No message carries a credential that its length could betray.
/// </summary>
public static class PerMessageDeflate
{
    /// <summary>Shorter messages go as they are, and leave the client's window untouched.</summary>
    public const int MinShared = 256;

    /// <summary>The same for what only one client gets.</summary>
    public const int MinOwn = 8_192;

    private const string Name = "permessage-deflate";
    private const byte CompressedBit = 0x40;

    /// <summary>A flush ends with these bytes, which the client adds again.</summary>
    private const int FlushTail = 4;

    public static WebSocketDeflateOptions Options { get; } = new() { ClientContextTakeover = false };

    /// <summary>Accepts an offer that asks nothing of the server, as browsers make it.</summary>
    public static bool Agree(HttpContext context)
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

    /// <summary>A whole frame of text.</summary>
    /// <param name="before">What the client has inflated last, or nothing.</param>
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
