namespace Platform.Core;

/// <summary>A step that needs a reason.</summary>
public sealed record GiveReason(string? RequestId, [Text(200)] string? Reason);
