using System.Text.Json;
using Storage;
using Storage.Backups;

namespace Grains.Admin;

/// <summary>An off-site backup.</summary>
/// <param name="Name">The hub's id, a slash and the name of the daily file.</param>
/// <param name="Bytes">Without its shared media.</param>
public sealed record OffsiteFile(string Name, long Bytes)
{
    public string Hub => Name.Split('/')[0];
}

/// <summary>
/// The off-site backups that one key opens. All that a restore needs to know is in the store. A backup's file is written
/// after its media and deleted before them, so a backup that is listed is whole wherever a process is killed.
/// </summary>
public sealed class OffsiteBackups
{
    private const string Folder = "backups/";
    private const int UploadsAtOnce = 4;

    private readonly IBackupStore _raw;
    private readonly EncryptedStore _store;
    private readonly string _place;
    private readonly BackupKey _key;
    private readonly Spool _spool;

    internal OffsiteBackups(IBackupStore store, string place, BackupKey key, Spool spool) =>
        (_raw, _store, _place, _key, _spool) = (store, new EncryptedStore(store, key, spool), place, key, spool);

    /// <summary>Newest first.</summary>
    /// <exception cref="BackupException">There is none; the message says whether another key has some.</exception>
    public async Task<List<OffsiteFile>> ListAsync(CancellationToken cancellation)
    {
        var files = await _store
            .ListAsync(Folder, cancellation)
            .Where(static it => IsBackup(it.Name))
            .Select(static it => new OffsiteFile(it.Name[Folder.Length..^BackupFile.Encrypted.Length], it.Bytes))
            .OrderByDescending(static it => Path.GetFileName(it.Name), StringComparer.Ordinal)
            .ToListAsync(cancellation);
        if (files.Count > 0)
        {
            return files;
        }

        var hasOthers = await _raw.ListAsync("", cancellation)
            .AnyAsync(
                static it => it.Name.StartsWith("key-", StringComparison.Ordinal) && IsBackup(it.Name),
                cancellation
            );
        throw hasOthers
            ? new BackupException(
                BackupFault.Key,
                $"{_place} has no backup for this key, only ones made with another key. If those are yours, give their key with --key-file"
            )
            : new BackupException(
                BackupFault.File,
                $"there is no backup in {_place}. Check Offsite:Prefix or Offsite:Folder"
            );
    }

    /// <param name="name">With or without the hub's id. Null: the newest.</param>
    public async Task<OpenBackup> OpenAsync(string? name, CancellationToken cancellation)
    {
        const string ListThem = "hub daily-backup list shows them all";
        var newest = (await ListAsync(cancellation))
            .Where(it => name is null || it.Name == name || Path.GetFileName(it.Name) == name)
            .DistinctBy(static it => it.Hub)
            .Select(static it => it.Name)
            .ToList();
        // After a disaster, an empty hub may have started with the same settings and made the newest backup.
        return newest switch
        {
            [] => throw new BackupException(BackupFault.File, $"there is no backup {name} in {_place}; {ListThem}"),
            [var one] => await TryOpenAsync(one, cancellation)
                ?? throw new BackupException(
                    BackupFault.File,
                    $"the backup {one} is damaged. Name an earlier one; {ListThem}"
                ),
            _ => throw new BackupException(
                BackupFault.File,
                $"{_place} holds backups of several hubs. Name the one to use, such as {string.Join(" or ", newest)}; {ListThem}"
            ),
        };
    }

    /// <summary>From the small copy beside the backup or, failing that, from the backup. Null: both are damaged.</summary>
    public async Task<BackupManifest?> ManifestAsync(string name, CancellationToken cancellation)
    {
        await using var json = await _store.OpenAsync(ManifestName(name), cancellation);
        if (json is not null)
        {
            return await JsonSerializer.DeserializeAsync<BackupManifest>(json, JsonSerializerOptions.Web, cancellation);
        }

        using var backup = await TryOpenAsync(name, cancellation);
        return backup?.Manifest;
    }

    public async Task<IEnumerable<MediaSource>> SourcesAsync(CancellationToken cancellation) =>
        (await ListAsync(cancellation)).DistinctBy(static it => it.Hub).Select(it => Pool(it.Hub).Source);

    /// <summary>Sends a daily backup and the media that the store lacks, and reads back what it sent.</summary>
    /// <param name="isDue">Which of the media that are there already to read again.</param>
    internal async Task<(OffsiteFile File, int ReplacedMedia)> AddAsync(
        string path,
        Func<string, bool> isDue,
        CancellationToken cancellation
    )
    {
        using var local = OpenBackup.At(path, _spool);
        var (manifest, lacking) = (local.Manifest, 0);
        var (pool, name) = (Pool(manifest.Hub!), $"{manifest.Hub}/{Path.GetFileName(path)}");
        var sizeOf = await pool.SizesAsync(cancellation);
        await Parallel.ForEachAsync(
            manifest.SharedMedia.Where(it => sizeOf(it.Key) != it.Value || isDue(it.Key)),
            new ParallelOptions { MaxDegreeOfParallelism = UploadsAtOnce, CancellationToken = cancellation },
            async (medium, stopped) =>
            {
                if (!await pool.KeepAsync(medium.Key, [local.Media], stopped))
                {
                    Interlocked.Increment(ref lacking);
                }
            }
        );
        if (lacking > manifest.MediaMissing)
        {
            throw new BackupRefusedException(BackupCause.Damaged(Path.GetDirectoryName(path)!));
        }

        using var json = new MemoryStream(JsonSerializer.SerializeToUtf8Bytes(manifest, JsonSerializerOptions.Web));
        await _store.PutAsync(ManifestName(name), json, cancellation);
        await using var file = File.OpenRead(path);
        await _store.PutAsync(FileName(name), file, cancellation);
        using var sent = await TryOpenAsync(name, cancellation);
        if (sent is null)
        {
            await _store.DeleteAsync(FileName(name), cancellation);
            throw new BackupException(BackupFault.Damaged, $"{name} did not read back as it was written");
        }

        sent.File.Verify(sent.Manifest);
        return (new OffsiteFile(name, file.Length), pool.Written.Count(it => sizeOf(it) is not null));
    }

    /// <summary>Deletes this hub's oldest backups, and then the media that only they needed.</summary>
    internal async Task RotateAsync(OffsiteFile added, int keep, CancellationToken cancellation)
    {
        var own = (await ListAsync(cancellation)).Where(it => it.Hub == added.Hub).Select(static it => it.Name);
        var (kept, needed) = (new List<string>(), new HashSet<string>());
        foreach (var name in own.Prepend(added.Name).Distinct())
        {
            if (kept.Count < keep && await ManifestAsync(name, cancellation) is { } manifest)
            {
                kept.Add(name);
                needed.UnionWith(manifest.SharedMedia.Keys.Concat(manifest.DamagedMedia));
            }
        }

        if (!kept.Contains(added.Name))
        {
            throw new BackupException(BackupFault.Damaged, $"{added.Name} no longer reads back");
        }

        var all = await _store
            .ListAsync($"{Folder}{added.Hub}/", cancellation)
            .Select(static it => it.Name)
            .ToListAsync(cancellation);
        foreach (var name in all.Except(kept.Select(FileName)).Except(kept.Select(ManifestName)))
        {
            await _store.DeleteAsync(name, cancellation);
        }

        await Pool(added.Hub).KeepOnlyAsync(needed, cancellation);
    }

    private static bool IsBackup(string name) => name.EndsWith(BackupFile.Encrypted, StringComparison.Ordinal);

    private static string FileName(string name) => Folder + name + BackupFile.Encrypted;

    private static string ManifestName(string name) => $"{Folder}{name}.manifest";

    private MediaPool Pool(string hub) => new(_store, hub, _key);

    private async Task<OpenBackup?> TryOpenAsync(string name, CancellationToken cancellation) =>
        await _store.OpenAsync(FileName(name), cancellation) is { } zip
            ? new OpenBackup(BackupFile.Peek(name, out var manifest, zip), manifest, Pool, _spool)
            : null;
}
