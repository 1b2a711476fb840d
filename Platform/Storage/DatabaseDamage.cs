using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;
using Platform.Storage.Sqlite;

namespace Platform.Storage;

/// <summary>Reads the whole database to find damaged pages, while the hub goes on serving.</summary>
public static class DatabaseDamage
{
    private const int Named = 5;

    /// <summary>The database's own words, if this fault or one behind it says that it is damaged.</summary>
    public static string? In(Exception? fault) =>
        fault switch
        {
            null => null,
            SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_CORRUPT or SQLitePCL.raw.SQLITE_NOTADB } =>
                fault.Message,
            PostgresException { SqlState: PostgresErrorCodes.DataCorrupted or PostgresErrorCodes.IndexCorrupted } it =>
                it.MessageText,
            _ => In(fault.InnerException),
        };

    /// <summary>Names what is damaged; null if nothing is. On PostgreSQL it reads the tables, but neither indexes nor long values.</summary>
    public static async Task<string?> FindAsync(HubDatabase database, CancellationToken cancellation)
    {
        try
        {
            return database.Product == "sqlite"
                ? await InSqliteAsync(database)
                : await InPostgresAsync(database, cancellation);
        }
        catch (Exception fault) when (In(fault) is { } words)
        {
            return words;
        }
    }

    private static async Task<string?> InSqliteAsync(HubDatabase database)
    {
        // A connection of its own has no page in its cache.
        var settings = new SqliteConnectionStringBuilder(database.ConnectionString)
        {
            Mode = SqliteOpenMode.ReadOnly,
            Pooling = false,
        };
        await using var connection = new SqliteConnection(settings.ToString());
        await connection.OpenAsync();
        SqliteDatabase.GiveWayInside(connection);
        Task<string?> Check(string argument) =>
            TryAsync(async () =>
                await connection.ExecuteScalarAsync<string>($"pragma integrity_check({argument})")
                    is var said
                        and not "ok"
                    ? said
                    : null
            );

        if (await Check("1") is not { } first)
        {
            return null;
        }

        var tables = await connection.QueryAsync<string>(
            "select name from sqlite_master where type = 'table' order by name"
        );
        return await NameAsync(tables, table => Check(Quoted(table))) ?? first.ReplaceLineEndings(" ");
    }

    private static async Task<string?> InPostgresAsync(HubDatabase database, CancellationToken cancellation)
    {
        using var lease = await database.ReadAsync(cancellation);
        var tables = await lease.Connection.QueryAsync<string>(
            "select cast(tablename as text) from pg_tables where schemaname = current_schema() and tableowner = current_user order by 1"
        );
        return await NameAsync(tables, table => TryAsync(async () =>
            {
                // No index can answer for ctid.
                Sql scan = $"select count(ctid) from {Sql.Names(table)}";
                await lease.Connection.ExecuteAsync(
                    new CommandDefinition(scan.Shape.Named, commandTimeout: 0, cancellationToken: cancellation)
                );
                return null;
            }));
    }

    private static async Task<string?> NameAsync(IEnumerable<string> tables, Func<string, Task<string?>> check)
    {
        var damaged = new List<(string Table, string Words)>();
        foreach (var table in tables.TakeWhile(_ => damaged.Count < Named))
        {
            if (await check(table) is { } words)
            {
                damaged.Add(
                    (table, words.Split('\n').First(static it => !it.StartsWith("***", StringComparison.Ordinal)))
                );
            }
        }

        return damaged is [var first, ..]
            ? $"{string.Join(", ", damaged.Select(static it => it.Table))}: {first.Words}"
            : null;
    }

    private static async Task<string?> TryAsync(Func<Task<string?>> check)
    {
        try
        {
            return await check();
        }
        catch (DbException fault) when (In(fault) is { } words)
        {
            return words;
        }
    }

    private static string Quoted(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
}
