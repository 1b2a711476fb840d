using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Platform.Storage.Backups;

/// <summary>
/// The key in <c>hub.key</c>. It seals the secrets in a backup (AES-256-GCM), each bound to its column, and
/// encrypts whole backups.
/// </summary>
public sealed class BackupKey
{
    public const string FileName = "hub.key";
    private const int KeyBytes = 32,
        NonceBytes = 12,
        TagBytes = 16;

    private readonly byte[] _key;

    private BackupKey(byte[] key) => _key = key;

    public string Id => Convert.ToHexStringLower(HMACSHA256.HashData(_key, "hub backup key"u8), 0, 8);

    public StreamCipher Cipher => new(_key);

    public static BackupKey New() => new(RandomNumberGenerator.GetBytes(KeyBytes));

    /// <summary>Null where the text is no key.</summary>
    public static BackupKey? Parse(string text)
    {
        var key = new byte[KeyBytes];
        // Editors and chat programs add byte order marks and unusual spaces.
        var visible = string.Concat(
            text.Where(static it => !char.IsWhiteSpace(it) && char.GetUnicodeCategory(it) != UnicodeCategory.Format)
        );
        return Convert.TryFromBase64String(visible, key, out var length) && length == KeyBytes
            ? new BackupKey(key)
            : null;
    }

    /// <exception cref="BackupException">The file cannot be read, or holds no key.</exception>
    public static BackupKey Read(string path)
    {
        try
        {
            return Parse(File.ReadAllText(path)) ?? throw new FormatException();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new BackupException(BackupFault.Key, $"the file {path} cannot be read, or holds no key", fault);
        }
    }

    /// <summary>As it stands in its file.</summary>
    public string Text() => Convert.ToBase64String(_key);

    /// <summary>Never over another key: backups made with that one would lose their secrets.</summary>
    public void Save(string path)
    {
        using var file = new FileStream(path, PrivateFiles.New());
        file.Write(Encoding.ASCII.GetBytes($"{Text()}\n"));
        file.Flush(flushToDisk: true);
    }

    /// <summary>Whether a sealed value was text; that much is readable without the key.</summary>
    public static bool IsText(byte[] seal) => seal[0] == 1;

    /// <summary>A name for a medium that tells nothing about it without the key.</summary>
    public string Disguise(string sha256) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes($"hub backup medium {sha256}")));

    public byte[] Seal(string column, object value)
    {
        var plain = value as byte[] ?? Encoding.UTF8.GetBytes((string)value);
        var seal = new byte[1 + NonceBytes + TagBytes + plain.Length];
        seal[0] = (byte)(value is string).Bit();
        RandomNumberGenerator.Fill(seal.AsSpan(1, NonceBytes));
        using var cipher = new AesGcm(_key, TagBytes);
        cipher.Encrypt(
            seal.AsSpan(1, NonceBytes),
            plain,
            seal.AsSpan(1 + NonceBytes + TagBytes),
            seal.AsSpan(1 + NonceBytes, TagBytes),
            Encoding.UTF8.GetBytes(column)
        );
        return seal;
    }

    public object Open(string column, byte[] seal)
    {
        var plain = new byte[seal.Length - 1 - NonceBytes - TagBytes];
        using var cipher = new AesGcm(_key, TagBytes);
        cipher.Decrypt(
            seal.AsSpan(1, NonceBytes),
            seal.AsSpan(1 + NonceBytes + TagBytes),
            seal.AsSpan(1 + NonceBytes, TagBytes),
            plain,
            Encoding.UTF8.GetBytes(column)
        );
        return IsText(seal) ? Encoding.UTF8.GetString(plain) : plain;
    }
}
