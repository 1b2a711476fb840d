namespace Grains.Core;

/// <summary>A step that needs a reason of at most 200 characters.</summary>
public sealed record GiveReason(string? RequestId, string? Reason)
{
    private const int MaxLength = 200;

    /// <summary>Null if the text is too long, or missing although it is required.</summary>
    internal static string? Clean(string? typed, bool required = true)
    {
        var text = PlainText.Clean(typed);
        return PlainText.CodePoints(text) > MaxLength || (required && text.Length == 0) ? null : text;
    }
}
