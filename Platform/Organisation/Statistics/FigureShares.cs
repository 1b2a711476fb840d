using FigureShare = (Platform.Organisation.Definition Figure, Platform.Organisation.NodeShare Share);

namespace Platform.Organisation;

/// <summary>The shares that add up to some figures of a subtree.</summary>
/// <param name="joinedLater">Of nodes that came into the subtree after the period. They count for themselves, but not for its top.</param>
public sealed class Shares(
    DateTimeOffset asOf,
    ILookup<Definition, NodeShare> shares,
    ILookup<Definition, NodeShare> joinedLater
)
{
    // Most readers ask only for the top, which needs no sorting into nodes.
    private readonly Lazy<ILookup<(Definition, string), NodeShare>> _below = new(() =>
        shares
            .Concat(joinedLater)
            .SelectMany(static same =>
                same.SelectMany(
                    static it => it.Path.Split('/', StringSplitOptions.RemoveEmptyEntries),
                    (share, node) => (At: (same.Key, node), Share: share)
                )
            )
            .ToLookup(static it => it.At, static it => it.Share)
    );

    public DateTimeOffset AsOf => asOf;

    public IEnumerable<NodeShare> All(Definition figure) => shares[figure];

    public IEnumerable<NodeShare> Below(Definition figure, string node) => _below.Value[(figure, node)];
}

/// <summary>
/// Asks the features for the shares of their figures. In a very large subtree, each district stands for all of its
/// nodes. A period that is over is read through the tree as it was at its end.
/// </summary>
public sealed class FigureShares(
    HubDatabase database,
    IEnumerable<IFigures> features,
    StatedFigures stated,
    DistrictTotals districts,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, ITallies
{
    /// <summary>How far back the pages of figures and of assessments let people go.</summary>
    private static readonly (Cycle Cycle, int Periods)[] Offered =
    [
        (Cycle.Month, 13),
        (Cycle.Quarter, 5),
        (Cycle.HalfYear, 8),
        (Cycle.Year, 3),
    ];

    /// <summary>Who counts which figure.</summary>
    internal Dictionary<Definition, IFigures> Counters { get; } =
        features
            .OrderBy(static feature => feature.Position)
            .SelectMany(static feature => feature.Defines.Select(it => (it, feature)))
            .ToDictionary();

    /// <summary>Null for a figure that no feature counts any more.</summary>
    public Definition? Find(string id) => Counters.Keys.FirstOrDefault(it => it.Id == id);

    /// <param name="apart">
    /// Paths of the nodes whose own totals are needed; null for all. A district in which one of them lies is read node
    /// by node.
    /// </param>
    /// <param name="ofBranches">Leaves out what committees do themselves.</param>
    public async Task<Shares> Read(
        IEnumerable<Definition> figures,
        string path,
        Period period,
        string[]? apart,
        bool ofBranches = false,
        CancellationToken cancellation = default
    )
    {
        Definition[] known = [.. figures.Where(Counters.ContainsKey)];
        var moves = await MovesSince.Read(database, period.Ends(calendar), clock.Now(), cancellation);
        apart = apart is null ? null : [.. apart, .. moves.Borders];
        var (asOf, found, later) = (clock.Now(), new List<FigureShare>(), new List<FigureShare>());
        foreach (var some in known.GroupBy(it => moves.Concern(path) && Counters[it].AddsUp && Counters[it] != stated))
        {
            var (isMoved, top) = (some.Key, moves.PathThen(path));
            foreach (var subtree in isMoved ? moves.SubtreesFor(path) : [path])
            {
                var read = await InTodaysTree([.. some], subtree, period, apart, ofBranches, cancellation);
                asOf = new[] { asOf, read.AsOf }.Min();
                foreach (var (figure, share) in read.Found)
                {
                    var placed = isMoved ? share with { Path = moves.PathThen(share.Path) } : share;
                    (!isMoved || TreeRules.IsWithin(placed.Path, top) ? found : later).Add((figure, placed));
                }
            }
        }

        return new Shares(asOf, ByFigure(found), ByFigure(later));
    }

    private static ILookup<Definition, NodeShare> ByFigure(List<FigureShare> shares) =>
        shares.ToLookup(static it => it.Figure, static it => it.Share);

    private async Task<(DateTimeOffset AsOf, List<FigureShare> Found)> InTodaysTree(
        Definition[] known,
        string path,
        Period period,
        string[]? apart,
        bool ofBranches,
        CancellationToken cancellation
    )
    {
        Definition[] kept =
            apart is not null && await districts.IsWide(path, cancellation)
                ? Array.FindAll(known, it => Counters[it].AddsUp)
                : [];
        var (asOf, found) = (clock.Now(), await Exact([.. known.Except(kept)], path, period, ofBranches, cancellation));
        foreach (var some in kept.GroupBy(stated.Defines.Contains))
        {
            var tallied = await districts.Read(path, TallyOf(period, some.Key), cancellation);
            asOf = new[] { asOf, tallied.AsOf }.Min();
            foreach (var (stretch, sums) in tallied.Parts)
            {
                found.AddRange(
                    apart!.Any(it =>
                        string.CompareOrdinal(it, stretch.From) > 0 && string.CompareOrdinal(it, stretch.To) < 0
                    )
                        ? await Exact([.. some], stretch, period, ofBranches, cancellation)
                        : sums.Where(it => it.OfBranches || !ofBranches)
                            .Join(
                                some,
                                static sum => sum.Figure,
                                static figure => figure.Id,
                                (sum, figure) =>
                                    (
                                        figure,
                                        new NodeShare("", stretch.From, sum.Numerator, sum.Denominator)
                                        {
                                            Unmeasured = sum.Unmeasured,
                                        }
                                    )
                            )
                );
            }
        }

        return (asOf, found);
    }

    IEnumerable<Tally> ITallies.Ready(DateOnly today) =>
        Offered
            .SelectMany(it => Period.From(it.Cycle, today).AndBefore().Take(it.Periods))
            .SelectMany(it => new[] { TallyOf(it, said: false), TallyOf(it, said: true) });

    /// <param name="said">What members state, which is the same all through a year.</param>
    private Tally<DistrictSum[]> TallyOf(Period period, bool said) =>
        new(said ? $"stated {period.First.Year}" : NameOf(period), async (stretch, _) =>
        {
            var committees = await Committees(stretch, default);
            var shares = await Exact(
                [.. Counters.Where(it => it.Value.AddsUp && (it.Value == stated) == said).Select(static it => it.Key)],
                stretch,
                period,
                false,
                default
            );
            return
            [
                .. shares
                    .GroupBy(
                        it => (it.Figure.Id, OfBranches: !committees.Contains(it.Share.Node), it.Share.Unmeasured),
                        static it => it.Share
                    )
                    .Select(static same => new DistrictSum(
                        same.Key.Id,
                        same.Key.OfBranches,
                        same.Key.Unmeasured,
                        same.Sum(static it => it.Numerator),
                        same.Sum(static it => it.Denominator)
                    )),
            ];
        }) { Settled = (said ? Period.From(Cycle.Year, period.First) : period).IsLongPast(calendar.DateOf(clock.Now())) };

    // Some figures are counted differently once their period is over.
    private string NameOf(Period period) =>
        period.Ends(calendar) > clock.Now() ? $"running {period.Id}" : $"figures {period.Id}";

    private async Task<List<FigureShare>> Exact(
        Definition[] figures,
        Stretch stretch,
        Period period,
        bool ofBranches,
        CancellationToken cancellation
    )
    {
        var said = figures.Any(stated.Defines.Contains) ? await stated.AllShares(stretch, period, cancellation) : null;
        var left = ofBranches && figures.Length > 0 ? await Committees(stretch, cancellation) : [];
        var found = new List<FigureShare>();
        foreach (var figure in figures)
        {
            var shares =
                Counters[figure] == stated
                    ? said!(figure)
                    : await Counters[figure].Shares(figure, stretch, period, cancellation);
            found.AddRange(shares.Where(it => !left.Contains(it.Node)).Select(it => (figure, it)));
        }

        return found;
    }

    private async Task<HashSet<string>> Committees(Stretch stretch, CancellationToken cancellation) =>
        [
            .. await database.Query<string>(
                $"select n.id from node n where {stretch.Holds} and n.kind not in ('Branch', 'JointBranch', 'Group')",
                cancellation
            ),
        ];

    private sealed record DistrictSum(
        string Figure,
        bool OfBranches,
        bool Unmeasured,
        long Numerator,
        long Denominator
    );
}
