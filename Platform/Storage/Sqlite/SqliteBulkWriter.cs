using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Platform.Storage.Sqlite;

/// <summary>Bulk rows through one prepared statement.</summary>
internal sealed class SqliteBulkWriter : IBulkWriter
{
    /// <summary>From so many rows on, sorting an index once is quicker than finding the place of each row in it.</summary>
    internal const int MinRowsToRebuild = 20_000;

    public async Task WriteAsync(
        DbConnection connection,
        DbTransaction transaction,
        BulkTable table,
        IEnumerable<object?[]> rows,
        CancellationToken cancellation
    )
    {
        var indexes = await WorthRebuilding(transaction, table, rows);
        foreach (var (name, _) in indexes)
        {
            await transaction.Execute($"drop index {Sql.Names(name)}");
        }

        Insert((SqliteConnection)connection, table, rows, cancellation);
        foreach (var (_, definition) in indexes)
        {
            await connection.ExecuteAsync(definition, transaction: transaction);
        }
    }

    /// <summary>Unique indexes stay, because they judge the rows.</summary>
    private static async Task<IReadOnlyList<(string Name, string Definition)>> WorthRebuilding(
        DbTransaction transaction,
        BulkTable table,
        IEnumerable<object?[]> rows
    ) =>
        table.MayRebuildIndexes && rows.TryGetNonEnumeratedCount(out var count) && count >= MinRowsToRebuild
            ? await transaction.Query<(string, string)>(
                $"""
                select name, sql from sqlite_master
                where type = 'index' and tbl_name = {table.Name} and sql like 'create index %'
                    and (select count(*) from {Sql.Names(table.Name)}) < {count}
                """
            )
            : [];

    private static void Insert(
        SqliteConnection connection,
        BulkTable table,
        IEnumerable<object?[]> rows,
        CancellationToken cancellation
    )
    {
        using var statement = new SqliteStatement(connection, table.Insert);
        foreach (var row in rows)
        {
            cancellation.ThrowIfCancellationRequested();
            foreach (var value in row)
            {
                _ = value is long number ? statement.Bind(number) : statement.Bind(value as string);
            }

            statement.Run();
        }
    }
}
