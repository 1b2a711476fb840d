using Storage;
using Storage.Backups;

namespace Grains.Admin;

/// <summary>
/// The files of daily backups in one folder. Each is noted before it is begun, and only what is noted is ever deleted.
/// For the process whose turn it is.
/// </summary>
internal sealed class BackupShelf(HubDatabase database, string folder)
{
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
                await database.Execute(
                    Backup.Record(manifest, file, new FileInfo(Place(file)).Length, TimeSpan.Zero),
                    cancellation
                );
                await Keep(file, manifest, cancellation);
            }
            else
            {
                await Forget(file, cancellation);
            }
        }
    }

    /// <summary>
    /// Deletes all but the newest files. One that was moved away, replaced, or lies on another node's disk is neither
    /// counted nor touched.
    /// </summary>
    /// <param name="verified">The file that has just been read back, if any.</param>
    /// <returns>Files that no longer read back. For each, an older one stays.</returns>
    public async Task<List<string>> Rotate(int keep, string? verified, CancellationToken cancellation)
    {
        var noted = await database.Query<(string File, DateTimeOffset At, long Bytes)>(
            $"""
            select f.file, f.at, b.bytes from daily_backup_file f join backup b on b.at = f.at
            where f.folder = {folder} order by f.at desc
            """,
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

        foreach (var (file, at, _) in here.Skip(keep))
        {
            File.Delete(Place(file));
            await database.Execute($"delete from backup where at = {at}", cancellation);
            await Forget(file, cancellation);
        }

        return damaged;
    }

    /// <summary>Deletes the pool's media that neither the hub nor any backup in the folder needs, even a renamed one.</summary>
    public async Task Sweep(MediaPool pool, CancellationToken cancellation)
    {
        var needed = (await database.Query<string>($"select distinct sha256 from media", cancellation)).ToHashSet();
        var noted = await database.Query<(string, long)>(
            $"select f.file, b.bytes from daily_backup_file f join backup b on b.at = f.at",
            cancellation
        );
        foreach (var path in BackupFolder.FilesIn(folder))
        {
            if (BackupFolder.ManifestOf(path) is { } manifest)
            {
                needed.UnionWith(manifest.SharedMedia.Keys);
            }
            else if (noted.Contains((Path.GetFileName(path), new FileInfo(path).Length)))
            {
                // What this backup needs is unknown until it can be read again, or is rotated away.
                return;
            }
        }

        await pool.KeepOnlyAsync(needed, cancellation);
    }

    // The rows may come from a restored file, so a name in them never leads out of the folder.
    public string Place(string file) => Path.Combine(folder, Path.GetFileName(file));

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
