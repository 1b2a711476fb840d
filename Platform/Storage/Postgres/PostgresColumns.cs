using System.Collections;
using Npgsql;
using NpgsqlTypes;
using Platform.Storage.Journal;

namespace Platform.Storage.Postgres;

/// <summary>Rows of one statement as parallel arrays, kept and cleared between transactions.</summary>
internal sealed class PostgresColumns(RowStatement statement) : Rows
{
    private readonly NpgsqlBatchCommand _command = new(statement.All);

    // Made by the first row, which tells the types.
    private readonly List<IList> _columns = [];
    private int _next;

    public RowStatement Statement => statement;

    public int Count { get; private set; }

    /// <summary>Whether a row that had to change something did not when the statement was last sent.</summary>
    public bool Missed => statement.Must && Count > 0 && _command.RecordsAffected != Count;

    public override PostgresColumns Bind(string? value)
    {
        Next<string?>(NpgsqlDbType.Text).Add(value);
        return this;
    }

    public override PostgresColumns Bind(long value)
    {
        Next<long>(NpgsqlDbType.Bigint).Add(value);
        return this;
    }

    public override PostgresColumns Bind(long? value)
    {
        Next<long?>(NpgsqlDbType.Bigint).Add(value);
        return this;
    }

    public override void Add()
    {
        Count++;
        _next = 0;
    }

    public void AddTo(NpgsqlBatch batch)
    {
        if (Count > 0)
        {
            batch.BatchCommands.Add(_command);
        }
    }

    public void Clear()
    {
        _columns.ForEach(static column => column.Clear());
        (Count, _next) = (0, 0);
    }

    private List<T> Next<T>(NpgsqlDbType type)
    {
        if (_next == _columns.Count)
        {
            var column = new List<T>();
            _columns.Add(column);
            _command.Parameters.Add(
                new NpgsqlParameter<List<T>> { TypedValue = column, NpgsqlDbType = NpgsqlDbType.Array | type }
            );
        }

        return (List<T>)_columns[_next++];
    }
}
