using System.Data.Common;
using System.Globalization;
using Dapper;

namespace Platform.Storage.Migrations;

/// <summary>How a product keeps two starting hubs apart. Both statements run on the migrating connection.</summary>
public sealed record MigrationLock(string Begin);

/// <summary>
/// Brings the schema up to date in one transaction under a lock: two hubs that start together migrate once.
/// A step that fails leaves the schema as it was. A newer schema is refused.
/// A script may ask for <c>@UpgradeFrom</c>, the version that the run began with.
/// </summary>
public static class Migrator
{
    // Steps may rewrite large tables.
    private const int Seconds = 3600;
    private const int FirstReleased = 21;

    private const string Deadlock = "40P01",
        LockTaken = "55P03";
    private const int Attempts = 60;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    public const string VersionTable = """
        create table if not exists schema_version (
            version bigint not null primary key,
            name text not null,
            applied_at bigint not null
        )
        """;

    /// <summary>Step 105 and the retention holds tell by its rows which release made the database.</summary>
    public const string FloorTable =
        "create table if not exists schema_floor (version bigint not null primary key, oldest bigint not null)";

    private const string CurrentSql = "select coalesce(max(version), 0) from schema_version";

    private const string RecordSql = """
        insert into schema_version (version, name, applied_at) values (@Version, @Name, @At);
        insert into schema_floor (version, oldest) values (@Version, @Version) on conflict (version) do update set oldest = excluded.oldest
        """;

    public static async Task RunAsync(
        HubDatabase database,
        IReadOnlyList<Migration> migrations,
        CancellationToken cancellation
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await database.WriteAsync(
                    (_, transaction) => RunAsync(database, transaction, migrations, cancellation),
                    cancellation
                );
                return;
            }
            catch (DbException fault) when (fault.SqlState is Deadlock or LockTaken && attempt < Attempts)
            {
                // The hubs that are serving catch up meanwhile.
                await Task.Delay(Pause, TimeProvider.System, cancellation);
            }
        }
    }

    /// <summary>The same within the caller's transaction; answers how many steps it took.</summary>
    public static async Task<int> RunAsync(
        HubDatabase database,
        DbTransaction transaction,
        IReadOnlyList<Migration> migrations,
        CancellationToken cancellation
    )
    {
        var connection = transaction.Connection!;
        CommandDefinition Command(string sql, object? parameters = null) =>
            new(sql, parameters, transaction, Seconds, cancellationToken: cancellation);

        await connection.ExecuteAsync(Command(database.MigrationLock.Begin));
        await connection.ExecuteAsync(Command(VersionTable));
        await connection.ExecuteAsync(Command(FloorTable));
        var current = await connection.ExecuteScalarAsync<long>(Command(CurrentSql));
        RefuseNewer(current, migrations.Count == 0 ? 0 : migrations[^1].Version);
        var steps = migrations.Where(step => step.Version > current).ToList();
        if (await ObstaclesAsync(transaction, current, steps) is [_, ..] obstacles)
        {
            throw new UpgradeBlockedException(obstacles);
        }

        foreach (var migration in steps)
        {
            foreach (var script in migration.Scripts(database.Product))
            {
                await connection.ExecuteAsync(Command(script, new { UpgradeFrom = current }));
            }

            await connection.ExecuteAsync(
                Command(
                    RecordSql,
                    new
                    {
                        migration.Version,
                        migration.Name,
                        At = ProcessClock.Current.GetUtcNow().Ms(),
                    }
                )
            );
        }

        return steps.Count;
    }

    /// <exception cref="NewerSchemaException">A program that knows only so many steps cannot run on the schema.</exception>
    public static void RefuseNewer(long current, long known)
    {
        if (current > known)
        {
            throw new NewerSchemaException(
                string.Format(
                    CultureInfo.InvariantCulture,
                    "The database has schema version {0}, written by a newer hub; this one knows versions up to {1}. Start the newer hub or restore a backup.",
                    current,
                    known
                )
            );
        }
    }

    /// <summary>What the guards of the steps find.</summary>
    public static async Task<string[]> ObstaclesAsync(
        DbTransaction transaction,
        long current,
        IEnumerable<Migration> steps
    )
    {
        var found = new List<string>();
        foreach (var step in steps.Where(step => step.Guard is not null && current >= FirstReleased))
        {
            found.AddRange(
                await transaction.Connection!.QueryAsync<string>(
                    step.Guard!,
                    transaction: transaction,
                    commandTimeout: Seconds
                )
            );
        }

        return [.. found];
    }
}
