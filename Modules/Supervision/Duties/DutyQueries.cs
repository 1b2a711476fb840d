namespace Modules.Supervision;

/// <summary>
/// Reads duties and valid gatherings, which <see cref="DutyUpdater"/> keeps within seconds of their facts. A gathering belongs to the
/// period in which it opened, a duty to the one in which it ends. A duty without a line is not owed, or has not begun.
/// </summary>
internal sealed class DutyQueries(HubDatabase database, HubCalendar calendar) : IFeature, IFigures
{
    public static readonly Definition Duties = new(
        "duties",
        "任务完成率",
        "Duties done",
        "本期到期、已有事实证明完成的任务",
        "duties that end in the period and that a fact shows as done",
        "本期到期的应完成任务（不含暂不统计的）",
        "duties owed that end in the period, without those that are not measured"
    )
    {
        Part = OptionalPart.Records,
    };

    public static readonly Definition CommitteeMeetings = new(
        "committeeMeetings",
        "支委会召开率",
        "Committee meetings held",
        "已签署、半数以上委员到会的支委会，每期计一次",
        "periods with a signed committee meeting that at least half of its members attended",
        "设有支委会的支部应召开的次数",
        "meetings owed by branches that have a committee"
    )
    {
        Part = OptionalPart.Records,
    };

    public static readonly Definition DuesSettled = new(
        "duesSettled",
        "党费结清率",
        "Dues settled",
        "已交、免交、减免待批、待核定或未到期的人月；全靠待核定和事后核定才达标的月份，不计这两类",
        "members' months that are paid, waived, awaiting relief, not priced or not yet due; without the unpriced and the late priced where only they would do the month's duty",
        "在 Hub 中计收党费的全部人月",
        "all members' months of dues in Hub"
    )
    {
        Part = OptionalPart.Dues,
    };

    public int Position => 50;

    public IReadOnlyList<Definition> Defines { get; } = [Duties, CommitteeMeetings, DuesSettled];

    /// <summary>A condition: the organisation had a valid gathering (有效组织生活) in the period.</summary>
    public Sql HadValidGathering(Sql node, Period period) =>
        $"exists (select 1 from held h where h.node = {node} and {HeldIn(period)} and h.valid = 1)";

    /// <summary>A condition: the hub holds the branch's dues for a month of the period.</summary>
    public Sql HasDues(Sql node, Period period) =>
        $"exists (select 1 from duty d where d.node = {node} and {Ends(period)} and d.duty = 'dues' and d.needs > 0)";

    /// <summary>
    /// A condition: the branch failed to settle the dues of a month in the period. False where the hub holds none.
    /// </summary>
    public Sql MissedDues(Sql node, Period period) =>
        $"exists (select 1 from duty d where d.node = {node} and {Ends(period)} and d.duty = 'dues' and d.state = 'Missed')";

    public Task<IReadOnlyList<DutyLine>> Lines(
        string[] nodes,
        Period period,
        CancellationToken cancellation = default
    ) =>
        database.Query<DutyLine>(
            $"""
            select d.node, d.ends_at, d.duty, d.period, {State} as state, d.have, d.needs, d.proof, d.at from duty d
            where d.node in {nodes} and {Ends(period)} order by d.node, d.ends_at, d.duty
            """,
            cancellation
        );

    /// <summary>Also those that are not signed or not valid.</summary>
    public Task<IReadOnlyList<HeldGathering>> Gatherings(
        string[] nodes,
        Period period,
        CancellationToken cancellation = default
    ) =>
        database.Query<HeldGathering>(
            $"select h.* from held h where h.node in {nodes} and {Opened(period)} order by h.opened_at, h.gathering",
            cancellation
        );

    /// <summary>All that may do a duty of the year: those held in it, and those held later for it.</summary>
    public Task<IReadOnlyList<HeldGathering>> InOrFor(string[] nodes, Period year) =>
        database.Query<HeldGathering>(
            $"""
            select h.* from held h where h.node in {nodes} and h.opened_at >= {year.Begins(calendar)}
                and (h.opened_at < {year.Ends(calendar)} or h.for_year = {year.First.Year})
            order by h.opened_at, h.gathering
            """
        );

    public Task<IReadOnlyList<HeldGathering>> GetAll(string gathering) =>
        database.Query<HeldGathering>($"select * from held where gathering = {gathering}");

    public async Task<IReadOnlyList<NodeShare>> Shares(
        Definition figure,
        Stretch stretch,
        Period period,
        CancellationToken cancellation
    )
    {
        Sql owed =
            $"count(case when d.state = 'Done' then 1 end), count(*) from node n cross join duty d where d.node = n.id and {Ends(period)} and {State} not in ('NotOwed', 'Unmeasured')";
        Sql ofCommittee = $"{owed} and d.duty = {DutyIds.CommitteeMeeting}";
        Sql settled = $"""
            cast(sum(d.have) as bigint), cast(sum(d.needs) as bigint) from node n cross join duty d
            where d.node = n.id and {Ends(period)} and d.duty = 'dues' and d.needs > 0
            """;
        var counted =
            figure == Duties ? owed
            : figure == CommitteeMeetings ? ofCommittee
            : settled;
        var rows = await database.Query<(string Node, string Path, long Numerator, long Denominator)>(
            $"select n.id, n.path, {counted} and {stretch.Holds} group by n.path, n.id",
            cancellation
        );
        return [.. rows.Select(static it => new NodeShare(it.Node, it.Path, it.Numerator, it.Denominator))];
    }

    /// <summary>A condition on the duty <c>d</c>.</summary>
    public Sql Ends(Period period) => $"d.ends_at > {period.Begins(calendar)} and d.ends_at <= {period.Ends(calendar)}";

    /// <summary>A condition on the row <c>h</c> of <c>held</c>. A year has the gatherings that count for it.</summary>
    public Sql Opened(Period period) =>
        period.Cycle == Cycle.Year ? CountedYear.Is(period, $"h.opened_at", $"h.for_year", calendar) : HeldIn(period);

    internal Sql HeldIn(Period period) =>
        $"h.opened_at >= {period.Begins(calendar)} and h.opened_at < {period.Ends(calendar)}";

    private static Sql State =>
        $"case when d.unrecorded = 1 and d.state = 'Unmeasured' then 'Unrecorded' else d.state end";
}
