using Npgsql;

namespace Platform.Storage.Postgres;

/// <summary>How long a pooler such as PgBouncer lets a client keep its connection to the server.</summary>
public enum PoolMode
{
    /// <summary>There is no pooler.</summary>
    Direct,
    Session,
    Transaction,
    Statement,
}

/// <summary>
/// Finds out whether a pooler stands before PostgreSQL. Hub works only in session mode, because its connections keep
/// prepared statements and the setting that makes commits durable.
/// </summary>
public static class Pooler
{
    /// <summary>What to set, for whoever is told that a mode cannot work.</summary>
    public const string Advice = "set pool_mode = session for the hub's database, or connect to PostgreSQL directly";

    public static string Name(this PoolMode mode) => $"{mode} mode".ToLowerInvariant();

    public static bool Works(this PoolMode mode) => mode is PoolMode.Direct or PoolMode.Session;

    /// <exception cref="DatabaseUnavailableException">The connection string cannot be read.</exception>
    /// <exception cref="NpgsqlException">The server does not answer.</exception>
    public static async Task<PoolMode> ModeAsync(string connectionString, CancellationToken cancellation)
    {
        var settings = PostgresDatabase.Settings(connectionString);
        (settings.Pooling, settings.MaxAutoPrepare) = (false, 0);
        await using var source = PostgresDatabase.Readable(() => NpgsqlDataSource.Create(settings));
        await using var first = await source.OpenConnectionAsync(cancellation);
        var process = await ProcessAsync(first, cancellation);
        // A pooler greets its clients with a process id of its own making.
        if (process == first.ProcessID)
        {
            return PoolMode.Direct;
        }

        await using var second = await source.OpenConnectionAsync(cancellation);
        try
        {
            await using var begin = new NpgsqlCommand("begin", second);
            await begin.ExecuteNonQueryAsync(cancellation);
        }
        catch (PostgresException refused)
            when (refused.MessageText.Contains("statement pooling", StringComparison.Ordinal))
        {
            return PoolMode.Statement;
        }

        // In transaction mode the second client has taken the first one's server process, or the first gets another.
        var isShared =
            await ProcessAsync(second, cancellation) == process || await ProcessAsync(first, cancellation) != process;
        await using var rollback = new NpgsqlCommand("rollback", second);
        await rollback.ExecuteNonQueryAsync(cancellation);
        return isShared ? PoolMode.Transaction : PoolMode.Session;
    }

    private static async Task<long> ProcessAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand("select pg_backend_pid()::bigint", connection);
        return (long)(await command.ExecuteScalarAsync(cancellation))!;
    }
}
