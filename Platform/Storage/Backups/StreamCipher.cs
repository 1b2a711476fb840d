using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Platform.Storage.Backups;

/// <summary>
/// Encrypts a file in Tink's format AES-GCM-HKDF Streaming (SHA-256, 32-byte keys, 64 KiB segments), with the file's
/// name as associated data. A file that was changed, cut short or put in another's place does not decrypt.
/// </summary>
public sealed partial class StreamCipher(byte[] key)
{
    private const int SegmentBytes = 64 * 1024;
    private const int KeyBytes = 32;
    private const int PrefixBytes = 7;
    private const int HeaderBytes = 1 + KeyBytes + PrefixBytes;
    private const int TagBytes = 16;

    public static long PlainLength(long encrypted) =>
        encrypted - HeaderBytes - (TagBytes * ((encrypted + SegmentBytes - 1) / SegmentBytes));

    public Task EncryptAsync(string name, Stream source, Stream target, CancellationToken cancellation) =>
        EncryptAsync(NewHeader(), name, source, target, cancellation);

    /// <param name="header">Its own length, a salt and the nonces' prefix. Never use one twice.</param>
    internal async Task EncryptAsync(
        byte[] header,
        string name,
        Stream source,
        Stream target,
        CancellationToken cancellation
    )
    {
        await using var encrypting = new EncryptingStream(Cipher(name, header), header, target);
        await source.CopyToAsync(encrypting, cancellation);
    }

    /// <exception cref="InvalidDataException">The file is damaged, or belongs to another name or key.</exception>
    public async Task DecryptAsync(string name, Stream source, Stream target, CancellationToken cancellation)
    {
        var header = new byte[HeaderBytes];
        await source.ReadAtLeastAsync(header, HeaderBytes, throwOnEndOfStream: false, cancellation);
        await using var decrypting = new DecryptingStream(Cipher(name, header), header, name, source, leaveOpen: true);
        await decrypting.CopyToAsync(target, cancellation);
    }

    /// <summary>A stream that encrypts what is written to it. Closing it writes the last segment, and leaves the target open.</summary>
    public Stream Encrypt(string name, Stream target)
    {
        var header = NewHeader();
        return new EncryptingStream(Cipher(name, header), header, target);
    }

    /// <summary>A stream that decrypts the source, and closes it. Reading it throws <see cref="InvalidDataException"/> at any damage.</summary>
    public Stream Decrypt(string name, Stream source)
    {
        var header = new byte[HeaderBytes];
        source.ReadAtLeast(header, HeaderBytes, throwOnEndOfStream: false);
        return new DecryptingStream(Cipher(name, header), header, name, source, leaveOpen: false);
    }

    private static byte[] NewHeader() => [HeaderBytes, .. RandomNumberGenerator.GetBytes(HeaderBytes - 1)];

    private static int Capacity(int index) => SegmentBytes - TagBytes - (index == 0 ? HeaderBytes : 0);

    private static byte[] Nonce(byte[] header, int index, bool isLast)
    {
        byte[] nonce = [.. header.AsSpan(1 + KeyBytes), 0, 0, 0, 0, (byte)isLast.Bit()];
        BinaryPrimitives.WriteInt32BigEndian(nonce.AsSpan(PrefixBytes), index);
        return nonce;
    }

    private AesGcm Cipher(string name, byte[] header) =>
        new(
            HKDF.DeriveKey(
                HashAlgorithmName.SHA256,
                key,
                KeyBytes,
                header[1..(1 + KeyBytes)],
                Encoding.UTF8.GetBytes(name)
            ),
            TagBytes
        );
}
