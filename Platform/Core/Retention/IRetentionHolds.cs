namespace Platform.Core;

/// <summary>Data that is older than its retention rule, and is kept until an operator confirms.</summary>
public interface IRetentionHolds
{
    Task<HeldData[]> Read(DateTimeOffset now);

    Task<Refusal?> Confirm(string actorId, ConfirmRetention request, DateTimeOffset now);
}

/// <summary>Data of one kind that is older than its retention rule, and waits for a confirmation.</summary>
/// <param name="Count">Files, times of coming and going, or messages.</param>
/// <param name="Due">How many of them have expired, and go once it is confirmed.</param>
public sealed record HeldData(DataKind Kind, Kept Kept, long Count, long Due);

/// <summary>Lets a rule apply to the data that is older than it, or lets an unusual amount go.</summary>
/// <param name="Count">The amount that was shown.</param>
public sealed record ConfirmRetention(DataKind Kind, long Count);
