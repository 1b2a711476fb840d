using System.Text.Json;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>This database was restored from a backup.</summary>
/// <param name="ConfirmedAt">Null: nothing leaves the hub yet.</param>
public sealed record Restored(
    DateTimeOffset At,
    DateTimeOffset BackupAt,
    DateTimeOffset? ConfirmedAt,
    LostSecrets[] Lost
);

/// <summary>
/// A restored hub may be a test copy with everybody's addresses and the real system's settings. So it sends nothing and moves
/// no money until an operator says that it is the real one. Whatever sends something out of the hub asks here first.
/// </summary>
public sealed class RestoreHold(HubDatabase database) : IFeature
{
    /// <summary>What a channel gives as its reason.</summary>
    public const string Why = "restored";

    // A restore needs an empty database, so no hold begins while a process runs.
    private volatile bool _isLifted;

    public async ValueTask<bool> IsOn() =>
        !(
            _isLifted
            || (
                _isLifted = await database.First<long>($"select count(*) from restored where confirmed_at is null") == 0
            )
        );

    /// <summary>Null: it never was.</summary>
    public async Task<Restored?> Read(CancellationToken cancellation = default) =>
        await database.First<(DateTimeOffset, DateTimeOffset, DateTimeOffset?, string)?>(
            $"select at, backup_at, confirmed_at, lost from restored",
            cancellation
        )
            is var (at, backupAt, confirmedAt, lost)
            ? new Restored(at, backupAt, confirmedAt, JsonSerializer.Deserialize<LostSecrets[]>(lost)!)
            : null;

    /// <summary>
    /// 「这是正式系统」. Every process learns of it with the next thing that it wants to send. False: nothing was held.
    /// </summary>
    public Task<bool> Confirm(string actorId, DateTimeOffset now, CancellationToken cancellation = default) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                if (
                    await transaction.Execute(
                        $"update restored set confirmed_at = {now}, confirmed_by = {actorId} where confirmed_at is null"
                    ) == 0
                )
                {
                    return false;
                }

                await AuditRows.AppendAsync(
                    database,
                    connection,
                    transaction,
                    [new AuditWrite(now, actorId, BackupActions.Confirm, "backup", "")],
                    cancellation
                );
                return true;
            },
            cancellation
        );

    public static Sql Begin(DateTimeOffset now, DateTimeOffset backupAt, IEnumerable<LostSecrets> lost) =>
        $"insert into restored (at, backup_at, lost) values ({now}, {backupAt}, {JsonSerializer.Serialize(lost)})";
}

/// <summary>Secrets of one column that a restore could not open.</summary>
/// <param name="Column">Table and column, with a dot between.</param>
public sealed record LostSecrets(string Column, long Count);

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class BackupActions
{
    public const string Confirm = "backup.confirm";
    public const string GiveUp = "backup.abandon";
    public const string KeySaved = "backup.key";
    public const string KeyHandedOut = "backup.key-out";
    public const string Repair = "backup.repair";
    public const string Restore = "backup.restore";
    public const string TakeOver = "backup.take-over";
    public const string Write = "backup.write";
}
