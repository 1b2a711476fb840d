using Grains.Gatherings;
using Modules.Dues;
using Modules.Meetings;

namespace Modules.Supervision;

/// <summary>
/// Reads the ledger. It keeps nothing of its own, so it cannot disagree with the duties or the reports.
/// </summary>
internal sealed class LedgerQueries(
    HubDatabase database,
    DutyList list,
    DutyQueries duties,
    DutyPolicies policies,
    GatheringQueries gatherings,
    MinutesService minutes,
    Backfills backfills,
    DuesOverviews dues,
    ResultService results,
    DistrictTotals districts,
    BranchAuditQueries audits,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, ITallies
{
    private const int YearsOffered = 5;

    /// <summary>Those who keep the roster, and an auditor until the last finding is closed.</summary>
    public async Task<bool> MayRead(Actor actor, NodeRow node) =>
        DataRights.AuthorizeRolls(actor, node.Path) is null || await audits.Conducts(actor, node.Id);

    /// <param name="withDecisions">Reading them takes several statements a meeting.</param>
    public async Task<YearLedger> Read(Actor actor, NodeRow node, Period year, bool withDecisions = true)
    {
        var lines = await list.GetAll([node.Id], year);
        var versions = await policies.Versions();
        // A meeting for last year stands here too if it does a duty of this year, which would otherwise have no record.
        var held = (await duties.InOrFor([node.Id], year))
            .Where(it =>
                it.ForYear != year.First.Year - 1
                || it.Duties.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                    .Any(duty => it.Does(duty, year, calendar))
            )
            .ToList();

        var all = await Gatherings(node, year, held, withDecisions);
        var own = TreeAsItWas.Parts(node.Id);
        Sql inYear = $"between {year.First} and {year.Last}";
        return new YearLedger(
            node.Id,
            node.Name,
            year.First.Year,
            clock.Now(),
            all,
            await Duties(node, year, lines),
            [
                .. all.Where(
                    (_, at) =>
                        year.Holds(calendar.DateOf(held[at].OpenedAt))
                        && (
                            held[at].Kind == GatheringType.Lesson
                            || held[at].Serves(DutyIds.Lesson)
                            || held[at].Serves(DutyIds.SecretaryLesson)
                        )
                ),
            ],
            versions.Applies(DutyIds.Dues) ? await Dues(actor, node, year) : [],
            // A step stays with the branch on whose roster the person stood when it was entered.
            [
                .. await database.Query<LedgerStep>(
                    $"""
                    select d.day, m.id as member, m.name, d.step
                    from development_step d join member m on m.id = d.member
                    where d.member in ({RosterAsItWas.EverOn(own)}) and d.day {inYear} and d.step <> 'Recorded'
                        and {WasOwn(RosterAsItWas.NodeOf($"m", $"d.at"), $"d.at")}
                    order by d.day, m.name, d.version
                    """
                ),
            ],
            [.. await Transfers(node, year)],
            [
                .. await database.Query<LedgerAudit>(
                    $"""
                    select a.day, m.name as auditor, a.summary, count(case when f.major = 1 then 1 end) as major,
                        count(case when f.major = 0 then 1 end) as minor, count(f.closed_at) as closed
                    from branch_audit a join member m on m.id = a.auditor left join finding f on f.audit = a.id
                    where a.node = {node.Id} and a.reported_at is not null and a.day {inYear}
                        group by a.id, a.day, m.name, a.summary order by a.day, a.id
                    """
                ),
            ],
            await results.Confirmed(node.Id, year),
            [.. (await districts.Read(node.Path, ResultsOf(year))).Counts.SelectMany(static it => it)]
        );

        Sql WasOwn(Sql part, Sql at) => TreeAsItWas.WasPartOf(node.Id, part, at);
    }

    /// <summary>Those made in Hub, to the organisation and from it.</summary>
    public Task<IReadOnlyList<LedgerTransfer>> Transfers(NodeRow node, Period year)
    {
        var own = TreeAsItWas.Parts(node.Id);
        var came = TreeAsItWas.WasPartOf(node.Id, $"t.target", $"t.accepted_at");
        var left = TreeAsItWas.WasPartOf(node.Id, $"t.source", $"t.accepted_at");
        return database.Query<LedgerTransfer>(
            $"""
            select t.accepted_at as at, coalesce(t.member, '') as member, t.member_name as name,
                case when {came} then 1 else 0 end as came, t.source_name as "from", t.target_name as "to"
            from transfer t where t.id in (select id from transfer where source in ({own})
                    union select id from transfer where target in ({own}))
                and ({came} or {left})
                and t.accepted_at >= {year.Begins(calendar)} and t.accepted_at < {year.Ends(calendar)}
            order by t.accepted_at, t.id
            """
        );
    }

    IEnumerable<Tally> ITallies.Ready(DateOnly today) =>
        Period.From(Cycle.Year, today).AndBefore().Take(YearsOffered).Select(ResultsOf);

    private Tally<IReadOnlyList<ResultCount>> ResultsOf(Period year) =>
        new($"results {year.Id}", (stretch, _) => database.Query<ResultCount>(
                $"""
                select n.id as node, n.name, count(*) as count from node n join result r on r.node = n.id
                where {stretch.Holds} and r.state = 'Confirmed' and r.day between {year.First} and {year.Last}
                    group by n.path, n.id, n.name order by n.path
                """
            )) { Settled = year.IsLongPast(calendar.DateOf(clock.Now())) };

    private async Task<LedgerGathering[]> Gatherings(
        NodeRow node,
        Period year,
        List<HeldGathering> held,
        bool withDecisions
    )
    {
        // What another organisation decided is for its own ledger.
        var facts = (
            await database.Query<(string Id, string Topic, string Host, bool Late, bool Decided, bool IsOwn)>(
                $"""
                select g.id, g.topic, g.node_name, case when exists (select 1 from late_entry l
                    where l.gathering = g.id) then 1 else 0 end,
                    case when ((g.node_path >= {node.Path} and g.node_path < {Paths.End(node.Path)})
                        or g.node in ({TreeAsItWas.Parts(node.Id)}))
                    and (exists (select 1 from vote v where v.gathering = g.id)
                        or exists (select 1 from message m where m.gathering = g.id and m.kind = 'Decision')) then 1
                            else 0 end,
                    case when g.node in ({TreeAsItWas.Parts(node.Id)}) then 1 else 0 end
                from gathering g where g.id in {held.Select(static it => it.Gathering).ToArray()}
                """
            )
        ).ToDictionary(static it => it.Id);
        var notes = await backfills.Get([.. facts.Values.Where(static it => it.Late).Select(static it => it.Id)]);
        var lines = new List<LedgerGathering>();
        foreach (var one in held)
        {
            var about = facts[one.Gathering];
            var items =
                withDecisions && about.Decided && await gatherings.Find(one.Gathering) is { } meeting
                    ? await minutes.Items(meeting)
                    : [];
            lines.Add(
                new LedgerGathering(
                    one.Gathering,
                    one.OpenedAt,
                    one.Kind,
                    about.Topic,
                    about.Host,
                    one.Present,
                    one.Expected,
                    one.Signed,
                    one.Valid,
                    about.Late,
                    [
                        .. items.SelectMany(static item =>
                            item.Decisions.Select(static it => it.Text)
                                .Concat(item.Votes.Where(static it => it.Passed == true).Select(static it => it.Title))
                        ),
                    ]
                )
                {
                    IsOwn = about.IsOwn,
                    ForYear = one.ForYear,
                    CountsAs =
                    [
                        .. Serving
                            .Within.Where(it => one.Serves(it.Duty))
                            .Select(static it => it.Kind)
                            .Prepend(one.Kind)
                            .Distinct()
                            .Where(kind =>
                                year.Holds(
                                    CountedYear.Day(
                                        kind.IsLifeMeeting() ? one.ForYear : null,
                                        calendar.DateOf(one.OpenedAt)
                                    )
                                )
                            ),
                    ],
                    Also =
                    [
                        .. Serving
                            .Within.Where(it => it.Kind != one.Kind && one.Serves(it.Duty))
                            .Select(static it => it.Kind),
                    ],
                    Backfill = notes.GetValueOrDefault(one.Gathering),
                }
            );
        }

        return [.. lines];
    }

    private async Task<LedgerDuty[]> Duties(NodeRow node, Period year, IReadOnlyList<DutyLine> lines)
    {
        var rules = (await policies.Versions())
            .Schedule(year)
            .Select(static it => it.Rule)
            .DistinctBy(static it => it.Id)
            .ToList();
        var reasons = (
            await database.Query<(string Duty, string Period, MissedReason Reason)>(
                $"select d.duty, d.period, d.reason from duty d where d.node = {node.Id} and {duties.Ends(year)} and d.state = 'Missed' and d.reason is not null"
            )
        ).ToDictionary(static it => (it.Duty, it.Period), static it => (MissedReason?)it.Reason);
        return
        [
            .. rules.SelectMany(rule =>
                lines
                    .Where(it => it.Duty == rule.Id && it.State != DutyState.NotOwed)
                    .Select(it => new LedgerDuty(
                        it.Duty,
                        rule.Zh,
                        rule.En,
                        it.Period,
                        it.State,
                        it.Have,
                        it.Needs,
                        it.At,
                        reasons.GetValueOrDefault((it.Duty, it.Period))
                    ))
            ),
        ];
    }

    /// <summary>A branch's months are those that were owed to it. A committee's are the sums of the dues desk.</summary>
    private async Task<LedgerDues[]> Dues(Actor actor, NodeRow node, Period year)
    {
        var today = calendar.DateOf(clock.Now());
        Period[] begun = [.. year.Parts(Cycle.Month).Where(it => it.First <= today)];
        Sql columns =
            $"select month, receipt, due from dues_month where month in {Array.ConvertAll(begun, static it => it.First.Text())}";
        var own = (
            await database.Query<(DateOnly Month, int Members, int Paid, int Overdue)>(
                $"""
                select month, count(*), count(receipt), count(case when receipt is null and due < {today} then 1 end)
                from ({columns} and node = {node.Id} and first_node is null union all {columns} and first_node = {node.Id}) d
                group by month
                """
            )
        ).ToDictionary(static it => it.Month);
        var (months, isBranch) = (new List<LedgerDues>(), node.Kind is NodeKind.Branch or NodeKind.JointBranch);
        foreach (var month in begun.Where(it => !isBranch || own.ContainsKey(it.First)))
        {
            var sum = await dues.Sum(actor, node.Id, month.First);
            var (members, paid, settled) =
                isBranch && own[month.First] is var it
                    ? (it.Members, it.Paid, it.Members - it.Overdue)
                    : (sum?.Members ?? 0, sum?.Paid ?? 0, sum?.Settled ?? 0);
            if (members > 0)
            {
                // After a merge the desk's sum also holds the other branch's money.
                var fen = sum?.Members == members ? sum.Fen : null;
                months.Add(
                    new LedgerDues(month.Id, settled, members, fen, fen is not null && sum!.Rounded) { Paid = paid }
                );
            }
        }

        return [.. months];
    }
}
