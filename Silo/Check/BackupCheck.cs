using System.Data.Common;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;
using Silo.Commands;
using Silo.Hosting;

namespace Silo.Check;

/// <summary>Whether the next daily backup can be made, and whether the last one was. It makes no folder and no key.</summary>
internal static class BackupCheck
{
    private static readonly Bilingual Subject = new("备份", "backups");

    /// <returns>Null where the database cannot be asked, which has a finding of its own.</returns>
    public static async Task<Finding?> RunAsync(
        RunSettings settings,
        BackupOptions options,
        bool hasOffsite,
        CancellationToken cancellation
    )
    {
        var storage = DataOptions.Storage(settings.Data, settings.Database);
        try
        {
            await using var database = HubDatabase.MayExist(storage) ? HubDatabase.Connect(storage) : null;
            var plan = await BackupPlan.MakeAsync(options, database, storage, settings.Demo, hasOffsite, cancellation);
            return plan.State switch
            {
                DailyState.Off => Finding.Ok(Subject, new("系统不自动备份", "the hub makes none by itself")),
                DailyState.Held => Finding.Warn(
                    Subject,
                    new("恢复的系统在确认之前不做备份", "a restored hub makes none until it is confirmed"),
                    new(
                        "如果这就是正式系统，请运行 hub restore confirm",
                        "if this is the real system: hub restore confirm"
                    )
                ),
                _ => await OnAsync(plan, options, database, cancellation),
            };
        }
        catch (Exception fault) when (fault is DbException or TimeoutException or DatabaseUnavailableException)
        {
            return null;
        }
    }

    private static async Task<Finding> OnAsync(
        BackupPlan plan,
        BackupOptions options,
        HubDatabase? database,
        CancellationToken cancellation
    )
    {
        var there = MachineCheck.Existing(plan.Folder);
        if (MachineCheck.Folder(plan.Folder, freeMegabytes: 0).Verdict == Verdict.Fail)
        {
            return Finding.Fail(
                Subject,
                new(
                    $"用户 {Environment.UserName} 无法写入 {plan.Folder}",
                    $"{plan.Folder} cannot be written by the user {Environment.UserName}"
                ),
                new(
                    "请把目录的属主改为运行 Hub 的用户，或更换 Backups:Folder",
                    "give the folder to the user that runs the hub, or set Backups:Folder to another"
                )
            );
        }

        Bilingual state = new(
            $"每天 {options.At:HH:mm} 备份到 {plan.Folder}，保留 {options.Keep} 份",
            $"daily at {options.At:HH:mm} into {plan.Folder}, keeping {options.Keep}"
        );
        if (
            options.Folder.Length > 0
            && !Directory.Exists(plan.Folder)
            && !await BackupPlan.WasUsedAsync(database, plan.Folder, cancellation)
        )
        {
            return Finding.Warn(
                Subject,
                state,
                new(
                    "这个目录还不存在，第一次备份时会创建。如果它应在另一块磁盘上，请检查磁盘是否已挂载",
                    "the folder does not exist, and the first backup will create it. If it belongs on another disk, check that the disk is mounted"
                )
            );
        }

        if (database is null || !await database.HasTableAsync("daily_backup", cancellation))
        {
            return Finding.Ok(Subject, state);
        }

        if (
            !await database.IsBehindAsync(cancellation)
            && await BackupPlan.UnmountedAsync(database, plan.Folder, cancellation) is { } unmounted
        )
        {
            return Finding.Fail(Subject, state, new(unmounted.Zh, unmounted.En));
        }

        return await plan.RoomAsync(options, database, there, cancellation) is { } noRoom
                ? Finding.Fail(Subject, state, new(noRoom.Zh, noRoom.En))
            : await DailyBackups.LastFailure(database, cancellation) is { } failure
                ? Finding.Warn(
                    Subject,
                    new($"{state.Zh}；{failure.At:u} 的备份失败了", $"{state.En}; the try at {failure.At:u} failed"),
                    new(failure.Zh, failure.En)
                )
            : await KeyAsync(state, options, database, cancellation);
    }

    private static async Task<Finding> KeyAsync(
        Bilingual state,
        BackupOptions options,
        HubDatabase database,
        CancellationToken cancellation
    )
    {
        if (await database.IsBehindAsync(cancellation))
        {
            return Finding.Ok(Subject, state);
        }

        var own = Path.Combine(database.Folder, BackupKey.FileName);
        var isMissing =
            !File.Exists(own)
            && await new BackupKeys(database, Options.Create(options)).Current(cancellation) is null
            && await database.First<long>($"select count(*) from daily_backup_file", cancellation) > 0;
        return isMissing
                ? Finding.Warn(
                    Subject,
                    new($"{state.Zh}；找不到 {own}", $"{state.En}; {own} is missing"),
                    new(
                        "请放回另存的那一份，否则下次备份会生成新密钥",
                        "put your copy back, or the next backup makes another key"
                    )
                )
            : await BackupKeyWatch.Changed(database, cancellation) is { } changed
                ? Finding.Warn(Subject, state, new(changed.Zh, changed.En))
            : Finding.Ok(Subject, state);
    }
}
