using System.Collections.Concurrent;
using System.Data;
using Npgsql;

namespace Platform.Storage.Postgres;

/// <summary>Runs queries, each by itself or those of a <see cref="ReadRound"/> together.</summary>
/// <param name="lookups">For rounds. It keeps its plans.</param>
/// <param name="abandoned">Answers all who wait with a fault.</param>
internal sealed class PostgresReader(NpgsqlDataSource general, NpgsqlDataSource lookups, CancellationToken abandoned)
{
    private readonly ConcurrentDictionary<QueryForm, PostgresQuery> _queries = new();

    public Task<IReadOnlyList<T>> Read<T>(Sql sql, bool firstOnly, CancellationToken cancellation)
    {
        var query = _queries.GetOrAdd(QueryForm.From(sql, typeof(T), firstOnly), static form => new(form));
        var read = new PendingRead<T>(query, sql, cancellation);
        if (!ReadRound.TryJoin(this, read))
        {
            _ = AnswerAloneAsync(read);
        }

        return read.Rows;
    }

    /// <summary>Never throws: each caller gets its rows or its fault.</summary>
    public async Task AnswerAsync(List<PendingRead> reads, bool isFirstRound)
    {
        // A lone query after an answer may be anything that the caller goes on with.
        await RunAsync(isFirstRound || reads.Count > 1 ? lookups : general, reads).ConfigureAwait(false);
        using var next = ReadRound.Open(isFirst: false);
        reads.ForEach(static read => read.Answer());
    }

    private async Task AnswerAloneAsync(PendingRead read)
    {
        await RunAsync(general, [read]).ConfigureAwait(false);
        read.Answer();
    }

    private static void GiveUp(object? reads) =>
        ((List<PendingRead>)reads!).ForEach(static read => read.Fail(PostgresPools.GivenUp()));

    private async Task RunAsync(NpgsqlDataSource source, List<PendingRead> reads)
    {
        using var watch = abandoned.UnsafeRegister(GiveUp, reads);
        var waiting = new Queue<PendingRead>(reads);
        try
        {
            // One caller who gives up must not end the others' queries.
            var cancellation = reads is [var only] ? only.Cancellation : default;
            using var connection = await source.OpenConnectionAsync(cancellation).ConfigureAwait(false);
            while (waiting.Count > 0)
            {
                await RunBatchAsync(connection, waiting, cancellation).ConfigureAwait(false);
            }
        }
        catch (Exception fault)
        {
            reads.ForEach(read => read.Fault = fault);
        }
    }

    /// <summary>One round trip. The server skips the queries after one that fails, so they stay in the queue.</summary>
    private static async Task RunBatchAsync(
        NpgsqlConnection connection,
        Queue<PendingRead> waiting,
        CancellationToken cancellation
    )
    {
        using var batch = new NpgsqlBatch(connection);
        foreach (var read in waiting)
        {
            batch.BatchCommands.Add(read.Query.Command(read.Sql));
        }

        try
        {
            using var rows = await batch.ExecuteReaderAsync(cancellation).ConfigureAwait(false);
            while (waiting.TryPeek(out var read))
            {
                // Unwanted rows are read too, or an error among them would be blamed on the next query.
                for (var isFirst = true; await rows.ReadAsync(cancellation).ConfigureAwait(false); isFirst = false)
                {
                    if (isFirst || !read.Query.FirstOnly)
                    {
                        read.Take(rows);
                    }
                }

                waiting.Dequeue();
                await rows.NextResultAsync(cancellation).ConfigureAwait(false);
            }
        }
        catch (Exception fault)
            when (fault is not OperationCanceledException && connection.State == ConnectionState.Open)
        {
            // After an error, Npgsql may take statements for prepared that the server has skipped.
            connection.UnprepareAll();
            if (waiting.Count == 0 || !IsOfStatement(fault))
            {
                throw;
            }

            waiting.Dequeue().Fault = fault;
        }
    }

    /// <summary>Unsupported, too many rows, bad data or bad syntax: the connection goes on.</summary>
    private static bool IsOfStatement(Exception fault) =>
        fault is PostgresException { SqlState: var state } && state[..2] is "0A" or "21" or "22" or "42";
}
