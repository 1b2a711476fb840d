using Storage;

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

    /// <param name="database">Of any schema; null where there is none yet.</param>
    public static async Task<BackupPlan> MakeAsync(
        BackupOptions options,
        HubDatabase? database,
        StorageOptions storage,
        bool isDemo,
        CancellationToken cancellation
    )
    {
        var (isNew, isHeld) = (database is null || await database.VersionAsync(cancellation) == 0, false);
        if (database is not null && await database.HasTableAsync("daily_backup", cancellation))
        {
            isNew = await database.First<long>($"select by_default from daily_backup", cancellation) == 1;
            isHeld = await new RestoreHold(database).IsOn();
        }

        return Of(options, storage.Data, storage.Postgres is null, isNew && !isDemo, isHeld);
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
        var needed = (await Backup.MaxBytesAsync(database, cancellation) / Megabyte) + 1;
        var free = DiskSpace.Of(there)?.Free / Megabyte;
        return free < needed + options.FreeMegabytes
            ? BackupCause.NoRoom(Folder, needed, free.Value, options.FreeMegabytes)
            : null;
    }

    internal static BackupPlan Of(BackupOptions options, string data, bool isSqlite, bool byDefault, bool isHeld)
    {
        var isNamed = options.Folder.Length > 0;
        var folder =
            isNamed ? Path.TrimEndingDirectorySeparator(Path.GetFullPath(options.Folder))
            : isSqlite ? Path.GetFullPath(Path.Combine(data, UsualFolder))
            : "";
        var obstacle =
            isSqlite ? null
            : !isNamed ? BackupCause.NoFolder
            : options.Secret.Length == 0 ? BackupCause.NoKey
            : null;
        return !(options.Daily ?? (isNamed || (isSqlite && byDefault))) ? new BackupPlan(DailyState.Off, folder, null)
            : isHeld ? new BackupPlan(DailyState.Held, folder, null)
            : new BackupPlan(obstacle is null ? DailyState.On : DailyState.Blocked, folder, obstacle);
    }
}
