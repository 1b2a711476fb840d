using System.Collections;
using System.Data;
using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Dapper;
using Microsoft.Data.Sqlite;
using Platform.Storage.Journal;

namespace Platform.Storage;

/// <summary>
/// A statement in which each value stands where it belongs. The compiler hands over text and values apart: what stands
/// in braces becomes a parameter and can never become SQL. A part that is a statement itself is taken in as one.
/// </summary>
[InterpolatedStringHandler]
public sealed class Sql
{
    private readonly List<object?> _values;

    public Sql(int literalLength, int formattedCount) => _values = new(formattedCount);

    public SqlShape Shape { get; private set; } = SqlShape.Empty;

    internal IReadOnlyList<object?> Values => _values;

    public void AppendLiteral(string text) => Shape = Shape.Then(text);

    public void AppendFormatted<T>(T value)
    {
        _values.Add(Stored(value));
        Shape = Shape.ThenValue();
    }

    /// <summary>
    /// Stored as everywhere: moments as Unix milliseconds, days as yyyy-MM-dd, enums by name, yes and no as 1 and 0.
    /// </summary>
    public static object? Stored<T>(T value) =>
        value switch
        {
            DateTimeOffset moment => moment.Ms(),
            DateOnly day => day.Text(),
            bool yes => yes.Bit(),
            int number => (long)number,
            Enum name => name.ToString(),
            string text => WithoutZero(text),
            // Npgsql takes a list, but no sequence that is still to be enumerated.
            IEnumerable<long> numbers and not IList => new ListParameter(numbers.ToArray()),
            IEnumerable<string?> texts when texts is not IList || texts.Any(HasZero) => new ListParameter(
                texts.Select(WithoutZero).ToArray()
            ),
            IEnumerable list and not byte[] => new ListParameter(list),
            _ => value,
        };

    public void AppendFormatted(Sql part)
    {
        Shape = Shape.Then(part.Shape);
        _values.AddRange(part._values);
    }

    /// <summary>A condition that holds if any of these, each a table with its <c>where</c>, has a row.</summary>
    public static Sql AnyRow(params Sql[] sources) =>
        sources.Select(HasRow).Aggregate(static (all, next) => $"{all} or {next}");

    /// <summary>A condition that holds if any of these does.</summary>
    public static Sql AnyOf(IEnumerable<Sql> conditions) =>
        $"({conditions.Aggregate((Sql)$"1 = 0", static (all, condition) => $"{all} or ({condition})")})";

    /// <summary>The first text that one of these scalar queries finds, or null. Absent queries are skipped.</summary>
    public static Sql FirstOf(IEnumerable<Sql?> queries) =>
        $"coalesce({queries.OfType<Sql>().Aggregate((Sql)$"null", static (all, query) => $"{all}, ({query})")}, null)";

    /// <summary>
    /// Quoted names of tables or columns, with commas between. For names that the schema itself gave, never for input.
    /// </summary>
    public static Sql Names(params IEnumerable<string> names) =>
        new(0, 0)
        {
            Shape = SqlShape.Empty.Then(
                string.Join(
                    ", ",
                    names.Select(static name => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"")
                )
            ),
        };

    /// <summary>A statement of the journal that has to change a row.</summary>
    public static RowWrite Must(Sql statement) => statement.Write(must: true);

    /// <summary>A statement of the journal that may find nothing to change.</summary>
    public static RowWrite May(Sql statement) => statement.Write(must: false);

    /// <summary>For the journal.</summary>
    public RowWrite Write(bool must) => new(Shape.Numbered, must, [.. _values]);

    /// <summary>For a reading.</summary>
    public (string Text, DynamicParameters Values) Read()
    {
        var values = new DynamicParameters();
        for (var i = 0; i < _values.Count; i++)
        {
            values.Add($"p{i + 1}", _values[i]);
        }

        return (Shape.Named, values);
    }

    private static Sql HasRow(Sql source) => $"exists (select 1 from {source})";

    private static bool HasZero(string? text) => text?.Contains('\0', StringComparison.Ordinal) == true;

    // PostgreSQL takes no text with a zero character, and its refusal can spoil the prepared statement for the next caller
    // (npgsql/npgsql#6391). An id with one in it names nothing.
    private static string? WithoutZero(string? text) => text?.Replace('\0', '\uFFFD');

    /// <summary>
    /// The values behind <c>in {list}</c> as one parameter, so that a statement reads the same however many they are: an array
    /// on PostgreSQL, JSON on SQLite. <see cref="HubDatabase.Dialect"/> writes the statement to match.
    /// </summary>
    internal sealed class ListParameter(IEnumerable list) : SqlMapper.ICustomQueryParameter
    {
        public IEnumerable Items => list;

        public string Json => JsonSerializer.Serialize(list, list.GetType());

        public void AddParameter(IDbCommand command, string name)
        {
            var parameter = command.CreateParameter();
            parameter.ParameterName = name;
            parameter.Value = parameter is SqliteParameter ? Json : list;
            command.Parameters.Add(parameter);
        }
    }
}

/// <summary>Statements in a transaction of their own, for what the journal is not to wait for.</summary>
public static class TransactionSql
{
    public static Task<int> Execute(this DbTransaction transaction, Sql sql)
    {
        var (text, values) = sql.Read();
        return transaction.Connection!.ExecuteAsync(text, values, transaction);
    }

    public static async Task<IReadOnlyList<T>> Query<T>(this DbTransaction transaction, Sql sql)
    {
        var (text, values) = sql.Read();
        return (await transaction.Connection!.QueryAsync<T>(text, values, transaction)).AsList();
    }
}
