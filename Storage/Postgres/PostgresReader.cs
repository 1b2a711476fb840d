using System.Collections.Concurrent;
using Npgsql;

namespace Storage.Postgres;

/// <summary>Runs queries, each by itself or those of a <see cref="ReadRound"/> together.</summary>
/// <param name="lookups">For rounds. It keeps its plans.</param>
internal sealed class PostgresReader(NpgsqlDataSource general, NpgsqlDataSource lookups)
{
    private readonly ConcurrentDictionary<QueryForm, PostgresQuery> _queries = new();
    private readonly JointQueries _joint = new();

    public Task<IReadOnlyList<T>> Read<T>(Sql sql, bool firstOnly, CancellationToken cancellation)
    {
        var query = _queries.GetOrAdd(QueryForm.Of(sql, typeof(T), firstOnly), static form => new(form));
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
        var joint = _joint.TextOf([.. reads.Select(static it => it.Query)], isFirstRound);
        // A lone query after an answer may be anything that the caller goes on with.
        await RunAsync(isFirstRound || reads.Count > 1 ? lookups : general, reads, joint).ConfigureAwait(false);
        using var next = ReadRound.Open(isFirst: false);
        reads.ForEach(static read => read.Answer());
    }

    private async Task AnswerAloneAsync(PendingRead read)
    {
        await RunAsync(general, [read], joint: null).ConfigureAwait(false);
        read.Answer();
    }

    private static async Task RunAsync(NpgsqlDataSource source, List<PendingRead> reads, string? joint)
    {
        try
        {
            // One caller who gives up must not end the others' queries.
            var cancellation = reads is [var only] ? only.Cancellation : default;
            using var connection = await source.OpenConnectionAsync(cancellation).ConfigureAwait(false);
            if (joint is not null && await TryTogetherAsync(connection, reads, joint).ConfigureAwait(false))
            {
                return;
            }

            foreach (var read in reads)
            {
                await RunOneAsync(connection, read).ConfigureAwait(false);
            }
        }
        catch (Exception fault)
        {
            reads.ForEach(read => read.Fault = fault);
        }
    }

    private static async Task RunOneAsync(NpgsqlConnection connection, PendingRead read)
    {
        try
        {
            using var command = new NpgsqlCommand(read.Query.Text, connection);
            read.Query.Bind(read.Sql, command);
            using var rows = await command.ExecuteReaderAsync(read.Cancellation).ConfigureAwait(false);
            read.Query.Learn(rows);
            for (
                var more = true;
                more && await rows.ReadAsync(read.Cancellation).ConfigureAwait(false);
                more = !read.Query.FirstOnly
            )
            {
                read.Take(rows);
            }

            await rows.CloseAsync().ConfigureAwait(false);
        }
        catch (Exception fault) when (fault is OperationCanceledException || IsOfStatement(fault))
        {
            read.Fault = fault;
        }
    }

    /// <summary>False if the server refuses it. Sent one by one, only the query at fault fails.</summary>
    private static async Task<bool> TryTogetherAsync(NpgsqlConnection connection, List<PendingRead> reads, string text)
    {
        try
        {
            using var command = new NpgsqlCommand(text, connection);
            reads.ForEach(read => read.Query.Bind(read.Sql, command));
            using var answer = await command.ExecuteReaderAsync().ConfigureAwait(false);
            await answer.ReadAsync().ConfigureAwait(false);
            foreach (var (column, read) in reads.Index())
            {
                using var rows = new RecordReader(read.Query.Columns!, answer.GetFieldValue<object?[][]>(column));
                while (rows.Read())
                {
                    read.Take(rows);
                }
            }

            await answer.CloseAsync().ConfigureAwait(false);
            return true;
        }
        catch (Exception fault) when (IsOfStatement(fault))
        {
            return false;
        }
    }

    /// <summary>Unsupported, too many rows, bad data or bad syntax: the connection goes on.</summary>
    private static bool IsOfStatement(Exception fault) =>
        fault is PostgresException { SqlState: var state } && state[..2] is "0A" or "21" or "22" or "42";
}
