using System.Data.Common;
using Platform.Storage.Backups;
using Platform.Storage.Migrations;

namespace Modules.Admin;

/// <summary>
/// Today's schema for a command that only reads. A database that has it is read itself. Of an older one, a private SQLite copy without
/// logs and secrets is migrated instead, and deleted afterwards.
/// </summary>
public sealed class ReadingCopy : IAsyncDisposable
{
    /// <summary>Most of a database's rows, and nothing that such a command reads.</summary>
    private static readonly string[] Logs =
    [
        "audit",
        "message",
        "reaction",
        "ballot",
        "attendance_mark",
        "roster_line",
        "ledger",
        "inbox",
        "reading",
    ];

    private readonly string? _folder;

    private ReadingCopy(HubDatabase database, string? folder) => (Database, _folder) = (database, folder);

    public HubDatabase Database { get; }

    public static async Task<ReadingCopy> OpenAsync(StorageOptions options, CancellationToken cancellation)
    {
        await using var source = HubDatabase.MayExist(options)
            ? await HubDatabase.OpenToReadAsync(options, cancellation)
            : null;
        if (source is not null && !await source.IsBehindAsync(cancellation))
        {
            return new ReadingCopy(HubDatabase.Connect(options), null);
        }

        var folder = Directory.CreateTempSubdirectory("hub-copy-").FullName;
        var copy = new ReadingCopy(HubDatabase.Connect(new StorageOptions { Data = folder }), folder);
        try
        {
            await copy.FillAsync(source, cancellation);
            return copy;
        }
        catch
        {
            await copy.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Database.DisposeAsync();
        if (_folder is not null)
        {
            Directory.Delete(_folder, recursive: true);
        }
    }

    private async Task FillAsync(HubDatabase? source, CancellationToken cancellation)
    {
        using var lease = await Database.WriteAsync(cancellation);
        await lease.Connection.ExecuteAsync("pragma foreign_keys = off");
        await using var transaction = await lease.Connection.BeginTransactionAsync(cancellation);
        if (source is not null)
        {
            await Migrator.RunAsync(
                Database,
                transaction,
                [.. Migration.All.Take((int)await source.VersionAsync(cancellation))],
                cancellation
            );
            await CopyAsync(source, transaction, cancellation);
        }

        await Migrator.RunAsync(Database, transaction, Migration.Unguarded, cancellation);
        await transaction.CommitAsync(cancellation);
    }

    private async Task CopyAsync(HubDatabase source, DbTransaction transaction, CancellationToken cancellation)
    {
        using var lease = await source.ReadAsync(cancellation);
        await using var moment = await source.SnapshotAsync(lease.Connection, cancellation);
        var loader = await TableLoader.BeginAsync(Database, transaction);
        foreach (
            var table in (await Schema.ReadAsync(Database, transaction)).Where(static it =>
                BackupRules.Holds(it.Key) && !Logs.Contains(it.Key)
            )
        )
        {
            await transaction.Execute($"delete from {Sql.Names(table.Key)}");
            await loader.LoadAsync([.. table], Rows(moment, [.. table]), cancellation);
        }

        await loader.EndAsync();
    }

    private static IEnumerable<object?[]> Rows(DbTransaction moment, Column[] columns)
    {
        Sql all = $"select {Sql.Names(columns.Select(static it => it.Name))} from {Sql.Names(columns[0].Table)}";
        var hidden = Array.ConvertAll(columns, static it => BackupRules.IsSecret(it) || BackupRules.IsBlanked(it));
        using var reader = moment.Connection!.ExecuteReader(all.Shape.Named, transaction: moment, commandTimeout: 0);
        while (reader.Read())
        {
            yield return
            [
                .. hidden.Select(
                    (isHidden, nth) => isHidden && !reader.IsDBNull(nth) ? Ids.New("") : reader.GetValue(nth)
                ),
            ];
        }
    }
}
