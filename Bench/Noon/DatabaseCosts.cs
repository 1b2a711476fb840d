using Platform.Storage;

namespace Bench.Noon;

/// <summary>What a hub makes a PostgreSQL server do.</summary>
internal sealed class DatabaseCosts(string connectionString, RoundTripCounter? counter, string? process) : IDisposable
{
    /// <summary>For the hub.</summary>
    public string ConnectionString => counter?.ConnectionString ?? connectionString;

    /// <summary>The server's first process; null on another machine.</summary>
    public string? Process => process;

    /// <summary>Null unless they are counted.</summary>
    public long? RoundTrips => counter?.Count;

    /// <summary>Counting round trips puts a proxy before the database, which delays every statement.</summary>
    public static async Task<DatabaseCosts> WatchAsync(HubDatabase database, string connectionString, bool counts)
    {
        var stat = $"/proc/{await database.First<int>($"select pg_backend_pid()")}/stat";
        var process =
            File.Exists(stat)
            && (await File.ReadAllTextAsync(stat)).Split(' ') is [_, "(postgres)" or "(postmaster)", _, var parent, ..]
                ? parent
                : null;
        return new DatabaseCosts(connectionString, counts ? new RoundTripCounter(connectionString) : null, process);
    }

    /// <summary>In seconds so far; null for a server on another machine.</summary>
    public double? Cpu() => process is null ? null : PostgresServer.Cpu(process);

    public void Dispose() => counter?.Dispose();
}
