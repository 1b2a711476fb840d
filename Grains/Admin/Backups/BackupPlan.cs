using Storage;
using Storage.Backups;

namespace Grains.Admin;

/// <summary>Whether the hub makes backups by itself.</summary>
public enum DailyState
{
    Off,
    On,

    /// <summary>They are asked for, but a setting is missing.</summary>
    Blocked,

    /// <summary>A restored hub that is not confirmed may be a test copy, with the real hub's folder in its settings.</summary>
    Held,
}

/// <summary>What the settings and the database together say about daily backups. Making the plan changes nothing.</summary>
/// <param name="Folder">Its full path; empty where none is known.</param>
/// <param name="Obstacle">Why the state is <see cref="DailyState.Blocked"/>.</param>
public sealed record BackupPlan(DailyState State, string Folder, BackupCause? Obstacle)
{
    private const string UsualFolder = "daily-backups";
    private const long Megabyte = 1 << 20;

    /// <summary>Each file holds all media, instead of sharing them.</summary>
    public bool IsSelfContained { get; private init; }

    /// <param name="database">Of any schema; null where there is none yet.</param>
    public static async Task<BackupPlan> MakeAsync(
        BackupOptions options,
        HubDatabase? database,
        StorageOptions storage,
        bool isDemo,
        bool hasOffsite,
        CancellationToken cancellation
    )
    {
        var (isNew, isHeld) = (database is null || await database.VersionAsync(cancellation) == 0, false);
        if (database is not null && await database.HasTableAsync("daily_backup", cancellation))
        {
            isNew = await database.First<long>($"select by_default from daily_backup", cancellation) == 1;
            isHeld = await new RestoreHold(database).IsOn();
        }

        var wasSelfContained =
            database is not null
            && await database.HasTableAsync("backup_copy", cancellation)
            && await database.First<long>($"select self_contained from daily_backup", cancellation) == 1;
        return Of(
            options,
            storage.Data,
            storage.Postgres is null,
            new(isNew && !isDemo, wasSelfContained, hasOffsite),
            isHeld
        );
    }

    /// <param name="database">Of any schema; null where there is none yet.</param>
    public static async Task<bool> WasUsedAsync(HubDatabase? database, string folder, CancellationToken cancellation) =>
        database is not null
        && await database.HasTableAsync("daily_backup_file", cancellation)
        && await database.First<long>($"select count(*) from daily_backup_file where folder = {folder}", cancellation)
            > 0;

    /// <summary>Null unless a folder that has taken backups before is gone, or is no longer on its separate disk.</summary>
    public static async Task<BackupCause?> UnmountedAsync(
        HubDatabase database,
        string folder,
        CancellationToken cancellation
    )
    {
        var last = (await BackupCopy.All(database, cancellation)).FirstOrDefault(it => it.Place == folder);
        if (Path.Exists(folder))
        {
            return last?.Disk == BackupDisk.Other && BackupCopy.DiskOf(database, folder) != BackupDisk.Other
                ? BackupCause.Unmounted(folder)
                : null;
        }

        var wasUsed = last is not null || await WasUsedAsync(database, folder, cancellation);
        return wasUsed && !PrivateFiles.IsWithin(folder, database.Folder) ? BackupCause.Absent(folder) : null;
    }

    /// <summary>Null where the folder's disk has room for one more backup of this database, and for the reserve, or does not tell.</summary>
    /// <param name="there">The folder or, before it is made, the nearest above it.</param>
    public async Task<BackupCause?> RoomAsync(
        BackupOptions options,
        HubDatabase database,
        string there,
        CancellationToken cancellation
    )
    {
        var bytes = await Backup.MaxBytesAsync(database, cancellation) - await PooledBytesAsync(database, cancellation);
        var needed = (Math.Max(0, bytes) / Megabyte) + 1;
        var free = DiskSpace.Of(there)?.Free / Megabyte;
        return free < needed + options.FreeMegabytes
            ? BackupCause.NoRoom(Folder, needed, free.Value, options.FreeMegabytes)
            : null;
    }

    public static string FolderOf(BackupOptions options, string data) =>
        Path.TrimEndingDirectorySeparator(
            Path.GetFullPath(options.Folder.Length > 0 ? options.Folder : Path.Combine(data, UsualFolder))
        );

    internal static BackupPlan Of(BackupOptions options, string data, bool isSqlite, Defaults defaults, bool isHeld)
    {
        var isNamed = options.Folder.Length > 0;
        var folder = isNamed || isSqlite ? FolderOf(options, data) : "";
        var obstacle =
            isSqlite ? null
            : !isNamed ? BackupCause.NoFolder
            : options.Secret.Length == 0 ? BackupCause.NoKey
            : null;
        var plan =
            !(options.Daily ?? (isNamed || defaults.HasOffsite || (isSqlite && defaults.IsNew)))
                ? new BackupPlan(DailyState.Off, folder, null)
            : isHeld ? new BackupPlan(DailyState.Held, folder, null)
            : new BackupPlan(obstacle is null ? DailyState.On : DailyState.Blocked, folder, obstacle);
        return plan with
        {
            IsSelfContained = options.SelfContained ?? (defaults.WasSelfContained && !defaults.HasOffsite),
        };
    }

    /// <summary>The hub's own media that the next backup need not write again.</summary>
    private async Task<long> PooledBytesAsync(HubDatabase database, CancellationToken cancellation)
    {
        if (IsSelfContained || !Directory.Exists(Folder) || !await database.HasTableAsync("backup_copy", cancellation))
        {
            return 0;
        }

        var hub = await database.First<string>($"select hub from daily_backup", cancellation);
        var sizeOf = await new MediaPool(new FolderStore(Folder), hub ?? "").SizesAsync(cancellation);
        return (await database.Query<string>(MediaAudit.Own, cancellation)).Sum(sizeOf) ?? 0;
    }

    /// <summary>What decides where the settings are silent.</summary>
    internal sealed record Defaults(bool IsNew, bool WasSelfContained, bool HasOffsite);
}
