using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>A backup that is being read, wherever it lies: its tables, and its media in the file or in a pool.</summary>
public sealed class OpenBackup : IDisposable
{
    private readonly EmbeddedMedia _embedded;

    internal OpenBackup(
        BackupFile file,
        BackupManifest manifest,
        Func<string, MediaPool> poolOf,
        Spool spool,
        BackupKey? key
    )
    {
        if (manifest.IsEncrypted && key?.Id != manifest.Key)
        {
            file.Dispose();
            throw new BackupException(
                BackupFault.Key,
                $"{file.Name} is encrypted{(key is null ? "" : " with another key")}. Give the saved key with --key-file"
            );
        }

        file.Key = manifest.IsEncrypted ? key : null;
        (File, Manifest) = (file, manifest);
        _embedded = new EmbeddedMedia(file, manifest.Media, spool);
        Media = manifest is { Hub: { } hub, SharedMedia.Count: > 0 } ? poolOf(hub).Source : _embedded.OpenAsync;
    }

    public BackupManifest Manifest { get; }

    public MediaSource Media { get; }

    /// <summary>The name of the folder beside a daily backup that holds its media.</summary>
    public string MediaFolder => MediaPool.FolderOf(Manifest);

    internal BackupFile File { get; }

    /// <summary>Reads no more than the manifest.</summary>
    /// <exception cref="BackupException">It is missing, not a backup, or encrypted with another key.</exception>
    public static OpenBackup At(string path, Spool spool, BackupKey? key = null)
    {
        var file = BackupFile.Peek(path, out var manifest);
        var folder = Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)))!;
        return new OpenBackup(file, manifest, hub => MediaPool.In(folder, hub, file.Key, spool), spool, key);
    }

    /// <summary>Reads all that a restore would read, and answers the hashes of the media that it lacks.</summary>
    /// <exception cref="BackupException">The file itself is damaged.</exception>
    public async Task<List<string>> VerifyAsync(CancellationToken cancellation)
    {
        File.Verify(Manifest);
        var lacking = new List<string>();
        foreach (var sha256 in (await HashesAsync(cancellation)).Union(Manifest.DamagedMedia))
        {
            if (!await Media.HasWholeAsync(sha256, cancellation))
            {
                lacking.Add(sha256);
            }
        }

        return lacking;
    }

    public void Dispose()
    {
        _embedded.Dispose();
        File.Dispose();
    }

    internal async Task<IEnumerable<string>> HashesAsync(CancellationToken cancellation) =>
        (await _embedded.HashesAsync(cancellation)).Concat(Manifest.SharedMedia.Keys);
}
