using System.Buffers;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Web.Hosting;

/// <summary>
/// Kestrel connection middleware that serves HTTP and HTTPS on one port, told apart by the first byte. A plain
/// connection is not wrapped, so live connections can still write directly to their socket.
/// </summary>
public static class SharedPort
{
    /// <summary>The type of a TLS record with a handshake. No method of HTTP begins with it.</summary>
    private const byte Handshake = 0x16;

    /// <param name="encrypt">Adds the TLS middleware, which plain connections bypass.</param>
    public static void Use(ListenOptions listen, Action<ListenOptions> encrypt)
    {
        ConnectionDelegate? plain = null;
        listen.Use(tls =>
            async connection =>
            {
                if (await FirstBytes.PeekAsync(connection, listen, FirstOf) is { } first)
                {
                    await (first == Handshake ? tls : plain!)(connection);
                }
            }
        );
        encrypt(listen);
        // This adds no middleware. It only captures the rest of the pipeline after TLS, where plain connections continue.
        listen.Use(http => plain = http);
    }

    private static byte? FirstOf(ReadOnlySequence<byte> received) =>
        new SequenceReader<byte>(received).TryPeek(out var first) ? first : null;
}
