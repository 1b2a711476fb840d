using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Bench.Rush;

/// <summary>One key share for the whole crowd, by the system's libcrypto. A server has the same work as with a new one each time.</summary>
internal static partial class X25519
{
    private const string Library = "libcrypto.so.3";
    private const int Kind = 1034,
        Bytes = 32;
    private static readonly nint Key = NewPrivate(Kind, 0, RandomNumberGenerator.GetBytes(Bytes), Bytes);

    /// <summary>The public key is the product with the base point, 9 (RFC 7748).</summary>
    public static readonly byte[] Share = Agree([9, .. new byte[Bytes - 1]]);

    public static byte[] Agree(ReadOnlySpan<byte> share)
    {
        var (peer, context, secret, length) = (
            NewPublic(Kind, 0, share, share.Length),
            NewContext(Key, 0),
            new byte[Bytes],
            (nint)Bytes
        );
        var went =
            peer != 0
            && Begin(context) == 1
            && SetPeer(context, peer, validates: 0) == 1
            && Derive(context, secret, ref length) == 1;
        FreeContext(context);
        Free(peer);
        return went ? secret : throw new CryptographicException("No X25519 secret was agreed.");
    }

    [LibraryImport(Library, EntryPoint = "EVP_PKEY_new_raw_private_key")]
    private static partial nint NewPrivate(int kind, nint engine, ReadOnlySpan<byte> key, nint length);

    [LibraryImport(Library, EntryPoint = "EVP_PKEY_new_raw_public_key")]
    private static partial nint NewPublic(int kind, nint engine, ReadOnlySpan<byte> key, nint length);

    [LibraryImport(Library, EntryPoint = "EVP_PKEY_CTX_new")]
    private static partial nint NewContext(nint key, nint engine);

    [LibraryImport(Library, EntryPoint = "EVP_PKEY_derive_init")]
    private static partial int Begin(nint context);

    [LibraryImport(Library, EntryPoint = "EVP_PKEY_derive_set_peer_ex")]
    private static partial int SetPeer(nint context, nint peer, int validates);

    [LibraryImport(Library, EntryPoint = "EVP_PKEY_derive")]
    private static partial int Derive(nint context, Span<byte> secret, ref nint length);

    [LibraryImport(Library, EntryPoint = "EVP_PKEY_CTX_free")]
    private static partial void FreeContext(nint context);

    [LibraryImport(Library, EntryPoint = "EVP_PKEY_free")]
    private static partial void Free(nint key);
}
