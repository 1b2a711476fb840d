using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Bench.Rush;

/// <summary>What resumes a TLS session.</summary>
internal sealed record TlsTicket(TlsSuite Suite, byte[] Identity, byte[] Secret, uint AgeAdd, double At);

/// <summary>Offers TLS 1.3 with X25519 and AES-128-GCM first, as phones do (RFC 8446, 4.1.2).</summary>
internal static class ClientHello
{
    public const byte SharedKey = 41,
        KeyShare = 51;
    private const byte Groups = 10,
        Signatures = 13,
        Protocols = 16,
        Versions = 43,
        SharedKeyModes = 45;
    private const byte Curve25519 = 29,
        P256 = 23,
        P384 = 24;
    private static readonly byte[] Suites = Sized([0x13, 1, 0x13, 2]);
    private static readonly byte[] Always =
    [
        .. Extension(Versions, [2, 3, 4]),
        .. Extension(Groups, Sized([0, Curve25519, 0, P256, 0, P384])),
        .. Extension(KeyShare, Sized([0, Curve25519, .. Sized(X25519.Share)])),
        // ECDSA on P-256, and RSA-PSS.
        .. Extension(Signatures, Sized([4, 3, 8, 4])),
        // A resumed session agrees on a new key too.
        .. Extension(SharedKeyModes, [1, 1]),
    ];

    public static byte[] Write(bool isHttp2, TlsTicket? ticket)
    {
        byte[] extensions =
        [
            .. Always,
            .. Extension(Protocols, Sized(isHttp2 ? "\u0002h2\u0008http/1.1"u8 : "\u0008http/1.1"u8)),
            .. ticket is null ? [] : Offer(ticket),
        ];
        var (random, session) = (RandomNumberGenerator.GetBytes(32), RandomNumberGenerator.GetBytes(32));
        byte[] hello =
        [
            1,
            0,
            .. Sized([3, 3, .. random, (byte)session.Length, .. session, .. Suites, 1, 0, .. Sized(extensions)]),
        ];
        if (ticket is { Suite: var suite })
        {
            // The binder ends the message, and signs all that comes before its two lengths.
            var key = suite.Expand(suite.Early(ticket.Secret), "res binder"u8, suite.EmptyHash);
            suite
                .Finished(key, suite.Hash(hello.AsSpan(..^(suite.HashBytes + 3))))
                .CopyTo(hello.AsSpan(^suite.HashBytes));
        }

        return hello;
    }

    public static byte[] Sized(ReadOnlySpan<byte> bytes) => [(byte)(bytes.Length >> 8), (byte)bytes.Length, .. bytes];

    private static byte[] Extension(byte kind, ReadOnlySpan<byte> bytes) => [0, kind, .. Sized(bytes)];

    private static byte[] Offer(TlsTicket ticket)
    {
        var age = new byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(age, (uint)(Loop.Now - ticket.At) + ticket.AgeAdd);
        return Extension(
            SharedKey,
            [
                .. Sized([.. Sized(ticket.Identity), .. age]),
                .. Sized([(byte)ticket.Suite.HashBytes, .. ticket.Suite.Zeros]),
            ]
        );
    }
}
