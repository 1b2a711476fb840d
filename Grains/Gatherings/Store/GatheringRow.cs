namespace Grains.Gatherings;

/// <summary>A gathering's database row, from which its grain loads the <see cref="Room"/>.</summary>
/// <param name="Epoch">Identifies the log. Sequence numbers from another epoch mean nothing.</param>
/// <param name="Head">The sequence number of the last log entry.</param>
/// <param name="Fence">The fencing token. Each load raises it, and a commit with an older value is rejected.</param>
/// <param name="AliveAt">
/// The last time at which an activation is known to have run. After a crash, those who do not return count as having
/// left then.
/// </param>
public sealed record GatheringRow(
    GatheringInfo Info,
    GatheringTerms Terms,
    string Epoch,
    long Head,
    long Fence,
    DateTimeOffset AliveAt,
    bool IsEnteredLate = false
);
