using System.Collections.Concurrent;
using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Dapper;
using Microsoft.Extensions.Logging;
using Platform.Storage.Journal;
using Platform.Storage.Migrations;
using Platform.Storage.Postgres;
using Platform.Storage.Sqlite;

namespace Platform.Storage;

/// <summary>
/// The hub's database: SQLite in a folder or PostgreSQL. Opening it brings the schema up to date.
/// When the database goes away later, reads and writes throw <see cref="DbException"/> and work again once it is back;
/// only the journal answers without throwing.
/// </summary>
public abstract partial class HubDatabase : IAsyncDisposable
{
    static HubDatabase() => Mapping.Register();

    /// <summary><c>sqlite</c> or <c>postgres</c>.</summary>
    public abstract string Product { get; }

    /// <summary>The data folder: of SQLite and its pictures, or only of what is spooled.</summary>
    public string Folder { get; private set; } = "";

    public abstract string ConnectionString { get; }

    /// <summary>Orleans opens connections of its own here, for the membership of a cluster.</summary>
    public virtual DbDataSource MembershipSource => throw new NotSupportedException("A cluster needs PostgreSQL.");

    /// <summary>As far as <see cref="WatchAsync"/> has found.</summary>
    public virtual Reach Reach => Reach.Steady;

    /// <summary>For a process that serves: from now on a silent server counts as failed, and its successor is followed.</summary>
    public virtual Task WatchAsync(ILogger log) => Task.CompletedTask;

    /// <summary>Opens the database and migrates it under a lock.</summary>
    /// <exception cref="DatabaseUnavailableException">It cannot be reached or opened.</exception>
    /// <exception cref="NewerSchemaException">A newer hub wrote it.</exception>
    /// <exception cref="DataFolderException">It would be a new one, in a folder that has been used.</exception>
    public static Task<HubDatabase> OpenAsync(StorageOptions options, CancellationToken cancellation = default) =>
        OpenAsync(options, async database =>
        {
            var isNew = !await database.HasTableAsync("schema_version", cancellation);
            if (isNew)
            {
                FolderMark.RefuseNewDatabase(options);
            }

            await Migrator.RunAsync(database, Migration.All, cancellation);
            await database.EraseFreePagesAsync(isNew, cancellation);
        });

    /// <summary>Opens the database with whatever schema it has, or none.</summary>
    /// <exception cref="DatabaseUnavailableException">It cannot be reached or opened.</exception>
    public static Task<HubDatabase> OpenAsIsAsync(StorageOptions options, CancellationToken cancellation = default) =>
        OpenAsync(options, async database => (await database.WriteAsync(cancellation)).Dispose());

    /// <summary>For a command that only reads: an older schema stays as it is.</summary>
    /// <exception cref="DatabaseUnavailableException">It cannot be reached or opened.</exception>
    /// <exception cref="NewerSchemaException">A newer hub wrote it.</exception>
    public static Task<HubDatabase> OpenToReadAsync(StorageOptions options, CancellationToken cancellation = default) =>
        OpenAsync(options, async database =>
            Migrator.RefuseNewer(await database.VersionAsync(cancellation), Migration.All[^1].Version)
        );

    /// <summary>The last migration that it has had; 0 where no hub has run on it.</summary>
    public async Task<long> VersionAsync(CancellationToken cancellation = default) =>
        await HasTableAsync("schema_version", cancellation)
            ? await First<long>($"select coalesce(max(version), 0) from schema_version", cancellation)
            : 0;

    /// <summary>Whether this program has migrations for it.</summary>
    public async Task<bool> IsBehindAsync(CancellationToken cancellation) =>
        await VersionAsync(cancellation) < Migration.All[^1].Version;

    private static async Task<HubDatabase> OpenAsync(StorageOptions options, Func<HubDatabase, Task> prepare)
    {
        HubDatabase? database = null;
        try
        {
            var mode = options.Postgres is { Length: > 0 } server
                ? await Pooler.ModeAsync(server, default)
                : PoolMode.Direct;
            database = mode.Works()
                ? Connect(options, mode)
                : throw new DatabaseUnavailableException(
                    $"PostgreSQL is behind a pooler in {mode.Name()}: {Pooler.Advice}."
                );
            await prepare(database);
            return database;
        }
        catch (Exception error)
        {
            await (database?.DisposeAsync() ?? ValueTask.CompletedTask);
            if (error is DbException or TimeoutException)
            {
                throw new DatabaseUnavailableException(database?.AwayMessage ?? PostgresDatabase.Away, error);
            }

            throw;
        }
    }

    /// <summary>Leaves the schema as it is, for whoever only looks.</summary>
    /// <exception cref="DatabaseUnavailableException">It cannot be opened.</exception>
    public static HubDatabase Connect(StorageOptions options, PoolMode mode = PoolMode.Direct)
    {
        ArgumentNullException.ThrowIfNull(options);
        HubDatabase database = options.Postgres is { Length: > 0 } server
            ? PostgresDatabase.Create(server, mode)
            : SqliteDatabase.Create(options.Data);
        database.Folder = Path.GetFullPath(options.Data);
        return database;
    }

    public async Task<bool> HasTableAsync(string name, CancellationToken cancellation) =>
        await FirstAsync<long>(
            Product == "sqlite"
                ? "select count(*) from sqlite_master where name = @name"
                : "select count(to_regclass(@name))",
            new { name },
            cancellation
        ) > 0;

    /// <summary>
    /// False: there is none yet, and <c>OpenAsync</c> would make it. Whether a server has one only opening tells.
    /// </summary>
    public static bool MayExist(StorageOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return options.Postgres is { Length: > 0 } || File.Exists(Path.Combine(options.Data, SqliteDatabase.FileName));
    }

    /// <summary>Whether a write that changes nothing is committed now.</summary>
    public async Task<bool> CanWriteAsync(CancellationToken cancellation = default)
    {
        try
        {
            await OneStatement(
                () => WriteAsync(cancellation),
                connection => connection.ExecuteAsync(new CommandDefinition(ProofSql, cancellationToken: cancellation))
            );
            return true;
        }
        catch (Exception error) when (error is DbException or TimeoutException)
        {
            return false;
        }
    }

    /// <summary>
    /// The certificate by which the processes of a cluster know each other (PostgreSQL only); whoever comes first makes
    /// it.
    /// </summary>
    public async Task<byte[]> ClusterCertificateAsync(Func<byte[]> make, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(make);
        using var lease = await WriteAsync(cancellation);
        return await ReadAsync() ?? await MakeAsync();

        Task<byte[]?> ReadAsync() =>
            lease.Connection.ExecuteScalarAsync<byte[]?>(
                new CommandDefinition("select pkcs12 from cluster_certificate", cancellationToken: cancellation)
            );

        async Task<byte[]> MakeAsync()
        {
            await lease.Connection.ExecuteAsync(
                new CommandDefinition(
                    "insert into cluster_certificate (id, pkcs12) values (1, @Made) on conflict (id) do nothing",
                    new { Made = make() },
                    cancellationToken: cancellation
                )
            );
            return (await ReadAsync())!;
        }
    }

    /// <summary>
    /// Empties SQLite's write-ahead log, which holds earlier versions of pages in the order of their commits. While a long read is
    /// in the way, it stays.
    /// </summary>
    public virtual Task EmptyLogAsync(CancellationToken cancellation) => Task.CompletedTask;

    public abstract ValueTask DisposeAsync();

    /// <summary>The size of SQLite's write-ahead log.</summary>
    public virtual long LogBytes => 0;

    /// <summary>Rewrites, once, a file in which an earlier release may have left what it deleted.</summary>
    private protected virtual Task EraseFreePagesAsync(bool isNew, CancellationToken cancellation) =>
        Task.CompletedTask;

    /// <summary>One plain line for the operator.</summary>
    internal abstract string AwayMessage { get; }

    public abstract MigrationLock MigrationLock { get; }

    /// <summary>A write that has to reach the disk and changes nothing that anybody reads.</summary>
    internal abstract string ProofSql { get; }

    /// <summary>A query whose answer changes when another server takes over.</summary>
    public abstract Sql ServerIdentity { get; }

    /// <summary>A connection for reading.</summary>
    public abstract ValueTask<Lease> ReadAsync(CancellationToken cancellation);

    /// <summary>
    /// One more connection for reading, which is there even when all others are taken. For one caller at a time.
    /// </summary>
    internal abstract ValueTask<Lease> ReadAsideAsync(CancellationToken cancellation);

    /// <summary>A connection for writing; on SQLite the only one, so hold it shortly.</summary>
    public abstract ValueTask<Lease> WriteAsync(CancellationToken cancellation);

    /// <summary>A transaction for reading on a leased connection: all its statements see one moment.</summary>
    public abstract ValueTask<DbTransaction> SnapshotAsync(DbConnection connection, CancellationToken cancellation);

    internal abstract IJournalSession OpenJournalSession();

    public abstract IBulkWriter Bulk { get; }

    /// <summary>Lets a large transaction keep its pages in memory until the answer is disposed of.</summary>
    public virtual IDisposable? WidenCache(DbConnection writer) => null;

    /// <summary>
    /// Makes the rest of the transaction one after the other over all processes: ask right before the rows whose order
    /// counts (<c>organisation_change</c>, the audit), for others wait until the commit.
    /// </summary>
    public abstract Task OrderAsync(DbConnection connection, DbTransaction transaction, CancellationToken cancellation);

    /// <summary>Whether the error says that a row of this key exists already.</summary>
    public abstract bool IsConflict(Exception error);

    /// <summary>Runs <paramref name="work"/> in a transaction of its own; an exception rolls it back.</summary>
    public Task<T> WriteAsync<T>(Func<DbConnection, DbTransaction, Task<T>> work, CancellationToken cancellation) =>
        NamingFullDisk(
            UnlessLost(async abandoned =>
            {
                using var haste = Lane.Current?.Hurry();
                using var lease = await WriteAsync(cancellation);
                await using var transaction = await lease.Connection.BeginTransactionAsync(cancellation);
                var result = await work(lease.Connection, transaction);
                // The caller has been told that it failed.
                abandoned.ThrowIfCancellationRequested();
                await transaction.CommitAsync(cancellation);
                return result;
            })
        );

    /// <summary>
    /// Runs one statement that changes rows and returns them. The server commits it by itself, so a process that freezes
    /// holds no lock.
    /// </summary>
    public async Task<IReadOnlyList<T>> Returning<T>(Sql sql, CancellationToken cancellation)
    {
        var (text, values) = sql.Read();
        var command = new CommandDefinition(Dialect(text), values, cancellationToken: cancellation);
        var rows = await OneStatement(() => WriteAsync(cancellation), connection => connection.QueryAsync<T>(command));
        return rows.AsList();
    }

    /// <summary>
    /// The statement as this product writes it; queries are written once, with <c>in {list}</c> for lists.
    /// </summary>
    public string Dialect(string sql) =>
        _dialect.GetOrAdd(sql, static (known, list) => List().Replace(known, list), InList);

    /// <summary>How this product asks whether a value is in the list $1.</summary>
    private protected abstract string InList { get; }

    [GeneratedRegex(@"\bin (@\w+)")]
    private static partial Regex List();

    private readonly ConcurrentDictionary<string, string> _dialect = new(StringComparer.Ordinal);

    /// <summary>Reads rows. The record that takes a row may be the answer of the API as it is.</summary>
    public abstract Task<IReadOnlyList<T>> Query<T>(Sql sql, CancellationToken cancellation = default);

    /// <summary>The first row; null where there is none.</summary>
    public abstract Task<T?> First<T>(Sql sql, CancellationToken cancellation = default);

    /// <summary>
    /// Reads rows without queueing behind other readers: for a check that has to be on time whatever the load.
    /// </summary>
    public async Task<IReadOnlyList<T>> QueryAside<T>(Sql sql)
    {
        var (text, values) = sql.Read();
        var rows = await OneStatement(
            () => ReadAsideAsync(CancellationToken.None),
            connection => connection.QueryAsync<T>(Dialect(text), values)
        );
        return rows.AsList();
    }

    /// <summary>Reads rows one after the other, where all of them would not fit into memory.</summary>
    public async IAsyncEnumerable<T> Stream<T>(
        Sql sql,
        [EnumeratorCancellation] CancellationToken cancellation = default
    )
    {
        var (text, values) = sql.Read();
        using var lease = await ReadAsync(cancellation);
        await foreach (
            var row in lease.Connection.QueryUnbufferedAsync<T>(Dialect(text), values).WithCancellation(cancellation)
        )
        {
            yield return row;
        }
    }

    /// <summary>
    /// Runs one statement by itself, for what the journal is not to wait for; answers how many rows it changed.
    /// </summary>
    public async Task<int> Execute(Sql sql, CancellationToken cancellation = default)
    {
        var (text, values) = sql.Read();
        var command = new CommandDefinition(Dialect(text), values, cancellationToken: cancellation);
        return await OneStatement(() => WriteAsync(cancellation), connection => connection.ExecuteAsync(command));
    }

    /// <summary>
    /// The same for many rows that commands change too. It takes its turn with them, or each could hold a row that the other
    /// waits for.
    /// </summary>
    public Task<int> ExecuteInOrder(Sql sql) =>
        WriteAsync(
            async (connection, transaction) =>
            {
                var (text, values) = sql.Read();
                await OrderAsync(connection, transaction, CancellationToken.None);
                return await connection.ExecuteAsync(Dialect(text), values, transaction);
            },
            CancellationToken.None
        );

    internal async Task<IReadOnlyList<T>> QueryAsync<T>(string sql, object? parameters, CancellationToken cancellation)
    {
        var command = new CommandDefinition(Dialect(sql), parameters, cancellationToken: cancellation);
        var rows = await OneStatement(() => ReadAsync(cancellation), connection => connection.QueryAsync<T>(command));
        return rows.AsList();
    }

    public async Task<T?> FirstAsync<T>(string sql, object? parameters, CancellationToken cancellation)
    {
        var command = new CommandDefinition(Dialect(sql), parameters, cancellationToken: cancellation);
        return await OneStatement(
            () => ReadAsync(cancellation),
            connection => connection.QueryFirstOrDefaultAsync<T>(command)
        );
    }

    /// <summary>Runs a statement on a leased connection, and does not wait for a server that has been given up.</summary>
    private Task<T> OneStatement<T>(Func<ValueTask<Lease>> lease, Func<DbConnection, Task<T>> statement) =>
        NamingFullDisk(
            UnlessLost(async _ =>
            {
                using var leased = await lease();
                return await statement(leased.Connection);
            })
        );

    private protected virtual Task<T> UnlessLost<T>(Func<CancellationToken, Task<T>> work) => work(default);
}
