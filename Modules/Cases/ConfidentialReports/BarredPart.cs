using System.Text.RegularExpressions;

namespace Modules.Cases;

/// <summary>
/// The part of the organisation that must not learn of a report: some nodes, and everything below them.
/// </summary>
internal sealed partial class BarredPart(Accused accused)
{
    // People put two names into one field, a department before one or a title behind it. None of this may let the accused read.
    private readonly HashSet<string> _typed =
    [
        .. accused
            .Names.SelectMany(Appellation.Apart)
            .SelectMany(static it => new[] { it, Department().Replace(it, "") }),
    ];
    private readonly string _said = Folded.Get(accused.Said);
    private readonly HashSet<string> _tops = [];

    public bool IsUnitKnown => accused.Unit is not null;

    /// <summary>The named unit, and those that it was merged into.</summary>
    public List<string> Units { get; } = [];

    /// <summary>Of the people below the root whom a name has barred.</summary>
    public HashSet<string> Surnames { get; } = [];

    public void Add(string path) => _tops.Add(path);

    public bool Holds(string path) => _tops.Any(top => path.StartsWith(top, StringComparison.Ordinal));

    /// <summary>
    /// By the full name, or by a title that is one of these posts, whatever stands around it. Only 王明华 is not 王明.
    /// </summary>
    public bool Names(string person, IEnumerable<Role> posts) =>
        (
            Folded.Get(person) is { Length: > 0 } name
            && _typed.Any(it => it.Contains(name, StringComparison.Ordinal) && !IsLongerName(it, name))
        )
        || Appellation
            .GetAll(person)
            .Any(it =>
                it.Posts.Intersect(posts).Any()
                && _typed.Any(typed => typed.Contains(it.Text, StringComparison.Ordinal))
            );

    /// <summary>Also by what fits many: 老张, 王主任, or the surname alone.</summary>
    public bool MayName(string person, IEnumerable<Role> posts) =>
        Names(person, posts)
        || _typed.Overlaps(Appellation.Fitting(person, posts))
        || (
            Appellation.SurnameOf(person) is { Length: > 0 } surname
            && _typed.Any(it => Address().Replace(it, "") == surname)
        );

    public bool NamesPost(Role post, string node, string nodeName) =>
        _typed.Any(it => Appellation.IsPost(it, post, nodeName, Units.Contains(node)));

    public bool Mentions(string person, IEnumerable<Role> posts) =>
        MayName(person, posts) || Appellation.AnyIn(_said, Appellation.Fitting(person, posts));

    private static bool IsLongerName(string typed, string name) =>
        (typed.Length, name.Length) is (3, 2) && typed.StartsWith(name, StringComparison.Ordinal) && typed[2] != '总';

    [GeneratedRegex("^.+[的处科部室局厂司办](?!长)(?=..)")]
    private static partial Regex Department();

    [GeneratedRegex("(某+|(党委|支部)书记|先生|女士|[哥姐工]|副?.长|副.+|总.+)$")]
    private static partial Regex Address();
}
