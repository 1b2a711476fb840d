using System.Collections;
using System.Data.Common;
using System.Globalization;
using System.Text.RegularExpressions;
using Dapper;
using Npgsql;

namespace Platform.Storage.Postgres;

/// <summary>What decides a query's text and how its rows are read.</summary>
/// <param name="Nulls">A bit for each value that is null. Npgsql does not prepare a statement whose parameters change their types.</param>
/// <param name="Singles">A bit for each one-item list. It is compared as a value, so PostgreSQL keeps the plan.</param>
internal readonly record struct QueryForm(SqlShape Shape, UInt128 Nulls, UInt128 Singles, Type Row, bool FirstOnly)
{
    private const int Bits = 128;

    public static QueryForm From(Sql sql, Type row, bool firstOnly)
    {
        var (nulls, singles) = (UInt128.Zero, UInt128.Zero);
        for (var i = 0; i < sql.Values.Count; i++)
        {
            nulls |= sql.Values[i] is null ? Bit(i) : 0;
            singles |= sql.Values[i] is Sql.ListParameter { Items: IList { Count: 1 } } ? Bit(i) : 0;
        }

        return new QueryForm(sql.Shape, nulls, singles, row, firstOnly);
    }

    public bool IsNull(int value) => (Nulls & Bit(value)) != 0;

    public bool IsSingle(int value) => (Singles & Bit(value)) != 0;

    private static UInt128 Bit(int value) => value < Bits ? UInt128.One << value : 0;
}

/// <summary>A query with positional parameters, which Npgsql sends without parsing it.</summary>
internal sealed partial class PostgresQuery(QueryForm form)
{
    private Func<DbDataReader, object?>? _parser;

    public bool FirstOnly => form.FirstOnly;

    private string Text => field ??= WithPositionalParameters();

    private string WithPositionalParameters()
    {
        var parameters = 0;
        return Parameter().Replace(form.Shape.Named, Positional);

        string Positional(Match named)
        {
            var nth = int.Parse(named.Groups["nth"].ValueSpan, CultureInfo.InvariantCulture) - 1;
            var value = form.IsNull(nth) ? "null" : $"${++parameters}";
            return !named.Groups["in"].Success ? value
                : form.IsSingle(nth) ? $"= ({value})[1]"
                : $"= any({value})";
        }
    }

    public NpgsqlBatchCommand Command(Sql sql)
    {
        var command = new NpgsqlBatchCommand(Text);
        for (var i = 0; i < sql.Values.Count; i++)
        {
            if (!form.IsNull(i))
            {
                command.Parameters.Add(
                    sql.Values[i] switch
                    {
                        string text => new NpgsqlParameter<string> { TypedValue = text },
                        long number => new NpgsqlParameter<long> { TypedValue = number },
                        Sql.ListParameter list => new NpgsqlParameter { Value = list.Items },
                        var other => new NpgsqlParameter { Value = other ?? DBNull.Value },
                    }
                );
            }
        }

        return command;
    }

    public object? Parse(DbDataReader row) => (_parser ??= row.GetRowParser<object?>(form.Row))(row);

    [GeneratedRegex(@"(?<in>\bin )?@p(?<nth>\d+)")]
    private static partial Regex Parameter();
}
