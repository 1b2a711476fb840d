using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Supervision;

/// <summary>A meeting that the duties need.</summary>
/// <param name="First">With <paramref name="Last"/>, the days on which it does all its duties.</param>
/// <param name="MovedFrom">The day of the rule, if that has passed or may be a holiday.</param>
/// <param name="Refusal">Why the reader can't plan it.</param>
internal sealed record ProposedMeeting(
    string Node,
    string NodeName,
    GatheringType Kind,
    DutyRule[] Duties,
    string Topic,
    DateTimeOffset OpensAt,
    int Minutes,
    DateOnly First,
    DateOnly Last,
    DateOnly? MovedFrom,
    Refusal? Refusal
);

/// <param name="Holidays">The days that the proposal avoids.</param>
internal sealed record YearProposal(
    string Name,
    int Year,
    YearPlan Plan,
    ProposedMeeting[] Proposed,
    DateOnly[] Holidays,
    bool CanWithdraw
);

/// <summary>Proposes a day and a topic for each meeting that a year still needs.</summary>
internal sealed class YearProposals(
    YearNeeds needs,
    YearPlanQueries queries,
    YearPlanService service,
    DutyPolicies policies,
    DutyPlans plans,
    Summoning summoning,
    WorkingDays days,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    public async Task<(Refusal? Refusal, YearProposal? Proposal)> Read(
        Actor actor,
        NodeRow branch,
        int? year,
        WeekdayRule rule,
        TimeOnly hour,
        bool combine
    )
    {
        var now = clock.Now();
        var today = calendar.DateOf(now);
        if (Period.Parse($"{year ?? today.Year}") is not { } period || year > today.Year + 1)
        {
            return (YearPlanRefusals.Year, null);
        }

        if ((YearPlanService.CheckBranch(branch) ?? (rule.IsValid ? null : PlanRefusals.Weekday)) is { } refusal)
        {
            return (refusal, null);
        }

        var versions = await policies.Versions();
        var taken = (await plans.GetAll([(branch.Id, branch.Path)], versions, now)).ConvertAll(static it => new Slot(
            it.Kind,
            it.OpenedAt,
            it.ClosedAt
        ));
        var (proposed, refusals) = (new List<ProposedMeeting>(), new Dictionary<(string, GatheringType), Refusal?>());
        foreach (var duties in YearNeeds.AsMeetings(await needs.GetAll(branch, period), combine))
        {
            var meeting = Propose(duties, rule, hour, today.AddDays(1), versions);
            var slot = new Slot(meeting.Kind, meeting.OpensAt, meeting.OpensAt.AddMinutes(meeting.Minutes)).After(
                taken
            );
            taken.Add(slot);
            if (!refusals.TryGetValue((meeting.Node, meeting.Kind), out var barred))
            {
                refusals[(meeting.Node, meeting.Kind)] = barred = await summoning.Validate(
                    actor,
                    duties[0].Host,
                    meeting.Kind
                );
            }

            proposed.Add(meeting with { OpensAt = slot.From, Refusal = barred });
        }

        var plan = await queries.Get(branch, period.First.Year);
        var holidays = Enumerable
            .Range(0, ClosingYear.LastDay(period.First.Year).DayNumber - period.First.DayNumber + 1)
            .Select(period.First.AddDays)
            .Where(days.MayBeHoliday);
        var canWithdraw = (await service.Withdrawable(actor, plan)).Length > 0;
        return (
            null,
            new YearProposal(branch.Name, period.First.Year, plan, [.. proposed], [.. holidays], canWithdraw)
        );
    }

    private static string TopicOf(MeetingNeed need) =>
        need.Period.Cycle switch
        {
            Cycle.Month => $"{need.Period.First.Month}月",
            Cycle.Quarter => $"第{"一二三四"[need.Period.First.Month / 3]}季度",
            Cycle.HalfYear => need.Period.First.Month == 1 ? "上半年" : "下半年",
            _ => $"{need.Period.First.Year}年度",
        } + need.Rule.Zh;

    private ProposedMeeting Propose(
        MeetingNeed[] duties,
        WeekdayRule rule,
        TimeOnly hour,
        DateOnly tomorrow,
        DutyVersions versions
    )
    {
        var (host, _, _, month) = duties[0];
        var (wanted, earliest) = (rule.In(month), month.First > tomorrow ? month.First : tomorrow);
        var day =
            wanted >= earliest && !days.MayBeHoliday(wanted)
                ? wanted
                : days.WorkingDayNear(wanted, earliest, month.Last) ?? month.Last;
        var topics = Array.ConvertAll(duties, TopicOf);
        return new ProposedMeeting(
            host.Id,
            host.Name,
            duties[0].Kind,
            Array.ConvertAll(duties, static it => it.Rule),
            topics is [var only] ? only : $"{topics[0]}暨{string.Join('、', topics[1..])}",
            calendar.At(day, hour),
            YearPlanService.MinutesFor(duties, day, versions),
            duties.Select(static it => it.Period.First).Append(tomorrow).Max(),
            duties.Min(static it => it.Last),
            day == wanted ? null : wanted,
            null
        );
    }

    private sealed record Slot(GatheringType Kind, DateTimeOffset From, DateTimeOffset To)
    {
        /// <summary>Meetings of the same people follow each other. The groups meet side by side.</summary>
        public Slot After(IEnumerable<Slot> taken) =>
            taken
                .Where(it => Kind != GatheringType.GroupMeeting || it.Kind != Kind)
                .OrderBy(static it => it.From)
                .Aggregate(this, (slot, other) =>
                    slot.From < other.To && slot.To > other.From
                        ? new Slot(Kind, other.To, other.To + (To - From))
                        : slot
                );
    }
}
