using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Storage.Backups;

/// <summary>One table of a backup, or its media.</summary>
/// <param name="Sha256">Of its entry in the file, unpacked.</param>
public sealed record BackupPart(string Name, string[] Columns, long Rows, string Sha256);

/// <summary>What a backup holds.</summary>
/// <param name="At">The moment whose state it is.</param>
/// <param name="Schema">The name of the last step of the schema.</param>
/// <param name="Key">Names the key of its secrets, and tells nothing about it.</param>
/// <param name="MediaMissing">Uploads whose bytes were already gone at the source.</param>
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
    public const int CurrentFormat = 1;

    /// <summary>Media files that it does not hold, because they lie in the S3 bucket.</summary>
    public long MediaInBucket { get; init; }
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
/// their type, so either product can read them. Everything is streamed.
/// </summary>
internal sealed class BackupFile(ZipArchive zip) : IDisposable
{
    private const string Manifest = "manifest.json",
        ManifestHash = "manifest.sha256";
    private const int Buffer = 64 * 1024;
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    private enum Tag : byte
    {
        Null,
        Number,
        Text,
        Bytes,
        Real,
    }

    /// <summary>Opens a backup, and hashes all of it before anything relies on it.</summary>
    /// <exception cref="BackupException">It is missing, cut short or changed.</exception>
    public static BackupFile Open(string path, out BackupManifest manifest)
    {
        BackupFile? file = null;
        try
        {
            file = new BackupFile(ZipFile.OpenRead(path));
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

            foreach (var part in manifest.Tables)
            {
                file.Check(TableEntry(part.Name), part.Sha256);
            }

            file.Check(manifest.Media.Name, manifest.Media.Sha256);
            return file;
        }
        catch (Exception fault)
        {
            file?.Dispose();
            if (
                fault
                is InvalidDataException
                    or JsonException
                    or IOException
                    or UnauthorizedAccessException
                    or NotSupportedException
                    or ArgumentException
            )
            {
                throw new BackupException(
                    BackupFault.File,
                    fault is FileNotFoundException or DirectoryNotFoundException or UnauthorizedAccessException
                        ? $"the file {path} cannot be read"
                        : $"the file {path} is damaged, cut short or not a backup; nothing was restored",
                    fault
                );
            }

            throw;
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
        await using (
            var writer = new BinaryWriter(
                new BufferedStream(
                    new CryptoStream(zip.CreateEntry(name, level).Open(), hash, CryptoStreamMode.Write),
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
            using var entry = zip.CreateEntry(name).Open();
            entry.Write(bytes);
        }
    }

    public BinaryReader Read(string name) => new(new BufferedStream(Entry(name), Buffer));

    public void Dispose() => zip.Dispose();

    private Stream Entry(string name) => (zip.GetEntry(name) ?? throw new InvalidDataException(name)).Open();

    private void Check(string name, string sha256)
    {
        using var entry = Entry(name);
        if (Convert.ToHexStringLower(SHA256.HashData(entry)) != sha256)
        {
            throw new InvalidDataException(name);
        }
    }
}
