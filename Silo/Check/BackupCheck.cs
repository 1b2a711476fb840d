using System.Data.Common;
using Grains.Admin;
using Silo.Commands;
using Silo.Hosting;
using Storage;
using Storage.Backups;

namespace Silo.Check;

/// <summary>Whether the next daily backup can be made, and whether the last one was. It makes no folder and no key.</summary>
internal static class BackupCheck
{
    private const string Subject = "backups";

    /// <returns>Null where the database cannot be asked, which has a finding of its own.</returns>
    public static async Task<Finding?> RunAsync(
        RunSettings settings,
        BackupOptions options,
        CancellationToken cancellation
    )
    {
        var storage = DataOptions.Storage(settings.Data, settings.Database);
        try
        {
            await using var database = HubDatabase.MayExist(storage) ? HubDatabase.Connect(storage) : null;
            var plan = await BackupPlan.MakeAsync(options, database, storage, settings.Demo, cancellation);
            return plan.State switch
            {
                DailyState.Off when options.Daily is false || settings.Demo => Finding.Ok(
                    Subject,
                    "the hub makes none by itself"
                ),
                DailyState.Off => Finding.Warn(
                    Subject,
                    "the hub makes none by itself",
                    (storage.Postgres is null ? "set Backups:Daily=true" : "set Backups:Folder and Backups:Secret")
                        + ", or Backups:Daily=false if you make them another way"
                ),
                DailyState.Held => Finding.Warn(
                    Subject,
                    "a restored hub makes none until it is confirmed",
                    "if this is the real system: hub restore confirm"
                ),
                DailyState.Blocked => Finding.Fail(Subject, "no daily backup can be made", plan.Obstacle!.En),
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
                $"{plan.Folder} cannot be written by the user {Environment.UserName}",
                "give the folder to the user that runs the hub, or set Backups:Folder to another"
            );
        }

        var state = $"daily at {options.At:HH:mm} into {plan.Folder}, keeping {options.Keep}";
        if (database is null || !await database.HasTableAsync("daily_backup", cancellation))
        {
            return Finding.Ok(Subject, state);
        }

        return await plan.RoomAsync(options, database, there, cancellation) is { } noRoom
                ? Finding.Fail(Subject, state, noRoom.En)
            : await DailyBackups.LastFailure(database, cancellation) is { } failure
                ? Finding.Warn(Subject, $"{state}; the try at {failure.At:u} failed", failure.En)
            : await KeyAsync(state, options, database, cancellation);
    }

    private static async Task<Finding> KeyAsync(
        string state,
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
            options.Secret.Length == 0
            && !File.Exists(own)
            && await database.First<long>($"select count(*) from daily_backup_file", cancellation) > 0;
        return isMissing
                ? Finding.Warn(
                    Subject,
                    $"{state}; {own} is missing",
                    "put your copy back, or the next backup makes another key"
                )
            : await BackupKeyWatch.Changed(database, cancellation) is { } changed
                ? Finding.Warn(Subject, state, changed.En)
            : Finding.Ok(Subject, state);
    }
}
