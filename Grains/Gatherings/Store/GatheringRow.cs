namespace Grains.Gatherings;

/// <summary>The database row of a gathering (a meeting), from which its grain builds the in-memory state, a <see cref="Room"/>.</summary>
/// <param name="Info">What the meeting is about, and who called it for which organisation.</param>
/// <param name="Terms">What changes during the meeting: its state, its times and its agenda.</param>
/// <param name="Epoch">A random id of the meeting's log of messages and events. Sequence numbers are comparable only within one epoch.</param>
/// <param name="Head">The sequence number of the last log entry.</param>
/// <param name="Fence">A counter that each load raises. A commit with an older value is rejected, so only the latest grain activation can write.</param>
/// <param name="AliveAt">When the grain last recorded that it was running. After a crash, members who do not reconnect count as having left then.</param>
/// <param name="IsEnteredLate">Whether the meeting was held without Hub and recorded afterwards.</param>
public sealed record GatheringRow(
    GatheringInfo Info,
    GatheringTerms Terms,
    string Epoch,
    long Head,
    long Fence,
    DateTimeOffset AliveAt,
    bool IsEnteredLate = false
);
