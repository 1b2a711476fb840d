using System.Data;
using System.Data.Common;
using System.IO.Compression;
using Platform.Storage.Backups;
using Platform.Storage.Journal;

namespace Modules.Admin;

/// <summary>A backup to write.</summary>
public sealed record BackupOrder(string Path, BackupKey Key)
{
    /// <summary>All tables and media are encrypted. Otherwise only the secrets are, and the rest restores without the key.</summary>
    public bool Encrypts { get; init; }

    /// <summary>The file is read back, and every hash in it checked, before it gets its name.</summary>
    public bool Verifies { get; init; }

    /// <summary>From where it takes the media that lie in the bucket. Null: it only refers to them.</summary>
    public BucketBlobs? WithBucket { get; init; }

    /// <summary>For so many days the bucket keeps what it refers to.</summary>
    public int BucketDays { get; init; }

    /// <summary>Earlier backups, which may still have a medium that is damaged in the hub.</summary>
    public IEnumerable<MediaSource> Earlier { get; init; } = [];

    /// <summary>As <see cref="BackupManifest.Hub"/>.</summary>
    internal string? Hub { get; init; }

    /// <summary>Where the media go. Null: into the file.</summary>
    internal MediaPool? Pool { get; init; }
}

/// <summary>
/// Writes the state of one moment into one file, while hubs go on serving. It never migrates: a backup comes before an
/// upgrade.
/// </summary>
public static class Backup
{
    /// <exception cref="BackupException">The file exists or cannot be written.</exception>
    public static async Task<BackupManifest> WriteAsync(
        HubDatabase database,
        BackupOrder order,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var path = order.Path;
        if (Path.Exists(path))
        {
            throw new BackupException(BackupFault.File, $"the file {path} exists already");
        }

        // Under its name there is a whole backup or nothing.
        var (partial, started) = ($"{path}.{Guid.NewGuid():N}.partial", clock.GetTimestamp());
        var (begun, isReferred) = (clock.Now(), false);
        var pins = order.BucketDays > 0 && await database.HasTableAsync("media_pin", cancellation);
        try
        {
            if (pins)
            {
                await database.Execute(BucketPins.Add(begun, begun.AddDays(order.BucketDays)), cancellation);
            }

            BackupManifest manifest;
            Dictionary<string, bool> found;
            await using (var stream = HeavyFile.Open(partial, PrivateFiles.New()))
            {
                using (var file = new BackupFile(new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true)))
                {
                    file.Key = order.Encrypts ? order.Key : null;
                    (manifest, found) = await WriteAsync(database, file, order, clock, cancellation);
                }

                stream.Flush(flushToDisk: true);
            }

            if (order.Verifies && await VerifyAsync(partial, cancellation, order.Key) is null)
            {
                throw new BackupException(BackupFault.Damaged, $"the file {path} did not read back as it was written");
            }

            File.Move(partial, path);
            isReferred = manifest.MediaInBucket > 0;
            // An older schema may have neither table.
            await database.WriteAudited(
                new AuditWrite(manifest.At, "hub", BackupActions.Write, "backup", manifest.AuditHead),
                Has("backup") ? [Record(manifest, path, new FileInfo(path).Length, clock.GetElapsedTime(started))] : [],
                cancellation
            );
            if (Has("media_damage"))
            {
                await new MediaDamage(database).Record(found, manifest.At, cancellation);
            }

            return manifest;

            bool Has(string table) => Array.Exists(manifest.Tables, it => it.Name == table);
        }
        catch (Exception fault) when (fault is (IOException and not BucketException) or UnauthorizedAccessException)
        {
            throw new BackupException(BackupFault.File, $"the file {path} cannot be written: {fault.Message}", fault);
        }
        finally
        {
            if (File.Exists(partial))
            {
                File.Delete(partial);
            }

            if (pins && !isReferred)
            {
                await database.Execute(BucketPins.Remove(begun), CancellationToken.None);
            }
        }
    }

    /// <summary>
    /// Null unless the database is damaged, or a restore would refuse its rows. SQLite's own shell does not enforce foreign keys, so an
    /// edit by hand can break one.
    /// </summary>
    public static async Task<BackupCause?> UnrestorableAsync(HubDatabase database, CancellationToken cancellation)
    {
        if (await DatabaseDamage.FindAsync(database, cancellation) is { } damage)
        {
            return BackupCause.DatabaseDamaged(damage);
        }

        Sql dangling = $"""select distinct "table" from pragma_foreign_key_check""";
        var tables = database.Product == "sqlite" ? await database.Query<string>(dangling, cancellation) : [];
        return tables.Any(BackupRules.Holds) ? BackupCause.Dangling(string.Join(", ", tables)) : null;
    }

    /// <summary>Reads a backup as a restore would before it writes. Null: it is missing or damaged.</summary>
    /// <param name="key">Without it, an encrypted backup is only compared with its hashes.</param>
    internal static async Task<BackupManifest?> VerifyAsync(
        string path,
        CancellationToken cancellation,
        BackupKey? key = null
    )
    {
        try
        {
            return await HeavyWork.Run(() => Task.FromResult(Read())).WaitAsync(cancellation);
        }
        catch (Exception fault) when (fault is BackupException or NewerSchemaException)
        {
            return null;
        }

        BackupManifest Read()
        {
            using var file = BackupFile.Peek(path, out var manifest);
            file.Key = manifest.IsEncrypted ? key : null;
            file.Verify(manifest);
            return manifest;
        }
    }

    /// <summary>What a process that was killed while it wrote this backup has left.</summary>
    internal static void RemovePartials(string path) =>
        Array.ForEach(
            Directory.GetFiles(Path.GetDirectoryName(path)!, $"{Path.GetFileName(path)}.*.partial"),
            File.Delete
        );

    /// <summary>The database and its media as they are stored. A backup is smaller: it is packed, and has no indexes.</summary>
    internal static async Task<long> MaxBytesAsync(HubDatabase database, CancellationToken cancellation)
    {
        Sql sqlite = $"""
            select (select page_count * page_size from pragma_page_count, pragma_page_size)
                + (select coalesce(sum(bytes), 0) from (
                    select max(m.bytes) as bytes from media m
                    where not exists (select 1 from media_object o where o.sha256 = m.sha256 and o.state = 'Stored')
                    group by m.sha256))
            """;
        Sql postgres = $"select pg_database_size(current_database())";
        return await database.First<long>(database.Product == "sqlite" ? sqlite : postgres, cancellation);
    }

    internal static Sql Record(BackupManifest manifest, string path, long bytes, TimeSpan took)
    {
        // A backup without a number may be one of a schema that has no column for it.
        var (column, number) =
            manifest.Number > 0 ? ((Sql)$", number", (Sql)$", {manifest.Number}") : ((Sql)$"", (Sql)$"");
        Sql record = $"""
            insert into backup (at, file, bytes, seconds, audit_head{column})
            values ({manifest.At}, {Path.GetFileName(path)}, {bytes},
                {(long)took.TotalSeconds}, {manifest.AuditHead}{number}) on conflict do nothing
            """;
        return record;
    }

    private static async Task<(BackupManifest Manifest, Dictionary<string, bool> Media)> WriteAsync(
        HubDatabase database,
        BackupFile file,
        BackupOrder order,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        using var kept = database.Product == "sqlite" ? await FileBlobs.KeepAsync(database.Folder, cancellation) : null;
        using var lease = await database.ReadAsync(cancellation);
        await using var moment = await database.SnapshotAsync(lease.Connection, cancellation);
        var at = clock.GetUtcNow();
        var (position, head) = (await moment.Query<(long, string)>($"select id, hash from audit_head"))[0];
        var step = (await moment.Query<string>($"select name from schema_version order by version desc limit 1"))[0];
        var tables = new List<BackupPart>();
        foreach (
            var table in (await Schema.ReadAsync(database, moment)).Where(static table => BackupRules.Holds(table.Key))
        )
        {
            var (rows, sha256) = await file.AddAsync(
                BackupFile.TableEntry(table.Key),
                CompressionLevel.Fastest,
                writer => WriteRowsAsync(moment, [.. table], order.Key, writer, cancellation)
            );
            tables.Add(new BackupPart(table.Key, [.. table.Select(static column => column.Name)], rows, sha256));
        }

        var (media, hasObjects) = (
            new MediaBackup(database, moment, order),
            tables.Exists(static table => table.Name == "media_object")
        );
        var entry = await file.AddAsync("media", CompressionLevel.NoCompression, writer =>
            media.WriteAsync(writer, hasObjects, cancellation)
        );
        var givenUp = tables.Exists(static table => table.Name == "media_damage")
            ? await moment.Query<string>($"select sha256 from media_damage where given_up_at is not null")
            : [];
        Sql next = $"select coalesce(max(number), 0) + 1 from backup";
        var number = tables.Exists(static table => table.Name == "known_backup") ? await moment.Long(next) : 0;
        var manifest = new BackupManifest(
            order.Encrypts ? BackupManifest.EncryptedFormat
                : media.Shared.Count > 0 ? BackupManifest.SharedMediaFormat
                : BackupManifest.SelfContainedFormat,
            at,
            database.Product,
            step,
            order.Key.Id,
            position,
            head,
            [.. tables],
            new BackupPart("media", [], entry.Rows, entry.Sha256),
            media.Missing.Count
        )
        {
            MediaInBucket = media.InBucket,
            MediaGivenUp = givenUp.Count(media.Missing.Contains),
            Hub = order.Hub,
            Number = number,
            Writer = $"{Environment.MachineName}:{database.Folder}",
            SharedMedia = media.Shared,
            DamagedMedia = [.. media.Checked.Where(static it => !it.Value).Select(static it => it.Key)],
            Verification = VerificationFolder.Read(database.Folder),
        };
        file.Add(manifest);
        return (manifest, media.Checked);
    }

    private static async Task<long> WriteRowsAsync(
        DbTransaction moment,
        Column[] columns,
        BackupKey key,
        BinaryWriter writer,
        CancellationToken cancellation
    )
    {
        var (secret, blanked) = (
            Array.ConvertAll(columns, BackupRules.IsSecret),
            Array.ConvertAll(columns, BackupRules.IsBlanked)
        );
        Sql all =
            $"select {Sql.Names(columns.Select(static column => column.Name))} from {Sql.Names(columns[0].Table)}";
        await using var reader = await ReadAsync(moment, all, cancellation);
        var rows = 0L;
        for (; await reader.ReadAsync(cancellation); rows++)
        {
            for (var i = 0; i < columns.Length; i++)
            {
                var value = blanked[i] ? "" : reader.GetValue(i);
                BackupFile.WriteValue(
                    writer,
                    secret[i] && value is (string { Length: > 0 } or byte[])
                        ? key.Seal(BackupRules.NameOf(columns[i]), value)
                        : value
                );
            }
        }

        return rows;
    }

    private static Task<DbDataReader> ReadAsync(DbTransaction moment, Sql sql, CancellationToken cancellation) =>
        moment.Connection!.ExecuteReaderAsync(
            new CommandDefinition(
                sql.Shape.Named,
                transaction: moment,
                commandTimeout: 0,
                cancellationToken: cancellation
            ),
            CommandBehavior.SequentialAccess
        );
}
