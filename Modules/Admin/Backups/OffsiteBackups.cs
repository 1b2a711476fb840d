using System.Text.Json;
using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>An off-site backup.</summary>
/// <param name="Name">The hub's id, a slash and the name of the daily file.</param>
/// <param name="Bytes">Without its shared media.</param>
public sealed record OffsiteFile(string Name, long Bytes)
{
    public string Hub => Name.Split('/')[0];

    /// <summary>Null where it is damaged, or was not read.</summary>
    public BackupManifest? Manifest { get; init; }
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
        (_raw, _store, _place, _key, _spool) = (
            store,
            new EncryptedStore(store, $"key-{key.Id}/", key, spool),
            place,
            key,
            spool
        );

    /// <summary>Newest first, by the counter in their manifests.</summary>
    /// <exception cref="BackupException">As <see cref="NamesAsync"/>.</exception>
    public async Task<List<OffsiteFile>> ListAsync(CancellationToken cancellation)
    {
        var files = new List<OffsiteFile>();
        foreach (var file in await NamesAsync(cancellation))
        {
            files.Add(file with { Manifest = await ManifestAsync(file.Name, cancellation) });
        }

        return BackupFile.NewestFirst(files, static it => it.Name, static it => it.Manifest);
    }

    /// <summary>The backups under a hub's id that can be read, also those that are still being sent.</summary>
    public async Task<List<FoundBackup>> FindAsync(string hub, CancellationToken cancellation)
    {
        var names = await _store
            .ListAsync($"{Folder}{hub}/", cancellation)
            .Select(static it => Path.ChangeExtension(it.Name[Folder.Length..], null))
            .Distinct()
            .ToListAsync(cancellation);
        var found = new List<FoundBackup>();
        foreach (var name in names)
        {
            if (await ManifestAsync(name, cancellation) is { } manifest)
            {
                found.Add(new FoundBackup(name, manifest));
            }
        }

        return [.. found.OrderByDescending(static it => it.Manifest.Rank)];
    }

    /// <summary>In no order. It reads no file.</summary>
    /// <exception cref="BackupException">There is none; the message says whether another key has some.</exception>
    public async Task<List<OffsiteFile>> NamesAsync(CancellationToken cancellation)
    {
        var files = await _store
            .ListAsync(Folder, cancellation)
            .Where(static it => IsBackup(it.Name))
            .Select(static it => new OffsiteFile(it.Name[Folder.Length..^BackupFile.Encrypted.Length], it.Bytes))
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
        var files = name is null
            ? await ListAsync(cancellation)
            : (await NamesAsync(cancellation)).FindAll(it => it.Name == name || Path.GetFileName(it.Name) == name);
        var newest = files.DistinctBy(static it => it.Hub).Select(static it => it.Name).ToList();
        if (newest is [_] && Rivals(files) is [_, _, ..] rivals)
        {
            throw new BackupException(
                BackupFault.File,
                $"two copies of the hub may have written to {_place}, so the newest backup need not be the real one's. Name the one to use, such as {string.Join(" or ", rivals)}; {ListThem}"
            );
        }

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
        (await NamesAsync(cancellation)).DistinctBy(static it => it.Hub).Select(it => Pool(it.Hub).Source);

    /// <summary>Sends a daily backup and the media that the store lacks, and reads back what it sent.</summary>
    /// <param name="found">What the store holds under the hub's id.</param>
    /// <param name="own">Those of them that this backup follows.</param>
    /// <param name="isDue">Which of the media that are there already to read again.</param>
    internal async Task<(OffsiteFile File, int ReplacedMedia)> AddAsync(
        string path,
        List<FoundBackup> found,
        List<FoundBackup> own,
        Func<string, bool> isDue,
        CancellationToken cancellation
    )
    {
        using var local = OpenBackup.At(path, _spool, _key);
        var (manifest, lacking) = (local.Manifest, 0);
        var (pool, name) = (Pool(manifest.Hub!), $"{manifest.Hub}/{Path.GetFileName(path)}");
        var others = found.FindAll(it => it.Manifest.Id != manifest.Id);
        if (others.Exists(it => it.Name == name))
        {
            name = $"{Path.ChangeExtension(name, null)}-{manifest.At.Millisecond:D3}{manifest.AuditHead[..4]}.zip";
        }

        // First, so that a copy of the hub sees it before it deletes media. A restored hub counts on from the store's number.
        var beside = manifest with
        {
            Number = others.Select(static it => it.Manifest.Number + 1).Append(manifest.Number).Max(),
            Follows = own.ConvertAll(static it => it.Manifest.Id),
        };
        using var json = new MemoryStream(JsonSerializer.SerializeToUtf8Bytes(beside, JsonSerializerOptions.Web));
        await _store.PutAsync(ManifestName(name), json, cancellation);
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

        await using var file = HeavyFile.OpenRead(path);
        await _store.PutAsync(FileName(name), file, cancellation);
        using var sent = await TryOpenAsync(name, cancellation);
        if (sent is null)
        {
            await _store.DeleteAsync(FileName(name), cancellation);
            throw new BackupException(BackupFault.Damaged, $"{name} did not read back as it was written");
        }

        if (sent.Manifest.Id != manifest.Id)
        {
            throw new BackupRefusedException(
                BackupCause.Strangers(_place, new FoundBackup(name, sent.Manifest).Describe())
            );
        }

        sent.File.Verify(sent.Manifest);
        return (new OffsiteFile(name, file.Length), pool.Written.Count(it => sizeOf(it) is not null));
    }

    /// <summary>What rotation deletes: this hub's oldest backups, and then the media that only they needed.</summary>
    internal async Task<Deletion> RotationAsync(OffsiteFile added, int keep, CancellationToken cancellation)
    {
        var own = (await ListAsync(cancellation)).FindAll(it => it.Hub == added.Hub);
        var kept = own.Where(static it => it.Manifest is not null)
            .OrderByDescending(it => it.Name == added.Name)
            .Take(keep)
            .ToList();
        if (!kept.Exists(it => it.Name == added.Name))
        {
            throw new BackupException(BackupFault.Damaged, $"{added.Name} no longer reads back");
        }

        var all = await _store
            .ListAsync($"{Folder}{added.Hub}/", cancellation)
            .Select(static it => it.Name)
            .ToListAsync(cancellation);
        return new Deletion(DataKind.OffsiteBackups, own.Count - kept.Count, async () =>
        {
            foreach (
                var name in all.Except(kept.SelectMany(static it => new[] { FileName(it.Name), ManifestName(it.Name) }))
            )
            {
                await _store.DeleteAsync(name, cancellation);
            }

            var needed = kept.SelectMany(static it => it.Manifest!.SharedMedia.Keys.Concat(it.Manifest.DamagedMedia));
            await Pool(added.Hub).KeepOnlyAsync(needed, cancellation);
            return own.Count - kept.Count;
        }) { Names = own.Except(kept).Select(static it => it.Name) };
    }

    /// <summary>The newest backup and, if it does not follow all others, the newest of each writer among those.</summary>
    private static List<string> Rivals(List<OffsiteFile> files) =>
        files[0].Manifest is { Follows: { } follows }
            ?
            [
                .. files
                    .Skip(1)
                    .Where(it => it.Manifest is { } other && !follows.Contains(other.Id))
                    .DistinctBy(static it => it.Manifest!.Writer)
                    .Prepend(files[0])
                    .Select(static it => new FoundBackup(it.Name, it.Manifest!).Describe()),
            ]
            : [];

    private static bool IsBackup(string name) => name.EndsWith(BackupFile.Encrypted, StringComparison.Ordinal);

    private static string FileName(string name) => Folder + name + BackupFile.Encrypted;

    private static string ManifestName(string name) => $"{Folder}{name}.manifest";

    private MediaPool Pool(string hub) => new(_store, hub, _key);

    private async Task<OpenBackup?> TryOpenAsync(string name, CancellationToken cancellation) =>
        await _store.OpenAsync(FileName(name), cancellation) is { } zip
            ? new OpenBackup(BackupFile.Peek(name, out var manifest, zip), manifest, Pool, _spool, _key)
            : null;
}
