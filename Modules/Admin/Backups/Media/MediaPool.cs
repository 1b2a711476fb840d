using System.Collections.Concurrent;
using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>One copy of each medium, shared by all of a hub's backups in one store.</summary>
/// <param name="key">Disguises the names, because a plain hash would show that the hub has a known file.</param>
internal sealed class MediaPool(IBackupStore store, string hub, BackupKey? key = null)
{
    public const string Prefix = "media-";

    /// <summary>The name of its folder.</summary>
    public string Folder => Prefix + hub;

    public MediaSource Source => (sha256, cancellation) => store.OpenAsync(NameOf(sha256), cancellation);

    /// <summary>The hashes that <see cref="KeepAsync"/> had to write.</summary>
    public ConcurrentQueue<string> Written { get; } = new();

    /// <summary>The pool beside a hub's daily backups. Encrypted backups have one for each key.</summary>
    public static MediaPool In(string folder, string hub, BackupKey? key, Spool spool) =>
        key is null
            ? new(new FolderStore(folder), hub)
            : new(new EncryptedStore(new FolderStore(folder), "", key, spool), $"{hub}-{key.Id}", key);

    /// <summary>The name of the folder from which a daily backup takes its media.</summary>
    public static string FolderOf(BackupManifest manifest) =>
        manifest.IsEncrypted ? $"{Prefix}{manifest.Hub}-{manifest.Key}" : Prefix + manifest.Hub;

    /// <summary>Lists the pool once. The answer gives a medium's size there, or null.</summary>
    public async Task<Func<string, long?>> SizesAsync(CancellationToken cancellation)
    {
        var sizes = await ListAsync(cancellation);
        return sha256 => sizes.TryGetValue(NameOf(sha256), out var bytes) ? bytes : null;
    }

    /// <summary>Reads the pool's copy, and replaces it unless it is whole. False: no source has a whole one either.</summary>
    public async Task<bool> KeepAsync(string sha256, IEnumerable<MediaSource> sources, CancellationToken cancellation)
    {
        if (await Source.HasWholeAsync(sha256, cancellation))
        {
            return true;
        }

        await using var whole = await sources.OpenWholeAsync(sha256, cancellation);
        if (whole is null)
        {
            return false;
        }

        await store.PutAsync(NameOf(sha256), whole, cancellation);
        Written.Enqueue(sha256);
        if (!await Source.HasWholeAsync(sha256, cancellation))
        {
            throw new BackupException(BackupFault.Damaged, $"{NameOf(sha256)} did not read back as it was written");
        }

        return true;
    }

    /// <summary>Deletes everything else, including what a crash left half written.</summary>
    public async Task KeepOnlyAsync(IEnumerable<string> needed, CancellationToken cancellation)
    {
        foreach (var name in (await ListAsync(cancellation)).Keys.Except(needed.Select(NameOf)))
        {
            await store.DeleteAsync(name, cancellation);
        }
    }

    private ValueTask<Dictionary<string, long>> ListAsync(CancellationToken cancellation) =>
        store.ListAsync($"{Folder}/", cancellation).ToDictionaryAsync(StringComparer.Ordinal, cancellation);

    private string NameOf(string sha256)
    {
        var name = key?.Disguise(sha256) ?? sha256;
        return $"{Folder}/{name[..2]}/{name}";
    }
}
