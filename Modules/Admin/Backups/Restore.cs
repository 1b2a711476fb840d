using System.Data.Common;
using System.Security.Cryptography;
using Platform.Notifications;
using Platform.Storage.Audit;
using Platform.Storage.Backups;
using Platform.Storage.Journal;
using Platform.Storage.Migrations;
using Platform.Storage.Sqlite;

namespace Modules.Admin;

/// <param name="Steps">Migrations that brought the backup's schema up to date.</param>
/// <param name="Foreign">
/// Tables and columns that somebody had added to the source by hand. They were not restored.
/// </param>
public sealed record RestoreReport(
    BackupManifest Manifest,
    int Steps,
    IReadOnlyList<LostSecrets> Lost,
    IReadOnlyList<string> Foreign
)
{
    /// <summary>Files of the data folder that could not be put back.</summary>
    public IReadOnlyList<string> Unwritten { get; init; } = [];
}

/// <summary>
/// Fills an empty database of either product from a backup: the schema as it was then, the rows, and the migrations since.
/// All of it is one transaction, so a restore that fails or is killed leaves the target empty.
/// </summary>
public sealed class Restore
{
    private const string Staging = "restoring";

    /// <summary>Up to this age a backup explains the time that has passed. Beyond it, the clock has to be confirmed.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(92);

    private readonly OpenBackup _backup;
    private readonly BackupManifest _manifest;
    private readonly BackupKey? _key;
    private readonly int _bucketDays;
    private readonly SortedDictionary<string, long> _lost = new(StringComparer.Ordinal);
    private readonly List<string> _foreign = [];

    private Restore(OpenBackup backup, BackupKey? key, int bucketDays) =>
        (_backup, _manifest, _key, _bucketDays) = (backup, backup.Manifest, key, bucketDays);

    /// <param name="key">Null: the secrets are given up.</param>
    /// <param name="bucketDays">As <see cref="BucketOptions.BackupDays"/>.</param>
    /// <exception cref="BackupException">The file is damaged, the key is another one, or the target is not empty.</exception>
    /// <exception cref="NewerSchemaException">A newer hub made the backup.</exception>
    public static async Task<RestoreReport> RunAsync(
        OpenBackup backup,
        StorageOptions target,
        BackupKey? key,
        int bucketDays,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        backup.File.Verify(backup.Manifest);
        if (key is not null && key.Id != backup.Manifest.Key)
        {
            throw new BackupException(
                BackupFault.Key,
                "this backup was made with another key. Give the right one, or none to restore it without its secrets"
            );
        }

        var restore = new Restore(backup, key, bucketDays);
        var report = target.Postgres is { Length: > 0 }
            ? await restore.FillAsync(target, clock.GetUtcNow(), cancellation)
            : await restore.FillFolderAsync(target, clock.GetUtcNow(), cancellation);
        FolderMark.Remove(target.Data);
        return report with { Unwritten = VerificationFolder.Write(target.Data, backup.Manifest.Verification) };
    }

    private async Task<RestoreReport> FillFolderAsync(
        StorageOptions target,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var (media, staging) = (Path.Combine(target.Data, "media"), Path.Combine(target.Data, Staging));
        if (HubDatabase.MayExist(target) || Directory.Exists(media))
        {
            throw new BackupException(
                BackupFault.NotEmpty,
                $"the folder {target.Data} holds a database or media already. Restore into a new folder"
            );
        }

        // SQLite and its media are several files: they are made aside, and the database is moved into place last.
        Remove(staging);
        try
        {
            var report = await FillAsync(new StorageOptions { Data = staging }, now, cancellation);
            Directory.Move(PrivateFiles.Create(Path.Combine(staging, "media")), media);
            // A log that an earlier database left behind would be played into this one.
            File.Delete(Path.Combine(target.Data, $"{SqliteDatabase.FileName}-wal"));
            File.Move(
                Path.Combine(staging, SqliteDatabase.FileName),
                Path.Combine(target.Data, SqliteDatabase.FileName)
            );
            return report;
        }
        finally
        {
            Remove(staging);
        }

        static void Remove(string folder)
        {
            if (Directory.Exists(folder))
            {
                Directory.Delete(folder, recursive: true);
            }
        }
    }

    private async Task<RestoreReport> FillAsync(
        StorageOptions target,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var then = Migration.All.FirstOrDefault(step => step.Name == _manifest.Schema)
            ?? throw new NewerSchemaException(
                $"The backup has the schema {_manifest.Schema}, which this hub does not know. Restore it with the version that made it, or a newer one."
            );
        await using var database = await HubDatabase.OpenAsIsAsync(target, cancellation);
        using var lease = await database.WriteAsync(cancellation);
        if (database.Product == "sqlite")
        {
            // Without the write-ahead log nothing is written twice, and after the commit the one file is the whole database.
            await lease.Connection.ExecuteAsync("pragma foreign_keys = off; pragma journal_mode = delete");
        }

        await using var transaction = await lease.Connection.BeginTransactionAsync(cancellation);
        await lease.Connection.ExecuteAsync(database.MigrationLock.Begin, transaction: transaction);
        if ((await Schema.ReadAsync(database, transaction)).Count > 0)
        {
            throw new BackupException(
                BackupFault.NotEmpty,
                "the database has tables already. Restore into a new database, before any hub has started on it"
            );
        }

        if (
            database.Product != "sqlite"
            && await lease.Connection.ExecuteScalarAsync<string>("show server_encoding", transaction: transaction)
                != "UTF8"
        )
        {
            throw new DatabaseUnavailableException(
                "the database has to be in UTF8. Create it with: createdb --encoding UTF8 --template template0"
            );
        }

        await Migrator.RunAsync(database, transaction, [.. Migration.All.Take(then.Version)], cancellation);
        await LoadTablesAsync(database, transaction, cancellation);
        await transaction.Execute(AuditRows.MoveHead(_manifest.AuditPosition, _manifest.AuditHead));
        var steps = await Migrator.RunAsync(database, transaction, Migration.Unguarded, cancellation);
        // Media are written as this version writes them, so they need its schema.
        await LoadMediaAsync(database, transaction, now, cancellation);
        LostSecrets[] lost = [.. _lost.Select(static it => new LostSecrets(it.Key, it.Value))];
        foreach (
            var statement in Afterwards(await Schema.ReadAsync(database, transaction), lost, now)
                .Append(Backup.Record(_manifest, _backup.File.Name, _backup.File.Bytes, TimeSpan.Zero))
        )
        {
            await transaction.Long(statement);
        }

        await AuditRows.AppendAsync(
            database,
            lease.Connection,
            transaction,
            [new AuditWrite(now, "hub", BackupActions.Restore, "backup", _manifest.AuditHead)],
            cancellation
        );
        await transaction.CommitAsync(cancellation);
        return new RestoreReport(_manifest, steps, lost, _foreign);
    }

    private IEnumerable<Sql> Afterwards(ILookup<string, Column> schema, LostSecrets[] lost, DateTimeOffset now)
    {
        // Clients remember positions that this history does not have. With a new epoch they ask for a snapshot.
        var epoch = RandomNumberGenerator.GetHexString(8, lowercase: true);
        foreach (var table in schema.Where(static table => table.Any(static column => column.Name == "epoch")))
        {
            Sql renew = $"update {Sql.Names(table.Key)} set epoch = {epoch}";
            yield return renew;
        }

        if (_manifest.MediaInBucket > 0)
        {
            // The file can be restored again for a while, whatever this hub goes on to delete.
            yield return BucketPins.Add(_manifest.At, now.AddDays(_bucketDays));
        }

        // A daily backup records its own run as under way. And a restored database is no copy that has moved.
        Sql idle =
            $"update daily_backup set writing = null, taken_until = 0, failed_at = null, failure_zh = null, failure_en = null, home = null";
        yield return idle;

        yield return ClockGuard.CatchUp(now, MaxAge);
        yield return Webhooks.ReportLoss(_manifest.At, now);
        if (_key is not null)
        {
            yield return BackupKeys.StoreIfSaved(_key);
        }

        Sql unsent = InboxLines.SilenceAll;
        Sql hold = RestoreHold.Begin(now, _manifest.At, lost);
        foreach (var statement in lost.SelectMany(it => BackupRules.AfterLosing(it.Column, now)).Concat([unsent, hold]))
        {
            yield return statement;
        }
    }

    private async Task LoadTablesAsync(HubDatabase database, DbTransaction transaction, CancellationToken cancellation)
    {
        var schema = await Schema.ReadAsync(database, transaction);
        var loader = await TableLoader.BeginAsync(database, transaction);
        foreach (var part in _manifest.Tables)
        {
            if (!schema.Contains(part.Name))
            {
                _foreign.Add(part.Name);
                continue;
            }

            var columns = Array.ConvertAll(part.Columns, name =>
                schema[part.Name].FirstOrDefault(column => column.Name == name)
            );
            _foreign.AddRange(
                part.Columns.Where((_, nth) => columns[nth] is null).Select(name => $"{part.Name}.{name}")
            );
            // Migrations put rows into some tables, and the backup has what became of those.
            await transaction.Execute($"delete from {Sql.Names(part.Name)}");
            await loader.LoadAsync([.. columns.OfType<Column>()], Rows(part, columns), cancellation);
            if (await transaction.RowsAsync(part.Name) != part.Rows)
            {
                throw new BackupException(
                    BackupFault.File,
                    $"the table {part.Name} did not take all its rows; nothing was restored"
                );
            }
        }

        await loader.EndAsync();
    }

    private IEnumerable<object?[]> Rows(BackupPart part, Column?[] columns)
    {
        using var reader = _backup.File.Read(BackupFile.TableEntry(part.Name));
        var secrets = Array.ConvertAll(columns, static column =>
            column is not null && BackupRules.IsSecret(column) ? BackupRules.NameOf(column) : null
        );
        var row = new object?[columns.Count(static column => column is not null)];
        for (var left = part.Rows; left > 0; left--)
        {
            for (int read = 0, kept = 0; read < columns.Length; read++)
            {
                var value = BackupFile.ReadValue(reader);
                if (columns[read] is not null)
                {
                    row[kept++] = secrets[read] is { } column && value is byte[] seal ? Open(column, seal) : value;
                }
            }

            yield return row;
        }
    }

    private object Open(string column, byte[] seal)
    {
        if (_key is not null)
        {
            return _key.Open(column, seal);
        }

        _lost[column] = _lost.GetValueOrDefault(column) + 1;
        return BackupRules.InPlaceOf(seal);
    }

    private async Task LoadMediaAsync(
        HubDatabase database,
        DbTransaction transaction,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var lacking = (await transaction.Query<string>(MediaAudit.Own)).ToHashSet();
        foreach (var sha256 in await _backup.HashesAsync(cancellation))
        {
            await using var bytes = await MediaSources.OpenWholeAsync([_backup.Media], sha256, cancellation);
            if (bytes is null)
            {
                continue;
            }

            await (
                database.Product == "sqlite"
                    ? new FileBlobs(database).SaveAsync(sha256, bytes, cancellation)
                    : PostgresBlobs.SaveAsync(transaction.Connection!, sha256, bytes, now, cancellation)
            );
            // The copy that has just been restored is the one that counts: its object may be gone.
            await transaction.Execute(BucketBlobs.Leave(sha256, now));
            await transaction.Execute(MediaDamage.Clear(sha256));
            lacking.Remove(sha256);
        }

        foreach (var sha256 in lacking)
        {
            await transaction.Execute(MediaDamage.Add(sha256, now));
        }
    }
}
