using System.Diagnostics.CodeAnalysis;

namespace Platform.Http;

/// <summary>
/// The shapes of what clients send. What a thing means is decided by the grains; here is only whether it can mean
/// anything.
/// </summary>
public static class Shape
{
    public const int MaxId = 64;

    /// <summary>UTF-16 units that are read of a text: more than any field takes.</summary>
    public const int MaxText = 16_384;
    public const int MaxPictureSide = 20_000;

    /// <summary>An id of the hub: letters, digits, hyphen and underscore.</summary>
    public static bool Id([NotNullWhen(true)] string? id) => id is { Length: > 0 and <= MaxId } && Plain(id);

    public static bool ClientId([NotNullWhen(true)] string? id) =>
        id is { Length: > 0 and <= RequestId.MaxLength } && Plain(id);

    /// <summary>
    /// A text as the grain gets it, never null. The grain knows how long it may be and refuses what is longer with a
    /// sentence that says so; what is cut here is too long for every field before and after.
    /// </summary>
    public static string Short(string? text) =>
        text is null ? ""
        : text.Length > MaxText ? text[..MaxText]
        : text;

    public static bool Picture(string? media, int width, int height) =>
        Id(media) && width is > 0 and <= MaxPictureSide && height is > 0 and <= MaxPictureSide;

    private static bool Plain(string id)
    {
        foreach (var c in id)
        {
            if (!char.IsAsciiLetterOrDigit(c) && c is not ('-' or '_'))
            {
                return false;
            }
        }

        return true;
    }
}
