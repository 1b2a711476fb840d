namespace Modules.Services;

[method: ExplicitConstructor]
internal sealed record BidCriterion([Text(60)] string Name, int Weight);

/// <summary>One juror's marks for one bid, one for each criterion.</summary>
internal sealed record BidMarks(string Unit, string Juror, int[] Marks);

/// <summary>A bid's standing after the count, from 1.</summary>
/// <param name="Lot">What it drew, where a draw decided: the lowest wins.</param>
internal sealed record BidStanding(string Unit, int Standing, int? Lot);

/// <summary>
/// The arithmetic of 竞办. All bids are marked by the same jurors, so whole sums are compared and nothing is decided by
/// rounding.
/// </summary>
internal static class BidRules
{
    public const int MinJurors = 3;
    public const int MaxJurors = 15;
    public const int MaxMark = 10;

    public static bool AreSound(IReadOnlyList<BidCriterion> criteria) =>
        criteria.Count is >= 3 and <= 6
        && criteria.All(static it => it.Weight is >= 1 and <= 100)
        && criteria.Sum(static it => it.Weight) == 100;

    /// <summary>Σ weight × mean ÷ 10, to two places.</summary>
    public static decimal Total(IReadOnlyList<BidCriterion> criteria, IReadOnlyCollection<BidMarks> marks) =>
        Math.Round((decimal)Sum(criteria, marks) / (marks.Count * MaxMark), 2, MidpointRounding.AwayFromZero);

    /// <summary>The jurors who have marked every bid. The others are left out for all.</summary>
    public static string[] Complete(
        IEnumerable<string> jurors,
        IReadOnlyCollection<string> units,
        IReadOnlyCollection<BidMarks> marks
    ) => [.. jurors.Where(juror => units.All(unit => marks.Any(it => it.Juror == juror && it.Unit == unit)))];

    /// <summary>
    /// By total, then by the heaviest criterion (where several weigh the same, by all of them together), then by lot.
    /// </summary>
    /// <param name="marks">Of the jurors who count.</param>
    /// <param name="draw">Shuffles the bids that are equal.</param>
    public static BidStanding[] Rank(
        IReadOnlyList<BidCriterion> criteria,
        IEnumerable<BidMarks> marks,
        Action<string[]> draw
    )
    {
        var heaviest = criteria.Max(static it => it.Weight);
        BidCriterion[] tieBreak = [.. criteria.Select(it => it.Weight == heaviest ? it : it with { Weight = 0 })];
        var standings = new List<BidStanding>();
        foreach (
            var equal in marks
                .GroupBy(static it => it.Unit)
                .GroupBy(bid => (Sum(criteria, bid), Sum(tieBreak, bid)))
                .OrderByDescending(static it => it.Key)
        )
        {
            string[] units = [.. equal.Select(static it => it.Key)];
            draw(units);
            var ahead = standings.Count;
            standings.AddRange(
                units.Select((unit, nth) => new BidStanding(unit, ahead + nth + 1, units.Length > 1 ? nth + 1 : null))
            );
        }

        return [.. standings];
    }

    private static int Sum(IReadOnlyList<BidCriterion> criteria, IEnumerable<BidMarks> marks) =>
        marks.Sum(it => it.Marks.Zip(criteria, static (mark, criterion) => mark * criterion.Weight).Sum());
}
