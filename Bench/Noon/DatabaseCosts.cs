using Storage;

namespace Bench.Noon;

/// <summary>What a hub makes a PostgreSQL server do.</summary>
internal sealed class DatabaseCosts(
    HubDatabase database,
    string connectionString,
    StatementCounter? counter,
    string? process
) : IDisposable
{
    /// <summary>For the hub.</summary>
    public string ConnectionString => counter?.ConnectionString ?? connectionString;

    /// <summary>A server that has loaded <c>pg_stat_statements</c> counts by itself. Any other gets a proxy, which takes time.</summary>
    public static async Task<DatabaseCosts> WatchAsync(HubDatabase database, string connectionString)
    {
        var counts =
            await database.First<long>(
                $"select count(*) from pg_settings where name = 'pg_stat_statements.max' and current_setting('is_superuser') = 'on'"
            ) > 0;
        if (counts)
        {
            await database.Execute($"create extension if not exists pg_stat_statements");
        }

        var stat = $"/proc/{await database.First<int>($"select pg_backend_pid()")}/stat";
        var process =
            File.Exists(stat)
            && (await File.ReadAllTextAsync(stat)).Split(' ') is [_, "(postgres)" or "(postmaster)", _, var parent, ..]
                ? parent
                : null;
        return new DatabaseCosts(
            database,
            connectionString,
            counts ? null : new StatementCounter(connectionString),
            process
        );
    }

    public async Task<long> StatementsAsync() =>
        counter?.Count
        ?? await database.First<long>(
            $"select cast(sum(calls) as bigint) from pg_stat_statements where dbid = (select oid from pg_database where datname = current_database())"
        );

    /// <summary>In seconds so far; null for a server on another machine.</summary>
    public double? Cpu() => process is null ? null : PostgresServer.Cpu(process);

    public void Dispose() => counter?.Dispose();
}
