namespace Modules.Admin;

/// <summary>Warns while the daily backups that are kept need different keys: the operators' copy opens only some of them.</summary>
public sealed class BackupKeyWatch(HubDatabase database) : IFeature, IWatch
{
    /// <summary>Null where one key opens them all, or the newest key has been saved.</summary>
    public static async Task<BackupCause?> Changed(HubDatabase database, CancellationToken cancellation)
    {
        var files = await database.Query<(string File, string Key)>(
            $"""
            select f.file, f.sealed_by {BackupFiles.Noted}
            where f.sealed_by is not null and f.folder = (select f.folder {BackupFiles.Noted} {BackupFiles.NewestFirst} limit 1)
            {BackupFiles.NewestFirst}
            """,
            cancellation
        );
        var newest = files.TakeWhile(it => it.Key == files[0].Key).ToList();
        var saved = await database.First<string>($"select saved_key from daily_backup", cancellation);
        return newest.Count < files.Count && saved != files[0].Key ? BackupCause.KeyChanged(newest[^1].File) : null;
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        await Changed(database, cancellation) is { } cause
            ? [new Trouble("backup key", cause.Zh, cause.En, BackupQueries.Page)]
            : [];
}
