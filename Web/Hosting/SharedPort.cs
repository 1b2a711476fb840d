using System.Buffers;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Web.Hosting;

/// <summary>
/// Answers HTTP and HTTPS on one port, told apart by the first byte. A plain connection passes untouched, so the live path
/// still writes to its socket directly.
/// </summary>
public static class SharedPort
{
    /// <summary>The type of a TLS record with a handshake. No method of HTTP begins with it.</summary>
    private const byte Handshake = 0x16;

    /// <param name="encrypt">Adds TLS, which plain connections then go around.</param>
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
        listen.Use(http => plain = http);
    }

    private static byte? FirstOf(ReadOnlySequence<byte> received) =>
        new SequenceReader<byte>(received).TryPeek(out var first) ? first : null;
}
