using System.Collections.Concurrent;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using Platform.Storage.Audit;
using Platform.Storage.Journal;
using Platform.Storage.Migrations;

namespace Platform.Storage.Sqlite;

/// <summary>
/// SQLite in one folder: <c>hub.db</c> in WAL with full synchronisation, so a commit survives a power cut.
/// One connection writes, at one caller's turn at a time; several read. A full disk or a foreign lock longer than
/// <see cref="BusyMs"/> is an exception to the caller and leaves the database whole.
/// </summary>
public sealed class SqliteDatabase : HubDatabase
{
    public const string FileName = "hub.db";

    /// <summary>Readers at once; more callers wait.</summary>
    public const int Readers = 8;
    private const int BusyMs = 5_000;
    private const int StepsBetweenGlances = 1_000;

    /// <summary>How long commits may wait while readers keep the log from being emptied.</summary>
    private const int EmptyLogWaitMs = 20;

    /// <summary>"Hub1" in ASCII, in the header of a file whose free pages hold nothing that was deleted.</summary>
    private const int CleanFileId = 0x48756231;

    private readonly string _folder;
    private readonly SqliteConnection _writer;
    private readonly SemaphoreSlim _writing = new(1, 1);
    private readonly SemaphoreSlim _reading = new(Readers, Readers);

    /// <summary>The one that was used last goes out first: it has the most pages in its cache.</summary>
    private readonly ConcurrentStack<ReadConnection> _readers = [];

    static SqliteDatabase()
    {
        const int MemoryStatistics = 9,
            StatementJournalSpill = 26;
        SQLitePCL.Batteries_V2.Init();
        // SQLite would count its memory under one lock for the whole process.
        _ = SQLitePCL.raw.sqlite3_config(MemoryStatistics, 0);
        // A statement with a trigger copies each page that it changes. Once that has passed 64 KB, every later statement of the
        // transaction would copy them to a file. From 128 KB on, SQLite cannot write the copy out and reports a full disk.
        _ = SQLitePCL.raw.sqlite3_config(StatementJournalSpill, 120 * 1024);
    }

    private SqliteDatabase(string folder, SqliteConnection writer)
    {
        _folder = folder;
        _writer = writer;
        Bulk = new SqliteBulkWriter();
    }

    public override string Product => "sqlite";

    public override string ConnectionString =>
        new SqliteConnectionStringBuilder
        {
            DataSource = Path.Combine(_folder, FileName),
            Mode = SqliteOpenMode.ReadWrite,
            DefaultTimeout = BusyMs / 1000,
        }.ToString();

    internal override string AwayMessage => $"The database file {Path.Combine(_folder, FileName)} cannot be opened.";

    // The writer's transaction has taken the file's write lock already: it begins immediate.
    public override MigrationLock MigrationLock { get; } = new("select 1");

    // Any number is a write: it goes into the file's header, and comes back with the commit.
    internal override string ProofSql => "pragma user_version = 1";

    public override Sql ServerIdentity => $"select 'sqlite'";

    public override IBulkWriter Bulk { get; }

    public static SqliteDatabase Create(string folder)
    {
        try
        {
            folder = PrivateFiles.CreateData(folder);
            var file = Path.Combine(folder, FileName);
            // Before SQLite sees it: beside an empty file it would discard the write-ahead log.
            if (new FileInfo(file) is { Exists: false } or { Length: 0 })
            {
                FolderMark.RefuseNewDatabase(new StorageOptions { Data = folder });
            }

            try
            {
                // SQLite gives its other files the mode of this one.
                new FileStream(file, PrivateFiles.New()).Dispose();
            }
            catch (IOException) when (File.Exists(file))
            {
                // It is there, and was not opened: closing it would take away the locks that this process may hold on it.
            }

            return new SqliteDatabase(
                folder,
                Open(new SqliteConnection(Settings(folder, SqliteOpenMode.ReadWriteCreate)), WriterSettings)
            );
        }
        catch (Exception error)
            when (error is IOException or UnauthorizedAccessException or SqliteException or ArgumentException)
        {
            throw new DatabaseUnavailableException($"The data folder {folder} cannot be opened.", error);
        }
    }

    public override async ValueTask DisposeAsync()
    {
        await _writing.WaitAsync();
        while (_readers.TryPop(out var reader))
        {
            await reader.DisposeAsync();
        }

        await _writer.DisposeAsync();
        _writing.Dispose();
        _reading.Dispose();
    }

    public override long LogBytes =>
        new FileInfo(Path.Combine(_folder, FileName + "-wal")) is { Exists: true } log ? log.Length : 0;

    public override async Task EmptyLogAsync(CancellationToken cancellation)
    {
        if (LogBytes == 0)
        {
            return;
        }

        using var lease = await WriteAsync(cancellation);
        try
        {
            await _writer.ExecuteAsync($"pragma busy_timeout = {EmptyLogWaitMs}; pragma wal_checkpoint(truncate)");
        }
        finally
        {
            await _writer.ExecuteAsync($"pragma busy_timeout = {BusyMs}");
        }
    }

    private protected override async Task EraseFreePagesAsync(bool isNew, CancellationToken cancellation)
    {
        using var lease = await WriteAsync(cancellation);
        if (await _writer.ExecuteScalarAsync<int>("pragma application_id") == CleanFileId)
        {
            return;
        }

        try
        {
            await _writer.ExecuteAsync(isNew ? "select 1" : "vacuum");
            await _writer.ExecuteAsync($"pragma application_id = {CleanFileId}");
        }
        catch (SqliteException fault) when (fault.SqliteErrorCode == SQLitePCL.raw.SQLITE_FULL)
        {
            // A hub whose disk has no room for the copy still serves, and the next start tries again.
        }
    }

    public override async Task<IReadOnlyList<T>> Query<T>(Sql sql, CancellationToken cancellation = default)
    {
        using var lease = await ReadAsync(cancellation);
        return ((ReadConnection)lease.Connection).Read<T>(sql, int.MaxValue);
    }

    public override async Task<T?> First<T>(Sql sql, CancellationToken cancellation = default)
        where T : default
    {
        using var lease = await ReadAsync(cancellation);
        return ((ReadConnection)lease.Connection).Read<T>(sql, 1).FirstOrDefault();
    }

    public override async ValueTask<Lease> ReadAsync(CancellationToken cancellation)
    {
        await _reading.WaitAsync(cancellation);
        try
        {
            return HeavyWork.IsCurrent ? LendToLane(TakeReader()) : new Lease(TakeReader(), GiveBackReader);
        }
        catch
        {
            _reading.Release();
            throw;
        }
    }

    internal override ValueTask<Lease> ReadAsideAsync(CancellationToken cancellation) =>
        new(new Lease(TakeReader(), reader => _readers.Push((ReadConnection)reader)));

    public override async ValueTask<Lease> WriteAsync(CancellationToken cancellation)
    {
        var haste = Lane.Current?.Hurry();
        try
        {
            await _writing.WaitAsync(cancellation);
        }
        catch
        {
            haste?.Dispose();
            throw;
        }

        return haste is null ? new Lease(_writer, GiveBackWriter) : new Lease(_writer, writer =>
            {
                GiveBackWriter(writer);
                haste.Dispose();
            });
    }

    /// <summary>The writer for a caller that has a thread of its own: the journal.</summary>
    internal Lease Write()
    {
        _writing.Wait();
        return new Lease(_writer, GiveBackWriter);
    }

    // Deferred: a reader takes no lock that a writer waits for.
    public override ValueTask<DbTransaction> SnapshotAsync(DbConnection connection, CancellationToken cancellation) =>
        ValueTask.FromResult<DbTransaction>(((SqliteConnection)connection).BeginTransaction(deferred: true));

    // Otherwise an index's pages go to the log and are read back again and again.
    public override IDisposable WidenCache(DbConnection writer)
    {
        var handle = ((SqliteConnection)writer).Handle;
        _ = SQLitePCL.raw.sqlite3_exec(handle, "pragma cache_size = -196608");
        return new Lease(writer, _ => SQLitePCL.raw.sqlite3_exec(handle, WriterCache));
    }

    internal override IJournalSession OpenJournalSession() => new SqliteJournalSession(this);

    // There is one writer, over all processes.
    public override Task OrderAsync(
        DbConnection connection,
        DbTransaction transaction,
        CancellationToken cancellation
    ) => Task.CompletedTask;

    private protected override string InList => "in (select value from json_each($1))";

    private protected override string Place => $"the data folder {Folder}";

    // Some file systems find out only at a flush or a truncation, which SQLite reports as any other I/O error.
    private protected override bool IsFull(Exception fault) =>
        base.IsFull(fault)
        || (
            fault is SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_IOERR }
            && DiskSpace.From(Folder)?.Free < 1 << 20
        );

    public override bool IsConflict(Exception error) =>
        error is SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_CONSTRAINT };

    private void GiveBackWriter(DbConnection connection) => _writing.Release();

    private SqliteConnection TakeReader() =>
        _readers.TryPop(out var open)
            ? open
            : Open(new ReadConnection(Settings(_folder, SqliteOpenMode.ReadOnly), Dialect), ReaderSettings);

    /// <summary>Has heavy work give way in the middle of a long statement.</summary>
    internal static void GiveWayInside(SqliteConnection connection) =>
        SQLitePCL.raw.sqlite3_progress_handler(
            connection.Handle,
            StepsBetweenGlances,
            static _ =>
            {
                HeavyWork.GiveWay();
                return 0;
            },
            null
        );

    private Lease LendToLane(SqliteConnection reader)
    {
        GiveWayInside(reader);
        return new Lease(reader, _ =>
        {
            SQLitePCL.raw.sqlite3_progress_handler(reader.Handle, 0, null, null);
            GiveBackReader(reader);
        });
    }

    private void GiveBackReader(DbConnection connection)
    {
        _readers.Push((ReadConnection)connection);
        _reading.Release();
    }

    private static string Settings(string folder, SqliteOpenMode mode) =>
        new SqliteConnectionStringBuilder
        {
            DataSource = Path.Combine(folder, FileName),
            Mode = mode,
            ForeignKeys = true,
            Pooling = false,
            DefaultTimeout = BusyMs / 1000,
        }.ToString();

    private static SqliteConnection Open(SqliteConnection connection, string pragmas)
    {
        try
        {
            connection.Open();
            connection.Execute(pragmas);
            KeepPlans(connection);
            connection.CreateFunction<string, string, string, string, string>(
                "audit_digest",
                AuditHash.Digest,
                isDeterministic: true
            );
            connection.CreateFunction<string, long, long, string, string, string, string>(
                "audit_hash",
                AuditHash.Link,
                isDeterministic: true
            );
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Turns on the query planner stability guarantee. Without it, SQLite plans most prepared statements again whenever a value
    /// is bound. With it, a query that needs a partial index must spell the index's condition as a literal.
    /// </summary>
    private static void KeepPlans(SqliteConnection connection)
    {
        const int EnableQpsg = 1007;
        SqliteException.ThrowExceptionForRC(
            SQLitePCL.raw.sqlite3_db_config(connection.Handle, EnableQpsg, 1, out _),
            connection.Handle
        );
    }

    // No memory map: SQLite takes it down after every commit, and each reader then pays a page fault for each page.
    private const string ReaderSettings = """
        pragma busy_timeout = 5000;
        pragma cache_size = -16384;
        """;

    private const string WriterCache = "pragma cache_size = -32768";

    // With secure_delete, SQLite overwrites what it deletes.
    private const string WriterSettings = $"""
        pragma journal_mode = wal;
        pragma synchronous = full;
        pragma secure_delete = on;
        pragma busy_timeout = 5000;
        {WriterCache};
        pragma wal_autocheckpoint = 4000;
        """;
}
