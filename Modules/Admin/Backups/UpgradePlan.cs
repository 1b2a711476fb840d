using System.Text.RegularExpressions;
using Platform.Storage.Backups;
using Platform.Storage.Migrations;

namespace Modules.Admin;

/// <param name="Rows">Rows of the tables that it goes through.</param>
public sealed record UpgradeStep(string Name, long Rows);

/// <summary>What this program would do to the database. Making the plan changes nothing.</summary>
/// <param name="Schema">The database's version.</param>
/// <param name="Program">The last version that this program knows.</param>
/// <param name="Seconds">An estimate.</param>
/// <param name="NeededBytes">An estimate of the room that the steps need beside the database.</param>
/// <param name="FreeBytes">On the database's disk; null on PostgreSQL, whose disk the hub cannot see.</param>
public sealed record UpgradePlan(
    long Schema,
    long Program,
    UpgradeStep[] Steps,
    long Seconds,
    long DatabaseBytes,
    long NeededBytes,
    long? FreeBytes,
    DateTimeOffset? BackupAt
)
{
    /// <summary>Cautious figures for rewriting a row with its indexes on two cores.</summary>
    private const int RowsASecond = 50_000,
        RowBytes = 1_000;
    private const int MinBytes = 16 << 20;

    /// <summary>What has to end before the steps can be taken.</summary>
    public string[] Obstacles { get; init; } = [];

    public static Task<UpgradePlan> MakeAsync(HubDatabase database, CancellationToken cancellation) =>
        MakeAsync(database, Migration.All, cancellation);

    internal static async Task<UpgradePlan> MakeAsync(
        HubDatabase database,
        IReadOnlyList<Migration> known,
        CancellationToken cancellation
    )
    {
        using var lease = await database.ReadAsync(cancellation);
        await using var moment = await database.SnapshotAsync(lease.Connection, cancellation);
        var tables = await Platform.Storage.Backups.Schema.ReadAsync(database, moment);
        var version = tables.Contains("schema_version")
            ? (await moment.Query<long>($"select coalesce(max(version), 0) from schema_version"))[0]
            : 0;
        var due = known.Where(step => step.Version > version).ToList();
        var steps = new List<UpgradeStep>();
        foreach (var step in due)
        {
            var rows = 0L;
            foreach (
                var table in step.Scripts(database.Product)
                    .SelectMany(static script => Touched.Matches(script))
                    .Select(static it => it.Groups[1].Value)
                    .Where(tables.Contains)
            )
            {
                rows += await moment.RowsAsync(table);
            }

            steps.Add(new UpgradeStep(step.Name, rows));
        }

        var isSqlite = database.Product == "sqlite";
        Sql pages = $"select page_count * page_size from pragma_page_count, pragma_page_size";
        Sql size = $"select pg_database_size(current_database())";
        var (bytes, touched) = (await moment.Long(isSqlite ? pages : size), steps.Sum(static step => step.Rows));
        // A schema from before the list of backups has them in the audit only.
        var backups =
            tables.Contains("known_backup")
                ? await moment.Query<DateTimeOffset?>($"select at from backup order by number desc, at desc limit 1")
            : tables.Contains("backup")
                ? await moment.Query<DateTimeOffset?>($"select at from backup order by at desc limit 1")
            : tables.Contains("audit")
                ? await moment.Query<DateTimeOffset?>(
                    $"select at from audit where action = {BackupActions.Write} order by id desc limit 1"
                )
            : [];
        return new UpgradePlan(
            version,
            known[^1].Version,
            [.. steps],
            steps.Count == 0 ? 0 : 1 + (touched / RowsASecond),
            bytes,
            steps.Count == 0 ? 0 : MinBytes + Math.Min(2 * bytes, touched * RowBytes),
            isSqlite ? DiskSpace.From(database.Folder)?.Free : null,
            backups.Count > 0 ? backups[0] : null
        )
        {
            Obstacles = await Migrator.ObstaclesAsync(moment, version, due),
        };
    }

    // Adding a column rewrites nothing on either product.
    private static Regex Touched =>
        field ??= Regexes.Compile(@"(?:\bupdate|\bfrom|\bindex \w+ on|\balter table(?= \w+ (?:drop|alter)))\s+(\w+)");
}
