using Npgsql;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Storage.Postgres;

/// <summary>
/// A group of batches as statements over arrays: frequent facts as columns, rare ones a statement each.
/// </summary>
internal sealed class PostgresRowWriter(PostgresDatabase database, NpgsqlConnection connection, BlockingCalls calls)
    : RowWriter(database),
        IDisposable
{
    /// <summary>
    /// Taken before anything whose order counts over all processes: changes of relations and the audit's chain. The
    /// lock's number is this program's own; it ends with the transaction.
    /// </summary>
    internal const string OrderSql = "select pg_advisory_xact_lock(7110010)";

    private readonly Dictionary<RowStatement, PostgresColumns> _known = [];
    private readonly List<PostgresColumns> _rows = [];
    private readonly List<PostgresColumns> _orderedRows = [];
    private readonly PostgresColumns _audit = new(AuditRows.Append);
    private readonly List<(NpgsqlBatchCommand Command, bool MustChange)> _single = [];
    private readonly NpgsqlBatchCommand _begin = new("begin");
    private readonly NpgsqlBatchCommand _order = new(OrderSql);
    private bool _ordered;
    private readonly NpgsqlBatch _batch = new(connection) { Timeout = JournalLimits.CommandSeconds };

    /// <summary>
    /// Sends everything at once, first what must change a row. Where a head or fence differs, rows of its batch have been
    /// sent too, so the whole is refused: stale owners are rare, round trips are not.
    /// </summary>
    public void Write(ReadOnlySpan<WriteBatch> batches, bool begin)
    {
        Clear();
        foreach (var batch in batches)
        {
            batch.Write(this);
        }

        Send(begin);
    }

    public override Rows Rows(RowStatement statement) =>
        statement == AuditRows.Append ? _audit : Among(_rows, statement);

    public override Rows OrderedRows(RowStatement statement)
    {
        Order();
        return Among(_orderedRows, statement);
    }

    private PostgresColumns Among(List<PostgresColumns> others, RowStatement statement)
    {
        if (!_known.TryGetValue(statement, out var rows))
        {
            _known.Add(statement, rows = new PostgresColumns(statement));
            others.Insert(statement.Must ? 0 : others.Count, rows);
        }

        return rows;
    }

    public override void Write(RowWrite row)
    {
        var command = new NpgsqlBatchCommand(row.Sql);
        foreach (var value in row.Values)
        {
            // A null goes without a type: the server infers it from the column.
            command.Parameters.Add(new NpgsqlParameter { Value = value ?? DBNull.Value });
        }

        _single.Add((command, row.MustChange));
    }

    public override void Order() => _ordered = true;

    public void Dispose() => _batch.Dispose();

    private void Send(bool begin)
    {
        if (begin)
        {
            _batch.BatchCommands.Add(_begin);
        }

        foreach (var rows in _rows)
        {
            rows.AddTo(_batch);
        }

        // One lock before all that is ordered and the chain's head last: two processes never wait for each other.
        if (_ordered)
        {
            _batch.BatchCommands.Add(_order);
        }

        _orderedRows.ForEach(rows => rows.AddTo(_batch));
        foreach (var (command, _) in _single)
        {
            _batch.BatchCommands.Add(command);
        }

        _audit.AddTo(_batch);
        if (_batch.BatchCommands.Count == 0)
        {
            return;
        }

        calls.Run(_batch.ExecuteNonQuery);
        if (
            _known.Values.Any(static rows => rows.Missed)
            || _single.Exists(static single => single.MustChange && single.Command.RecordsAffected == 0)
        )
        {
            throw new RejectedException();
        }
    }

    private void Clear()
    {
        _batch.BatchCommands.Clear();
        _single.Clear();
        _ordered = false;
        _rows.ForEach(static rows => rows.Clear());
        _orderedRows.ForEach(static rows => rows.Clear());
        _audit.Clear();
    }
}
