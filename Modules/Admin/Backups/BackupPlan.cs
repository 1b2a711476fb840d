using Microsoft.Extensions.Options;
using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>Whether the hub makes backups by itself.</summary>
public enum DailyState
{
    Off,
    On,

    /// <summary>A restored hub that is not confirmed may be a test copy, with the real hub's folder in its settings.</summary>
    Held,
}

/// <summary>What the settings and the database together say about daily backups. Making the plan changes nothing.</summary>
/// <param name="Folder">Its full path.</param>
public sealed record BackupPlan(DailyState State, string Folder)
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
        var isHeld =
            database is not null
            && await database.HasTableAsync("daily_backup", cancellation)
            && await new RestoreHold(database).IsOn();
        return From(options, storage.Data, new(isDemo, hasOffsite), isHeld);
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
        var bytes =
            await Backup.MaxBytesAsync(database, cancellation)
            - await PooledBytesAsync(options, database, cancellation);
        var needed = (Math.Max(0, bytes) / Megabyte) + 1;
        var free = DiskSpace.From(there)?.Free / Megabyte;
        return free < needed + options.FreeMegabytes
            ? BackupCause.NoRoom(Folder, needed, free.Value, options.FreeMegabytes)
            : null;
    }

    public static string FolderOf(BackupOptions options, string data) =>
        Path.TrimEndingDirectorySeparator(
            Path.GetFullPath(options.Folder.Length > 0 ? options.Folder : Path.Combine(data, UsualFolder))
        );

    internal static BackupPlan From(BackupOptions options, string data, Defaults defaults, bool isHeld)
    {
        var state =
            !(options.Daily ?? (!defaults.IsDemo || options.Folder.Length > 0 || defaults.HasOffsite)) ? DailyState.Off
            : isHeld ? DailyState.Held
            : DailyState.On;
        return new BackupPlan(state, FolderOf(options, data)) { IsSelfContained = options.SelfContained };
    }

    /// <summary>The hub's own media that the next backup need not write again.</summary>
    private async Task<long> PooledBytesAsync(
        BackupOptions options,
        HubDatabase database,
        CancellationToken cancellation
    )
    {
        if (IsSelfContained || !Directory.Exists(Folder) || !await database.HasTableAsync("backup_copy", cancellation))
        {
            return 0;
        }

        var hub = await database.First<string>($"select hub from daily_backup", cancellation);
        var key = await new BackupKeys(database, Options.Create(options)).Active(cancellation);
        var pool = MediaPool.In(
            Folder,
            hub ?? "",
            key is { IsSaved: true } ? key.Key : null,
            new Spool(database.Folder)
        );
        var sizeOf = await pool.SizesAsync(cancellation);
        return (await database.Query<string>(MediaAudit.Own, cancellation)).Sum(sizeOf) ?? 0;
    }

    /// <summary>What decides where the settings are silent.</summary>
    internal sealed record Defaults(bool IsDemo, bool HasOffsite);
}
