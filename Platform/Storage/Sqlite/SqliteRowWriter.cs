using Microsoft.Data.Sqlite;
using Platform.Storage.Journal;

namespace Platform.Storage.Sqlite;

/// <summary>
/// The journal's statements on SQLite, each prepared once. A refused row throws; the caller rolls back.
/// </summary>
internal sealed class SqliteRowWriter(SqliteDatabase database, SqliteConnection connection)
    : RowWriter(database),
        IDisposable
{
    /// <summary>By <see cref="RowStatement"/>, or by text.</summary>
    private readonly Dictionary<object, SqliteStatement> _prepared = [];

    public override Rows Rows(RowStatement statement) => Prepare(statement, statement.Each, statement.Must);

    public override void Write(RowWrite row) => Prepare(row.Sql, row.Sql, row.MustChange).Bind(row.Values).Add();

    // There is one writer, over all processes.
    public override void Order() { }

    public void Run(string sql) => Prepare(sql, sql, must: false).Run();

    public void Dispose()
    {
        foreach (var statement in _prepared.Values)
        {
            statement.Dispose();
        }
    }

    private SqliteStatement Prepare(object key, string sql, bool must)
    {
        if (!_prepared.TryGetValue(key, out var statement))
        {
            _prepared.Add(key, statement = new SqliteStatement(connection, sql));
        }

        statement.Must = must;
        return statement;
    }
}
