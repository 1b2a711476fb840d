using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Supervision;

/// <summary>Why a duty was missed. The names are stored; never rename one.</summary>
internal enum MissedReason
{
    Busy,
    Away,
    NoOfficer,
    TooFew,
    Overlooked,
}

/// <summary>One duty in one period.</summary>
/// <param name="Runs">Its period is the running one.</param>
/// <param name="Proof">The gathering, evaluation, election or bulletin that does it or is planned for it.</param>
/// <param name="DaysLeft">In the last 7 days, if nothing is planned. Today is one of them.</param>
/// <param name="Late">It has waited too long for its signature.</param>
internal sealed record DutyCell(
    string Period,
    DateOnly First,
    DateOnly Last,
    bool Runs,
    DutyState State,
    int Have,
    int Needs,
    string? Proof,
    DateTimeOffset? At,
    int? DaysLeft,
    bool Late,
    MissedReason? Reason,
    string? ReasonBy
)
{
    /// <summary>The meeting that does it is 补录. Not for a reader who gets figures only.</summary>
    public BackfillNote? Backfill { get; init; }
}

/// <param name="Kind">The kind of gathering to plan for it.</param>
internal sealed record DutyRow(string Id, string Zh, string En, Cycle Cycle, GatheringType? Kind, DutyCell[] Cells);

/// <summary>年度: an organisation's duties by period.</summary>
/// <param name="Done">Of the periods that have begun.</param>
/// <param name="Acts">The reader is one of those who have to act for it.</param>
/// <param name="KeepsFiles">The reader may see its people by name.</param>
/// <param name="FiguresOnly">The reader is on the sector line: no names, reasons or facts behind the cells.</param>
internal sealed record DutyYear(
    string Node,
    string Name,
    NodeKind Kind,
    int Year,
    int FirstYear,
    DateTimeOffset AsOf,
    Ratio Done,
    Ratio Attendance,
    DutyRow[] Rows,
    bool Acts,
    bool KeepsFiles,
    bool FiguresOnly
);

/// <summary>A gathering to summon for a duty.</summary>
/// <param name="Node">The branch, or the first of its groups that has not met.</param>
/// <param name="OpensAt">Absent where the period has no room left for it.</param>
/// <param name="Last">When the one before it opened.</param>
internal sealed record DutyProposal(
    string Node,
    string NodeName,
    GatheringType Type,
    string Topic,
    DateTimeOffset? OpensAt,
    int Minutes,
    string Place,
    AgendaItem[] Agenda,
    DateTimeOffset? Last,
    DateOnly Until
);

internal sealed record ExplainMissed(string? RequestId, string? Duty, string? Period, MissedReason? Reason);

/// <summary>What officers see of one organisation's duties, and what they can do about them.</summary>
internal sealed class DutyYears(
    CommandRunner commands,
    HubDatabase database,
    DutyList list,
    DutyPolicies policies,
    DutyQueries duties,
    DutyPlans plans,
    Backfills backfills,
    TurnoutFigures turnouts,
    Responsible responsible,
    WorkingDays workingDays,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int CountedDays = 7;
    private const int UsualMinutes = 60;

    /// <summary>Null for a year that has not begun.</summary>
    public async Task<DutyYear?> Read(Actor actor, NodeRow node, int? requested)
    {
        var (now, versions) = (clock.Now(), await policies.Versions());
        var today = calendar.DateOf(now);
        if (Period.Parse($"{requested ?? today.Year}") is not { } year || year.First > today)
        {
            return null;
        }

        var (lines, planned) = (
            await list.GetAll([node.Id], year),
            await plans.GetAll([(node.Id, node.Path)], versions, now)
        );
        var (held, figuresOnly) = (await duties.InOrFor([node.Id], year), !Rights.IsOfficerOf(actor, node.Path));
        var reasons = (
            figuresOnly
                ? []
                : await database.Query<(string Duty, string Period, MissedReason Reason, string By)>(
                    $"""
                    select d.duty, d.period, d.reason, m.name from duty d join member m on m.id = d.reason_by
                    where d.node = {node.Id} and {duties.Ends(year)} and d.state = 'Missed'
                    """
                )
        ).ToDictionary(static it => (it.Duty, it.Period), static it => ((MissedReason?)it.Reason, it.By));
        var notes = await backfills.Get(figuresOnly ? [] : [.. held.Select(static it => it.Gathering)]);
        var rows = versions
            .Schedule(year)
            .Where(it =>
                lines.Any(line => line.Duty == it.Rule.Id) || (Owes(node.Kind, it.Rule) && versions.Applies(it.Rule.Id))
            )
            .GroupBy(static it => (it.Rule.Id, it.Rule.Cycle))
            .OrderBy(its =>
                versions.All.Reverse().SelectMany(static it => it.Duties).TakeWhile(it => it.Id != its.Key.Id).Count()
            )
            .Select(its => Row(its.Last().Rule, [.. its.Select(it => Cell(it.Rule, it.Period)).Select(Marked)]));
        var (present, expected) = NodeShare.Sum(
            await turnouts.Shares(TurnoutFigures.LifeAttendance, node.Path, year, CancellationToken.None)
        );
        return new DutyYear(
            node.Id,
            node.Name,
            node.Kind,
            year.First.Year,
            calendar
                .DateOf(
                    await database.First<DateTimeOffset>(
                        $"""
select min(at) from (select created_at as at from node where id = {node.Id}
    union all select {now.AddYears(-1)} from node n where n.id = {node.Id} and not {RosterAsItWas.BeganInHub}
                            union all select opened_at from held where node = {node.Id}) known
"""
                    )
                )
                .Year,
            now,
            DutyList.Done(lines),
            new Ratio(TurnoutFigures.LifeAttendance, present, expected),
            [.. rows],
            node.EndedAt is null
                && (await responsible.Along([node.Path], now)).Acting(node.Path).Contains(actor.Member),
            node.EndedAt is null && Rights.AuthorizePersonnel(actor, node.Path) is null,
            figuresOnly
        );

        DutyCell Marked(DutyCell cell) => cell with { Backfill = notes.GetValueOrDefault(cell.Proof ?? "") };

        static DutyRow Row(DutyRule rule, DutyCell[] cells) =>
            new(rule.Id, rule.Zh, rule.En, rule.Cycle, Serving.KindFor(rule), cells);

        DutyCell Cell(DutyRule rule, Period period)
        {
            // A period that is still to come is expected to be like the running one.
            var running = lines.LastOrDefault(it => it.Duty == rule.Id && it.EndsAt > now)?.State;
            var line = plans.WithPlan(
                lines.FirstOrDefault(it => it.Duty == rule.Id && it.Period == period.Id)
                    ?? new DutyLine(
                        node.Id,
                        period.Ends(calendar),
                        rule.Id,
                        period.Id,
                        period.First <= today || node.EndedAt is not null ? DutyState.NotOwed
                            : !rule.Measured || running == DutyState.Unmeasured ? DutyState.Unmeasured
                            : running is null or DutyState.NotOwed
                            && rule.Id is DutyIds.CommitteeMeeting or DutyIds.GroupMeeting or DutyIds.Reviews
                                ? DutyState.NotOwed
                            : DutyState.Open,
                        0,
                        0,
                        null,
                        null
                    ),
                planned
            );
            var last = calendar.DateOf(line.EndsAt.AddMilliseconds(-1));
            var left = last.DayNumber - today.DayNumber + 1;
            var (reason, reasonBy) = reasons.GetValueOrDefault((rule.Id, period.Id));
            var closed = held.FirstOrDefault(it => it.Gathering == line.Proof)?.ClosedAt;
            return new DutyCell(
                period.Id,
                period.First,
                last,
                period.Holds(today),
                line.State,
                line.Have,
                line.Needs,
                figuresOnly ? null : line.Proof,
                line.At,
                line.State == DutyState.Open && left is > 0 and <= CountedDays ? left : null,
                line.State == DutyState.ToSign
                    && closed < calendar.FirstMoment(now, versions.On(period.First).SignDays),
                reason,
                reasonBy
            );
        }
    }

    /// <summary>Null unless a gathering of the organisation can do this duty in its running period.</summary>
    public async Task<DutyProposal?> Propose(NodeRow node, string duty)
    {
        var (now, versions) = (clock.Now(), await policies.Versions());
        var today = calendar.DateOf(now);
        if (
            versions.Running(today).FirstOrDefault(it => it.Id == duty && Owes(node.Kind, it)) is not { } rule
            || Serving.KindFor(rule) is not { } kind
        )
        {
            return null;
        }

        var period = Period.From(rule.Cycle, today);
        var (host, name) =
            duty != DutyIds.GroupMeeting ? (node.Id, node.Name) : await GroupToMeet(node, period, versions, now);
        if (host is null)
        {
            return null;
        }

        var last = await database.First<(DateTimeOffset OpensAt, DateTimeOffset ClosesAt, string Place)?>(
            $"""
            select g.opens_at, g.closes_at, g.place from node n cross join gathering g
            where n.id = {host} and g.node_path = n.path and g.type = {kind} and g.state in ('Closed', 'Signed')
                order by g.opens_at desc limit 1
            """
        );
        var minutes = last is var (opened, closes, _) ? (int)Math.Round((closes - opened).TotalMinutes) : UsualMinutes;
        var agenda = kind.OfferedAgenda();
        var isNamed =
            duty == DutyIds.SecretaryLesson
            || Serving.Named(Hosted.Branch, kind, agenda.Select(static it => it.Title), [rule]).Length > 0
            || duty == DutyIds.GroupMeeting;
        minutes = Math.Clamp(minutes, versions.ShortestMinutes(today, _ => [duty]), (int)kind.MaxLength().TotalMinutes);
        // Where the hour is taken, this one follows.
        var opens = (await plans.GetAll([(node.Id, node.Path)], versions, now)).Aggregate(
            AsBefore.Propose(last?.OpensAt, period, now, workingDays),
            (at, other) => at < other.ClosedAt && at?.AddMinutes(minutes) > other.OpenedAt ? other.ClosedAt : at
        );
        return new DutyProposal(
            host,
            name,
            kind,
            $"{today.Year}年{(rule.Cycle == Cycle.Month ? $"{today.Month}月" : "")}{rule.Zh}",
            opens < period.Ends(calendar) ? opens : null,
            minutes,
            last?.Place ?? "",
            isNamed ? agenda : [.. agenda, new AgendaItem(rule.Zh)],
            last?.OpensAt,
            period.Last
        );
    }

    /// <summary>The duty stays missed. Its line leaves the desks.</summary>
    public Task<Refusal?> Explain(Actor actor, NodeRow node, ExplainMissed request) =>
        commands.Run(actor.Member, request.RequestId, $"reason {node.Id} {request.Duty} {request.Period}", async _ =>
        {
            Sql missed =
                $"node = {node.Id} and duty = {request.Duty ?? ""} and period = {request.Period ?? ""} and state = 'Missed'";
            return Rights.AuthorizePersonnel(actor, node.Path) is { } refusal ? refusal
                : request.Reason is not { } reason || !Enum.IsDefined(reason) ? CommonRefusals.Invalid
                : await database.First<string>($"select coalesce(reason, '') from duty where {missed}") is not { } given
                    ? DutyRefusals.NotMissed
                : given.Length > 0 ? DutyRefusals.ReasonGiven
                : new Changes()
                    .Must(
                        $"update duty set reason = {reason}, reason_by = {actor.Member} where {missed} and reason is null"
                    )
                    .Audit(DutyActions.Reason, node.Id, $"{request.Duty} {request.Period} {reason}")
                    .NotifyPage(node.Id, DutyReckoner.Notice, node.Id)
                    .NotifyWorklist(node.Id);
        });

    private static bool Owes(NodeKind kind, DutyRule rule) =>
        rule.Id == DutyIds.SecretaryLesson
            ? kind == NodeKind.Committee
            : kind is NodeKind.Branch or NodeKind.JointBranch;

    private async Task<(string? Id, string Name)> GroupToMeet(
        NodeRow branch,
        Period period,
        DutyVersions versions,
        DateTimeOffset now
    )
    {
        var met = (await duties.Gatherings([branch.Id], period))
            .Concat(await plans.GetAll([(branch.Id, branch.Path)], versions, now))
            .Where(it => it.Serves(DutyIds.GroupMeeting) && period.Holds(calendar.DateOf(it.OpenedAt)))
            .Select(static it => it.Host)
            .ToHashSet();
        return (
            await database.Query<(string? Id, string Name)>(
                $"select id, name from node where parent = {branch.Id} and kind = 'Group' and dissolved_at is null order by name, id"
            )
        ).FirstOrDefault(it => !met.Contains(it.Id!));
    }
}
