using System.Buffers;
using System.Text.RegularExpressions;

namespace Grains.Gatherings;

/// <summary>
/// An index of a room's participants by name, which finds the members whom a text mentions as <c>@name</c>. If several
/// share the name, all are mentioned, unless the author chose among them.
/// </summary>
public sealed partial class MentionIndex
{
    /// <summary>The maximum number of members that one message can mention.</summary>
    public const int MaxMentions = 10;
    private static readonly SearchValues<char> Signs = SearchValues.Create("@＠");
    private readonly Dictionary<string, string[]>.AlternateLookup<ReadOnlySpan<char>> _members;
    private readonly int _longest;

    public MentionIndex(IEnumerable<(string Member, string Name)> people)
    {
        var members = people
            .Where(static who => who.Name.Length > 0)
            .GroupBy(static who => who.Name, static who => who.Member, StringComparer.Ordinal)
            .ToDictionary(static alike => alike.Key, static alike => alike.ToArray(), StringComparer.Ordinal);
        _members = members.GetAlternateLookup<ReadOnlySpan<char>>();
        _longest = members.Keys.Select(static name => name.Length).DefaultIfEmpty().Max();
    }

    /// <summary>Whether the text contains an at sign, and so might mention somebody.</summary>
    public static bool HasAtSign(string? text) => text.AsSpan().ContainsAny(Signs);

    /// <summary>
    /// Returns the ids of the mentioned members, matching the longest name after each at sign and skipping mail
    /// addresses. <paramref name="meant"/> has the ids that the author chose among people of the same name.
    /// </summary>
    public List<string> Find(string text, params string[] meant)
    {
        var found = new List<string>();
        for (var rest = text.AsSpan(); found.Count < MaxMentions && rest.IndexOfAny(Signs) is >= 0 and var atSign; )
        {
            // A mail address starts the loop below at length 0, which skips it.
            var isAddress =
                atSign > 0 && char.IsAsciiLetterOrDigit(rest[atSign - 1]) && Domain().IsMatch(rest[(atSign + 1)..]);
            rest = rest[(atSign + 1)..];
            for (var length = isAddress ? 0 : Math.Min(_longest, rest.Length); length > 0; length--)
            {
                if (_members.TryGetValue(rest[..length], out var members))
                {
                    var chosen = members.Any(meant.Contains) ? members.Intersect(meant) : members;
                    found.AddRange(chosen.Except(found).Take(MaxMentions - found.Count));
                    rest = rest[length..];
                    break;
                }
            }
        }

        return found;
    }

    [GeneratedRegex(@"^[\w-]+\.[A-Za-z]")]
    private static partial Regex Domain();
}
