using System.Globalization;
using Microsoft.Extensions.Options;
using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>What would be lost if the database's disk died now, in one sentence.</summary>
/// <param name="RestoresTo">The moment that could be brought back. Absent where the hub knows of none.</param>
/// <param name="NeedsCopy">No recent backup is known to lie off that disk, and no setting says that operators see to it.</param>
/// <param name="KeyIsSaved">An operator has shown a copy of the present key. Absent where the hub has no key.</param>
public sealed record DisasterRecoveryView(
    string Zh,
    string En,
    DateTimeOffset? RestoresTo,
    bool NeedsCopy,
    bool? KeyIsSaved
);

/// <summary>Judges by the backups that were read back, not by the settings that ask for them.</summary>
public sealed class DisasterRecovery(HubDatabase database, IOptions<BackupOptions> settings) : IFeature, IWatch
{
    private const string IfZh = "如果数据库所在的磁盘现在损坏，";
    private const string IfEn = "If the database's disk died now, ";

    /// <summary>The demo has nothing to lose, so it asks for nothing.</summary>
    public bool IsDemo { get; set; }

    public async Task<DisasterRecoveryView> Read(DateTimeOffset now, CancellationToken cancellation)
    {
        var keys = new BackupKeys(database, settings);
        var (copies, saved) = (await BackupCopy.All(database, cancellation), await keys.SavedId(cancellation));
        var apart = copies.Where(static it => it.Disk == BackupDisk.Other).ToList();
        var usable = apart.Find(it => it.Kind == CopyKind.Folder || it.SealedBy == saved);
        var (zh, en) = usable is null
            ? await WithoutBackup(copies, cancellation)
            : Since(usable, usable.SealedBy == saved);
        return new DisasterRecoveryView(
            $"{IfZh}{zh}。",
            $"{IfEn}{en}.",
            usable?.At,
            !settings.Value.CopiedElsewhere && !apart.Exists(it => now - it.At <= BackupQueries.Stale),
            await keys.Current(cancellation) is { } key ? key.Id == saved : null
        );
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation)
    {
        var view = await Read(now, cancellation);
        (bool Applies, string Key, BackupCause Cause)[] all =
        [
            (view.NeedsCopy, "backup disk", BackupCause.NoCopy),
            (view.KeyIsSaved is false, "backup key unsaved", BackupCause.KeyUnsaved),
        ];
        return all.Where(it => it.Applies && !IsDemo)
            .Select(static it => new Trouble(it.Key, it.Cause.Zh, it.Cause.En, BackupQueries.Page, Rings: false));
    }

    private static (string Zh, string En) Since(BackupCopy copy, bool hasKey)
    {
        var at = copy.At.ToOffset(HubCalendar.Usual.Offset).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        var (zh, en) = hasKey
            ? ("", "")
            : (
                "，以及验证器等需要备份密钥才能恢复的内容",
                ", along with authenticators and other secrets that need the backup key"
            );
        return (
            $"会丢失 {at} 之后的改动{zh}，其余可从 {copy.Place} 恢复",
            $"changes since {at} would be lost{en}; the rest can be restored from {copy.Place}"
        );
    }

    private async Task<(string Zh, string En)> WithoutBackup(
        IReadOnlyList<BackupCopy> copies,
        CancellationToken cancellation
    )
    {
        if (copies.Any(static it => it.Disk == BackupDisk.Other))
        {
            return (
                "全部数据都可能丢失：异地备份是加密的，而密钥还没有确认另存",
                "everything could be lost: the off-site backup is encrypted, and no copy of its key has been confirmed"
            );
        }

        if (settings.Value.CopiedElsewhere)
        {
            return (
                "会丢失你上次自行复制备份之后的改动，系统无法核实那份副本",
                "changes since your own last copy would be lost; the hub cannot check that copy"
            );
        }

        if (copies.FirstOrDefault(static it => it.Disk == BackupDisk.Unknown) is { } unsure)
        {
            return (
                $"全部数据都可能丢失：系统无法确定 {unsure.Place} 是否在另一块磁盘上",
                $"everything could be lost: the hub cannot tell whether {unsure.Place} is on another disk"
            );
        }

        // After a failure, older off-site backups may still be good.
        if (copies.Count > 0 && await DailyBackups.LastFailure(database, cancellation) is null)
        {
            return (
                "全部数据都会丢失：每日备份也在这块磁盘上",
                "everything would be lost: the daily backups are on the same disk"
            );
        }

        return await database.First<long>($"select count(*) from backup", cancellation) == 0
            ? ("全部数据都会丢失：还没有备份", "everything would be lost: there is no backup yet")
            : (
                "全部数据都可能丢失：这块磁盘之外，目前没有经过核实的备份",
                "everything could be lost: no backup off that disk is known to be good"
            );
    }
}
