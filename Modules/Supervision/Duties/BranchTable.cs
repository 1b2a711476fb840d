namespace Modules.Supervision;

/// <summary>A branch as the level above sees it: counts, and no names of people.</summary>
/// <param name="Duties">Done ÷ owed in the year.</param>
/// <param name="Missed">In the last three months, or in all of a year that is over.</param>
/// <param name="Leaderless">It has neither a secretary nor a deputy.</param>
/// <param name="Idle">It had no valid gathering in the last whole quarter, nor since.</param>
internal sealed record BranchStanding(
    string Id,
    string Name,
    string ParentName,
    Ratio Duties,
    int ToSign,
    int Missed,
    bool Leaderless,
    bool Idle,
    bool NeedsHelp
)
{
    /// <summary>Duties of the year that are 未记录. They count as owed once any duty is done.</summary>
    public int Unrecorded { get; init; }

    /// <summary>When it was merged or dissolved. Such a branch is listed in the years that are over and in which it ran.</summary>
    public DateTimeOffset? EndedAt { get; init; }
}

/// <param name="Next">The <c>after</c> of the next page.</param>
internal sealed record BranchStandings(string Name, DateTimeOffset AsOf, BranchStanding[] Items, string? Next);

/// <summary>The branches below an organisation, in the order of the tree. Nothing sorts them by a figure.</summary>
internal sealed class BranchTable(
    HubDatabase database,
    DutyList list,
    DutyQueries duties,
    DutyPolicies policies,
    DistrictTotals districts,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, ITallies
{
    private const int Page = 50;

    /// <param name="help">Only those that missed a duty lately, sign late, have nobody in charge or don't meet.</param>
    public async Task<BranchStandings> Below(
        NodeRow node,
        bool help,
        string? after,
        Period? ofYear = null,
        CancellationToken cancellation = default
    )
    {
        var now = clock.Now();
        var (year, (missed, unsigned, leaderless, idle, needsHelp)) = (
            ofYear ?? Period.From(Cycle.Year, calendar.DateOf(now)),
            await Terms(now, cancellation)
        );
        if (year.Ends(calendar) <= now)
        {
            missed = $"from duty d where d.node = n.id and {duties.Ends(year)} and d.state = 'Missed'";
            unsigned = $"from duty d where d.node = n.id and {duties.Ends(year)} and d.state = 'ToSign'";
        }

        var last = await database.First<string>($"select path from node where id = {after ?? ""}", cancellation);
        var from = last ?? node.Path;
        // An office that has units only on the sector line, such as a grid, sees theirs.
        var isSector =
            await database.First<string>(
                $"select id from node where parent = {node.Id} and dissolved_at is null limit 1",
                cancellation
            )
            is null;
        var page =
            isSector
                ? await database.Query<string>(
                    $"""
                    select n.id {Schemes.Attached(node.Id)} and n.kind in ('Branch', 'JointBranch')
                        and n.path > {last ?? ""} and ({help} = 0 or {needsHelp}) order by n.path limit {Page + 1}
                    """,
                    cancellation
                )
            : help
                ? await districts.Page(
                    node.Path,
                    InNeed,
                    static any => any,
                    new ListMark(from, ""),
                    stretch => Branches(stretch, from, needsHelp, cancellation),
                    Page + 1,
                    cancellation
                )
            : year.Ends(calendar) <= now
                ? await database.Query<string>(
                    $"""
                    select n.id from node n where n.path > {from} and n.path >= {node.Path}
                        and n.path < {Paths.End(node.Path)}
                        and {DutyList.Ran(year.Begins(calendar), year.Ends(calendar))} order by n.path limit {Page + 1}
                    """,
                    cancellation
                )
            : await Branches(node.Path, from, $"1 = 1", cancellation);
        string[] shown = [.. page.Take(Page)];
        var lines = (await list.GetAll(shown, year)).ToLookup(static it => it.Node);
        var rows = await database.Query<(
            string Id,
            string Name,
            string Parent,
            DateTimeOffset? EndedAt,
            int ToSign,
            int Missed,
            bool Leaderless,
            bool Idle,
            bool NeedsHelp
        )>(
            $"""
            select n.id, n.name, p.name,
                n.dissolved_at, (select count(*) {unsigned} and d.duty <> {DutyIds.Evaluation}), (select count(*) {missed}),
                case when {leaderless} then 1 else 0 end, case when {idle} then 1 else 0 end, case when {needsHelp}
                    then 1 else 0 end
            from node n join node p on p.id = n.parent where n.id in {shown} order by n.path
            """,
            cancellation
        );
        return new BranchStandings(
            node.Name,
            now,
            [
                .. rows.Select(it => new BranchStanding(
                    it.Id,
                    it.Name,
                    it.Parent,
                    DutyList.Done([.. lines[it.Id]]),
                    it.ToSign,
                    it.Missed,
                    it is { Leaderless: true, EndedAt: null },
                    it is { Idle: true, EndedAt: null },
                    it is { NeedsHelp: true, EndedAt: null }
                )
                {
                    Unrecorded = lines[it.Id].Count(static line => line.IsUnrecorded),
                    EndedAt = it.EndedAt,
                }),
            ],
            page.Count > Page ? shown[^1] : null
        );
    }

    IEnumerable<Tally> ITallies.Ready(DateOnly today) => [InNeed];

    public Sql ChangedSince(DateTimeOffset since) => $"select node from duty_book where reckoned_at >= {since}";

    private Tally<bool> InNeed =>
        new("help", async (stretch, now) =>
            (await Branches(stretch, "", (await Terms(now, default)).NeedsHelp, default)).Count > 0
        );

    private Task<IReadOnlyList<string>> Branches(
        Stretch stretch,
        string after,
        Sql which,
        CancellationToken cancellation
    ) =>
        database.Query<string>(
            $"""
            select n.id from node n
            where {new ListMark(after, "").After(stretch, $"''")} and n.kind in ('Branch', 'JointBranch')
                and {which} order by n.path limit {Page + 1}
            """,
            cancellation
        );

    /// <summary>Parts of statements about the branch <c>n</c>.</summary>
    private async Task<(Sql Missed, Sql Unsigned, Sql Leaderless, Sql Idle, Sql NeedsHelp)> Terms(
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var today = calendar.DateOf(now);
        var quarter = Period.From(Cycle.Quarter, today).Previous.Begins(calendar);
        Sql missed =
            $"from duty d where d.node = n.id and d.state in ('Missed', 'ToSign') and d.state = 'Missed' and d.ends_at > {now.AddMonths(-3)}";
        Sql unsigned =
            $"from duty d where d.node = n.id and d.state in ('Missed', 'ToSign') and d.state = 'ToSign' and d.ends_at > {now.AddYears(-1)}";
        Sql leaderless = $"not exists (select 1 from office o where o.node = n.id and {Responsible.Leads(now)})";
        Sql idle =
            $"n.created_at <= {quarter} and not exists (select 1 from held h where h.node = n.id and h.opened_at >= {quarter} and h.valid = 1)";
        Sql needsHelp = $"""
            ({leaderless} or ({idle}) or exists (select 1 {missed}) or exists (select 1 {unsigned}
                and d.at < {calendar.FirstMoment(now, (await policies.Versions(cancellation)).On(today).SignDays)}))
            """;
        return (missed, unsigned, leaderless, idle, needsHelp);
    }
}
