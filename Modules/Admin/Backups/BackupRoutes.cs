using System.Reflection;
using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>
/// 备份与升级. A backup holds every name, so it is made and read on the server only, never through a route.
/// </summary>
[Tags("Backups")]
internal sealed class BackupRoutes : IRoutes
{
    private const int Listed = 10;

    private static readonly string Version = typeof(BackupRoutes)
        .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
        .InformationalVersion.Split('+')[0];

    public void Map(IEndpointRouteBuilder api)
    {
        var system = api.MapAdmin(Duty.System);
        system.MapLazyGet(
            "/backups",
            static async (
                BackupQueries backups,
                DailyBackups dailyBackups,
                DisasterRecovery recovery,
                MediaDamage damage,
                RestoreHold hold,
                HubDatabase database,
                TimeProvider clock,
                CancellationToken cancellation
            ) =>
            {
                var plan = await UpgradePlan.MakeAsync(database, cancellation);
                var daily = await dailyBackups.Read(cancellation);
                return Answers.Ok(
                    new BackupsView(
                        await backups.Latest(Math.Max(Listed, daily.Keep), cancellation),
                        clock.GetUtcNow() - plan.BackupAt > BackupQueries.Stale,
                        await hold.Read(cancellation),
                        Version,
                        database.Product,
                        plan.Schema,
                        plan.Program,
                        plan.DatabaseBytes,
                        plan.FreeBytes,
                        daily,
                        await recovery.Read(clock.GetUtcNow(), cancellation),
                        MediaDamage.Summary(await damage.Uploads(cancellation))
                    )
                );
            }
        );
        system.MapLazyPost(
            "/backups/key",
            static async (
                BackupKeyCopy copy,
                Operating caller,
                BackupKeys keys,
                TimeProvider clock,
                CancellationToken cancellation
            ) =>
                Answers.Done(
                    await keys.ConfirmSaved(
                        BackupKey.Parse(copy.Secret ?? ""),
                        caller.Operator.Id,
                        clock.GetUtcNow(),
                        cancellation
                    )
                )
        );
        system.MapLazyPost("/backups/confirm", static async (Operating caller, RestoreHold hold, TimeProvider clock) =>
        {
            await hold.Confirm(caller.Operator.Id, clock.GetUtcNow());
            return Answers.Done(null);
        });
    }
}

/// <summary>The latest backups, and the versions of the process that answers.</summary>
/// <param name="Stale">The newest backup is over 48 hours old.</param>
/// <param name="Schema">The database's version. Above <paramref name="Program"/>, an upgrade has begun and has not reached this process.</param>
/// <param name="FreeBytes">Absent on PostgreSQL.</param>
/// <param name="Damage">Names the uploads that are missing or damaged; absent where none is known.</param>
internal sealed record BackupsView(
    IReadOnlyList<BackupLine> Backups,
    bool Stale,
    Restored? Restored,
    string Version,
    string Database,
    long Schema,
    long Program,
    long DatabaseBytes,
    long? FreeBytes,
    DailyBackupView Daily,
    DisasterRecoveryView Recovery,
    BackupCause? Damage
);

/// <summary>A copy of the backup key.</summary>
/// <param name="Secret">The content of the key file. A download has none once the key has been saved.</param>
internal sealed record BackupKeyCopy(string? Secret)
{
    public override string ToString() => nameof(BackupKeyCopy);
}
