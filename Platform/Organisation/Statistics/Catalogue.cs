using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>The figures that features count for a period, of one organisation and everything below it.</summary>
public sealed record PeriodFigures(string Node, string Name, string Period, DateTimeOffset AsOf, Ratio[] Ratios);

/// <summary>One figure taken apart: a page of the organisations right below, in tree order.</summary>
public sealed record FigureParts(
    string Node,
    string Name,
    string Period,
    DateTimeOffset AsOf,
    Ratio Total,
    FigurePart[] Parts,
    bool More
);

public sealed record FigurePart(string Node, string Name, Ratio Ratio);

/// <summary>
/// All figures that the hub can count. Higher levels add up numerators and denominators, never percentages.
/// </summary>
public sealed class Catalogue(
    HubDatabase database,
    FigureShares shares,
    StatedFigures stated,
    StatisticsService statistics,
    PartSwitches parts
) : IFeature
{
    /// <summary>What members state comes last.</summary>
    public IReadOnlyList<Definition> OfPeriods =>
        field ??= [
            .. shares
                .Counters.Keys.OrderBy(stated.Defines.Contains)
                .ThenBy(static it => it.Id.StartsWith("job", StringComparison.Ordinal)),
        ];

    public IReadOnlyList<Definition> All => field ??= [.. Definitions.All, .. OfPeriods];

    public Definition? Find(string? id) => All.FirstOrDefault(it => it.Id == id);

    /// <summary>Whether a past period can be counted again. The others tell how things stand today.</summary>
    public bool HasHistory(Definition figure) =>
        shares.Counters.TryGetValue(figure, out var counter) && counter != stated;

    /// <summary>The ratio as people may see it.</summary>
    public static Ratio Shown(Ratio ratio) =>
        (ratio.Definition == StatedFigures.BecameKey || ratio.Definition == StatedFigures.KeyAdmitted)
        && ratio.Denominator < StatedFigures.Fewest
            ? new Ratio(ratio.Definition, 0, 0)
            : ratio;

    public static Ratio Sum(Definition figure, IEnumerable<(long Numerator, long Denominator)> parts) =>
        parts.Aggregate(new Ratio(figure, 0, 0), static (sum, it) =>
            new Ratio(sum.Definition, sum.Numerator + it.Numerator, sum.Denominator + it.Denominator)
        );

    public async Task<PeriodFigures> Figures(NodeRow node, Period period, CancellationToken cancellation = default)
    {
        var states = await parts.Read(cancellation);
        Definition[] listed = [.. OfPeriods.Where(it => it.Part is not { } part || states.IsOn(part))];
        var (asOf, ratios) = await Total(listed, node, period, cancellation);
        return new PeriodFigures(node.Id, node.Name, period.Id, asOf, Array.ConvertAll(ratios, Shown));
    }

    public async Task<FigureParts> Parts(
        Definition figure,
        NodeRow node,
        Period period,
        int offset,
        CancellationToken cancellation = default
    )
    {
        var attached = await Attached(node);
        var children =
            attached.Count > 0
                ? [.. attached.Skip(offset)]
                : await database.Query<NodeRow>(
                    $"""
                    select id, parent, kind, name, path from node where parent = {node.Id} and dissolved_at is null
                        and kind <> 'Group'
                    order by path limit {Paging.Default + 1} offset {offset}
                    """,
                    cancellation
                );
        // Right below a node that is cut, every node is a district.
        var read = await shares.Read([figure], node.Path, period, [], cancellation: cancellation);
        var count =
            attached.Count > 0
                ? async unit => (await Total([figure], unit, period, cancellation)).Ratios
                : Counter([figure], node.Path, read, cancellation);
        var parts = new List<FigurePart>();
        foreach (var child in children.Take(Paging.Default))
        {
            parts.Add(new FigurePart(child.Id, child.Name, Shown((await count(child))[0])));
        }

        return new FigureParts(
            node.Id,
            node.Name,
            period.Id,
            read.AsOf,
            Shown((await count(node))[0]),
            [.. parts],
            children.Count > Paging.Default
        );
    }

    public async Task<Ratio[]> Count(
        IReadOnlyList<Definition> figures,
        NodeRow node,
        Period period,
        CancellationToken cancellation = default
    ) =>
        await Counter(
            figures,
            node.Path,
            await shares.Read(figures, node.Path, period, [], cancellation: cancellation),
            cancellation
        )(node);

    /// <summary>Asks the features once for a whole subtree as it is now, and then answers for any node in it.</summary>
    public async Task<Func<NodeRow, Task<Ratio[]>>> Counter(
        IReadOnlyList<Definition> figures,
        string path,
        Period period,
        CancellationToken cancellation = default
    ) =>
        Counter(
            figures,
            path,
            await shares.Read(figures, path, period, null, cancellation: cancellation),
            cancellation
        );

    private Func<NodeRow, Task<Ratio[]>> Counter(
        IReadOnlyList<Definition> figures,
        string path,
        Shares read,
        CancellationToken cancellation
    ) =>
        async node =>
        {
            var today = figures.All(shares.Counters.ContainsKey) ? [] : await statistics.Ratios(node, cancellation);
            return
            [
                .. figures.Select(it =>
                    shares.Counters.ContainsKey(it)
                        ? Sum(it, [NodeShare.Sum(node.Path == path ? read.All(it) : read.Below(it, node.Id))])
                        : Array.Find(today, one => one.Definition == it) ?? new Ratio(it, 0, 0)
                ),
            ];
        };

    /// <summary>An office that has units only on the sector line, such as a grid, adds up theirs.</summary>
    private async Task<(DateTimeOffset AsOf, Ratio[] Ratios)> Total(
        IReadOnlyList<Definition> figures,
        NodeRow node,
        Period period,
        CancellationToken cancellation
    )
    {
        var read = await shares.Read(figures, node.Path, period, [], cancellation: cancellation);
        var parts = new List<(DateTimeOffset AsOf, Ratio[] Ratios)>
        {
            (read.AsOf, await Counter(figures, node.Path, read, cancellation)(node)),
        };
        var attached = await Attached(node);
        foreach (
            var unit in attached.Where(unit =>
                !attached.Any(other => other != unit && unit.Path.StartsWith(other.Path, StringComparison.Ordinal))
            )
        )
        {
            parts.Add(await Total(figures, unit, period, cancellation));
        }

        return (
            parts.Min(static it => it.AsOf),
            [
                .. figures.Select(
                    (figure, at) =>
                        Sum(figure, parts.Select(part => (part.Ratios[at].Numerator, part.Ratios[at].Denominator)))
                ),
            ]
        );
    }

    private Task<IReadOnlyList<NodeRow>> Attached(NodeRow node) =>
        database.Query<NodeRow>(
            $"""
            select id, parent, kind, name, path from node where sector_parent = {node.Id} and dissolved_at is null
                and not exists (select 1 from node below where below.parent = {node.Id} and below.dissolved_at is null)
                    order by path
            """
        );
}
