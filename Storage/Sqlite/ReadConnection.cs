using System.Data;
using System.Text.RegularExpressions;
using Microsoft.Data.Sqlite;

namespace Storage.Sqlite;

/// <summary>
/// A connection that keeps its queries prepared. Dapper creates a command for every call, and SQLite takes longer to plan
/// a short query than to run it. Npgsql has such a cache built in; Microsoft.Data.Sqlite does not.
/// </summary>
internal sealed partial class ReadConnection(string settings) : SqliteConnection(settings)
{
    /// <summary>Enough for all pages that members open. A full cache is emptied, and the frequent queries come back first.</summary>
    internal const int Capacity = 192;

    private readonly Dictionary<string, SqliteCommand> _prepared = new(StringComparer.Ordinal);
    private SqliteDataReader? _reader;

    public override SqliteCommand CreateCommand() => new Query(this) { Connection = this, Transaction = Transaction };

    private SqliteDataReader Run(Query query, CommandBehavior behavior)
    {
        if (!_prepared.TryGetValue(query.CommandText, out var command))
        {
            if (_prepared.Count == Capacity)
            {
                _prepared.Values.ToList().ForEach(static old => old.Dispose());
                _prepared.Clear();
            }

            _prepared.Add(query.CommandText, command = new SqliteCommand(Limit().Replace(query.CommandText, "$0 + 0"), this));
        }

        command.Transaction = query.Transaction;
        command.Parameters.Clear();
        command.Parameters.AddRange(query.Parameters.Cast<SqliteParameter>());
        _reader = command.ExecuteReader(behavior);
        if (!_reader.HasRows && behavior.HasFlag(CommandBehavior.SequentialAccess))
        {
            // Most lists of a member are empty. Skipping the result saves Dapper from inspecting and mapping its columns.
            _reader.NextResult();
        }

        return _reader;
    }

    // SQLite plans a statement again on every run if its limit is a bare parameter, but not if it is an expression.
    [GeneratedRegex(@"\blimit @\w+")]
    private static partial Regex Limit();

    private sealed class Query(ReadConnection connection) : SqliteCommand
    {
        // A query inside another one bypasses the cache, which must not reuse or evict a statement that is being read.
        public override SqliteDataReader ExecuteReader(CommandBehavior behavior) =>
            connection._reader is { IsClosed: false } ? base.ExecuteReader(behavior) : connection.Run(this, behavior);
    }
}
