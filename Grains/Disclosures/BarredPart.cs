using System.Text.RegularExpressions;
using Grains.Rules;
using Grains.Text;

namespace Grains.Disclosures;

/// <summary>The part of the organisation that must not learn of a report: some nodes, and everything below them.</summary>
internal sealed partial class BarredPart(Accused accused)
{
    // People put two names into one field, a department before one or a title behind it. None of this may let the accused read.
    private readonly HashSet<string> _typed =
    [
        .. accused.Names.Concat(accused.Names.SelectMany(static it => Between().Split(it))).Select(Folded.Of).SelectMany(static it => new[] { it, Department().Replace(it, "") }),
    ];

    private readonly string _said = Folded.Of(accused.Said);
    private readonly HashSet<string> _tops = [];

    public bool IsUnitKnown => accused.Unit is not null;

    /// <summary>The named unit, and those that it was merged into.</summary>
    public List<string> Units { get; } = [];

    /// <summary>Of the people below the root whom a name has barred.</summary>
    public HashSet<string> Surnames { get; } = [];

    public void Add(string path) => _tops.Add(path);

    public bool Holds(string path) => _tops.Any(top => path.StartsWith(top, StringComparison.Ordinal));

    /// <summary>By the full name, or by a title that is one of these posts.</summary>
    public bool Names(string person, IEnumerable<Role> posts) =>
        (Folded.Of(person) is { Length: > 0 } name && _typed.Any(it => it == name || Title().Replace(it, "") == name))
        || Appellation.Of(person).Any(it => _typed.Contains(it.Text) && it.Posts.Intersect(posts).Any());

    /// <summary>Also by what fits many: 老张, 王主任, or the surname alone.</summary>
    public bool MayName(string person, IEnumerable<Role> posts) => Names(person, posts) || _typed.Overlaps(Appellation.Fitting(person, posts))
        || (Appellation.SurnameOf(person) is { Length: > 0 } surname && _typed.Any(it => Address().Replace(it, "") == surname));

    /// <summary>书记 without a name means the unit's own.</summary>
    public bool NamesPost(Role post) => Appellation.Titles.Any(it => _typed.Contains(it.Text) && it.Posts.Contains(post));

    public bool Mentions(string person, IEnumerable<Role> posts) => MayName(person, posts) || Appellation.AnyIn(_said, Appellation.Fitting(person, posts));

    [GeneratedRegex(@"[\s、,，;；/()（）]+")]
    private static partial Regex Between();

    [GeneratedRegex("^.+[的处科部室局厂司办](?!长)(?=..)")]
    private static partial Regex Department();

    [GeneratedRegex("(党委|支部|纪委|纪检|组织|宣传)?副?(书记|委员|同志|主任|总?经理|总|老师|先生|女士|[部处科局厂校院组]长)$")]
    private static partial Regex Title();

    [GeneratedRegex("(某+|(党委|支部)书记|先生|女士|[哥姐工]|副?.长|副.+|总.+)$")]
    private static partial Regex Address();
}
