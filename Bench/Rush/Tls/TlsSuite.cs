using System.Security.Cryptography;

namespace Bench.Rush;

/// <summary>A cipher suite of TLS 1.3 with its key schedule (RFC 8446, 7.1).</summary>
internal sealed record TlsSuite(HashAlgorithmName Algorithm, int HashBytes, int KeyBytes)
{
    public static readonly TlsSuite Aes128 = new(HashAlgorithmName.SHA256, 32, 16),
        Aes256 = new(HashAlgorithmName.SHA384, 48, 32);

    public byte[] Zeros { get; } = new byte[HashBytes];
    public byte[] EmptyHash { get; } = CryptographicOperations.HashData(Algorithm, []);

    public byte[] Hash(ReadOnlySpan<byte> bytes) => CryptographicOperations.HashData(Algorithm, bytes);

    public byte[] Early(byte[]? shared) => Mac(Zeros, shared ?? Zeros);

    public byte[] Next(byte[] secret, byte[] input) => Mac(Expand(secret, "derived"u8, EmptyHash), input);

    public byte[] Finished(byte[] secret, byte[] transcript) => Mac(Expand(secret, "finished"u8, []), transcript);

    /// <summary>HKDF-Expand-Label. Nothing is longer than one hash, so one round does.</summary>
    public byte[] Expand(byte[] secret, ReadOnlySpan<byte> label, ReadOnlySpan<byte> context, int? bytes = null)
    {
        var length = bytes ?? HashBytes;
        return Mac(
            secret,
            [0, (byte)length, (byte)(label.Length + 6), .. "tls13 "u8, .. label, (byte)context.Length, .. context, 1]
        )[..length];
    }

    private byte[] Mac(byte[] key, byte[] bytes) => CryptographicOperations.HmacData(Algorithm, key, bytes);
}
