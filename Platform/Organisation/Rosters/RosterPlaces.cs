namespace Platform.Organisation;

/// <summary>
/// Finds the organisation that a file means: by a path from the root, by a name that only one has, or by what the title of a
/// sheet says. New names become branches below the chosen organisation.
/// </summary>
internal sealed class RosterPlaces
{
    private const int NamesakesListed = 5;

    private readonly RosterTree _tree;
    private readonly RosterOptions _options;
    private readonly TableReading _reading;
    private readonly Dictionary<(string Path, string Above), RosterNode[]> _found = [];

    /// <summary>Null where nobody has chosen one.</summary>
    private readonly RosterNode? _chosen;

    /// <summary>
    /// The top of what the officer may import into; null for the operator, and where there are several.
    /// </summary>
    private readonly RosterNode? _own;
    private (TableSheet? Sheet, int Sections, RosterNode[]? Lineage, bool IsNamed) _ofSheet;
    private (TableSheet? Sheet, int Sections, bool IsSilent) _silent;

    /// <summary>What the column said last, and whether it has said the same in two lines running.</summary>
    private (TableSheet? Sheet, string Path, bool Repeats) _above = (null, "", false);

    public RosterPlaces(RosterTree tree, RosterOptions options, TableReading reading)
    {
        (_tree, _options, _reading) = (tree, options, reading);
        _chosen = tree[options.Choices.Under];
        var rolls = options.Actor is { } actor ? DataRights.Rolls(actor) : [];
        _own =
            rolls is [var top, ..] && rolls.All(it => it.StartsWith(top, StringComparison.Ordinal))
                ? tree[top.Split('/')[^2]]
                : null;
        if (options.Choices.Under is not null && (_chosen is null || !options.MayTouch(_chosen)))
        {
            _chosen = null;
            reading.Problems.Add(RosterProblem.PathScope(1));
        }
    }

    public IReadOnlyList<MergedNode> Merged { get; init; } = [];

    private RosterNode? Under => _chosen ?? _own ?? _tree.Root;

    /// <summary>
    /// The organisation of a person, from the root down; null where there is a problem with it, which has been added.
    /// </summary>
    /// <returns><c>IsNamed</c>: the file names it, and it is not just the chosen one.</returns>
    public (RosterNode[]? Lineage, bool IsNamed) Get(TableRecord row)
    {
        var path = row.Text(RosterColumn.Path);
        if (path.Length > Table.MaxCell || TableText.HasHidden(path))
        {
            _reading.Problems.Add(
                path.Length > Table.MaxCell
                    ? RosterProblem.TooLong(row.Line, RosterColumn.Path, Table.MaxCell)
                    : RosterProblem.Hidden(row.Line, RosterColumn.Path)
            );
            return (null, false);
        }

        var continues = _above.Sheet == row.Sheet;
        if (path.Length > 0)
        {
            _above = (row.Sheet, path, continues && (_above.Repeats || path == _above.Path));
            return (Find(path, row.Line, above: row.Text(RosterColumn.Above)), true);
        }

        // Merged cells that were saved as text leave the name in their first line only.
        if (continues && !_above.Repeats)
        {
            _reading.Note(
                "place-above",
                "{n} 人没有写所在组织，按上一行的导入",
                "People without an organisation go into that of the line above: {n}",
                row.Text(RosterColumn.Name)
            );
            return (Find(_above.Path, row.Line, above: row.Text(RosterColumn.Above)), false);
        }

        if (continues && !RosterPath.IsBranch(_chosen?.Kind))
        {
            _reading.Problems.Add(TableProblem.Blank(row.Line, RosterColumn.Path));
            return (null, false);
        }

        return OfSheet(row);
    }

    /// <summary>Neither a column nor a caption names an organisation, as on a list of phone numbers beside a roster.</summary>
    public bool IsSilent(TableSheet sheet)
    {
        if (_silent.Sheet != sheet || _silent.Sections != sheet.Sections.Count)
        {
            _silent = (sheet, sheet.Sections.Count, !sheet.Has(RosterColumn.Path) && Caption(sheet) is null);
        }

        return _silent.IsSilent;
    }

    /// <summary>
    /// Finds or adds the organisation that a cell names; null where there is a problem with it, which has been added.
    /// </summary>
    /// <param name="kind">Of the last level, where the file says it.</param>
    /// <param name="above">What another column says of its parent.</param>
    public RosterNode[]? Find(string path, int line, NodeKind? kind = null, string above = "")
    {
        if (kind is null && _found.TryGetValue((path, above), out var known))
        {
            return known;
        }

        var levels = RosterPath.Split(path);
        if (
            levels is [var only]
            && RosterPath.Split(above) is [{ Kind: not null } parent]
            && parent.Name != only.Name
            && (Named(parent.Name).Count > 0 || !Named(only.Name).Exists(it => !_tree.IsAdded(it)))
        )
        {
            levels = [parent, only with { Kind = only.Kind ?? NodeKind.Branch }];
        }

        var lineage =
            FromRoot(levels, line, mayBeNew: above.Length > 0) is { } whole
            && !WasMerged(whole, isBare: levels.Length == 1)
                ? _tree.Find(whole, line, _reading.Problems, kind)
                : null;
        return lineage is null ? null : _found[(path, above)] = lineage;
    }

    /// <summary>The organisation that a cell names, if it exists or was added.</summary>
    public RosterNode? Known(string path) =>
        RosterPath.Split(path) is var levels && _tree.Known(levels) is { } exact ? exact
        : Named(levels[0].Name) is [var first] ? _tree.Known([.. Levels(first), .. levels[1..]])
        : null;

    /// <summary>True where the path would found again what has gone into another organisation. The preview says so.</summary>
    /// <param name="isBare">The file gave a name without a path, which may have stood anywhere below.</param>
    private bool WasMerged(RosterLevel[] levels, bool isBare)
    {
        if (Merged.Count == 0)
        {
            return false;
        }

        var known = Enumerable.Range(1, levels.Length).TakeWhile(it => _tree.Known(levels[..it]) is not null).Count();
        if (known == levels.Length || _tree.Known(levels[..known]) is not { } parent || !_options.MayTouch(parent))
        {
            return false;
        }

        var name = RosterPath.Likeness(levels[known].Name);
        var merged = Merged.FirstOrDefault(it =>
            (it.Parent == parent.Id || (isBare && TreeRules.IsWithin(it.Path, parent.Path)))
            && RosterPath.Likeness(it.Name) == name
        );
        if (merged is not null)
        {
            _reading.Note(
                "merged-since",
                $"“{merged.Name}”已并入或更名为“{merged.SuccessorName}”，写着它的 {{n}} 处不导入。要重新成立，请先在组织架构里新建",
                $"{merged.Name} has become {merged.SuccessorName}. Unless it is founded again in the tree, what names it is not imported: {{n}}"
            );
        }

        return merged is not null;
    }

    private static IEnumerable<RosterLevel> Levels(IEnumerable<RosterNode> lineage) =>
        lineage.Select(static it => new RosterLevel(it.Name, null));

    private IEnumerable<RosterLevel> Levels(RosterNode node) => Levels(_tree.Lineage(node));

    /// <summary>
    /// The nodes of a name: those in the chosen organisation, or where none is chosen, the officer's own before all
    /// others.
    /// </summary>
    private List<RosterNode> Named(string name)
    {
        var all = _tree.Named(name);
        return _chosen is not null
                ? all.FindAll(it =>
                    it.Path.StartsWith(_chosen.Path, StringComparison.Ordinal)
                    || _chosen.Path.StartsWith(it.Path, StringComparison.Ordinal)
                )
            : all.FindAll(_options.MayTouch) is { Count: > 0 } own ? own
            : all[..Math.Min(1, all.Count)];
    }

    private RosterLevel[]? FromRoot(RosterLevel[] levels, int line, bool mayBeNew)
    {
        if (
            Under is not { } under
            || _tree.Known(levels[..1]) is not null
            || Array.Exists(levels, static it => it.Name.Length == 0)
        )
        {
            return Under is null && levels is [{ Kind: null } bare] ? [bare with { Kind = NodeKind.Branch }] : levels;
        }

        // The hub may begin further down than the path does.
        var root = RosterPath.Likeness(_tree.Root!.Name);
        if (Array.FindIndex(levels, it => RosterPath.Likeness(it.Name) == root) is var at and >= 0)
        {
            return Below(_tree.Root, levels[(at + 1)..]);
        }

        var (first, rest) = (levels[0], levels[1..]);
        var named =
            Named(first.Name) is { Count: 0 } && first.Kind is null && rest.Length == 0
                ? Named($"{first.Name}党支部")
                : Named(first.Name);
        named =
            named.Count > 1 && named.FindAll(it => _tree.Known(Below(it, rest)) is not null) is { Count: > 0 } fitting
                ? fitting
                : named;
        if (named.Count > 1)
        {
            _reading.Problems.Add(RosterProblem.PathTwice(line, named.Take(NamesakesListed).Select(_tree.PathOf)));
            return null;
        }

        if (named is [var found])
        {
            return Below(found, rest);
        }

        if (rest.Length == 0 && Parted(first.Name) is { } parted)
        {
            return parted;
        }

        if (rest.Length == 0 && InFull(first.Name) is [var meant])
        {
            _reading.Note(
                "place-in-full",
                "{n} 个组织名称按已有组织的全称导入",
                "Names that are taken for the full name of an organisation: {n}",
                $"{first.Name} → {meant.Name}"
            );
            return [.. Levels(meant)];
        }

        if (
            _tree.IsAdded(under)
            && rest.Length == 0
            && (first.Kind == under.Kind || !RosterPath.MayStand(first.Kind ?? NodeKind.Branch, under.Kind))
        )
        {
            _reading.Problems.Add(RosterProblem.SecondRoot(line));
            return null;
        }

        if (RosterPath.IsBranch(under.Kind) && first.Kind != NodeKind.Group)
        {
            _reading.Problems.Add(
                RosterProblem.OtherBranch(line, TableText.Shorten(levels[^1].Name, RosterPath.MaxName), under.Name)
            );
            return null;
        }

        // A whole path from a committee that the hub doesn't know is another tenant's, unless somebody chose where it goes.
        return rest.Length > 0 && first.Kind == NodeKind.Committee && _chosen is null && !mayBeNew
            ? levels
            :
            [
                .. Levels(under),
                first with
                {
                    Kind = first.Kind ?? (rest.Length == 0 ? NodeKind.Branch : null),
                },
                .. rest,
            ];
    }

    /// <summary>Levels below a node, each in the spelling that the hub has for it.</summary>
    private RosterLevel[] Below(RosterNode node, RosterLevel[] rest) =>
        rest.Length > 0 && _tree.Named(rest[0].Name).FindAll(it => it.Parent == node.Id) is [var child]
            ? Below(child, rest[1..])
            : [.. Levels(node), .. rest];

    // 远山集团党委青禾党支部, where the hub knows the first part.
    private RosterLevel[]? Parted(string name)
    {
        for (var end = Math.Min(name.Length - 3, RosterPath.MaxName); end > 2; end--)
        {
            if (
                RosterPath.Split(name[..end]) is [{ Kind: NodeKind.Committee or NodeKind.GeneralBranch }]
                && Named(name[..end]) is [var parent]
                && RosterPath.Split(name[end..].TrimStart('-', '—', '·')) is [{ Kind: not null } last]
            )
            {
                return
                    Named(last.Name).FindAll(it => it.Path.StartsWith(parent.Path, StringComparison.Ordinal))
                        is [var deeper]
                    ? [.. Levels(deeper)]
                    : Below(parent, [last]);
            }
        }

        return null;
    }

    // 中共远山集团青禾支部委员会 puts organisations above before its own name. Each has a 第一支部, so a number needs the one right above.
    private List<RosterNode> InFull(string name)
    {
        return
        [
            .. Enumerable
                .Range(2, Math.Clamp(name.Length - 4, 0, RosterPath.MaxName))
                .SelectMany(start => Named(name[start..]))
                .Distinct()
                .Where(it => !_tree.IsAdded(it) && RosterPath.IsBranch(it.Kind) && IsMeant(it)),
        ];

        bool IsMeant(RosterNode node)
        {
            var (rest, namesParent) = (RosterPath.Likeness(name), false);
            foreach (
                var stem in _tree.Lineage(node)[..^1].Select(static it => RosterPath.Likeness(it.Name).Split('/')[0])
            )
            {
                namesParent = rest.StartsWith(stem, StringComparison.Ordinal);
                rest = namesParent ? rest[stem.Length..] : rest;
            }

            return rest == RosterPath.Likeness(node.Name) && (namesParent || !rest.Any(char.IsAsciiDigit));
        }
    }

    private (RosterNode[]? Lineage, bool IsNamed) OfSheet(TableRecord row)
    {
        var sheet = row.Sheet;
        if (_ofSheet.Sheet != sheet || _ofSheet.Sections != sheet.Sections.Count)
        {
            var named = RosterPath.IsBranch(Under?.Kind) ? null : Caption(sheet);
            var lineage =
                named is not null ? Find(named, row.Line)
                : _chosen is not null || RosterPath.IsBranch(Under?.Kind) ? _tree.Lineage(Under!)
                : null;
            if (named is null && lineage is null)
            {
                _reading.Problems.Add(RosterProblem.PlaceUnknown(row.Line));
            }

            if (named is not null && lineage is not null && (_ofSheet.Sheet != sheet || _ofSheet.Lineage != lineage))
            {
                _reading.Note(
                    "place-named",
                    "{n} 处按标题或工作表的名称确定所在组织",
                    "Parts of the file whose organisation is taken from a title or a sheet's name: {n}",
                    $"{TableReading.PlaceOf(row)}起 → {lineage[^1].Name}"
                );
            }

            _ofSheet = (sheet, sheet.Sections.Count, lineage, named is not null);
        }

        if (_ofSheet is { Lineage: [.., var chosen], IsNamed: false })
        {
            _reading.Note("place", $"{{n}} 人导入到“{chosen.Name}”", $"People who go into {chosen.Name}: {{n}}");
        }

        return (_ofSheet.Lineage, _ofSheet.IsNamed);
    }

    // A branch goes before a committee, and one that the hub has before a new one.
    private string? Caption(TableSheet sheet)
    {
        var isOneOfMany = _reading.Sheets.Count(static it => it.Shape == RosterColumn.People) > 1;
        var section = Captions.Organisations(sheet.Sections.AsEnumerable().Reverse()).FirstOrDefault();
        var named = Captions
            .Organisations(isOneOfMany ? [sheet.Name, .. sheet.Titles] : [.. sheet.Titles, sheet.Name])
            .OrderBy(static it => !RosterPath.IsBranch(RosterPath.Split(it)[^1].Kind))
            .ThenBy(it => Known(it) is not { } known || _tree.IsAdded(known))
            .FirstOrDefault();
        var isBranch = named is not null && RosterPath.IsBranch(RosterPath.Split(named)[^1].Kind);
        return section
            ?? (
                isBranch ? named
                : Captions.IsProperName(sheet.Name)
                && (Named($"{sheet.Name}党支部").Count > 0 || (isOneOfMany && Under is not null))
                    ? sheet.Name
                : _chosen is null ? named
                : null
            );
    }
}
