namespace Platform.Core;

/// <summary>The id that a device gives a request or a message, so that a retry is recognised.</summary>
public static class RequestId
{
    public const int MaxLength = 64;

    public static bool IsValid(string? id) =>
        id is { Length: > 0 and <= MaxLength }
        && id.All(static letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_');
}
