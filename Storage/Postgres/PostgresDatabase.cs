using System.Data.Common;
using Dapper;
using Npgsql;
using Storage.Journal;
using Storage.Migrations;

namespace Storage.Postgres;

/// <summary>
/// PostgreSQL through one pooled data source. A commit returns after the server has flushed it
/// (<c>synchronous_commit=on</c>). When the server goes away, calls throw within <see cref="ConnectSeconds"/> or
/// <see cref="CommandSeconds"/> and broken connections are dropped from the pool.
/// </summary>
internal sealed class PostgresDatabase : HubDatabase
{
    public const int ConnectSeconds = 5;
    public const int CommandSeconds = 15;

    /// <summary>
    /// After so long the server takes its locks from a process that stands still in the journal's transaction, or in
    /// one that others queue behind.
    /// </summary>
    public const string SilenceMost = "10s";

    /// <summary>
    /// Unless the connection string names its own. Each connection plans every statement several times before it keeps the plan, and
    /// planning costs more than running: a server that answered a rush with more connections would only get slower.
    /// </summary>
    public const int PoolSize = 20;

    /// <summary>
    /// The same behind a pooler, for both pools. PgBouncer has 20 connections by default, and a caller who wants
    /// one more waits until another is closed. The journal and the session check take one each, which leaves two for commands.
    /// </summary>
    private const int PooledSize = 12,
        PooledSecondSize = 4;

    public const string Away = "The PostgreSQL server cannot be reached, or refuses the user or the database.";

    // Set in each session, because PgBouncer refuses options at start-up.
    private const string Durable = "set synchronous_commit = on";

    /// <summary>
    /// For the connections that serve <see cref="Queries.Reads"/>. Those look a few rows up by their keys, and planning would cost
    /// ten times as much as running. So each is planned once, along its indexes, however small the tables are at that moment.
    /// </summary>
    private const string ByIndex = """
        select set_config(name, case when name = 'plan_cache_mode' then 'force_generic_plan' else 'off' end, false) from pg_settings
        where name in ('plan_cache_mode', 'jit', 'enable_seqscan', 'enable_hashjoin', 'enable_mergejoin', 'enable_memoize')
        """;

    /// <summary>
    /// For each connection. Enough for all the statements of a member's everyday pages: one that drops out is planned
    /// all over again.
    /// </summary>
    private const int PreparedMost = 400;

    // Any number that nobody else on the server uses for an advisory lock: "hub" in ASCII.
    // A step that waits for a table keeps every serving hub waiting behind it, so it gives up soon and is tried again.
    // It does so before the server looks for deadlocks, which might end a room's commit instead.
    private const string LockSql =
        "set local lock_timeout = 0; select pg_advisory_xact_lock(6845794); set local lock_timeout = 500";

    /// <summary>
    /// For the journal's connection alone: a server that stands still is told away after one command's patience, not
    /// after that of a cancellation which it does not answer either.
    /// </summary>
    private const int JournalConnectSeconds = 2;

    private readonly NpgsqlDataSource _source;
    private readonly NpgsqlDataSource _lookups;
    private readonly NpgsqlDataSource _aside;
    private readonly NpgsqlDataSource _journal;
    private readonly PostgresReader _reader;

    /// <param name="secondPoolSize">Half of it is for lookups, and half for Orleans.</param>
    private PostgresDatabase(NpgsqlConnectionStringBuilder settings, int secondPoolSize)
    {
        ConnectionString = settings.ToString();
        _source = Source(settings, Durable);
        (settings.MinPoolSize, settings.MaxPoolSize) = (0, Math.Max(1, secondPoolSize / 2));
        _lookups = Source(settings, ByIndex);
        _reader = new PostgresReader(_source, _lookups);
        GrainSource = Source(settings, Durable);
        settings.MaxPoolSize = 1;
        _aside = Source(settings, Durable);
        (settings.Timeout, settings.CancellationTimeout, settings.Pooling) = (JournalConnectSeconds, -1, false);
        _journal = Source(settings, $"{Durable}; set idle_in_transaction_session_timeout = '{SilenceMost}'");
        Bulk = new PostgresBulkWriter();
    }

    public override string Product => "postgres";

    public override string ConnectionString { get; }

    public override DbDataSource GrainSource { get; }

    internal override string AwayMessage => Away;

    internal override MigrationLock MigrationLock { get; } = new(LockSql);

    internal override string ProofSql => "update schema_version set name = name where version = 1";

    internal override Sql ServerIdentity => $"select cast(pg_postmaster_start_time() as text)";

    internal override IBulkWriter Bulk { get; }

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
                // A reset would undo what Source sets, and adds seven statements to every query.
                NoResetOnClose = true,
            };
            if (!settings.ShouldSerialize("Max Auto Prepare"))
            {
                settings.MaxAutoPrepare = PreparedMost;
            }

            if (settings.Host?.Contains(',', StringComparison.Ordinal) == true)
            {
                // Of several servers only the primary will do, and a standby that has become it must be noticed soon.
                settings.TargetSessionAttributes ??= "primary";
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

    /// <param name="setUp">Runs once on each new connection.</param>
    private static NpgsqlDataSource Source(NpgsqlConnectionStringBuilder settings, string setUp)
    {
        var seconds = settings.Timeout;
        return new NpgsqlDataSourceBuilder(settings.ToString())
            .UsePhysicalConnectionInitializer(
                connection => connection.Execute(setUp, commandTimeout: seconds),
                connection => connection.ExecuteAsync(setUp, commandTimeout: seconds)
            )
            .Build();
    }

    public override async ValueTask DisposeAsync()
    {
        await _journal.DisposeAsync();
        await _lookups.DisposeAsync();
        await _aside.DisposeAsync();
        await GrainSource.DisposeAsync();
        await _source.DisposeAsync();
    }

    public override Task<IReadOnlyList<T>> Query<T>(Sql sql, CancellationToken cancellation = default) =>
        _reader.Read<T>(sql, firstOnly: false, cancellation);

    public override async Task<T?> First<T>(Sql sql, CancellationToken cancellation = default)
        where T : default => await _reader.Read<T>(sql, firstOnly: true, cancellation) is [var row] ? row : default;

    internal override async ValueTask<Lease> ReadAsync(CancellationToken cancellation) =>
        new(await _source.OpenConnectionAsync(cancellation), GiveBack);

    internal override async ValueTask<Lease> ReadAsideAsync(CancellationToken cancellation) =>
        new(await _aside.OpenConnectionAsync(cancellation), GiveBack);

    internal override ValueTask<Lease> WriteAsync(CancellationToken cancellation) => ReadAsync(cancellation);

    internal override ValueTask<DbTransaction> SnapshotAsync(DbConnection connection, CancellationToken cancellation) =>
        connection.BeginTransactionAsync(System.Data.IsolationLevel.RepeatableRead, cancellation);

    internal override IJournalSession OpenJournalSession() =>
        new PostgresJournalSession(this, _journal.OpenConnection());

    internal override Task OrderAsync(
        DbConnection connection,
        DbTransaction transaction,
        CancellationToken cancellation
    ) =>
        connection.ExecuteAsync(
            new CommandDefinition(PostgresFacts.OrderSql, transaction: transaction, cancellationToken: cancellation)
        );

    internal override bool IsConflict(Exception error) => error is PostgresException { SqlState: ['2', '3', ..] };

    private static void GiveBack(DbConnection connection) => connection.Dispose();

    private protected override string InList => "= any($1)";
}
