using Npgsql;

namespace Platform.Storage.Postgres;

/// <summary>What a server said of itself, or that it refused to.</summary>
/// <param name="Started">Changes when it restarts, and when another server takes over its address.</param>
/// <param name="Timeline">Grows with each promotion. 0 where it is not asked for or not told.</param>
internal sealed record ServerAnswer(bool IsPrimary, string Started, long Timeline = 0)
{
    public static readonly ServerAnswer Refusal = new(IsPrimary: false, Started: "");
}

/// <summary>
/// Asks one server twice a second whether it takes writes. It has a thread and a connection of its own, so a busy
/// process still hears the answers.
/// </summary>
internal sealed class ServerProbe(NpgsqlConnectionStringBuilder server, bool asksTimeline)
{
    private const int PatienceSeconds = 2;

    /// <summary>Reconnect after this many, because a session opened on a read-only database stays read-only.</summary>
    private const int MaxRefusals = 10;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    private ServerAnswer? _heard;

    /// <summary>The latest answer since the last call. Null: silence.</summary>
    public ServerAnswer? Take() => Interlocked.Exchange(ref _heard, null);

    public void Start(CancellationToken stop) =>
        new Thread(() => Run(stop)) { IsBackground = true, Name = "database probe" }.Start();

    private void Run(CancellationToken stop)
    {
        (server.Timeout, server.CommandTimeout, server.CancellationTimeout) = (PatienceSeconds, PatienceSeconds, -1);
        (server.Pooling, server.MaxAutoPrepare) = (false, 0);
        using var source = new NpgsqlDataSourceBuilder(server.ToString())
            .ConfigureTypeLoading(static types => types.EnableTypeLoading(false))
            .Build();
        while (!stop.IsCancellationRequested)
        {
            try
            {
                using var connection = source.OpenConnection();
                var refusals = 0;
                do
                {
                    var answer = Probe(connection);
                    Volatile.Write(ref _heard, answer);
                    refusals = answer.IsPrimary ? 0 : refusals + 1;
                } while (!stop.WaitHandle.WaitOne(Pause) && refusals < MaxRefusals);
            }
            catch (Exception fault) when (fault is TimeoutException || fault.InnerException is TimeoutException)
            {
                // Silence. The next try begins at once, so that it is under way when the server is back.
            }
            catch (Exception)
            {
                Volatile.Write(ref _heard, ServerAnswer.Refusal);
                stop.WaitHandle.WaitOne(Pause / 2);
            }
        }
    }

    private ServerAnswer Probe(NpgsqlConnection connection)
    {
        using var command = new NpgsqlCommand(
            """
            select cast(pg_postmaster_start_time() as text)
            where not pg_is_in_recovery() and current_setting('transaction_read_only') = 'off'
            """,
            connection
        );
        return command.ExecuteScalar() is string started
            ? new ServerAnswer(IsPrimary: true, started, asksTimeline ? Timeline(connection) : 0)
            : ServerAnswer.Refusal;
    }

    private static long Timeline(NpgsqlConnection connection)
    {
        try
        {
            // The name of a log file begins with it.
            using var command = new NpgsqlCommand("select left(pg_walfile_name(pg_current_wal_lsn()), 8)", connection);
            return Convert.ToInt64((string)command.ExecuteScalar()!, 16);
        }
        catch (PostgresException refused) when (!refused.IsTransient)
        {
            // Hosted servers may keep their log to themselves.
            return 0;
        }
    }
}
