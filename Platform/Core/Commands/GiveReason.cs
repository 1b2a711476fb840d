namespace Platform.Core;

/// <summary>
/// The request body of a command that takes only a reason, such as cancelling an election. The request id makes a retry
/// idempotent.
/// </summary>
public sealed record GiveReason(string? RequestId, [Text(200)] string? Reason);
