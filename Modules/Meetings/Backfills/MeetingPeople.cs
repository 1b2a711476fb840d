using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A name in a table of meetings that is nobody's on the roster, or several people's.</summary>
/// <param name="Key">Under this key, the choices' <c>values</c> take a member's id, or <c>-</c> to leave the name out.</param>
/// <param name="Line">Only for namesakes, who are asked about line by line.</param>
internal sealed record NameQuestion(string Key, string Name, int? Line, NameChoice[] Choices);

internal sealed record NameChoice(string Member, [property: NameOf("Member")] string Name)
{
    public NamesakeHint? Namesake { get; init; }
}

/// <summary>Finds the people whom the lines of one table name, and collects what it has to ask.</summary>
internal sealed class MeetingPeople(TableReading reading)
{
    private const string LeftOut = "-";

    private readonly OrderedDictionary<string, NameQuestion> _questions = [];

    public IEnumerable<NameQuestion> Questions => _questions.Values;

    /// <summary>The members whom one cell names, among those who were expected.</summary>
    public IEnumerable<string> Named(
        TableRecord line,
        TableField field,
        IEnumerable<string> names,
        IReadOnlyList<RosterLine> roster
    )
    {
        var byName = roster.ToLookup(static it => TableNames.Bare(it.Name));
        var found = new List<RosterLine>();
        foreach (var written in names.GroupBy(TableNames.Bare))
        {
            RosterLine[] same = [.. byName[written.Key]];
            if (same.Length > 1 && same.Length == written.Count())
            {
                found.AddRange(same);
                continue;
            }

            foreach (var name in written.Distinct())
            {
                found.AddRange(
                    Array.FindAll(same, it => TableNames.Key(it.Name) == name) is [_] exact
                        ? exact
                        : Resolve(line, field, name, same, roster)
                );
            }
        }

        return found.Where(static it => it.Expected).Select(static it => it.Member).Distinct();
    }

    private RosterLine[] Resolve(
        TableRecord line,
        TableField field,
        string name,
        RosterLine[] namesakes,
        IReadOnlyList<RosterLine> roster
    )
    {
        var isUnknown = namesakes.Length == 0;

        // 张伟2 is the same person all through the table.
        var key =
            isUnknown || TableNames.IsMarked(name)
                ? $"who/{name}"
                : $"who/{line.Sheet.Name}/{line.Line}/{field.Id}/{name}";
        RosterLine[] offered = isUnknown ? [.. roster.Where(static it => it.Expected)] : namesakes;
        var earlier = _questions.GetValueOrDefault(key)?.Choices ?? [];
        _questions[key] = new NameQuestion(
            key,
            name,
            isUnknown ? null : line.Line,
            [.. earlier.Union(offered.Select(static it => new NameChoice(it.Member, it.Name)))]
        );
        if (reading.Choices.Values.GetValueOrDefault(key) is { Length: > 0 } answer)
        {
            var chosen = Array.FindAll(offered, it => it.Member == answer);
            if (chosen.Length > 0)
            {
                return chosen;
            }

            if (answer == LeftOut || isUnknown)
            {
                reading.Note(
                    "left-out",
                    "{n} 处姓名不在应到名单里，不计入",
                    "Names that are not on the roster are left out: {n}",
                    name
                );
                return [];
            }
        }

        reading.Problems.Add(
            (
                isUnknown && reading.People.Has(name)
                    ? new TableProblem(
                        line.Line,
                        "name-unknown",
                        "有人那一天不在应到名单里：还没有转入、已经离开，或不是这个会的成员。名册有误的，请先补登其来去的日期或当时的职务，再重新检查；否则请选择是谁，或不计入",
                        "somebody was not expected on that day: not yet here, gone, or no member of that meeting. If the roster is wrong, enter when they came and left, or their post, and check again; otherwise say who it is, or leave them out"
                    )
                : isUnknown
                    ? new TableProblem(
                        line.Line,
                        "name-unknown",
                        "有姓名不在应到名单里，请选择是谁",
                        "a name is not on the roster; say who it is"
                    )
                : new TableProblem(
                    line.Line,
                    "namesakes",
                    "有重名的党员，请选择是哪一位",
                    "several members have one of the names; say which it is"
                )
            ).In(field)
        );
        return [];
    }
}
