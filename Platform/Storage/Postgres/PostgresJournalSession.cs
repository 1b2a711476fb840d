using Npgsql;
using Platform.Storage.Journal;

namespace Platform.Storage.Postgres;

/// <summary>
/// The journal on PostgreSQL: a group costs two round trips whatever its size (heads and rows as arrays, commit).
/// A server silent for <see cref="JournalLimits.CommandSeconds"/> counts as away, and so does one that was given up.
/// </summary>
internal sealed class PostgresJournalSession : IJournalSession
{
    private readonly NpgsqlConnection _connection;
    private readonly CancellationToken _abandoned;
    private readonly BlockingCalls _calls;
    private readonly PostgresRowWriter _facts;
    private bool _begun;

    public PostgresJournalSession(PostgresDatabase database, NpgsqlConnection connection, CancellationToken abandoned)
    {
        (_connection, _abandoned, _calls) = (connection, abandoned, new BlockingCalls(Close, abandoned));
        _facts = new PostgresRowWriter(database, connection, _calls);
    }

    public bool IsAbandoned => _abandoned.IsCancellationRequested;

    /// <summary>Sent with the first rows, which saves a round trip.</summary>
    public void Begin() => _begun = false;

    public void Write(ReadOnlySpan<WriteBatch> batches)
    {
        var begin = !_begun;
        _begun = true;
        _facts.Write(batches, begin);
    }

    public void Savepoint()
    {
        if (!_begun)
        {
            Run("begin");
            _begun = true;
        }

        Run("savepoint batch");
    }

    public void ReleaseSavepoint() => Run("release savepoint batch");

    public void RollbackToSavepoint() => Run("rollback to savepoint batch");

    public void Commit() => Run("commit");

    public void Rollback() => Run("rollback");

    public Fault Classify(Exception error) =>
        error switch
        {
            RejectedException => Fault.Rejected,
            PostgresException { SqlState: PostgresErrorCodes.CheckViolation or PostgresErrorCodes.NotNullViolation } =>
                Fault.Invalid,
            PostgresException { SqlState: ['2', '3', ..] } => Fault.Rejected,
            // Connection, resources, operator, system, configuration: not this batch's fault.
            PostgresException
            {
                SqlState: ['0', '8', ..] or ['5', '3', ..] or ['5', '7', ..] or ['5', '8', ..] or ['F', '0', ..]
            } => Fault.Away,
            // A standby, behind an address that has moved to it before its promotion.
            PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } => Fault.Away,
            PostgresException => Fault.Poison,
            NpgsqlException or TimeoutException or IOException => Fault.Away,
            _ when _connection.State != System.Data.ConnectionState.Open => Fault.Away,
            _ => Fault.Poison,
        };

    public void Dispose() => _calls.Dispose();

    private void Close()
    {
        _facts.Dispose();
        _connection.Dispose();
    }

    private void Run(string sql) =>
        _calls.Run(() =>
        {
            using var command = new NpgsqlCommand(sql, _connection) { CommandTimeout = JournalLimits.CommandSeconds };
            return command.ExecuteNonQuery();
        });
}
