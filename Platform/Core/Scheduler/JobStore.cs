namespace Platform.Core;

/// <summary>
/// A row of <c>job_state</c>. <paramref name="Node"/> names the process, and is empty for a job that runs once for the
/// cluster.
/// </summary>
[method: ExplicitConstructor]
internal sealed record JobRow(
    string Job,
    string Node,
    DateTimeOffset ReportedAt,
    JobState State,
    DateTimeOffset? SucceededAt,
    DateTimeOffset? FailingSince,
    DateTimeOffset? FailedAt,
    long Failures,
    string? FaultId
)
{
    public JobRecord Record => new(Job, State, SucceededAt, FailingSince, FailedAt, Failures, FaultId);
}

/// <summary>
/// Stores the health of the background jobs (<see cref="JobRecord"/>), so that every process can show it to operators.
/// </summary>
public sealed class JobStore(HubDatabase database) : IFeature
{
    private static readonly TimeSpan GoneNodesKept = TimeSpan.FromDays(7);

    internal Task<IReadOnlyList<JobRow>> Read(CancellationToken cancellation) =>
        database.Query<JobRow>(
            $"select job, node, reported_at, state, succeeded_at, failing_since, failed_at, failures, fault_id from job_state",
            cancellation
        );

    internal Task Write(string node, JobRecord[] records, DateTimeOffset now, CancellationToken cancellation) =>
        database.WriteAsync(
            async (_, transaction) =>
            {
                foreach (var it in records)
                {
                    await transaction.Execute(
                        $"""
                        insert into job_state (job, node, reported_at, state, succeeded_at, failing_since, failed_at, failures, fault_id)
                        values ({it.Job}, {node}, {now}, {it.State}, {it.SucceededAt}, {it.FailingSince}, {it.FailedAt}, {it.Failures}, {it.FaultId})
                        on conflict (job, node) do update set reported_at = excluded.reported_at, state = excluded.state,
                            succeeded_at = excluded.succeeded_at, failing_since = excluded.failing_since,
                            failed_at = excluded.failed_at, failures = excluded.failures, fault_id = excluded.fault_id
                        """
                    );
                }

                return true;
            },
            cancellation
        );

    internal Task ForgetGoneNodes(DateTimeOffset now, CancellationToken cancellation) =>
        database.Execute(
            $"delete from job_state where node <> '' and reported_at < {now - GoneNodesKept}",
            cancellation
        );
}
