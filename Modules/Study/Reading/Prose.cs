using System.Text.RegularExpressions;

namespace Modules.Study;

/// <summary>A picture as its line names it. The size is there so that a page can keep its place free.</summary>
public sealed record ProsePicture(string Id, int Width, int Height);

/// <summary>
/// The one form of an item's text: lines, of which a few begin with a mark (ADR 17). Here it is only measured and
/// checked; pages draw it from the same lines.
/// </summary>
public static class Prose
{
    /// <summary>Characters that are read in a minute, on a phone and with a thought in between.</summary>
    private const int Pace = 300;
    private const int MaxLead = 70;
    private const int MaxAlt = 100;

    /// <summary>
    /// The words alone: without marks, addresses and rules of tables. What others copy from a text is compared with
    /// this.
    /// </summary>
    public static string Plain(string text) =>
        Link.Replace(Rule.Replace(Mark.Replace(Picture.Replace(text, ""), ""), ""), "$1")
            .Replace("**", "", StringComparison.Ordinal)
            .Replace('|', ' ');

    /// <summary>How it begins: whole sentences where they fit.</summary>
    public static string Lead(string text)
    {
        var first = Plain(
                text.Split('\n')
                    .FirstOrDefault(static line =>
                        line.Length > 0 && line[0] is not ('#' or '|') && !Picture.IsMatch(line)
                    )
                    ?? ""
            )
            .Trim();
        if (PlainText.CodePoints(first) <= MaxLead)
        {
            return first;
        }

        var runes = string.Concat(first.EnumerateRunes().Take(MaxLead));
        var end = runes.LastIndexOfAny(['。', '？', '！']);
        return end > MaxLead / 3 ? runes[..(end + 1)] : runes + "…";
    }

    public static int Minutes(string text) => Math.Max(1, (PlainText.CodePoints(Plain(text)) + Pace - 1) / Pace);

    public static IEnumerable<ProsePicture> Pictures(string text) =>
        Picture
            .Matches(text)
            .Select(static it => new ProsePicture(
                it.Groups[1].Value,
                int.Parse(it.Groups[2].Value, null),
                int.Parse(it.Groups[3].Value, null)
            ));

    /// <param name="alt">What a screen reader says instead.</param>
    public static string PictureLine(ProsePicture picture, string alt) =>
        $"![{string.Concat(PlainText.Clean(alt).Replace(']', '］').EnumerateRunes().Take(MaxAlt))}]({picture.Id} {picture.Width}x{picture.Height})";

    /// <summary>Whether every link leads to an https address.</summary>
    public static bool LinksAreSafe(string text) => Link.Matches(text).All(static it => IsSafe(it.Groups[2].Value));

    public static bool IsSafe(string link) =>
        link.Length <= 1_000
        && Uri.TryCreate(link, UriKind.Absolute, out var address)
        && address.Scheme == Uri.UriSchemeHttps
        && address.UserInfo.Length == 0;

    private static Regex Picture =>
        field ??= Regexes.Compile(
            @"^[^\S\n]*!\[[^\]\n]*\]\((p-[\w-]{22}) ([0-9]{1,4})x([0-9]{1,4})\)[^\S\n]*$",
            RegexOptions.Multiline
        );

    private static Regex Mark => field ??= Regexes.Compile(@"^(#{1,2}|-|>) |\[\^[0-9]+\]:?", RegexOptions.Multiline);

    private static Regex Rule => field ??= Regexes.Compile(@"^[|\-: ]+$", RegexOptions.Multiline);

    private static Regex Link => field ??= Regexes.Compile(@"\[([^\]\n]+)\]\(([^)\s]*)\)");
}
