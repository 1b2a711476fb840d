using System.Data.Common;

namespace Platform.Storage.Postgres;

/// <summary>A query with its values, and the rows that have come for it.</summary>
internal abstract class PendingRead(PostgresQuery query, Sql sql, CancellationToken cancellation)
{
    public PostgresQuery Query => query;

    public Sql Sql => sql;

    public CancellationToken Cancellation => cancellation;

    public Exception? Fault { get; set; }

    public abstract void Take(DbDataReader row);

    /// <summary>The caller goes on within this call, so that its next query joins the next round.</summary>
    public abstract void Answer();

    /// <summary>Answers while the query is still under way.</summary>
    public abstract void Fail(Exception fault);
}

internal sealed class PendingRead<T>(PostgresQuery query, Sql sql, CancellationToken cancellation)
    : PendingRead(query, sql, cancellation)
{
    private readonly TaskCompletionSource<IReadOnlyList<T>> _answer = new();
    private readonly List<T> _rows = [];

    public Task<IReadOnlyList<T>> Rows => _answer.Task;

    public override void Take(DbDataReader row) => _rows.Add(Mapping.As<T>(Query.Parse(row)));

    public override void Answer() => _ = Fault is null ? _answer.TrySetResult(_rows) : _answer.TrySetException(Fault);

    public override void Fail(Exception fault) => _answer.TrySetException(fault);
}
