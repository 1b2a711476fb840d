using System.Text.RegularExpressions;
using Grains.Text;

namespace Grains.Disclosures;

/// <summary>The part of the organisation that must not learn of a report: some nodes, and everything below them.</summary>
internal sealed partial class BarredPart(Accused accused)
{
    // People put two names into one field, or a title behind one. Neither may let the accused read.
    private readonly HashSet<string> _names =
    [
        .. accused.Names.Concat(accused.Names.SelectMany(static it => Between().Split(it))).Select(Folded.Of).SelectMany(static it => new[] { it, Title().Replace(it, "") }),
    ];

    private readonly string _said = Folded.Of(accused.Said);
    private readonly HashSet<string> _tops = [];

    public bool IsUnitKnown => accused.Unit is not null;

    public void Add(string path) => _tops.Add(path);

    public bool Holds(string path) => _tops.Any(top => path.StartsWith(top, StringComparison.Ordinal));

    public bool Names(string person) => Folded.Of(person) is { Length: > 0 } name && _names.Contains(name);

    public bool Mentions(string person) => Names(person) || (Folded.Of(person) is { Length: > 0 } name && _said.Contains(name, StringComparison.Ordinal));

    [GeneratedRegex(@"[\s、,，;；/()（）]+")]
    private static partial Regex Between();

    [GeneratedRegex("(党委|支部|纪委|纪检|组织|宣传)?副?(书记|委员|同志|主任|总?经理|[部处科局]长)$")]
    private static partial Regex Title();
}
