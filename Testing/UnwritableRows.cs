using Dapper;
using Platform.Storage;

namespace Testing;

/// <summary>Makes the database fail to insert rows with one value, until it is disposed of.</summary>
public sealed class UnwritableRows(HubDatabase database) : IAsyncDisposable
{
    private bool IsSqlite => database.Product == "sqlite";

    public static async Task<UnwritableRows> InAsync(HubDatabase database, string table, string column, string value)
    {
        var rows = new UnwritableRows(database);
        var trigger =
            $"create trigger unwritable before insert on {table} for each row when (new.{column} = '{value}')";
        await rows.ExecuteAsync(
            rows.IsSqlite
                ? $"{trigger} begin select raise(abort, 'unwritable'); end"
                : $"""
                create function unwritable() returns trigger language plpgsql as 'begin raise check_violation; end';
                {trigger} execute function unwritable()
                """
        );
        return rows;
    }

    public async ValueTask DisposeAsync() =>
        await ExecuteAsync(IsSqlite ? "drop trigger unwritable" : "drop function unwritable cascade");

    private Task<int> ExecuteAsync(string sql) =>
        database.WriteAsync(
            (connection, transaction) => connection.ExecuteAsync(sql, transaction: transaction),
            CancellationToken.None
        );
}
