namespace Platform.Core;

/// <summary>Validates the idempotency key that a client gives a request or a message to make retries safe.</summary>
public static class RequestId
{
    public const int MaxLength = 64;

    public static bool IsValid(string? id) =>
        id is { Length: > 0 and <= MaxLength }
        && id.All(static letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_');
}
