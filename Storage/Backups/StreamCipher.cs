using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Storage.Backups;

/// <summary>
/// Encrypts a file in Tink's format AES-GCM-HKDF Streaming (SHA-256, 32-byte keys, 64 KiB segments), with the file's
/// name as associated data. A file that was changed, cut short or put in another's place does not decrypt.
/// </summary>
internal sealed class StreamCipher(byte[] key)
{
    private const int SegmentBytes = 64 * 1024;
    private const int KeyBytes = 32;
    private const int PrefixBytes = 7;
    private const int HeaderBytes = 1 + KeyBytes + PrefixBytes;
    private const int TagBytes = 16;

    public static long PlainLength(long encrypted) =>
        encrypted - HeaderBytes - (TagBytes * ((encrypted + SegmentBytes - 1) / SegmentBytes));

    /// <param name="source">At its start, and of a known length.</param>
    public Task EncryptAsync(string name, Stream source, Stream target, CancellationToken cancellation) =>
        EncryptAsync(
            [HeaderBytes, .. RandomNumberGenerator.GetBytes(HeaderBytes - 1)],
            name,
            source,
            target,
            cancellation
        );

    /// <param name="header">Its own length, a salt and the nonces' prefix. Never use one twice.</param>
    internal async Task EncryptAsync(
        byte[] header,
        string name,
        Stream source,
        Stream target,
        CancellationToken cancellation
    )
    {
        await target.WriteAsync(header, cancellation);
        using var cipher = Cipher(name, header);
        var (buffer, left) = (new byte[SegmentBytes], source.Length);
        for (var index = 0; index == 0 || left > 0; index++)
        {
            var text = buffer.AsMemory(0, (int)Math.Min(left, Capacity(index)));
            await source.ReadExactlyAsync(text, cancellation);
            left -= text.Length;
            cipher.Encrypt(Nonce(header, index, left == 0), text.Span, text.Span, buffer.AsSpan(text.Length, TagBytes));
            await target.WriteAsync(buffer.AsMemory(0, text.Length + TagBytes), cancellation);
        }
    }

    /// <exception cref="InvalidDataException">The file is damaged, or belongs to another name or key.</exception>
    public async Task DecryptAsync(string name, Stream source, Stream target, CancellationToken cancellation)
    {
        var header = new byte[HeaderBytes];
        await source.ReadAtLeastAsync(header, HeaderBytes, throwOnEndOfStream: false, cancellation);
        using var cipher = Cipher(name, header);
        var (buffer, left) = (new byte[SegmentBytes], source.Length - HeaderBytes);
        for (var index = 0; index == 0 || left > 0; index++)
        {
            if (left < TagBytes || header[0] != HeaderBytes)
            {
                throw new InvalidDataException($"{name} is cut short or not encrypted");
            }

            var text = buffer.AsMemory(0, (int)Math.Min(left - TagBytes, Capacity(index)));
            await source.ReadExactlyAsync(buffer.AsMemory(0, text.Length + TagBytes), cancellation);
            left -= text.Length + TagBytes;
            try
            {
                cipher.Decrypt(
                    Nonce(header, index, left == 0),
                    text.Span,
                    buffer.AsSpan(text.Length, TagBytes),
                    text.Span
                );
            }
            catch (AuthenticationTagMismatchException fault)
            {
                throw new InvalidDataException($"{name} has been changed", fault);
            }

            await target.WriteAsync(text, cancellation);
        }
    }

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
