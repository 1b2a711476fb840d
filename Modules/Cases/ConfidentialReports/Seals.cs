using System.Buffers.Binary;
using System.Numerics;
using System.Security.Cryptography;
using System.Text;

namespace Modules.Cases;

/// <summary>
/// All cryptography of reports (ADR 19): AES-256-GCM, HKDF-SHA-256 and ECDH on P-256. Each seal names its purpose, so none opens
/// in another's place.
/// </summary>
internal static class Seals
{
    public const int KeyBytes = 32;
    private const int NonceBytes = 12;
    private const int TagBytes = 16;

    /// <summary>A public key of P-256 as SubjectPublicKeyInfo.</summary>
    private const int PublicBytes = 91;

    /// <summary>Enough for the longest text, so that all new reports are equally large.</summary>
    private const int MinPadded = 32 * 1024;

    public static byte[] NewKey() => RandomNumberGenerator.GetBytes(KeyBytes);

    public static ECDiffieHellman NewPair() => ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);

    /// <summary>For secrets that nobody can guess. A passphrase goes through <see cref="Stretch"/>.</summary>
    public static byte[] Derive(byte[] secret, string purpose) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, KeyBytes, info: Encoding.UTF8.GetBytes(purpose));

    public static byte[] Derive(string code, string purpose) => Derive(Encoding.UTF8.GetBytes(code), purpose);

    /// <summary>A name that cannot be led back to the secret.</summary>
    public static string NameOf(byte[] derived) => Convert.ToHexStringLower(derived.AsSpan(0, KeyBytes / 2));

    public static byte[] Stretch(string passphrase, byte[] salt, int iterations) =>
        Rfc2898DeriveBytes.Pbkdf2(
            Encoding.UTF8.GetBytes(passphrase),
            salt,
            iterations,
            HashAlgorithmName.SHA512,
            KeyBytes
        );

    public static byte[] Seal(byte[] key, byte[] plain, string purpose)
    {
        var seal = new byte[NonceBytes + TagBytes + plain.Length];
        RandomNumberGenerator.Fill(seal.AsSpan(0, NonceBytes));
        using var aes = new AesGcm(key, TagBytes);
        aes.Encrypt(
            seal.AsSpan(0, NonceBytes),
            plain,
            seal.AsSpan(NonceBytes + TagBytes),
            seal.AsSpan(NonceBytes, TagBytes),
            Encoding.UTF8.GetBytes(purpose)
        );
        return seal;
    }

    /// <summary>Null: it is not this key's.</summary>
    public static byte[]? Open(byte[] key, byte[] seal, string purpose)
    {
        var plain = new byte[seal.Length - NonceBytes - TagBytes];
        using var aes = new AesGcm(key, TagBytes);
        try
        {
            aes.Decrypt(
                seal.AsSpan(0, NonceBytes),
                seal.AsSpan(NonceBytes + TagBytes),
                seal.AsSpan(NonceBytes, TagBytes),
                plain,
                Encoding.UTF8.GetBytes(purpose)
            );
            return plain;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }

    /// <summary>
    /// Fills up to a power of two first: the exact length would match a picture to its copy in a room.
    /// </summary>
    public static byte[] SealPadded(byte[] key, byte[] plain, string purpose)
    {
        var padded = new byte[Math.Max(MinPadded, BitOperations.RoundUpToPowerOf2((uint)plain.Length + sizeof(int)))];
        BinaryPrimitives.WriteInt32BigEndian(padded, plain.Length);
        plain.CopyTo(padded, sizeof(int));
        return Seal(key, padded, purpose);
    }

    public static byte[] OpenPadded(byte[] key, byte[] seal, string purpose) =>
        Open(key, seal, purpose) is { } padded
            ? padded.AsSpan(sizeof(int), BinaryPrimitives.ReadInt32BigEndian(padded)).ToArray()
            : throw new CryptographicException("The seal was changed.");

    /// <summary>Only the owner of the public key gets it back: the pair that wraps it is thrown away.</summary>
    public static byte[] Wrap(byte[] publicKey, byte[] key, string purpose)
    {
        using var once = NewPair();
        var own = once.ExportSubjectPublicKeyInfo();
        return [.. own, .. Seal(Agree(once, publicKey, own), key, purpose)];
    }

    public static byte[]? Unwrap(ECDiffieHellman pair, byte[] wrapped, string purpose) =>
        Open(Agree(pair, wrapped[..PublicBytes], wrapped[..PublicBytes]), wrapped[PublicBytes..], purpose);

    private static byte[] Agree(ECDiffieHellman own, byte[] publicKey, byte[] salt)
    {
        using var other = ECDiffieHellman.Create();
        other.ImportSubjectPublicKeyInfo(publicKey, out _);
        using var half = other.PublicKey;
        return HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            own.DeriveRawSecretAgreement(half),
            KeyBytes,
            salt,
            [.. "wrap"u8]
        );
    }
}
