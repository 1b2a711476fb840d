using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Platform.Storage.Backups;

/// <summary>One table of a backup, or its media.</summary>
/// <param name="Sha256">Of its entry in the file, unpacked but not decrypted, so that it can be checked without the key.</param>
public sealed record BackupPart(string Name, string[] Columns, long Rows, string Sha256);

/// <summary>What a backup holds.</summary>
/// <param name="At">The moment whose state it is.</param>
/// <param name="Schema">The name of the last step of the schema.</param>
/// <param name="Key">Names the key of its secrets, and tells nothing about it.</param>
/// <param name="MediaMissing">Media of which no whole copy was found when it was made.</param>
public sealed record BackupManifest(
    int Format,
    DateTimeOffset At,
    string Product,
    string Schema,
    string Key,
    long AuditPosition,
    string AuditHead,
    BackupPart[] Tables,
    BackupPart Media,
    long MediaMissing
)
{
    public const int SelfContainedFormat = 1;

    /// <summary>It has <see cref="SharedMedia"/>, which a reader of format 1 would overlook.</summary>
    public const int SharedMediaFormat = 2;

    /// <summary>Its tables and media are encrypted.</summary>
    public const int EncryptedFormat = 3;

    public const int CurrentFormat = EncryptedFormat;

    [JsonIgnore]
    public bool IsEncrypted => Format >= EncryptedFormat;

    /// <summary>Orders a hub's backups, whose dates may be wrong. 0 in those from before there was a counter.</summary>
    public long Number { get; init; }

    /// <summary>The machine and the data folder that wrote it.</summary>
    public string? Writer { get; init; }

    /// <summary>Only beside an off-site backup: the <see cref="Id"/>s of those there that its writer counted as its own.</summary>
    public IReadOnlyList<string>? Follows { get; init; }

    [JsonIgnore]
    public string Id => $"{At.Ms()}-{AuditHead}";

    /// <summary>Of a hub's backups, the greatest is the newest.</summary>
    [JsonIgnore]
    public (long, long, DateTimeOffset) Rank => (Number, AuditPosition, At);

    /// <summary>Media files that it does not hold, because they lie in the S3 bucket.</summary>
    public long MediaInBucket { get; init; }

    /// <summary>Of a daily backup: the hub that made it, whose pool of media lies beside the file.</summary>
    public string? Hub { get; init; }

    /// <summary>The media that it needs from that pool: their sizes by their hashes.</summary>
    public IReadOnlyDictionary<string, long> SharedMedia { get; init; } = new Dictionary<string, long>();

    /// <summary>Hashes of the media that were gone or damaged in the hub, even if an earlier backup supplied them.</summary>
    public IReadOnlyList<string> DamagedMedia { get; init; } = [];

    /// <summary>How many of <see cref="MediaMissing"/> an operator had accepted as lost.</summary>
    public long MediaGivenUp { get; init; }

    /// <summary>The files of the folder <c>verification</c>.</summary>
    public IReadOnlyDictionary<string, byte[]> Verification { get; init; } = new Dictionary<string, byte[]>();
}

/// <summary>A backup or restore cannot be done. The message is one plain line that says what to do.</summary>
public sealed class BackupException(BackupFault fault, string line, Exception? inner = null) : Exception(line, inner)
{
    public BackupFault Fault { get; } = fault;
}

public enum BackupFault
{
    File,
    Key,
    NotEmpty,

    /// <summary>What was just written did not read back.</summary>
    Damaged,
}

/// <summary>
/// A ZIP file with one entry for each table, one for all media, and a manifest with their counts and hashes. Values carry
/// their type, so either product can read them. Everything is streamed. With a key, each entry but the manifest is
/// compressed and then encrypted.
/// </summary>
public sealed class BackupFile(ZipArchive? zip) : IDisposable
{
    /// <summary>Ends the name of an off-site backup.</summary>
    public const string Encrypted = ".enc";

    private const string Manifest = BackupEntries.Manifest,
        ManifestHash = "manifest.sha256";
    private const int Buffer = 64 * 1024;
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    private Func<string, Stream> _entries = static name => throw new InvalidDataException(name);

    private enum Tag : byte
    {
        Null,
        Number,
        Text,
        Bytes,
        Real,
    }

    /// <summary>The path or name under which it was opened.</summary>
    public string Name { get; private init; } = "";

    /// <summary>Encrypts and decrypts the entries. Null for a backup that is not encrypted.</summary>
    public BackupKey? Key { get; set; }

    /// <summary>0 where it has been unpacked.</summary>
    public long Bytes { get; private init; }

    /// <summary>Null where the file is no backup that this hub can read.</summary>
    public static BackupManifest? ManifestOf(string path)
    {
        try
        {
            using var file = Peek(path, out var manifest);
            return manifest;
        }
        catch (Exception fault) when (fault is BackupException or NewerSchemaException)
        {
            return null;
        }
    }

    public static List<string> NewestFirst(IEnumerable<string> paths) =>
        NewestFirst(paths, static it => it, ManifestOf);

    /// <summary>A damaged one has only the date in its name. If that is the latest, it comes first, so that its loss is noticed.</summary>
    public static List<T> NewestFirst<T>(
        IEnumerable<T> backups,
        Func<T, string> nameOf,
        Func<T, BackupManifest?> manifestOf
    ) =>
        [
            .. backups
                .OrderByDescending(it => Path.GetFileName(nameOf(it)), StringComparer.Ordinal)
                .Index()
                .OrderByDescending(it => manifestOf(it.Item)?.Rank ?? (it.Index == 0 ? long.MaxValue : -1, 0, default))
                .Select(static it => it.Item),
        ];

    /// <summary>Opens a backup and reads its manifest. Nothing else can be relied on before <see cref="Verify"/>.</summary>
    /// <param name="content">In place of the file at the path. It is closed with the backup.</param>
    /// <exception cref="BackupException">It is missing, cut short or changed.</exception>
    public static BackupFile Peek(string path, out BackupManifest manifest, Stream? content = null)
    {
        try
        {
            content ??= Directory.Exists(path) ? null : HeavyFile.OpenRead(path);
            var zip = content is null ? null : new ZipArchive(content);
            var file = new BackupFile(zip)
            {
                Name = path,
                Bytes = content?.Length ?? 0,
                _entries = zip is null ? BackupEntries.In(path) : BackupEntries.In(zip, path),
            };
            using (var expected = new StreamReader(file.Entry(ManifestHash)))
            {
                file.Check(Manifest, expected.ReadToEnd());
            }

            using var json = file.Entry(Manifest);
            manifest = JsonSerializer.Deserialize<BackupManifest>(json, Json)!;
            if (manifest.Format > BackupManifest.CurrentFormat)
            {
                throw new NewerSchemaException("A newer hub made this backup. Restore it with that version.");
            }

            content = null;
            return file;
        }
        catch (Exception fault) when (Explain(path, fault) is { } line)
        {
            throw new BackupException(BackupFault.File, line, fault);
        }
        finally
        {
            content?.Dispose();
        }
    }

    /// <summary>Hashes every entry. With a <see cref="Key"/>, it also decrypts them.</summary>
    /// <exception cref="BackupException">One has been changed.</exception>
    public void Verify(BackupManifest manifest)
    {
        try
        {
            var tables = manifest.Tables.Select(static part => (TableEntry(part.Name), part.Sha256));
            foreach (var (name, sha256) in tables.Append((manifest.Media.Name, manifest.Media.Sha256)))
            {
                Check(name, sha256);
                if (Key is not null)
                {
                    using var reader = Read(name);
                    reader.BaseStream.CopyTo(Stream.Null);
                }
            }
        }
        catch (Exception fault) when (Explain(Name, fault) is { } line)
        {
            throw new BackupException(BackupFault.File, line, fault);
        }
    }

    public static string TableEntry(string table) => $"tables/{table}";

    public static void WriteValue(BinaryWriter writer, object? value)
    {
        switch (value)
        {
            case null or DBNull:
                writer.Write((byte)Tag.Null);
                break;
            case long or int or short or bool:
                writer.Write((byte)Tag.Number);
                writer.Write7BitEncodedInt64(Convert.ToInt64(value, null));
                break;
            case double real:
                writer.Write((byte)Tag.Real);
                writer.Write(real);
                break;
            case byte[] bytes:
                writer.Write((byte)Tag.Bytes);
                writer.Write7BitEncodedInt(bytes.Length);
                writer.Write(bytes);
                break;
            default:
                writer.Write((byte)Tag.Text);
                writer.Write(Convert.ToString(value, System.Globalization.CultureInfo.InvariantCulture)!);
                break;
        }
    }

    public static object? ReadValue(BinaryReader reader) =>
        (Tag)reader.ReadByte() switch
        {
            Tag.Null => null,
            Tag.Number => reader.Read7BitEncodedInt64(),
            Tag.Real => reader.ReadDouble(),
            Tag.Bytes => reader.ReadBytes(reader.Read7BitEncodedInt()),
            _ => reader.ReadString(),
        };

    /// <summary>Adds an entry; answers what <paramref name="write"/> counted, and the hash of what it wrote.</summary>
    public async Task<(long Rows, string Sha256)> AddAsync(
        string name,
        CompressionLevel level,
        Func<BinaryWriter, Task<long>> write
    )
    {
        using var hash = SHA256.Create();
        long rows;
        var entry = zip!.CreateEntry(name, Key is null ? level : CompressionLevel.NoCompression);
        await using (var stored = new CryptoStream(entry.Open(), hash, CryptoStreamMode.Write))
        await using (
            var writer = new BinaryWriter(
                new BufferedStream(
                    Key is null ? stored : new DeflateStream(Key.Cipher.Encrypt(name, stored), level),
                    Buffer
                )
            )
        )
        {
            rows = await write(writer);
        }

        return (rows, Convert.ToHexStringLower(hash.Hash!));
    }

    public void Add(BackupManifest manifest)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(manifest, Json);
        foreach (
            var (name, bytes) in new[]
            {
                (Manifest, json),
                (ManifestHash, Encoding.ASCII.GetBytes(Convert.ToHexStringLower(SHA256.HashData(json)))),
            }
        )
        {
            using var entry = zip!.CreateEntry(name).Open();
            entry.Write(bytes);
        }
    }

    public BinaryReader Read(string name)
    {
        var entry = Key is null
            ? Entry(name)
            : new DeflateStream(Key.Cipher.Decrypt(name, Entry(name)), CompressionMode.Decompress);
        return new(new BufferedStream(entry, Buffer));
    }

    public void Dispose() => zip?.Dispose();

    private static string? Explain(string path, Exception fault) =>
        fault switch
        {
            FileNotFoundException or DirectoryNotFoundException or UnauthorizedAccessException =>
                $"the file {path} cannot be read",
            InvalidDataException when path.EndsWith(Encrypted, StringComparison.Ordinal) =>
                $"the file {path} is an encrypted backup. Set Offsite:Folder to the folder that holds key-…, and use --from-offsite",
            InvalidDataException or JsonException or IOException or NotSupportedException or ArgumentException =>
                $"the file {path} is damaged, cut short or not a backup; nothing was restored",
            _ => null,
        };

    private Stream Entry(string name) => _entries(name);

    private void Check(string name, string sha256)
    {
        using var entry = Entry(name);
        if (Convert.ToHexStringLower(SHA256.HashData(entry)) != sha256)
        {
            throw new InvalidDataException(name);
        }
    }
}
