namespace Modules.Supervision;

/// <summary>
/// A target that a node set itself, or that was set for it from above: a ratio to reach in a period (S3-02).
/// </summary>
/// <param name="Id"><c>o-</c> + 22 base64url characters, chosen by who sets it.</param>
/// <param name="Measure">Id of the <see cref="Definition"/> whose ratio it is about: the category of coverage.</param>
/// <param name="Goal">Tenths of a percent: 1000 is all of them.</param>
/// <param name="Since">
/// The first and <paramref name="Until"/> the last day of the period, in the hub's calendar.
/// </param>
/// <param name="Source">Where the target comes from: a plan, a resolution.</param>
/// <param name="BaseNumerator">The figures when it was set; progress counts from there.</param>
/// <param name="NextAt">When it is measured next; null once it is over.</param>
/// <param name="Why">Why it was dropped.</param>
[method: ExplicitConstructor]
internal sealed record CoverageTarget(
    string Id,
    string Node,
    string Measure,
    int Goal,
    DateOnly Since,
    DateOnly Until,
    string Source,
    string SetBy,
    DateTimeOffset SetAt,
    long BaseNumerator,
    long BaseDenominator,
    DateTimeOffset? NextAt = null,
    DateTimeOffset? DroppedAt = null,
    string? Why = null
);

/// <summary>The figures of a target at the end of a day, or when they were last read.</summary>
[method: ExplicitConstructor]
internal sealed record CoverageSample(string Target, DateOnly Day, DateTimeOffset At, long Numerator, long Denominator);

/// <summary>How a target stands. The names go over the wire.</summary>
public enum CoverageState
{
    /// <summary>At or ahead of the straight line from where it began to its goal.</summary>
    OnTrack,
    Behind,
    Reached,

    /// <summary>The period is over and the goal was not reached.</summary>
    Missed,
    Dropped,
}

/// <summary>A target with where it began, where it is and the days between. Shares are tenths of a percent.</summary>
/// <param name="Base">The ratio when it was set; <paramref name="Now"/>: as it is, or for one that is over as it ended.</param>
/// <param name="Remaining">How many more it takes to reach the goal.</param>
/// <param name="DaysLeft">0 once it is over.</param>
/// <param name="Days">Measured day by day, with what a straight line asked for.</param>
internal sealed record TargetProgress(
    string Id,
    string Measure,
    int Goal,
    DateOnly Since,
    DateOnly Until,
    string Source,
    CoverageState State,
    bool Running,
    Ratio Base,
    Ratio Now,
    long NowAt,
    long Remaining,
    int DaysLeft,
    int Planned,
    string? Why,
    TargetDay[] Days
);

internal sealed record TargetDay(DateOnly Day, long Numerator, long Denominator, int Tenths, int Planned);

/// <summary>What can be a target, and how far one is: pure.</summary>
internal static class CoverageMeasures
{
    /// <summary>Ratios of which more is better and which an office can bring about.</summary>
    public static readonly IReadOnlyList<Definition> All =
    [
        Definitions.Covered,
        Definitions.Founded,
        Definitions.Seats,
        Definitions.Registered,
        Definitions.Activists,
    ];

    /// <summary>
    /// How many more it takes: the least numerator that is the goal's share of the denominator, less what there is.
    /// </summary>
    public static long Remaining(int goal, long numerator, long denominator) =>
        Math.Max(0, (((goal * denominator) + 999) / 1_000) - numerator);

    /// <summary>The tenths that a straight line from the beginning to the goal asks for on a day.</summary>
    public static int Planned(CoverageTarget target, DateOnly day)
    {
        var start = Figures(target, target.BaseNumerator, target.BaseDenominator).Tenths ?? 0;
        var whole = target.Until.DayNumber - target.Since.DayNumber;
        var gone = Math.Clamp(day.DayNumber - target.Since.DayNumber, 0, whole);
        return whole == 0 ? target.Goal : start + (int)((long)(target.Goal - start) * gone / whole);
    }

    public static CoverageState StateOf(CoverageTarget target, long numerator, long denominator, DateOnly today) =>
        target.DroppedAt is not null ? CoverageState.Dropped
        : denominator > 0 && Remaining(target.Goal, numerator, denominator) == 0 ? CoverageState.Reached
        : today > target.Until ? CoverageState.Missed
        : (Figures(target, numerator, denominator).Tenths ?? 0) >= Planned(target, today) ? CoverageState.OnTrack
        : CoverageState.Behind;

    /// <param name="live">The figures of this moment; null where there is nothing to divide by.</param>
    public static TargetProgress Progress(
        CoverageTarget it,
        CoverageSample[] days,
        Ratio? live,
        DateTimeOffset asOf,
        DateOnly today
    )
    {
        // What is over stays as it ended.
        var last = days.LastOrDefault()
            ?? new CoverageSample(it.Id, it.Since, it.SetAt, it.BaseNumerator, it.BaseDenominator);
        var running = it.NextAt is not null;
        var (now, at) =
            running && live is not null ? (live, asOf) : (Figures(it, last.Numerator, last.Denominator), last.At);
        return new TargetProgress(
            it.Id,
            it.Measure,
            it.Goal,
            it.Since,
            it.Until,
            it.Source,
            StateOf(it, now.Numerator, now.Denominator, running ? today : it.Until.AddDays(1)),
            running,
            Figures(it, it.BaseNumerator, it.BaseDenominator),
            now,
            at.ToUnixTimeMilliseconds(),
            Remaining(it.Goal, now.Numerator, now.Denominator),
            running ? Math.Max(0, it.Until.DayNumber - today.DayNumber) : 0,
            Planned(it, today),
            it.Why,
            [
                .. days.Select(day => new TargetDay(
                    day.Day,
                    day.Numerator,
                    day.Denominator,
                    Figures(it, day.Numerator, day.Denominator).Tenths ?? 0,
                    Planned(it, day.Day)
                )),
            ]
        );
    }

    private static Ratio Figures(CoverageTarget it, long numerator, long denominator) =>
        new(All.First(definition => definition.Id == it.Measure), numerator, denominator);
}
