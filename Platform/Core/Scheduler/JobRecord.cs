namespace Platform.Core;

/// <summary>How a background job is doing, from best to worst.</summary>
public enum JobState
{
    /// <summary>Its optional part of Hub, or its setting, is switched off.</summary>
    Off,

    /// <summary>It waits until an operator confirms that a restored backup is the real system.</summary>
    Held,

    /// <summary>It has not finished a run since its process started.</summary>
    Waiting,
    Ok,
    Failing,

    /// <summary>A run has taken too long, and has not ended.</summary>
    Stuck,

    /// <summary>No process has reported on it for five minutes.</summary>
    Silent,
}

/// <summary>
/// The health of one background job: its last success and its current series of failures. <see cref="JobRunner"/>
/// updates it after each run, and it is stored so that operators can see it.
/// </summary>
/// <param name="Failures">The number of failed runs since the last success.</param>
/// <param name="FaultId">
/// The id under which the last failure is logged. Null if the feature raises its own alarm.
/// </param>
internal sealed record JobRecord(
    string Job,
    JobState State,
    DateTimeOffset? SucceededAt,
    DateTimeOffset? FailingSince,
    DateTimeOffset? FailedAt,
    long Failures,
    string? FaultId
)
{
    private const int AlarmAfterFailures = 3;
    private static readonly TimeSpan AlarmAfter = TimeSpan.FromMinutes(1);

    public bool IsAlarming =>
        State is JobState.Stuck or JobState.Silent
        || (Failures >= AlarmAfterFailures && FailedAt - FailingSince >= AlarmAfter);

    public JobRecord Failed(DateTimeOffset now, string? faultId) =>
        new(Job, JobState.Failing, SucceededAt, FailingSince < now ? FailingSince : now, now, Failures + 1, faultId);

    public JobRecord WithoutFailure(JobState state) => new(Job, state, SucceededAt, null, null, 0, null);

    /// <summary>
    /// Merges in the record that was stored before a restart, so that the restart neither forgets the last success nor
    /// ends a series of failures.
    /// </summary>
    public JobRecord MergeWithEarlier(JobRecord earlier)
    {
        if (SucceededAt is not null)
        {
            return this;
        }

        if (earlier.Failures == 0 || State is JobState.Off or JobState.Held)
        {
            return this with { SucceededAt = earlier.SucceededAt };
        }

        return FailedAt is { } at ? earlier.Failed(at, FaultId) : earlier with { State = JobState.Failing };
    }
}
