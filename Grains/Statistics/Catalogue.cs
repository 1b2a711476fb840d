using Grains.Organisation;
using Grains.Time;
using Storage;
using Storage.Queries;

namespace Grains.Statistics;

/// <summary>The figures that features count for a period, of one organisation and everything below it.</summary>
public sealed record PeriodFigures(string Node, string Name, string Period, DateTimeOffset AsOf, Ratio[] Ratios);

/// <summary>One figure taken apart: a page of the organisations right below, in tree order.</summary>
public sealed record FigureParts(string Node, string Name, string Period, DateTimeOffset AsOf, Ratio Total, FigurePart[] Parts, bool More);

public sealed record FigurePart(string Node, string Name, Ratio Ratio);

/// <summary>All figures that the hub can count. Higher levels add up numerators and denominators, never percentages.</summary>
public sealed class Catalogue(HubDatabase database, IEnumerable<IFigures> features, StatedFigures stated, StatisticsService statistics, WideTotals totals) : IFeature
{
    private readonly Dictionary<Definition, IFigures> _counters = features.SelectMany(static feature => feature.Defines.Select(it => (it, feature))).ToDictionary();

    /// <summary>What members state comes last.</summary>
    public IReadOnlyList<Definition> OfPeriods => field ??= [.. _counters.Keys.OrderBy(stated.Defines.Contains).ThenBy(static it => it.Id.StartsWith("job", StringComparison.Ordinal))];

    public IReadOnlyList<Definition> All => field ??= [.. Definitions.All, .. OfPeriods];

    public Definition? Find(string? id) => All.FirstOrDefault(it => it.Id == id);

    /// <summary>Whether a past period can be counted again. The others tell how things stand today.</summary>
    public bool HasHistory(Definition figure) => _counters.TryGetValue(figure, out var counter) && counter != stated;

    /// <summary>The ratio as people may see it.</summary>
    public static Ratio Shown(Ratio ratio) =>
        (ratio.Definition == StatedFigures.BecameKey || ratio.Definition == StatedFigures.KeyAdmitted) && ratio.Denominator < StatedFigures.Fewest ? new Ratio(ratio.Definition, 0, 0) : ratio;

    public static Ratio Sum(Definition figure, IEnumerable<(long Numerator, long Denominator)> parts) =>
        parts.Aggregate(new Ratio(figure, 0, 0), static (sum, it) => new Ratio(sum.Definition, sum.Numerator + it.Numerator, sum.Denominator + it.Denominator));

    public Task<PeriodFigures> Figures(NodeRow node, Period period, CancellationToken cancellation = default) => totals.Of(
        node.Path, period.Id, async now => new PeriodFigures(node.Id, node.Name, period.Id, now, Array.ConvertAll(await Total(OfPeriods, node, period), Shown)), cancellation);

    public Task<FigureParts> Parts(Definition figure, NodeRow node, Period period, int offset, CancellationToken cancellation = default) =>
        totals.Of(node.Path, $"{period.Id} {figure.Id} {offset}", now => Split(figure, node, period, offset, now), cancellation);

    public async Task<Ratio[]> Count(IReadOnlyList<Definition> figures, NodeRow node, Period period, CancellationToken cancellation = default) =>
        await (await Counter(figures, node.Path, period, cancellation))(node);

    /// <summary>Asks the features once for a whole subtree, and then answers for any node in it.</summary>
    public async Task<Func<NodeRow, Task<Ratio[]>>> Counter(IReadOnlyList<Definition> figures, string path, Period period, CancellationToken cancellation = default)
    {
        var said = figures.Any(stated.Defines.Contains) ? await stated.AllShares(path, period, cancellation) : null;
        var below = new Dictionary<Definition, Func<NodeRow, IEnumerable<NodeShare>>>();
        foreach (var figure in figures.Where(_counters.ContainsKey))
        {
            var shares = _counters[figure] == stated ? said!(figure) : await _counters[figure].Shares(figure, path, period, cancellation);
            // Most readers ask only for the top, which needs no sorting into nodes.
            var byNode = new Lazy<ILookup<string, NodeShare>>(() => shares
                .SelectMany(static share => share.Path.Split('/', StringSplitOptions.RemoveEmptyEntries), static (share, node) => (share, node))
                .ToLookup(static it => it.node, static it => it.share));
            below[figure] = node => node.Path == path ? shares : byNode.Value[node.Id];
        }

        return async node =>
        {
            var today = below.Count < figures.Count ? await statistics.Ratios(node, cancellation) : [];
            return [.. figures.Select(it => below.TryGetValue(it, out var parts) ? Sum(it, parts(node).Select(static share => (share.Numerator, share.Denominator)))
                : Array.Find(today, one => one.Definition == it) ?? new Ratio(it, 0, 0))];
        };
    }

    /// <summary>An office that has units only on the sector line, such as a grid, adds up theirs.</summary>
    private async Task<Ratio[]> Total(IReadOnlyList<Definition> figures, NodeRow node, Period period)
    {
        var parts = new List<Ratio[]> { await Count(figures, node, period) };
        var attached = await Attached(node);
        foreach (var unit in attached.Where(unit => !attached.Any(other => other != unit && unit.Path.StartsWith(other.Path, StringComparison.Ordinal))))
        {
            parts.Add(await Total(figures, unit, period));
        }

        return [.. figures.Select((figure, at) => Sum(figure, parts.Select(part => (part[at].Numerator, part[at].Denominator))))];
    }

    private Task<IReadOnlyList<NodeRow>> Attached(NodeRow node) => database.Query<NodeRow>($"""
        select id, parent, kind, name, path from node where sector_parent = {node.Id} and dissolved_at is null
            and not exists (select 1 from node below where below.parent = {node.Id} and below.dissolved_at is null) order by path
        """);

    private async Task<FigureParts> Split(Definition figure, NodeRow node, Period period, int offset, DateTimeOffset now)
    {
        var attached = await Attached(node);
        var children = attached.Count > 0 ? [.. attached.Skip(offset)] : await database.Query<NodeRow>($"""
            select id, parent, kind, name, path from node where parent = {node.Id} and dissolved_at is null and kind <> 'Group'
            order by path limit {Paging.Default + 1} offset {offset}
            """);
        var count = attached.Count > 0 ? unit => Total([figure], unit, period) : await Counter([figure], node.Path, period);
        var parts = new List<FigurePart>();
        foreach (var child in children.Take(Paging.Default))
        {
            parts.Add(new FigurePart(child.Id, child.Name, Shown((await count(child))[0])));
        }

        return new FigureParts(node.Id, node.Name, period.Id, now, Shown((await count(node))[0]), [.. parts], children.Count > Paging.Default);
    }
}
