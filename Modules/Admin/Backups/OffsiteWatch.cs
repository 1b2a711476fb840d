using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>Looks every hour whether the off-site backup that the overview promises is still there.</summary>
public sealed class OffsiteWatch(HubDatabase database, Offsite offsite, BackupKeys keys) : IFeature, IJob
{
    public JobInfo Info { get; } =
        new("offsite-watch", "查看异地备份是否还在", "Look for the off-site backup")
        {
            Every = TimeSpan.FromHours(1),
            StartsAfter = TimeSpan.FromMinutes(1),
        };

    public async ValueTask<bool> IsEnabled() => await Promised(default) is not null;

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        if (await IsGone(cancellation))
        {
            await DailyBackups.Distrust(database, offsite.Settings.Place, now, cancellation);
        }
    }

    /// <summary>Goes by the store's list, and reads no file.</summary>
    /// <exception cref="BucketException">The bucket is away, so it is not known.</exception>
    public async Task<bool> IsGone(CancellationToken cancellation)
    {
        if (
            await Promised(cancellation) is not { } copy
            || await keys.Active(cancellation) is not { Key: var key }
            || key.Id != copy.SealedBy
        )
        {
            return false;
        }

        var (hub, file) = await database.First<(string, string?)>(
            $"select hub, (select max(file) from daily_backup_file where at = {copy.At}) from daily_backup",
            cancellation
        );
        try
        {
            var files = await offsite.Open(key, new Spool(database.Folder)).NamesAsync(cancellation);
            var name = $"{hub}/{Path.GetFileNameWithoutExtension(file)}";
            // The next backup may have taken its place meanwhile.
            return !files.Exists(it => it.Name.StartsWith(name, StringComparison.Ordinal))
                && await Promised(cancellation) == copy;
        }
        catch (BackupException)
        {
            return true;
        }
    }

    private async Task<BackupCopy?> Promised(CancellationToken cancellation) =>
        (await BackupCopy.All(database, cancellation)).FirstOrDefault(it =>
            it.Kind == CopyKind.Offsite && it.Place == offsite.Settings.Place
        );
}
