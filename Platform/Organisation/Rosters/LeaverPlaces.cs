namespace Platform.Organisation;

/// <summary>
/// Finds the branches that a roster's leavers have left. Their lines found no branch and cause no problem, because they may name
/// the place that somebody went to.
/// </summary>
internal sealed class LeaverPlaces(
    RosterTree tree,
    RosterOptions options,
    RosterPlaces places,
    RosterGroups groups,
    TableReading reading
)
{
    private readonly List<ListedLeaver> _leavers = [];

    /// <summary>A title or a section holds only while its lines are read. A cell can wait until every branch is known.</summary>
    public void Add(ListedLeaver leaver) =>
        _leavers.Add(
            leaver.Row.Plain(RosterColumn.Path).Length > 0
                ? leaver
                : Quietly(leaver, () => WithGroup(leaver.Row, places.Get(leaver.Row).Item1))
        );

    /// <summary>Those whose branch is found. The preview names the others.</summary>
    public List<ListedLeaver> Finish()
    {
        var found = new List<ListedLeaver>();
        foreach (var listed in _leavers)
        {
            var leaver = listed.Line.Lineage is [] ? Quietly(listed, () => ByCell(listed.Row)) : listed;
            if (leaver.Line.Lineage is [.., var node] && options.MayTouch(node))
            {
                found.Add(leaver);
            }
            else
            {
                reading.NoteFormer(leaver.Row, leaver.Words);
                leaver.Row.Becomes("已离开，不导入", "Has left, and is not imported");
            }
        }

        return found;
    }

    private ListedLeaver Quietly(ListedLeaver leaver, Func<RosterNode[]?> find)
    {
        var before = reading.Problems.Count;
        var lineage = find() ?? [];
        reading.Problems.RemoveRange(before, reading.Problems.Count - before);
        return leaver with
        {
            Line = leaver.Line with { Lineage = lineage, IsGroupApart = lineage is [.., { Kind: NodeKind.Group }] },
        };
    }

    private RosterNode[]? WithGroup(TableRecord row, RosterNode[]? lineage) =>
        lineage is [.., var node] && options.MayTouch(node) ? groups.Get(row, lineage) ?? lineage : null;

    private RosterNode[]? ByCell(TableRecord row)
    {
        if (row.Plain(RosterColumn.Path) is not { Length: > 0 and <= Table.MaxCell } cell)
        {
            return null;
        }

        var levels = RosterPath.Split(cell);
        var above = row.Plain(RosterColumn.Above) is { Length: > 0 } parent
            ? parent
            : levels.SkipLast(1).LastOrDefault().Name;
        var named = tree.Named(levels[^1].Name).FindAll(options.MayTouch);
        if (named.Count > 1 && above is not null)
        {
            named = named.FindAll(it =>
                tree.Lineage(it).Any(node => RosterPath.Likeness(node.Name) == RosterPath.Likeness(above))
            );
        }

        if (named is not [var only])
        {
            return null;
        }

        return row.Sheet.Has(RosterColumn.Group) ? WithGroup(row, tree.Lineage(only)) : tree.Lineage(only);
    }
}
