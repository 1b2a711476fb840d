using System.IO.Compression;
using Modules.Admin;
using Platform.Storage;
using Platform.Storage.Backups;

namespace Bench.Fuzz;

/// <summary>What is read from a backup before any hash has vouched for it: the media's entry, and an encrypted file.</summary>
internal static class BackupTarget
{
    private static readonly Spool Spool = new(Path.Combine(Path.GetTempPath(), $"hub-fuzz-{Environment.UserName}"));
    private static readonly StreamCipher Cipher = BackupKey.New().Cipher;
    private static readonly string Film = Convert.ToHexStringLower(
        System.Security.Cryptography.SHA256.HashData("a film"u8)
    );

    public static async Task TryAsync(byte[] bytes)
    {
        using var zip = new MemoryStream();
        var part = new BackupPart("media", [], Rows: 2, "");
        using (var written = new BackupFile(new ZipArchive(zip, ZipArchiveMode.Create, leaveOpen: true)))
        {
            await written.AddAsync(part.Name, CompressionLevel.NoCompression, writer =>
            {
                writer.Write(bytes);
                return Task.FromResult(part.Rows);
            });
            written.Add(new BackupManifest(1, default, "", "", "", 0, "", [], part, 0));
        }

        using var file = BackupFile.Peek("fuzzed", out _, zip);
        using var media = new EmbeddedMedia(file, part, Spool);
        await MediaSources.HasWholeAsync(media.OpenAsync, Film, CancellationToken.None);
        try
        {
            await Cipher.DecryptAsync("fuzzed", new MemoryStream(bytes), Stream.Null, CancellationToken.None);
        }
        catch (InvalidDataException)
        {
            return;
        }

        throw new InvalidOperationException("Bytes that were never encrypted have been decrypted.");
    }
}
