using System.Net.Sockets;
using Dapper;
using Npgsql;

namespace Platform.Storage.Postgres;

/// <summary>All connections of a process. When their server is lost or replaced, they are given up together.</summary>
internal sealed class PostgresPools : IAsyncDisposable
{
    private const string Silent = "The server is silent, or was replaced.";

    // Set in each session, because PgBouncer refuses options at start-up.
    private const string Durable = "set synchronous_commit = on";

    /// <summary>
    /// A pool does not notice that the server has ended an idle session, and its next user would fail. The setting exists
    /// from PostgreSQL 14 on.
    /// </summary>
    private const string StaysOpen =
        "select set_config(name, '0', false) from pg_settings where name = 'idle_session_timeout'";

    /// <summary>The statements about past rosters are long and read few rows. Compiling one takes the server far longer than running it.</summary>
    private const string Interpreted = "select set_config(name, 'off', false) from pg_settings where name = 'jit'";

    /// <summary>Starting a worker process costs more than most of Hub's statements, and takes a core from everybody else.</summary>
    private const string OneProcess = "set max_parallel_workers_per_gather = 0";

    /// <summary>
    /// For the connections that serve <see cref="Platform.Storage.Queries.Reads"/>. Those look a few rows up by their keys, and planning would cost
    /// ten times as much as running. So each is planned once, along its indexes, however small the tables are at that moment.
    /// </summary>
    private const string ByIndex = """
        select set_config(name, case when name = 'plan_cache_mode' then 'force_generic_plan' else 'off' end, false) from pg_settings
        where name in ('plan_cache_mode', 'enable_seqscan', 'enable_hashjoin', 'enable_mergejoin', 'enable_memoize')
        """;

    /// <summary>
    /// After so long the server takes its locks from a process that stands still in the journal's transaction. The room
    /// that opens elsewhere waits for them.
    /// </summary>
    private const string JournalSilence = "set idle_in_transaction_session_timeout = '3s'";

    /// <summary>
    /// For the journal's connection alone: a server that stands still is told away after one command's patience, not
    /// after that of a cancellation which it does not answer either.
    /// </summary>
    private const int JournalConnectSeconds = 2;

    /// <summary>By then every statement has run into its timeout.</summary>
    private static readonly TimeSpan Lingering = TimeSpan.FromSeconds(
        PostgresDatabase.CommandSeconds + (3 * PostgresDatabase.ConnectSeconds)
    );

    private static readonly Lock Threads = new();

    private readonly CancellationTokenSource _abandoned = new();
    private readonly NpgsqlDataSource[] _all;
    private readonly int _connections;

    /// <param name="secondPoolSize">Half of it is for lookups, and half for Orleans.</param>
    public PostgresPools(NpgsqlConnectionStringBuilder settings, int secondPoolSize)
    {
        (Abandoned, _connections) = (_abandoned.Token, settings.MaxPoolSize + secondPoolSize + 1);
        General = Source(settings, Durable);
        (settings.MinPoolSize, settings.MaxPoolSize) = (0, Math.Max(1, secondPoolSize / 2));
        var lookups = Source(settings, ByIndex);
        Reader = new PostgresReader(General, lookups, Abandoned);
        // Orleans cannot be made to walk away from a statement, and its membership waits for each.
        Grains = Source(
            new($"{settings}") { CommandTimeout = Platform.Storage.Journal.JournalLimits.CommandSeconds },
            Durable
        );
        settings.MaxPoolSize = 1;
        Aside = Source(settings, Durable);
        (settings.Timeout, settings.CancellationTimeout, settings.Pooling) = (JournalConnectSeconds, -1, false);
        OfJournal = Source(settings, $"{Durable}; {JournalSilence}");
        _all = [OfJournal, lookups, Aside, Grains, General];
    }

    public NpgsqlDataSource General { get; }
    public NpgsqlDataSource Grains { get; }
    public NpgsqlDataSource Aside { get; }
    public NpgsqlDataSource OfJournal { get; }
    public PostgresReader Reader { get; }
    public CancellationToken Abandoned { get; }

    /// <summary>What a caller gets instead of an answer. The statement may still be carried out.</summary>
    public static NpgsqlException GivenUp() => new(Silent, new TimeoutException());

    /// <summary>Whether the server is away. A statement that fails or takes too long is another matter.</summary>
    public static bool IsOutage(Exception fault) =>
        fault switch
        {
            // Connection faults, and a server that shuts down, has crashed or is starting.
            PostgresException refused => refused.SqlState is ['0', '8', ..] or "57P01" or "57P02" or "57P03",
            NpgsqlException { InnerException: AggregateException ofHosts } => ofHosts.InnerExceptions.Any(IsOutage),
            NpgsqlException { InnerException: SocketException or IOException } or NpgsqlException { Message: Silent } =>
                true,
            _ => false,
        };

    /// <summary>Releases all who wait, and closes the connections as their statements end.</summary>
    public async Task AbandonAsync()
    {
        // At its timeout each statement blocks a thread while it asks the silent server to cancel it.
        AllowThreads(_connections);
        try
        {
            await _abandoned.CancelAsync();
            Array.ForEach(_all, static source => source.Clear());
            await Task.Delay(Lingering, TimeProvider.System);
            await DisposeAsync();
        }
        finally
        {
            AllowThreads(-_connections);
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var source in _all)
        {
            await source.DisposeAsync();
        }

        _abandoned.Dispose();
    }

    private static void AllowThreads(int more)
    {
        lock (Threads)
        {
            ThreadPool.GetMinThreads(out var workers, out var ports);
            ThreadPool.SetMinThreads(workers + more, ports);
        }
    }

    /// <param name="setUp">Runs once on each new connection.</param>
    private static NpgsqlDataSource Source(NpgsqlConnectionStringBuilder settings, string setUp)
    {
        var (seconds, statements) = (settings.Timeout, $"{StaysOpen}; {Interpreted}; {OneProcess}; {setUp}");
        return new NpgsqlDataSourceBuilder(settings.ToString())
            .UsePhysicalConnectionInitializer(
                connection => connection.Execute(statements, commandTimeout: seconds),
                connection => connection.ExecuteAsync(statements, commandTimeout: seconds)
            )
            .Build();
    }
}
