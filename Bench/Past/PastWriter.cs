using System.Data.Common;
using Dapper;
using Platform.Storage;

namespace Bench.Past;

/// <summary>Writes millions of rows beside the journal, without a time limit and without waiting for the disk.</summary>
internal sealed class PastWriter(HubDatabase database)
{
    public HubDatabase Database => database;

    public bool IsSqlite => database.Product == "sqlite";

    public async Task Execute(Sql sql)
    {
        using var lease = await LeaseAsync();
        var (text, values) = sql.Read();
        await lease.Connection.ExecuteAsync(database.Dialect(text), values, commandTimeout: 0);
    }

    public async Task InsertAsync(string table, string columns, IEnumerable<object?[]> rows)
    {
        using var lease = await LeaseAsync();
        await using DbTransaction transaction = await lease.Connection.BeginTransactionAsync();
        await database.Bulk.WriteAsync(
            lease.Connection,
            transaction,
            new BulkTable(table, columns),
            rows.Select(static row => Array.ConvertAll(row, Sql.Stored)),
            default
        );
        await transaction.CommitAsync();
    }

    public async Task<IDictionary<string, object?>[]> RowsAsync(string table, Sql condition)
    {
        Sql sql = $"select * from {Sql.Names(table)} where {condition}";
        using var lease = await database.ReadAsync(default);
        var (text, values) = sql.Read();
        return
        [
            .. (await lease.Connection.QueryAsync(database.Dialect(text), values)).Cast<IDictionary<string, object?>>(),
        ];
    }

    private async Task<Lease> LeaseAsync()
    {
        var lease = await database.WriteAsync(default);
        await lease.Connection.ExecuteAsync(
            IsSqlite
                ? "pragma synchronous = off; pragma cache_size = -1500000; pragma temp_store = memory"
                : "set synchronous_commit = off; set work_mem = '256MB'; set statement_timeout = 0; set jit = off"
        );
        return lease;
    }
}
