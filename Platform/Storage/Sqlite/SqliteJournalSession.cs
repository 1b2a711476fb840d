using Microsoft.Data.Sqlite;
using Platform.Storage.Journal;
using SQLitePCL;

namespace Platform.Storage.Sqlite;

/// <summary>
/// The journal on SQLite: prepared statements on the one writing connection, held for a transaction at a time.
/// </summary>
internal sealed class SqliteJournalSession(SqliteDatabase database) : IJournalSession
{
    private Lease? _lease;
    private SqliteRowWriter? _facts;

    public void Begin()
    {
        _lease = database.Write();
        _facts ??= new SqliteRowWriter(database, (SqliteConnection)_lease.Connection);
        try
        {
            _facts.Run("begin immediate");
        }
        catch
        {
            GiveBack();
            throw;
        }
    }

    public void Write(ReadOnlySpan<WriteBatch> batches)
    {
        foreach (var batch in batches)
        {
            batch.Write(_facts!);
        }
    }

    public void Savepoint() => _facts!.Run("savepoint batch");

    public void ReleaseSavepoint() => _facts!.Run("release batch");

    public void RollbackToSavepoint() => _facts!.Run("rollback to batch");

    public void Commit()
    {
        _facts!.Run("commit");
        GiveBack();
    }

    public void Rollback()
    {
        try
        {
            // Some errors have rolled back by themselves; a second rollback would fail for nothing.
            if (raw.sqlite3_get_autocommit(((SqliteConnection)_lease!.Connection).Handle) == 0)
            {
                _facts!.Run("rollback");
            }
        }
        finally
        {
            GiveBack();
        }
    }

    public Fault Classify(Exception error) =>
        error switch
        {
            RejectedException => Fault.Rejected,
            SqliteException { SqliteExtendedErrorCode: raw.SQLITE_CONSTRAINT_TRIGGER } => Fault.Poison,
            SqliteException { SqliteExtendedErrorCode: raw.SQLITE_CONSTRAINT_CHECK or raw.SQLITE_CONSTRAINT_NOTNULL } =>
                Fault.Invalid,
            SqliteException { SqliteErrorCode: raw.SQLITE_CONSTRAINT } => Fault.Rejected,
            SqliteException { SqliteErrorCode: raw.SQLITE_TOOBIG or raw.SQLITE_MISMATCH } => Fault.Poison,
            SqliteException => Fault.Away,
            _ => Fault.Poison,
        };

    public void Dispose()
    {
        if (_lease is not null)
        {
            Rollback();
        }

        _facts?.Dispose();
    }

    private void GiveBack()
    {
        _lease?.Dispose();
        _lease = null;
    }
}
