namespace Platform.Core;

/// <summary>How a background job is doing, from best to worst.</summary>
public enum JobState
{
    /// <summary>Its part or its setting is switched off.</summary>
    Off,

    /// <summary>It waits until the restored hub, or a clock that has jumped, is confirmed.</summary>
    Held,

    /// <summary>It has not finished a turn since its process started.</summary>
    Waiting,
    Ok,
    Failing,

    /// <summary>A turn has taken too long, and is still running.</summary>
    Stuck,

    /// <summary>No process has reported on it for five minutes.</summary>
    Silent,
}

/// <summary>What is known of a job's turns.</summary>
/// <param name="Failures">Failed turns since the last success.</param>
/// <param name="FaultId">Null where the feature raises its own alarm.</param>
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

    /// <summary>A restart neither forgets the last success nor ends a run of failures.</summary>
    public JobRecord After(JobRecord earlier)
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
