using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Modules.Supervision;

/// <summary>
/// A request of somebody without an account. The link stands after the # of their page and travels only in bodies, so it
/// reaches no log and no referrer.
/// </summary>
internal record ByLink(string? Link)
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
    private const int MinDifferent = 9;

    public static bool IsSound(string? link) =>
        link is { Length: Length }
        && link.All(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_')
        && link.Distinct().Count() >= MinDifferent;

    public static string Hash(string? link) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(link ?? "")));
}
