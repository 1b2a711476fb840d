namespace Modules.Supervision;

/// <summary>Running enterprises of one kind and size.</summary>
/// <param name="Worked">Not on list B; <paramref name="Gaps"/>: on list A or B, each once.</param>
/// <param name="WithDues">Covered by a branch whose dues the hub held in the quarter.</param>
[method: ExplicitConstructor]
internal sealed record CoverageCell(
    UnitKind Kind,
    bool Large,
    int Running,
    int Covered,
    int Effective,
    int Worked,
    int Gaps,
    int WithDues
);

/// <summary>
/// What is asked of enterprises at one moment, as conditions on an enterprise <c>e</c> and the node <c>n</c> that covers it.
/// </summary>
/// <param name="Quarter">
/// The last whole one. Work counts from its beginning, so a visit today takes an enterprise off list B today.
/// </param>
internal sealed record CoverageTerms(
    DutyQueries Duties,
    HubCalendar Calendar,
    Period Quarter,
    DateTimeOffset Until,
    int MassMonths
)
{
    public static Sql IsCovered => $"e.cover <> 'Regional'";

    /// <summary>An enterprise's own committee does its work through the branches below it.</summary>
    private static Sql Branches => $"select 1 from node b where {Subtree.Within($"b.path", $"n.path")}";

    public Sql Gathered => $"({IsCovered} and exists ({Branches} and {Duties.HadValidGathering($"b.id", Quarter)}))";

    public Sql IsEffective => $"({Gathered} and not exists ({Branches} and {Duties.MissedDues($"b.id", Quarter)}))";

    public Sql HasDues => $"({IsCovered} and exists ({Branches} and {Duties.HasDues($"b.id", Quarter)}))";

    public Sql IsWorked =>
        $"""
            (({IsCovered} and exists ({Branches} and {Met($"b.id")}))
                or exists (select 1 from enterprise_visit v where v.enterprise = e.id and v.day >= {Quarter.First}
                    and v.day <= {LastDay})
                or exists (select 1 from mass_organisation g where g.enterprise = e.id
                and g.founded_on > {LastDay.AddMonths(-MassMonths)} and g.founded_on <= {LastDay})
                or (e.holder is not null and exists (
                    select 1 from attendance_mark a
                    where a.member = e.holder and {GatheringJudge.Counts} and a.at >= {Quarter.Begins(Calendar)}
                    and a.at <= {Until})))
            """;

    private DateOnly LastDay => Calendar.DateOf(Until);

    /// <summary>The organisation has had a valid gathering since the quarter began.</summary>
    public Sql Met(Sql node) =>
        $"exists (select 1 from held h where h.node = {node} and h.opened_at >= {Quarter.Begins(Calendar)} and h.opened_at <= {Until} and h.valid = 1)";
}

/// <summary>
/// 有效覆盖 and 工作覆盖: whether the organisation that covers an enterprise also lives, and whether anybody works there.
/// </summary>
internal sealed class EffectiveCoverage(
    HubDatabase database,
    DutyQueries duties,
    CoveragePolicies policies,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IFigures
{
    public int Position => 60;

    IReadOnlyList<Definition> IFigures.Defines =>
        [CoverageFigures.Effective, CoverageFigures.GatheringsOnly, CoverageFigures.Work];

    public Period LastQuarter(DateTimeOffset at) => Period.From(Cycle.Quarter, calendar.DateOf(at)).Previous;

    /// <summary>Whether a running enterprise was effectively covered in the last whole quarter.</summary>
    public async Task<bool> WasEffective(
        string enterprise,
        DateTimeOffset now,
        CancellationToken cancellation = default
    ) =>
        await database.First<long>(
            $"""
            select count(*) from enterprise e join node n on n.id = e.node
            where e.id = {enterprise} and e.state = 'Active'
                and {new CoverageTerms(duties, calendar, LastQuarter(now), now, 0).IsEffective}
            """,
            cancellation
        ) > 0;

    /// <summary>
    /// Whether the hub held dues of the enterprise's branch then. Without them, being covered is about gatherings only.
    /// </summary>
    public async Task<bool> HadDues(string enterprise, DateTimeOffset now) =>
        await database.First<long>(
            $"""
            select count(*) from enterprise e join node n on n.id = e.node
            where e.id = {enterprise} and {new CoverageTerms(duties, calendar, LastQuarter(now), now, 0).HasDues}
            """
        ) > 0;

    public async Task<IReadOnlyList<CoverageCell>> Cells(Stretch stretch, DateTimeOffset now)
    {
        var terms = await Terms(stretch.From, now);
        // The limit keeps the database from working a condition out again for each sum that names it.
        return await database.Query<CoverageCell>(
            $"""
            select kind, large, count(*) as running, count(covered) as covered, count(effective) as effective,
                count(worked) as worked,
                count(*) - count(covered + worked) as gaps, count(dues) as with_dues
            from (
                select e.kind, e.large, case when {CoverageTerms.IsCovered} then 1 end as covered, case
                    when {terms.IsEffective} then 1 end as effective,
                    case when {terms.IsWorked} then 1 end as worked, case when {terms.HasDues} then 1 end as dues
                {Running(stretch)} limit {long.MaxValue}) units
            group by kind, large
            """
        );
    }

    /// <summary>A period has the figures of its last moment, or of now while it runs.</summary>
    async Task<IReadOnlyList<NodeShare>> IFigures.Shares(
        Definition figure,
        Stretch stretch,
        Period period,
        CancellationToken cancellation
    )
    {
        var (now, ends) = (clock.Now(), period.Ends(calendar));
        var terms =
            ends > now
                ? await Terms(stretch.From, now)
                : await Terms(stretch.From, ends.AddMilliseconds(-1)) with
                {
                    Quarter = LastQuarter(ends),
                };
        var counts =
            figure == CoverageFigures.Work ? terms.IsWorked
            : figure == CoverageFigures.Effective ? terms.IsEffective
            : terms.Gathered;
        // Without dues in the hub there is only the figure that is named after gatherings.
        var measured = figure == CoverageFigures.Effective ? terms.HasDues : $"1 = 1";
        var rows = await database.Query<(string Node, string Path, long Numerator, long Denominator, long Measured)>(
            $"select n.id, n.path, count(case when {counts} then 1 end), count(*), count(case when {measured} then 1 end) {Running(stretch)} group by n.path, n.id",
            cancellation
        );
        return
        [
            .. rows.Select(static it => new NodeShare(it.Node, it.Path, it.Numerator, it.Denominator)
            {
                Unmeasured = it.Measured == 0,
            }),
        ];
    }

    internal async Task<CoverageTerms> Terms(string path, DateTimeOffset at) =>
        new(duties, calendar, LastQuarter(at), at, (await policies.On(path, calendar.DateOf(at))).MassMonths);

    private static Sql Running(Stretch stretch) =>
        $"from node n cross join enterprise e where {Subtree.Below(stretch)} and e.node = n.id and e.state = 'Active'";
}
