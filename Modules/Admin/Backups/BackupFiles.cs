using System.Globalization;
using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>
/// The files of daily backups in one folder. Each is noted before it is begun, and only what is noted is ever deleted.
/// For the process whose turn it is.
/// </summary>
internal sealed class BackupFiles(HubDatabase database, string folder)
{
    private const string NameFormat = "'hub-'yyyy-MM-dd-HHmmss'.zip'";

    /// <summary>The files <c>f</c> that were read back, with their rows <c>b</c> of <c>backup</c>.</summary>
    public static Sql Noted => $"from daily_backup_file f join backup b on b.at = f.at";

    public static Sql NewestFirst => $"order by b.number desc, b.at desc";

    /// <summary>The name for a backup of that moment. A clock that was set back, or a copy of the hub, may have used it already.</summary>
    public async Task<string> FreeName(DateTimeOffset local, CancellationToken cancellation)
    {
        var file = local.ToString(NameFormat, CultureInfo.InvariantCulture);
        return
            File.Exists(Place(file))
            || await database.First<long>($"select count(*) from daily_backup_file where file = {file}", cancellation)
                > 0
            ? await FreeName(local.AddSeconds(1), cancellation)
            : file;
    }

    /// <summary>Lists the daily files with this hub's id, including a clone's. If the folder has moved, it updates their rows.</summary>
    public async Task<List<FoundBackup>> Find(string hub, CancellationToken cancellation)
    {
        List<FoundBackup> found =
        [
            .. from path in BackupFolder.DailyFiles(folder)
            let manifest = BackupFolder.ManifestOf(path)
            where manifest?.Hub == hub
            select new FoundBackup(Path.GetFileName(path), manifest),
        ];
        await database.Execute(
            $"update daily_backup_file set folder = {folder} where folder <> {folder} and file in {found.ConvertAll(static it => it.Name).ToArray()}",
            cancellation
        );
        return found;
    }

    /// <summary>Notes a file that an earlier run of this hub wrote, unless somebody has renamed it to keep it.</summary>
    public async Task Adopt(FoundBackup backup, CancellationToken cancellation)
    {
        var (file, manifest) = backup;
        if (
            DateTime.TryParseExact(file, NameFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var named)
            && (named - manifest.At.UtcDateTime).Duration() < TimeSpan.FromDays(1)
        )
        {
            await database.Execute($"delete from daily_backup_file where file = {file}", cancellation);
            await Begin(file, manifest.At, cancellation);
            await Note(file, manifest, cancellation);
        }
    }

    public Task Begin(string file, DateTimeOffset now, CancellationToken cancellation) =>
        database.Execute(
            $"insert into daily_backup_file (file, folder, begun_at) values ({file}, {folder}, {now})",
            cancellation
        );

    /// <summary>The file has been read back.</summary>
    public Task Keep(string file, BackupManifest manifest, CancellationToken cancellation) =>
        database.Execute(
            $"update daily_backup_file set at = {manifest.At}, sealed_by = {manifest.Key}, media_missing = {manifest.MediaMissing} where file = {file}",
            cancellation
        );

    /// <summary>
    /// Clears up after tries that did not end. A file that got its name is whole, and may be the one that this hub was
    /// restored from: it counts as a backup.
    /// </summary>
    public async Task Tidy(CancellationToken cancellation)
    {
        foreach (
            var file in await database.Query<string>(
                $"select file from daily_backup_file where folder = {folder} and at is null",
                cancellation
            )
        )
        {
            Backup.RemovePartials(Place(file));
            if (await Backup.VerifyAsync(Place(file), cancellation) is { } manifest)
            {
                await Note(file, manifest, cancellation);
            }
            else
            {
                await Forget(file, cancellation);
            }
        }
    }

    /// <summary>
    /// What rotation deletes: all but the newest files. One that was moved away, replaced, or lies on another node's disk is
    /// neither counted nor touched.
    /// </summary>
    /// <param name="verified">The file that has just been read back, if any.</param>
    /// <returns>Also the files that no longer read back. For each, an older one stays.</returns>
    public async Task<(Deletion Surplus, List<string> Damaged)> Rotation(
        int keep,
        string? verified,
        CancellationToken cancellation
    )
    {
        var noted = await database.Query<(string File, DateTimeOffset At, long Bytes, string Head)>(
            $"select f.file, f.at, b.bytes, b.audit_head {Noted} where f.folder = {folder} {NewestFirst}",
            cancellation
        );
        var here = noted
            .Where(it => new FileInfo(Place(it.File)) is { Exists: true } file && file.Length == it.Bytes)
            .OrderByDescending(it => it.File == verified)
            .ToList();
        // A file takes the place of an older one only if it is still whole.
        var damaged = new List<string>();
        while (
            here.Count > keep
            && here[keep - 1].File is var oldest
            && oldest != verified
            && await Backup.VerifyAsync(Place(oldest), cancellation) is null
        )
        {
            damaged.Add(oldest);
            keep++;
        }

        var surplus = here.Skip(keep).ToList();
        return (
            new Deletion(DataKind.Backups, surplus.Count, Delete) { Names = surplus.Select(static it => it.File) },
            damaged
        );

        async Task<long> Delete()
        {
            foreach (var (file, at, _, head) in surplus)
            {
                File.Delete(Place(file));
                await database.Execute(OwnBackups.Remember(at, head), cancellation);
                await database.Execute($"delete from backup where at = {at}", cancellation);
                await Forget(file, cancellation);
            }

            return surplus.Count;
        }
    }

    /// <summary>
    /// Deletes the media that neither the hub nor any backup in the folder needs, even a renamed one. A pool from before the
    /// present key goes as a whole with its last backup.
    /// </summary>
    /// <param name="pool">The one that the hub writes to now.</param>
    public async Task Sweep(string hub, MediaPool pool, CancellationToken cancellation)
    {
        var needed = (await database.Query<string>($"select distinct sha256 from media", cancellation)).ToHashSet();
        HashSet<string> pools = [pool.Folder];
        var noted = await database.Query<(string, long)>($"select f.file, b.bytes {Noted}", cancellation);
        foreach (var path in BackupFolder.FilesIn(folder))
        {
            if (BackupFolder.ManifestOf(path) is { } manifest)
            {
                needed.UnionWith(manifest.SharedMedia.Keys);
                pools.Add(MediaPool.FolderOf(manifest));
            }
            else if (noted.Contains((Path.GetFileName(path), new FileInfo(path).Length)))
            {
                // What this backup needs is unknown until it can be read again, or is rotated away.
                return;
            }
        }

        await pool.KeepOnlyAsync(needed, cancellation);
        var plain = new MediaPool(new FolderStore(folder), hub);
        if (plain.Folder != pool.Folder)
        {
            await plain.KeepOnlyAsync(needed, cancellation);
        }

        foreach (
            var unused in Directory
                .GetDirectories(folder, $"{plain.Folder}*")
                .Where(path => !pools.Contains(Path.GetFileName(path)))
        )
        {
            Directory.Delete(unused, recursive: true);
        }
    }

    // The rows may come from a restored file, so a name in them never leads out of the folder.
    public string Place(string file) => Path.Combine(folder, Path.GetFileName(file));

    private async Task Note(string file, BackupManifest manifest, CancellationToken cancellation)
    {
        await database.Execute(
            Backup.Record(manifest, file, new FileInfo(Place(file)).Length, TimeSpan.Zero),
            cancellation
        );
        await Keep(file, manifest, cancellation);
    }

    private async Task Forget(string file, CancellationToken cancellation)
    {
        Sql begun = $"select begun_at from daily_backup_file where file = {file}";
        await database.Execute(
            BucketPins.Remove(await database.First<DateTimeOffset>(begun, cancellation)),
            cancellation
        );
        await database.Execute($"delete from daily_backup_file where file = {file}", cancellation);
    }
}
