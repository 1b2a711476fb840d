using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Grains.Supervision;

/// <summary>
/// A request of somebody without an account. The link stands after the # of their page and travels only in bodies, so it
/// reaches no log and no referrer.
/// </summary>
public record ByLink(string? Link)
{
    /// <summary>Never printed: the link is a secret.</summary>
    public sealed override string ToString() => GetType().Name;
}

/// <summary>
/// 128 random bits as 22 base64url characters. The device that asks for a personal link makes it, so a lost answer can be
/// asked for again although the hub keeps only the hash.
/// </summary>
internal static class PersonalLink
{
    private const int Length = 22;

    /// <summary>Fewer different characters were typed by hand: chance gives them once in billions.</summary>
    private const int DifferentLeast = 9;

    public static bool IsSound(string? link) =>
        link is { Length: Length }
        && link.All(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_')
        && link.Distinct().Count() >= DifferentLeast;

    public static string Hash(string? link) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(link ?? "")));
}

/// <summary>What people type around an enterprise's contact.</summary>
internal static class Typed
{
    public const int NameMost = 40;
    public const int LineMost = 100;
    private const int TextMost = 500;

    /// <summary>Cleaned; null if it is too long, or missing although it is required.</summary>
    public static string? Text(string? typed, bool required = true) =>
        Within(PlainText.Clean(typed, lines: true), TextMost, required);

    public static string? Line(string? typed, int most = LineMost, bool required = true) =>
        Within(PlainText.Clean(typed), most, required);

    private static string? Within(string text, int most, bool required) =>
        PlainText.CodePoints(text) > most || (required && text.Length == 0) ? null : text;
}
