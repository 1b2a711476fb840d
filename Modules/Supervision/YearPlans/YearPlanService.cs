using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Supervision;

/// <param name="Node">The branch or one of its groups.</param>
/// <param name="Duties">The ids of one to three duties. Its kind and agenda follow from them.</param>
/// <param name="OpensAt">Unix milliseconds.</param>
internal sealed record MeetingToPlan(
    string? Node,
    string[]? Duties,
    [Text(RoomLimits.TopicCodePoints)] string? Topic,
    long OpensAt
);

/// <summary>Plans all of these meetings, or none.</summary>
internal sealed record AcceptYearPlan(
    string? RequestId,
    int Year,
    MeetingToPlan[]? Meetings,
    [Text(RoomLimits.PlaceCodePoints)] string? Place = null
);

/// <summary>Cancels the meetings of the year's plan that have not begun.</summary>
internal sealed record WithdrawYearPlan(
    string? RequestId,
    int Year,
    [Text(RoomLimits.ReasonCodePoints)] string? Reason
);

/// <summary>Accepts and withdraws a year's plan.</summary>
internal sealed class YearPlanService(
    CommandRunner commands,
    YearNeeds needs,
    YearPlanQueries queries,
    YearMeetings meetings,
    GatheringQueries gatherings,
    PlanService plans,
    DutyPolicies policies,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int UsualMinutes = 60;

    public async Task<Refusal?> Accept(Actor actor, NodeRow branch, AcceptYearPlan request)
    {
        var (refusal, series) = await commands.RunFor(actor.Member, request.RequestId, $"year-plan {branch.Id}", now =>
            Decide(actor, branch, request, now)
        );
        await plans.Announce(series.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return refusal;
    }

    public Task<Refusal?> Withdraw(Actor actor, NodeRow branch, WithdrawYearPlan request) =>
        commands.RunRepeatable(actor.Member, request.RequestId, $"withdraw-year-plan {branch.Id}", async () =>
        {
            if (Period.Parse($"{request.Year}") is null)
            {
                return YearPlanRefusals.Year;
            }

            var planned = await Withdrawable(actor, await queries.Get(branch, request.Year));
            return planned is []
                ? YearPlanRefusals.NothingToWithdraw
                : await meetings.Cancel(actor, planned, request.Reason ?? "");
        });

    internal static Refusal? CheckBranch(NodeRow node) =>
        node.Kind is NodeKind.Branch or NodeKind.JointBranch ? null : YearPlanRefusals.Branch;

    internal static int MinutesFor(MeetingNeed[] duties, DateOnly day, DutyVersions versions) =>
        Math.Max(UsualMinutes, versions.ShortestMinutes(day, _ => duties.Select(static it => it.Rule.Id)));

    internal async Task<GatheringInfo[]> Withdrawable(Actor actor, YearPlan plan)
    {
        var found = await gatherings.FindMany(
            [.. plan.Meetings.Where(static it => it.InYearPlan).Select(static it => it.Id)],
            default
        );
        return
        [
            .. found
                .Where(it => it.Info.IsAhead(it.Terms, clock.Now()) && PlanRules.MayArrange(it.Info, actor))
                .Select(static it => it.Info),
        ];
    }

    private async Task<Changes> Decide(Actor actor, NodeRow branch, AcceptYearPlan request, DateTimeOffset now)
    {
        var place = Texts.Optional(() => request.Place);
        var refusal = CheckBranch(branch)
            ?? request switch
            {
                _ when request.Year - calendar.DateOf(now).Year is not (0 or 1) => YearPlanRefusals.Year,
                { Meetings: null or [] } => YearPlanRefusals.Empty,
                _ when request.Meetings.Any(static it => it is null) => CommonRefusals.Invalid,
                _ when place is null => GatheringRefusals.MeetingPlace,
                _ => null,
            };
        if (refusal is not null)
        {
            return refusal;
        }

        var changes = await meetings.Guard(branch);
        var open = await needs.GetAll(branch, Period.From(Cycle.Year, new DateOnly(request.Year, 1, 1)));
        var (versions, drafts) = (await policies.Versions(), new List<MeetingDraft>());
        foreach (var meeting in request.Meetings!)
        {
            if (Texts.Required(() => meeting.Topic) is not { } topic)
            {
                return GatheringRefusals.TopicMissing;
            }

            var (wrong, duties) = Match(meeting, open, now);
            if (wrong is not null)
            {
                return wrong.And($"请检查“{topic}”。", $"Check “{topic}”.");
            }

            open.RemoveAll(it => duties.Contains(it));
            var (kind, at) = (duties[0].Kind, meeting.OpensAt.Moment());
            // The agenda has to name each duty that doesn't follow from the kind.
            var further = duties.Where(static (it, nth) => nth > 0 || it.Rule.IsAdded || it.Rule.Id == DutyIds.Debrief);
            drafts.Add(
                new MeetingDraft(
                    duties[0].Host,
                    kind,
                    topic,
                    at,
                    MinutesFor(duties, calendar.DateOf(at), versions),
                    place!,
                    [.. kind.OfferedAgenda(), .. further.Select(static it => new AgendaItem(it.Rule.Zh))],
                    duties.Any(static it => Serving.LooksBack(it.Rule.Id)) ? request.Year : null
                )
            );
        }

        return changes
            .Audit(YearPlanActions.Accept, branch.Id, $"{request.Year} {drafts.Count}")
            .NotifyPage(branch.Id, DutyReckoner.Notice, branch.Id)
            .NotifyWorklist(branch.Id)
            .Then(await meetings.Plan(actor, drafts, now));
    }

    private (Refusal? Refusal, MeetingNeed[] Duties) Match(
        MeetingToPlan meeting,
        List<MeetingNeed> open,
        DateTimeOffset now
    )
    {
        if (!Moments.Is(meeting.OpensAt) || meeting.OpensAt <= now.Ms())
        {
            return (YearPlanRefusals.Past, []);
        }

        // No period of this year or the next reaches so far, and the calendar fails at the end of 9999.
        if (meeting.OpensAt > now.AddYears(3).Ms())
        {
            return (YearPlanRefusals.NotNeeded, []);
        }

        var (day, ids) = (calendar.DateOf(meeting.OpensAt.Moment()), meeting.Duties ?? []);
        MeetingNeed[] duties =
        [
            .. open.Where(it =>
                    it.Host.Id == meeting.Node && ids.Contains(it.Rule.Id) && it.Period.First <= day && day <= it.Last
                )
                .OrderBy(static it => it.Rank),
        ];
        if (ids.Length is 0 or > Serving.Max || (duties.Length > 1 && !duties.All(static it => it.Combines)))
        {
            return (YearPlanRefusals.Duties, []);
        }

        return (duties.Length == ids.Length ? null : YearPlanRefusals.NotNeeded, duties);
    }
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
internal static class YearPlanActions
{
    public const string Accept = "duty.plan-year";
}
