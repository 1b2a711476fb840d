using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Modules.Study;

/// <summary>
/// Counts numbered paragraphs as Word does. Lists that share a definition share its counters, so a list continues after a
/// table or a paragraph. "Restart at 1" is a new list on the same definition, with a start that applies once.
/// </summary>
internal sealed class WordNumbering(XElement? numbering, IReadOnlyDictionary<string, XElement> styles)
{
    private const int Levels = 9;
    private const int MaxPattern = 100;

    private readonly Dictionary<string, XElement> _lists = numbering.Index("num", "numId");
    private readonly Dictionary<string, XElement> _definitions = numbering.Index("abstractNum", "abstractNumId");
    private readonly Dictionary<XElement, int?[]> _counters = [];
    private readonly HashSet<(string List, int Level)> _started = [];

    /// <summary>Counts a paragraph. Null if it is in no list; a bullet has no number.</summary>
    /// <param name="ownLevel">Null where the paragraph's style decides.</param>
    public (int Level, string? Number)? Next(string listId, int? ownLevel, string? style)
    {
        if (!_lists.TryGetValue(listId, out var list) || DefinitionOf(list) is not { } definition)
        {
            return null;
        }

        var level = Math.Clamp(
            ownLevel
                ?? ListNumbers.Parse(
                    definition
                        .Children("lvl")
                        .FirstOrDefault(it => style is not null && it.Val("pStyle") == style)
                        .Attr("ilvl")
                )
                ?? 0,
            0,
            Levels - 1
        );
        var counters = _counters.TryGetValue(definition, out var known)
            ? known
            : _counters[definition] = new int?[Levels];
        var restarts = _started.Add((listId, level)) && Override(level).Child("startOverride") is not null;
        counters[level] = restarts ? Start(level) : counters[level] + 1 ?? Start(level);
        for (var other = 0; other < Levels; other++)
        {
            if (other < level)
            {
                counters[other] ??= Start(other);
            }
            else if (other > level && level < (Level(other).Number("lvlRestart") ?? other))
            {
                counters[other] = null;
            }
        }

        var pattern = Level(level).Val("lvlText") is { Length: <= MaxPattern } text ? text : "";
        return (level, Level(level).Val("numFmt") == "bullet" ? null : Placeholder.Replace(pattern, match =>
                {
                    var named = match.Value[1] - '1';
                    return ListNumbers.Format(
                        counters[named] ?? Start(named),
                        Level(level).IsOn("isLgl") ? "decimal" : Level(named).Val("numFmt")
                    );
                }));

        XElement? Override(int at) => AtLevel(list, "lvlOverride", at);
        XElement? Level(int at) => Override(at).Child("lvl") ?? AtLevel(definition, "lvl", at);
        int Start(int at) => Override(at).Number("startOverride") ?? Level(at).Number("start") ?? 0;
    }

    private static XElement? AtLevel(XElement parent, string name, int level) =>
        parent.Children(name).FirstOrDefault(it => ListNumbers.Parse(it.Attr("ilvl")) == level);

    // A definition may only name a list style, which in turn names the list that has the levels.
    private XElement? DefinitionOf(XElement list)
    {
        var own = _definitions.GetValueOrDefault(list.Val("abstractNumId") ?? "");
        var linked = styles.GetValueOrDefault(own.Val("numStyleLink") ?? "").Child("pPr").Child("numPr").Val("numId");
        return linked is null
            ? own
            : _definitions.GetValueOrDefault(_lists.GetValueOrDefault(linked).Val("abstractNumId") ?? "");
    }

    private static Regex Placeholder => field ??= Regexes.Compile("%[1-9]");
}
