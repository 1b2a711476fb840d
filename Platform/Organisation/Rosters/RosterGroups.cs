using System.Text.RegularExpressions;

namespace Platform.Organisation;

/// <summary>Finds or adds the 党小组 that a line names, in its column or in the section above it, and tells who leads it.</summary>
internal sealed class RosterGroups(RosterTree tree, TableReading reading)
{
    private readonly Dictionary<(string Branch, string Stem), RosterNode> _found = [];

    /// <summary>Most cells of a column name a group, as 第一党小组 and 第2小组 do and QC小组 does not.</summary>
    public static bool AreGroups(IReadOnlyList<string> cells) => cells.Count(GroupName.IsMatch) * 2 > cells.Count;

    /// <summary>第二党小组组长 does not lead 第一党小组.</summary>
    public static bool MayLead(RosterPostWord post, RosterNode[] lineage) =>
        lineage is [.., var branch, { Kind: NodeKind.Group } group]
        && (
            post.Name is not null
            || Stem(LeaderEnding.Replace(post.Written, ""), branch) is var stem
                && (stem == "" || stem == Stem(group.Name, branch))
        );

    /// <summary>
    /// By a word in the cell of the group or beside it, or by their name below 党小组长. A tick there is read like that of any
    /// post.
    /// </summary>
    public static bool Leads(TableRecord row, SideColumns side, string? name) =>
        LeaderMark.IsMatch(row.Plain(RosterColumn.Group))
        || side.All.Any(it =>
            row.Plain(it.Column) is var cell
            && cell.EndsWith('长')
            && (
                cell is "党小组长" or "党小组组长"
                || (
                    cell is "组长" or "小组长"
                    && (it.Heading.Contains('组') || side.Remarks.Contains(it.Column))
                    && row.Sheet.Has(RosterColumn.Group)
                )
            )
        )
        || side.Posts.Any(it => it.Post.Role == Role.GroupLeader && RosterWords.ToName(row.Text(it.Column)) == name);

    /// <summary>The lineage down to the line's group; null where the line names none.</summary>
    /// <param name="lineage">Of the organisation that the line names.</param>
    public RosterNode[]? Get(TableRecord row, RosterNode[] lineage)
    {
        var written = row.Sheet.Has(RosterColumn.Group)
            ? LeaderMark.Replace(row.Text(RosterColumn.Group), "")
            : Section.Match(row.Sheet.Sections is [.., var section] ? section : "").Groups["name"].Value;
        if (written.Length == 0 || NoGroup.IsMatch(written))
        {
            return null;
        }

        var above = lineage[^1].Kind == NodeKind.Group ? lineage[..^1] : lineage;
        var branch = above[^1];
        if (!RosterPath.IsBranch(branch.Kind))
        {
            reading.Note(
                "group-unplaced",
                "{n} 人不在党支部里，他们的党小组不导入",
                "People who are in no branch, and whose group is not imported: {n}",
                row.Text(RosterColumn.Name)
            );
            return null;
        }

        if (written.Length > RosterPath.MaxName || TableText.HasHidden(written))
        {
            reading.Problems.Add(
                TableText.HasHidden(written)
                    ? RosterProblem.Hidden(row.Line, RosterColumn.Group)
                    : RosterProblem.TooLong(row.Line, RosterColumn.Group, RosterPath.MaxName)
            );
            return null;
        }

        return Find(above, written, row.Line) is { } group ? [.. above, group] : null;
    }

    /// <summary>What 1, 一组, 第1小组 and 青禾党支部第一党小组 have in common.</summary>
    private static string Stem(string name, RosterNode branch) =>
        Frame.Replace(TableText.Digits(TableText.Squeeze(Own(name, branch))), "");

    private static string Own(string name, RosterNode branch) =>
        name.StartsWith(branch.Name, StringComparison.Ordinal)
            ? name[branch.Name.Length..].TrimStart('/', '-', ' ')
            : name;

    private static string NameOf(string written) =>
        written.EndsWith("小组", StringComparison.Ordinal) ? written
        : Numbered.Match(written) is { Success: true } numbered ? $"第{numbered.Groups["number"].Value}党小组"
        : $"{written.TrimEnd('组')}党小组";

    private RosterNode? Find(RosterNode[] above, string written, int line)
    {
        var (branch, stem) = (above[^1], Stem(written, above[^1]));
        if (_found.TryGetValue((branch.Id, stem), out var known))
        {
            return known;
        }

        var group = tree.Children(branch).Where(it => Stem(it.Name, branch) == stem).MinBy(it => it.Name != written)
            ?? tree.Find(
                [
                    .. above.Select(static it => new RosterLevel(it.Name, null)),
                    new(NameOf(Own(written, branch)), NodeKind.Group),
                ],
                line,
                reading.Problems
            )?[^1];
        return group is null ? null : _found[(branch.Id, stem)] = group;
    }

    private static Regex GroupName =>
        field ??= Regexes.Compile(@"党小组(\(.*\))?$|^第?[0-9一二三四五六七八九十]+小组$");

    private static Regex Section =>
        field ??= Regexes.Compile(
            @"^([(（]?[0-9一二三四五六七八九十]+[)）、.．])?\s*(?<name>\S{1,30}?党小组|第[0-9一二三四五六七八九十]+小组)(?!组?长)"
        );

    private static Regex NoGroup =>
        field ??= Regexes.Compile("^(暂?[未不无没]有?(分|编|编入|参加|划分|设)?党?(小?组)?|待定|待分组?|否)$");

    private static Regex LeaderMark => field ??= Regexes.Compile(@"\s*[(（](党?小)?组长[)）]$|(?<=组)\s*组?长$");

    private static Regex LeaderEnding => field ??= Regexes.Compile("(?<=组)组?长$|^组长$");

    private static Regex Frame => field ??= Regexes.Compile("^第?0*(?=[0-9])|党?小?组$");

    private static Regex Numbered => field ??= Regexes.Compile("^第?0*(?<number>[0-9一二三四五六七八九十]+)组?$");
}
