using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using static Modules.Supervision.DutyState;
using static Platform.Core.GatheringType;

namespace Grains.Tests.Supervision;

public abstract partial class DutySuite
{
    [Fact]
    public async Task An_accepted_plan_covers_every_duty_once_with_one_notice_and_can_be_withdrawn()
    {
        var year = await YearFixture.Found(hub, January);
        var (branch, plans, member) = (
            YearFixture.Row(year.Branch),
            year.Get<YearPlanService>(),
            year.Members[1].Member
        );
        await year.Add(YearFixture.Node(year.Branch, NodeKind.Group), 2);
        await year.Plan(year.BuildInfo("2027-04-20 14:00", ThemeDay));
        var days = OfficialCalendar.With(HubCalendar.Usual, [], []);
        var proposals = ActivatorUtilities.CreateInstance<YearProposals>(
            hub.Services,
            days,
            ActivatorUtilities.CreateInstance<YearPlanQueries>(hub.Services, days)
        );
        var proposal = await Read();
        Assert.Equal((11 + 12 + 1, true), (proposal.Plan.Unplanned, proposal.Plan.HolidaysKnown));
        Assert.Equal(
            [
                ("1月主题党日", YearFixture.Moment("2027-01-11 14:00")),
                ("2月主题党日暨第一季度党课", YearFixture.Moment("2027-02-14 14:00")),
                ("第一季度党员大会暨3月主题党日", YearFixture.Moment("2027-03-12 14:00")),
            ],
            proposal.Proposed.Where(it => it.Node == branch.Id).Take(3).Select(static it => (it.Topic, it.OpensAt))
        );

        var request = new AcceptYearPlan(
            People.Request(),
            2027,
            [
                .. proposal.Proposed.Select(static it => new MeetingToPlan(
                    it.Node,
                    [.. it.Duties.Select(static duty => duty.Id)],
                    it.Topic,
                    it.OpensAt.ToUnixTimeMilliseconds()
                )),
            ]
        );
        Assert.Null(
            await plans.Accept(year.Secretary, branch, request) ?? await plans.Accept(year.Secretary, branch, request)
        );
        Assert.Equal(
            "year-plan.not-needed",
            (await plans.Accept(year.Secretary, branch, request with { RequestId = People.Request() }))?.Rule
        );
        Assert.True((await Read()).Plan is { Unplanned: 0, Meetings.Length: 24 });
        Assert.Equal(
            (Planned, Planned),
            (await year.State(DutyIds.Debrief, "2027"), await year.State(DutyIds.Lesson, "2027-Q3"))
        );
        // Each of these has April's meeting too.
        Assert.Equal(1 + 1, (await Notices()).Count());
        Assert.Equal(3 + 1, (await year.Get<GatheringQueries>().ListForMember(member, GatheringScope.Planned)).Count);
        Assert.Equal(12 + 1, (await year.Get<GatheringQueries>().AllPlanned(member, default)).Count);

        Assert.Null(
            await plans.Withdraw(year.Secretary, branch, new WithdrawYearPlan(People.Request(), 2027, "改到周三"))
        );
        Assert.True((await Read()).Plan is { Unplanned: 24, Meetings: [] });
        Assert.Single(await Notices(), static it => it.CancelReason is not null);

        async Task<YearProposal> Read() =>
            (
                await proposals.Read(
                    year.Secretary,
                    branch,
                    2027,
                    new WeekdayRule(2, 5),
                    new TimeOnly(14, 0),
                    combine: true
                )
            ).Proposal!;

        Task<IEnumerable<PlanNotice>> Notices() =>
            year.Get<PlanQueries>().Notices(member, YearFixture.Moment(January), default);
    }

    [Fact]
    public async Task A_plan_for_a_year_without_its_holidays_says_so_and_avoids_the_week_of_National_Day()
    {
        var year = await YearFixture.Found(hub, "2028-01-10 10:00");
        var days = OfficialCalendar.With(HubCalendar.Usual, [new(2028, 1, 3)], []);
        var proposals = ActivatorUtilities.CreateInstance<YearProposals>(
            hub.Services,
            days,
            ActivatorUtilities.CreateInstance<YearPlanQueries>(hub.Services, days)
        );

        var (branch, firstFriday) = (YearFixture.Row(year.Branch), new WeekdayRule(1, 5));
        var read = await proposals.Read(year.Secretary, branch, 2028, firstFriday, new TimeOnly(14, 0), combine: true);

        Assert.False(read.Proposal!.Plan.HolidaysKnown);
        Assert.Equal(
            YearFixture.Moment("2028-10-09 14:00"),
            read.Proposal.Proposed.First(static it => it.OpensAt.Month == 10).OpensAt
        );
    }

    [Fact]
    public async Task The_committee_meets_before_the_members_and_a_merge_leaves_one_plan()
    {
        var year = await YearFixture.Found(hub, January);
        var sister = YearFixture.Node(year.Root);
        var sistersSecretary = (await year.Add(sister, 3, leader: Role.Secretary))[0];
        await year.Write(
            RosterPlan.Empty with
            {
                Offices =
                [
                    new(year.Members[1].Member, Role.Organisation, year.Branch.Id),
                    new(year.Members[2].Member, Role.Publicity, year.Branch.Id),
                ],
            }
        );
        var own = await AcceptAsync(year.Secretary, year.Branch);
        await AcceptAsync(sistersSecretary, sister);

        Assert.Null(
            (
                await year.Get<TreeService>()
                    .Merge(year.Above, sister.Id, new MergeNode(People.Request(), year.Branch.Id))
            ).Refusal
        );

        Assert.All(own.Where(static it => it.Kind == BranchMeeting), members =>
            Assert.Contains(own, it =>
                it.Kind == BranchCommittee && it.OpensAt.AddMinutes(it.Minutes) == members.OpensAt
            )
        );
        var plan = await year.Get<YearPlanQueries>().Get(YearFixture.Row(year.Branch), 2027);
        Assert.Equal((own.Length, 0), (plan.Meetings.Length, plan.Unplanned));

        async Task<ProposedMeeting[]> AcceptAsync(Actor actor, RosterNode branch)
        {
            var row = YearFixture.Row(branch);
            var proposed = (
                await year.Get<YearProposals>()
                    .Read(actor, row, 2027, new WeekdayRule(4, 5), new TimeOnly(14, 0), combine: true)
            )
                .Proposal!
                .Proposed;
            MeetingToPlan[] meetings =
            [
                .. proposed.Select(static it => new MeetingToPlan(
                    it.Node,
                    [.. it.Duties.Select(static duty => duty.Id)],
                    it.Topic,
                    it.OpensAt.ToUnixTimeMilliseconds()
                )),
            ];
            Assert.Null(
                await year.Get<YearPlanService>()
                    .Accept(actor, row, new AcceptYearPlan(People.Request(), 2027, meetings))
            );
            return proposed;
        }
    }

    [Fact]
    public async Task A_series_follows_its_weekday_avoids_holidays_and_its_meetings_can_be_renamed()
    {
        var year = await YearFixture.Found(hub, Before);
        var first = year.BuildInfo("2026-01-16 14:00", ThemeDay) with { Topic = "1月主题党日" };
        await year.Plan(first);
        var plans = year.Get<PlanService>();

        Assert.Null(
            await plans.Repeat(
                year.Secretary,
                first,
                new RepeatMeeting(People.Request(), Recurrence.Monthly, 3, new WeekdayRule(3, 5), WorkingDays: true)
            )
        );
        Assert.Null(
            await plans.Submit(
                first.Id,
                new Reschedule(year.Secretary, first.OpensAt, Was: Edits.Was(new { first.Topic }), Topic: "走访慰问")
            )
        );

        Assert.Equal(
            [
                ("走访慰问", first.OpensAt),
                ("2月主题党日", YearFixture.Moment("2026-02-24 14:00")),
                ("3月主题党日", YearFixture.Moment("2026-03-20 14:00")),
            ],
            (await year.Get<GatheringQueries>().AllPlanned(year.Secretary.Member, default)).Select(static it =>
                (it.Info.Topic, it.Info.OpensAt)
            )
        );
    }
}
