using System.Globalization;

namespace Platform.Organisation;

/// <summary>
/// Reads the records of a sheet of enterprises, and adds what is wrong to the problems. One that the hub has in just this
/// form changes nothing; one that differs is a problem, because an import only adds.
/// </summary>
internal sealed class RosterEnterprises(
    StoredRoster stored,
    RosterOptions options,
    RosterPlaces places,
    List<TableProblem> problems
)
{
    private readonly Dictionary<(string Name, string Region), SheetLine> _listed = [];

    // Which node covers whom is known once every organisation is.
    private readonly List<(SheetLine At, RosterEnterprise Enterprise, string Path, UnitCover? Cover)> _read = [];

    public int Rows { get; private set; }

    /// <summary>New enterprises.</summary>
    public List<RosterEnterprise> Added { get; } = [];

    public void Read(TableRecord row)
    {
        Rows++;
        var (before, at) = (problems.Count, new SheetLine(row.Sheet.Name, row.Line));
        var path = Text(row, RosterColumn.Path, Table.MaxCell, needed: true);
        var name = Text(row, RosterColumn.Enterprise, RosterPath.MaxName, needed: true);
        var region = Text(row, RosterColumn.Region, EnterpriseService.MaxField);
        var industry = Text(row, RosterColumn.Industry, EnterpriseService.MaxField);
        var word = row.Plain(RosterColumn.Cover);
        var cover = EnterpriseWords.ToCover(word);
        if (word.Length > 0 && cover is null)
        {
            problems.Add(TableProblem.Word(row.Line, RosterColumn.Cover));
        }
        var (kind, large) = (
            EnterpriseWords.ToKind(row.Plain(RosterColumn.UnitKind)),
            EnterpriseWords.ToLarge(row.Plain(RosterColumn.Large))
        );
        if (kind is null || large is null)
        {
            problems.Add(TableProblem.Word(row.Line, kind is null ? RosterColumn.UnitKind : RosterColumn.Large));
        }
        var declared = Declared(row.Line, row.Plain(RosterColumn.Declared));
        var staff = Staff(row.Line, row.Plain(RosterColumn.Staff));
        if (problems.Count > before)
        {
            return;
        }
        if (!_listed.TryAdd((TableText.Tidy(name), TableText.Tidy(region)), at))
        {
            problems.Add(RosterProblem.EnterpriseTwice(at, _listed[(TableText.Tidy(name), TableText.Tidy(region))]));
            return;
        }
        _read.Add(
            (
                at,
                new RosterEnterprise(
                    Platform.Storage.Ids.New("e-"),
                    name,
                    region,
                    industry,
                    staff,
                    "",
                    default,
                    declared,
                    kind!.Value,
                    large!.Value
                ),
                path,
                cover
            )
        );
    }

    /// <summary>Finds the nodes that cover them.</summary>
    public void Finish()
    {
        var there = stored.Enterprises.Select(Tidied).ToLookup(static one => (one.Name, one.Region));
        var owned = stored
            .Enterprises.Where(static one => one.Cover == UnitCover.Own)
            .Select(static one => one.Node)
            .ToHashSet(StringComparer.Ordinal);
        var units = stored
            .Enterprises.Select(static one => one.Node)
            .Concat(_read.Select(it => places.Known(it.Path)?.Id ?? ""))
            .CountBy(static node => node)
            .ToDictionary();
        foreach (var (at, read, path, said) in _read)
        {
            var problem =
                places.Known(path) is not { } node ? RosterProblem.CoverUnknown(at.Line)
                : !options.MayTouch(node) ? RosterProblem.PathScope(at.Line)
                : Judge(
                    at,
                    read with
                    {
                        Node = node.Id,
                        Cover = said
                            ?? there[(TableText.Tidy(read.Name), TableText.Tidy(read.Region))]
                                .FirstOrDefault(it => it.Node == node.Id)
                                ?.Cover
                            ?? EnterpriseService.CoverOf(
                                node.Kind,
                                node.Name,
                                read.Name,
                                isOnlyOne: units[node.Id] == 1
                            ),
                    },
                    node.Kind,
                    there,
                    owned
                );
            if (problem is not null)
            {
                problems.Add(problem with { Sheet = at.Sheet });
            }
        }
    }

    // Names are kept as they were written and compared tidied: full-width brackets make no other enterprise.
    private static RosterEnterprise Tidied(RosterEnterprise one) =>
        one with
        {
            Name = TableText.Tidy(one.Name),
            Region = TableText.Tidy(one.Region),
            Industry = TableText.Tidy(one.Industry),
            Declared =
            [
                .. one.Declared.Select(static person =>
                    person with
                    {
                        Name = RosterWords.ToName(TableText.Tidy(person.Name)) ?? person.Name,
                    }
                ),
            ],
        };

    private TableProblem? Judge(
        SheetLine at,
        RosterEnterprise enterprise,
        NodeKind kind,
        ILookup<(string Name, string Region), RosterEnterprise> there,
        HashSet<string> owned
    )
    {
        if (Tidied(enterprise) is var tidied && there[(tidied.Name, tidied.Region)].ToList() is { Count: > 0 } known)
        {
            return known.Exists(one => AreEqual(one, tidied)) ? null : RosterProblem.EnterpriseKnown(at.Line);
        }
        if (!EnterpriseService.MayCover(kind, enterprise.Cover))
        {
            return RosterProblem.CoverKind(at.Line);
        }
        if (enterprise.Cover == UnitCover.Own && !owned.Add(enterprise.Node))
        {
            return RosterProblem.CoverTaken(at.Line);
        }
        Added.Add(enterprise);
        return null;
    }

    private static bool AreEqual(RosterEnterprise one, RosterEnterprise other) =>
        (one.Industry, one.Staff, one.Node, one.Cover, one.Kind, one.Large)
            == (other.Industry, other.Staff, other.Node, other.Cover, other.Kind, other.Large)
        && one.Declared.Order(Order).SequenceEqual(other.Declared.Order(Order));

    private static readonly Comparer<RosterDeclared> Order = Comparer<RosterDeclared>.Create(
        static (one, other) =>
            string.CompareOrdinal(one.Name, other.Name) is var by and not 0
                ? by
                : one.Category.CompareTo(other.Category)
    );

    private string Text(TableRecord row, TableField column, int max, bool needed = false)
    {
        var cell = row.Text(column);
        if (TableText.HasHidden(cell))
        {
            problems.Add(RosterProblem.Hidden(row.Line, column));
        }
        else if (cell.EnumerateRunes().Count() > max)
        {
            problems.Add(RosterProblem.TooLong(row.Line, column, max));
        }
        else if (needed && cell.Length == 0)
        {
            problems.Add(TableProblem.Blank(row.Line, column));
        }
        return cell;
    }

    private int Staff(int line, string cell)
    {
        if (cell.Length == 0)
        {
            return 0;
        }
        if (
            int.TryParse(
                cell.TrimEnd('人', ' '),
                NumberStyles.AllowThousands,
                CultureInfo.InvariantCulture,
                out var staff
            )
            && staff <= EnterpriseService.MaxStaff
        )
        {
            return staff;
        }
        problems.Add(RosterProblem.Staff(line));
        return 0;
    }

    private IReadOnlyList<RosterDeclared> Declared(int line, string cell)
    {
        var declared = TableText.HasHidden(cell) ? null : EnterpriseWords.ToDeclared(cell);
        if (declared is null)
        {
            problems.Add(RosterProblem.Declared(line));
        }
        else if (declared.Count > EnterpriseService.MaxDeclared)
        {
            problems.Add(RosterProblem.MaxDeclared(line));
        }
        else if (declared.DistinctBy(static one => one.Name).Count() < declared.Count)
        {
            problems.Add(RosterProblem.DeclaredTwice(line));
        }
        return declared ?? [];
    }
}
