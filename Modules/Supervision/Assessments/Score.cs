namespace Modules.Supervision;

/// <summary>A ratio as it is stored and sent: its definition is named by its id.</summary>
public sealed record Counted(string Definition, long Numerator, long Denominator)
{
    /// <summary>Tenths of a percent. Null where there is nothing to divide by.</summary>
    public int? Tenths => Score.Divide(Numerator * 1_000, Denominator);

    public static Counted Sum(string definition, IEnumerable<NodeShare> shares)
    {
        var (numerator, denominator) = NodeShare.Sum(shares);
        return new(definition, numerator, denominator);
    }
}

/// <summary>What the level above made of a criterion that cannot be measured, and the fact that it names.</summary>
/// <param name="ByName">Absent on the sector line.</param>
[method: ExplicitConstructor]
public sealed record Judgement(long Version, int Score, string Fact, string? ByName, long At);

/// <summary>One criterion of a score.</summary>
public sealed record CriterionScore(string Name, int Weight, Counted[] Figures, Judgement? Judgement)
{
    /// <summary>Tenths of a point. Null where it is neither measured nor judged: then it leaves the base.</summary>
    public int? Tenths =>
        Figures.Length == 0
            ? Judgement?.Score * 10
            : Score.Divide(
                Figures.Sum(static it => Math.Min(it.Numerator, it.Denominator)) * 1_000,
                Figures.Sum(static it => it.Denominator)
            );
}

/// <summary>An organisation's score in one half-year: earned ÷ base.</summary>
public sealed record Score(CriterionScore[] Criteria)
{
    public double Earned => Weighted / 1_000.0;

    /// <summary>The weights of the criteria that count.</summary>
    public int Base => Criteria.Where(static it => it.Tenths is not null).Sum(static it => it.Weight);

    /// <summary>As it is shown: 844 is 84.4.</summary>
    public int? Tenths => Divide(Weighted, Base);

    private long Weighted => Criteria.Sum(static it => (long)it.Weight * (it.Tenths ?? 0));

    /// <summary>Half up.</summary>
    internal static int? Divide(long numerator, long denominator) =>
        denominator <= 0 ? null : (int)(((2 * numerator) + denominator) / (2 * denominator));
}
