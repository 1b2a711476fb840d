using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Platform.Storage.Sqlite;

/// <summary>
/// A connection that keeps its queries prepared, with their parameters and Dapper's row parsers. Setting those up takes longer
/// than running a short query. Npgsql has such a cache built in; Microsoft.Data.Sqlite does not.
/// </summary>
internal sealed class ReadConnection(string settings, Func<string, string> dialect) : SqliteConnection(settings)
{
    /// <summary>
    /// Enough for all pages that members open. A full cache is emptied, and the frequent queries come back first.
    /// </summary>
    internal const int Capacity = 256;

    private readonly Dictionary<(SqlShape Shape, Type Row), Prepared> _prepared = [];

    public List<T> Read<T>(Sql sql, int max)
    {
        var (command, parsers) = Prepare(sql, typeof(T));
        for (var i = 0; i < sql.Values.Count; i++)
        {
            command.Parameters[i].Value = sql.Values[i] is Sql.ListParameter list
                ? list.Json
                : sql.Values[i] ?? DBNull.Value;
        }

        var rows = new List<T>();
        using var reader = command.ExecuteReader();
        Func<DbDataReader, object?>? parse = null;
        while (rows.Count < max && reader.Read())
        {
            if (parse is null && TypesOf(reader) is var types && !parsers.TryGetValue(types, out parse))
            {
                parsers.Add(types, parse = reader.GetRowParser<object?>(typeof(T)));
            }

            rows.Add(Mapping.As<T>(parse!(reader)));
        }

        return rows;
    }

    private Prepared Prepare(Sql sql, Type row)
    {
        if (_prepared.TryGetValue((sql.Shape, row), out var known))
        {
            return known;
        }

        if (_prepared.Count == Capacity)
        {
            _prepared.Values.ToList().ForEach(static old => old.Command.Dispose());
            _prepared.Clear();
        }

        var command = new SqliteCommand(dialect(sql.Shape.Named), this);
        command.Parameters.AddRange(
            Enumerable
                .Range(1, sql.Values.Count)
                .Select(static nth => new SqliteParameter { ParameterName = $"@p{nth}" })
        );
        return _prepared[(sql.Shape, row)] = new Prepared(command, []);
    }

    // In SQLite a value has a type, not a column, and Dapper makes a parser for the types that it sees in the first row.
    private static string TypesOf(SqliteDataReader reader) =>
        string.Create(reader.FieldCount, reader.Handle, static (types, statement) =>
        {
            for (var i = 0; i < types.Length; i++)
            {
                types[i] = (char)raw.sqlite3_column_type(statement, i);
            }
        });

    private sealed record Prepared(SqliteCommand Command, Dictionary<string, Func<DbDataReader, object?>> Parsers);
}
