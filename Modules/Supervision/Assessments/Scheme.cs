using Modules.Meetings;

namespace Modules.Supervision;

/// <summary>Something that an organisation is assessed by.</summary>
/// <param name="Name">Also tells it apart within its scheme.</param>
/// <param name="Figures">Ids of the ratios that measure it; none where it is judged.</param>
internal sealed record Criterion([Text(20)] string Name, int Weight, string[] Figures);

/// <summary>One version of the criteria.</summary>
/// <param name="Version">0 for the defaults.</param>
/// <param name="Since">The first half-year that it applies to.</param>
/// <param name="Stars">The scores from which there are two, three, four and five stars. None on the sector line.</param>
internal sealed record Scheme(long Version, string Since, string Source, Criterion[] Criteria, int[] Stars)
{
    /// <summary>六有.</summary>
    public static readonly Scheme Default = new(
        0,
        "",
        "",
        [
            new("产业有特色", 10, []),
            new("班子有合力", 20, [AssessmentFigures.PostsFilled.Id, DutyQueries.CommitteeMeetings.Id]),
            new("党员有活力", 20, [TurnoutFigures.LifeAttendance.Id]),
            new("运转有机制", 30, [DutyQueries.Duties.Id]),
            new("工作有保障", 10, [DutyQueries.DuesSettled.Id]),
            new("群众有口碑", 10, []),
        ],
        [60, 70, 80, 90]
    );

    /// <param name="tenths">The score as it is shown, so that 89.96 gives what 90.0 does.</param>
    public int StarsFor(int tenths) => 1 + Stars.Count(score => tenths >= score * 10);
}

/// <summary>Sets new criteria from the next half-year on. The first ones of an office on the sector line apply at once.</summary>
/// <param name="Version">The last version that the officer has seen.</param>
/// <param name="Nodes">On the sector line: the organisations that they apply to.</param>
internal sealed record SetScheme(
    string? RequestId,
    long Version,
    Criterion[]? Criteria,
    [Optional] int[]? Stars,
    [Optional] string[]? Nodes,
    [Text(500)] string? Source
);

internal static class SchemeRules
{
    public const int MaxTerritorial = 10;
    public const int MaxSector = 6;
    private const int Whole = 100;
    private const int MinMeasured = 60;
    private const int MaxFigures = 3;

    public static Criterion[] Clean(IEnumerable<Criterion?>? typed) =>
        [
            .. (typed ?? []).Select(static it => new Criterion(
                PlainText.Clean(it?.Name),
                it?.Weight ?? 0,
                [.. (it?.Figures ?? []).Distinct()]
            )),
        ];

    public static Refusal? Validate(Criterion[] criteria, int max, Func<string, bool> isFigure) =>
        criteria.Length > max ? AssessmentRefusals.SchemeTooMany
        : criteria.Any(static it => it.Weight is < 1 or > Whole) || criteria.Sum(static it => it.Weight) != Whole
            ? AssessmentRefusals.SchemeWeights
        : criteria.DistinctBy(static it => it.Name).Count() < criteria.Length
        || criteria.Any(it =>
            Texts.Required(() => it.Name) is null || it.Figures.Length > MaxFigures || !it.Figures.All(isFigure)
        )
            ? AssessmentRefusals.SchemeCriteria
        : criteria.Where(static it => it.Figures.Length > 0).Sum(static it => it.Weight) < MinMeasured
            ? AssessmentRefusals.SchemeMeasured
        : null;

    public static Refusal? ValidateStars(int[]? scores) =>
        scores is [>= 1 and var two, var three, var four, <= Whole and var five]
        && two < three
        && three < four
        && four < five
            ? null
            : AssessmentRefusals.SchemeStars;
}
