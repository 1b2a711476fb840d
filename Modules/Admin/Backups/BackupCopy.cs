using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>The names are stored; never rename one.</summary>
internal enum CopyKind
{
    Folder,
    Offsite,
}

/// <summary>The newest backup that was read back from one place.</summary>
/// <param name="SealedBy">The id of its key.</param>
[method: ExplicitConstructor]
internal sealed record BackupCopy(CopyKind Kind, string Place, DateTimeOffset At, BackupDisk Disk, string SealedBy)
{
    /// <summary>Newest first.</summary>
    public static Task<IReadOnlyList<BackupCopy>> All(HubDatabase database, CancellationToken cancellation) =>
        database.Query<BackupCopy>(
            $"select kind, place, at, disk, sealed_by from backup_copy order by at desc, kind desc",
            cancellation
        );

    public static BackupDisk DiskOf(HubDatabase database, string folder) =>
        new Disks().Compare(database.Product == "sqlite" ? database.Folder : null, folder);

    public Sql Save() =>
        $"""
            insert into backup_copy (kind, place, at, disk, sealed_by) values ({Kind}, {Place}, {At}, {Disk}, {SealedBy})
            on conflict (kind) do update
            set place = excluded.place, at = excluded.at, disk = excluded.disk, sealed_by = excluded.sealed_by
            """;
}
