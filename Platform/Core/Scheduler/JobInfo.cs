namespace Platform.Core;

/// <summary>The names of a background job, in Chinese and English, and its scheduling options.</summary>
/// <param name="Id">It is stored, logged and used in metrics, so never change one.</param>
public sealed record JobInfo(string Id, string Zh, string En)
{
    /// <summary>How often the scheduler checks for due jobs.</summary>
    public static readonly TimeSpan Round = TimeSpan.FromSeconds(2);

    public TimeSpan Every { get; init; } = Round;

    /// <summary>Delays the first run, because Hub has more urgent work just after it starts.</summary>
    public TimeSpan StartsAfter { get; init; }

    /// <summary>
    /// Whether one run may go through all members or all media. It then runs as
    /// <see cref="Platform.Storage.HeavyWork"/>, which yields to live rooms.
    /// </summary>
    public bool IsHeavy { get; init; }

    /// <summary>A run that takes longer than this raises an alarm.</summary>
    public TimeSpan Patience
    {
        get =>
            field > TimeSpan.Zero ? field
            : IsHeavy ? TimeSpan.FromHours(6)
            : TimeSpan.FromMinutes(5);
        init;
    }

    /// <summary>
    /// For a job that skips failed items for a while: how long after a failure a clean run does not yet count as a
    /// recovery.
    /// </summary>
    public TimeSpan RetriesWithin { get; init; }

    public JobPriority Priority { get; init; } = JobPriority.Normal;

    /// <summary>
    /// Whether it sends something out of Hub. It then waits until a restored backup is confirmed
    /// (<see cref="RestoreHold"/>).
    /// </summary>
    public bool SendsOut { get; init; }

    /// <summary>
    /// Whether it is neither logged nor shown, because a fault could reveal that a confidential report exists (ADR 19).
    /// </summary>
    public bool IsConfidential { get; init; }
}

/// <summary>The order in which the scheduler starts due jobs. Only normal jobs back off after a failure.</summary>
public enum JobPriority
{
    OpensRooms,
    RingsPhones,
    Normal,
}
