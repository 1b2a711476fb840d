using System.Data.Common;
using Dapper;
using Microsoft.Extensions.Logging;
using Npgsql;
using Platform.Storage.Journal;
using Platform.Storage.Migrations;

namespace Platform.Storage.Postgres;

/// <summary>
/// PostgreSQL through pooled connections. A commit returns after the server has flushed it
/// (<c>synchronous_commit=on</c>). When the server goes away, calls throw within <see cref="ConnectSeconds"/> or
/// <see cref="CommandSeconds"/>, and within four seconds once it is watched (<see cref="ServerWatch"/>).
/// </summary>
internal sealed class PostgresDatabase : HubDatabase
{
    public const int ConnectSeconds = 5;
    public const int CommandSeconds = 15;

    /// <summary>
    /// After so long the server takes its locks from a process that stands still in a transaction that others queue behind.
    /// </summary>
    public const string MaxSilence = "10s";

    /// <summary>
    /// Unless the connection string names its own. Each connection plans every statement several times before it keeps the plan, and
    /// planning costs more than running: a server that answered a rush with more connections would only get slower.
    /// </summary>
    public const int PoolSize = 20;

    /// <summary>
    /// The same behind a pooler, for both pools. PgBouncer has 20 connections by default, and a caller who wants
    /// one more waits until another is closed. The journal, the session check and the probe take one each, which leaves one for commands.
    /// </summary>
    private const int PooledSize = 12,
        PooledSecondSize = 4;

    public const string Away = "The PostgreSQL server cannot be reached, or refuses the user or the database.";

    /// <summary>
    /// For each connection. Enough for all the statements of a member's everyday pages: one that drops out is planned
    /// all over again.
    /// </summary>
    private const int MaxPrepared = 400;

    // Any number that nobody else on the server uses for an advisory lock: "hub" in ASCII.
    // A step that waits for a table keeps every serving hub waiting behind it, so it gives up soon and is tried again.
    // It does so before the server looks for deadlocks, which might end a room's commit instead.
    private const string LockSql =
        "set local lock_timeout = 0; select pg_advisory_xact_lock(6845794); set local lock_timeout = 500";

    private const string OrderSql =
        $"{PostgresRowWriter.OrderSql}, set_config('idle_in_transaction_session_timeout', '{MaxSilence}', true)";

    private readonly int _secondPoolSize;
    private volatile PostgresPools _pools;
    private ServerWatch? _watch;

    private PostgresDatabase(NpgsqlConnectionStringBuilder settings, int secondPoolSize)
    {
        (ConnectionString, _secondPoolSize) = (settings.ToString(), secondPoolSize);
        _pools = new PostgresPools(settings, secondPoolSize);
        MembershipSource = new CurrentSource(() => Pools.Grains, _pools.Grains.ConnectionString);
        Bulk = new PostgresBulkWriter();
    }

    public override string Product => "postgres";

    public override string ConnectionString { get; }

    public override DbDataSource MembershipSource { get; }

    public override Reach Reach => _watch?.Reach ?? Reach.Unsure;

    private PostgresPools Pools => _watch?.IsSilent == true ? throw PostgresPools.GivenUp() : _pools;

    internal override string AwayMessage => Away;

    private protected override string Place =>
        $"the PostgreSQL server {new NpgsqlConnectionStringBuilder(ConnectionString).Host}";

    public override MigrationLock MigrationLock { get; } = new(LockSql);

    internal override string ProofSql => "update schema_version set name = name where version = 1";

    public override Sql ServerIdentity => $"select cast(pg_postmaster_start_time() as text)";

    public override IBulkWriter Bulk { get; }

    public static PostgresDatabase Create(string connectionString, PoolMode mode)
    {
        var settings = Settings(connectionString);
        if (!settings.ShouldSerialize("Maximum Pool Size"))
        {
            settings.MaxPoolSize = Math.Max(mode == PoolMode.Direct ? PoolSize : PooledSize, settings.MinPoolSize);
        }

        return Readable(() =>
            new PostgresDatabase(settings, mode == PoolMode.Direct ? settings.MaxPoolSize : PooledSecondSize)
        );
    }

    /// <exception cref="DatabaseUnavailableException">The connection string cannot be read.</exception>
    internal static NpgsqlConnectionStringBuilder Settings(string connectionString) =>
        Readable(() =>
        {
            var settings = new NpgsqlConnectionStringBuilder(connectionString)
            {
                Timeout = ConnectSeconds,
                CommandTimeout = CommandSeconds,
                ApplicationName = "hub",
                AutoPrepareMinUsages = 2,
                // A reset would undo what each session is set to, and adds seven statements to every query.
                NoResetOnClose = true,
            };
            if (!settings.ShouldSerialize("Max Auto Prepare"))
            {
                settings.MaxAutoPrepare = MaxPrepared;
            }

            // Some proxies end a connection that asks for GSS (npgsql#6415), which Npgsql would try first.
            if (
                !settings.ShouldSerialize("GSS Encryption Mode")
                && Environment.GetEnvironmentVariable("PGGSSENCMODE") is null
            )
            {
                settings.GssEncryptionMode = GssEncryptionMode.Disable;
            }

            if (settings.Host?.Contains(',', StringComparison.Ordinal) == true)
            {
                // Of several servers only the primary will do, and a standby that has become it must be noticed soon.
                settings.TargetSessionAttributes ??= "read-write";
                settings.HostRecheckSeconds = settings.ShouldSerialize("Host Recheck Seconds")
                    ? settings.HostRecheckSeconds
                    : 1;
            }

            return settings;
        });

    internal static T Readable<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is ArgumentException or FormatException)
        {
            throw new DatabaseUnavailableException("The PostgreSQL connection string cannot be read.", error);
        }
    }

    public override Task WatchAsync(ILogger log) => (_watch = new ServerWatch(ConnectionString, Follow, log)).Begun;

    public override ValueTask DisposeAsync()
    {
        _watch?.Dispose();
        return _pools.DisposeAsync();
    }

    public override Task<IReadOnlyList<T>> Query<T>(Sql sql, CancellationToken cancellation = default) =>
        Read<T>(sql, firstOnly: false, cancellation);

    public override async Task<T?> First<T>(Sql sql, CancellationToken cancellation = default)
        where T : default => await Read<T>(sql, firstOnly: true, cancellation) is [var row] ? row : default;

    public override async ValueTask<Lease> ReadAsync(CancellationToken cancellation) =>
        new(await Pools.General.OpenConnectionAsync(cancellation), GiveBack);

    internal override async ValueTask<Lease> ReadAsideAsync(CancellationToken cancellation) =>
        new(await Pools.Aside.OpenConnectionAsync(cancellation), GiveBack);

    public override ValueTask<Lease> WriteAsync(CancellationToken cancellation) => ReadAsync(cancellation);

    public override ValueTask<DbTransaction> SnapshotAsync(DbConnection connection, CancellationToken cancellation) =>
        connection.BeginTransactionAsync(System.Data.IsolationLevel.RepeatableRead, cancellation);

    internal override IJournalSession OpenJournalSession()
    {
        var pools = Pools;
        return new PostgresJournalSession(this, pools.OfJournal.OpenConnection(), pools.Abandoned);
    }

    public override Task OrderAsync(
        DbConnection connection,
        DbTransaction transaction,
        CancellationToken cancellation
    ) =>
        connection.ExecuteAsync(
            new CommandDefinition(OrderSql, transaction: transaction, cancellationToken: cancellation)
        );

    public override bool IsConflict(Exception error) => error is PostgresException { SqlState: ['2', '3', ..] };

    private protected override async Task<T> UnlessLost<T>(Func<CancellationToken, Task<T>> work)
    {
        var abandoned = _pools.Abandoned;
        try
        {
            return await work(abandoned).WaitAsync(abandoned);
        }
        catch (OperationCanceledException given) when (given.CancellationToken == abandoned)
        {
            throw PostgresPools.GivenUp();
        }
    }

    private Task<IReadOnlyList<T>> Read<T>(Sql sql, bool firstOnly, CancellationToken cancellation) =>
        _watch?.IsSilent == true
            ? Task.FromException<IReadOnlyList<T>>(PostgresPools.GivenUp())
            : _pools.Reader.Read<T>(sql, firstOnly, cancellation);

    private void Follow(NpgsqlConnectionStringBuilder server)
    {
        (var old, _pools) = (_pools, new PostgresPools(server, _secondPoolSize));
        _ = old.AbandonAsync();
    }

    private static void GiveBack(DbConnection connection) => connection.Dispose();

    private protected override string InList => "= any($1)";

    /// <summary>For Orleans, which keeps the source that it was given.</summary>
    private sealed class CurrentSource(Func<NpgsqlDataSource> current, string connectionString) : DbDataSource
    {
        public override string ConnectionString => connectionString;

        protected override DbConnection CreateDbConnection() => current().CreateConnection();
    }
}
