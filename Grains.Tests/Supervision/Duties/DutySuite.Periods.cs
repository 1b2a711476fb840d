using Grains.Tests.Support;
using Modules.Supervision;
using Platform.Core;
using Platform.Notifications;
using Platform.Organisation;
using static Modules.Supervision.DutyState;
using static Platform.Core.GatheringType;

namespace Grains.Tests.Supervision;

/// <summary>Who owes what, the duties that no gathering does, and the end of a period.</summary>
public abstract partial class DutySuite
{
    [Fact]
    public async Task A_talk_and_a_review_that_are_taken_back_no_longer_count_and_an_appeal_restores_the_review()
    {
        var year = await YearFixture.Found(hub, Before, registered: 3);
        var (duties, amendments, branch) = (
            year.Get<PersonalDuties>(),
            year.Get<DutyAmendments>(),
            YearFixture.Row(year.Branch)
        );
        var (activist, member) = (Scene.Person(year.Branch.Id, category: Category.Activist), year.Members[1].Member);
        year.Go("2026-07-10 10:00");
        await year.Write(RosterPlan.Empty with { Members = [activist] });
        var had = (await year.Cell(DutyIds.Talks, "2026"))!.Have;
        Assert.Null(
            await duties.Talk(year.Secretary, branch, new RecordTalk(People.Request(), member))
                ?? await duties.Review(
                    year.Secretary,
                    branch,
                    new ReviewActivist(People.Request(), activist.Id, "学习认真")
                )
        );
        var day = (await duties.GetAll(branch, DutyIds.Talks, year.Secretary.Member))
            .Single(it => it.Member == member)
            .OwnTalk;
        var talk = new WithdrawTalk(People.Request(), member, day, "点错了人");
        var review = new WithdrawReview(
            People.Request(),
            Assert.Single(await duties.Reviews(activist.Id)).Id,
            "写错了人"
        );
        Assert.Equal(AmendmentRefusals.Nothing, await amendments.Withdraw(year.Above, branch, talk));

        Assert.Null(
            await amendments.Withdraw(year.Secretary, branch, talk)
                ?? await amendments.Withdraw(year.Secretary, branch, review)
        );
        Assert.Equal(
            (had, Open),
            ((await year.Cell(DutyIds.Talks, "2026"))!.Have, await year.State(DutyIds.Reviews, "2026-H2"))
        );
        Assert.Empty(await duties.Talks(member));
        Assert.Empty(await duties.Reviews(activist.Id));

        var person = (await year.Get<IOrganisationStore>().Actor(activist.Id, default))!;
        var decision = Assert.Single(await amendments.Against(activist.Id));
        Assert.Equal(
            ("写错了人", year.Secretary.Member, branch.Id),
            (decision.Reason, decision.Decider, decision.Node)
        );
        await Store(year, await amendments.Undo(decision, person, year.Above, decision.At));
        Assert.Equal("学习认真", Assert.Single(await duties.Reviews(activist.Id)).Text);
        Assert.Equal(Done, await year.State(DutyIds.Reviews, "2026-H2"));
    }

    [Fact]
    public async Task Talks_and_reviews_are_done_person_by_person_and_a_denied_talk_does_not_count()
    {
        var year = await YearFixture.Found(hub, Before, registered: 3);
        var (duties, branch, activist) = (
            year.Get<PersonalDuties>(),
            YearFixture.Row(year.Branch),
            Scene.Person(year.Branch.Id, category: Category.Activist)
        );
        year.Go("2026-07-10 10:00");
        await year.Write(RosterPlan.Empty with { Members = [activist] });
        Assert.Equal(
            (NotOwed, Open),
            (await year.State(DutyIds.Reviews, "2026-H1"), await year.State(DutyIds.Reviews, "2026-H2"))
        );

        Assert.Equal(
            (DutyRefusals.Self, CommonRefusals.NotFound),
            (await Talk(year.Secretary.Member), await Talk(year.Above.Member))
        );
        Assert.Equal((null, null), (await Talk(year.Members[1].Member), await Talk(year.Members[1].Member)));
        Assert.True(await year.Cell(DutyIds.Talks, "2026") is { State: Open, Have: 2, Needs: 3 });
        Assert.Null(
            await Talk(year.Members[2].Member)
                ?? await duties.Review(
                    year.Secretary,
                    branch,
                    new ReviewActivist(People.Request(), activist.Id, "学习认真")
                )
        );
        Assert.Equal(
            (Done, Done),
            (await year.State(DutyIds.Talks, "2026"), await year.State(DutyIds.Reviews, "2026-H2"))
        );

        var talk = Assert.Single(await duties.Talks(year.Members[1].Member));
        Assert.Equal(
            CommonRefusals.NotFound,
            await duties.Deny(year.Members[2], talk.Id, new DenyTalk(People.Request()))
        );
        Assert.Null(await duties.Deny(year.Members[1], talk.Id, new DenyTalk(People.Request())));
        Assert.Equal(
            (Open, DutyRefusals.TalkDenied),
            (await year.State(DutyIds.Talks, "2026"), await Talk(year.Members[1].Member))
        );
        Assert.Equal(year.Members[1].Member, (await duties.GetAll(branch, DutyIds.Talks))[0].Member);

        Task<Refusal?> Talk(string member) =>
            duties.Talk(year.Secretary, branch, new RecordTalk(People.Request(), member));
    }

    [Fact]
    public async Task Dues_need_90_percent_settled_and_are_not_measured_where_the_hub_holds_none()
    {
        var year = await YearFixture.Found(hub, Before, registered: 10);
        year.Go("2026-04-10 10:00");
        await Store(
            year,
            new Changes().Insert(
                $"dues_month (member, month, node, fen, policy, due, paid, receipt)",
                new (int Month, int Paid)[] { (2, 9), (3, 8), (4, 8) }.SelectMany(
                    _ => year.Members.Index(),
                    static (it, one) => (it, one)
                ),
                row =>
                    $"{row.one.Item.Member}, {new DateOnly(2026, row.it.Month, 1)}, {year.Branch.Id}, 100, 0, {Of($"2026-0{row.it.Month}").Last}, 0, {(row.one.Index < row.it.Paid ? "r" : null)}"
            )
        );

        Assert.Equal(
            (Unmeasured, Done, Missed, Open),
            (
                await year.State(DutyIds.Dues, "2026-01"),
                await year.State(DutyIds.Dues, "2026-02"),
                await year.State(DutyIds.Dues, "2026-03"),
                await year.State(DutyIds.Dues, "2026-04")
            )
        );
        Assert.Equal((17, 20), await Figure(year, DutyQueries.DuesSettled, "2026-Q1"));
    }

    [Fact]
    public async Task An_evaluation_a_bulletin_and_an_election_before_the_end_of_the_term_do_their_duties()
    {
        var year = await YearFixture.Found(hub, Before);
        var (late, ends) = (YearFixture.Node(year.Root), YearFixture.Moment("2026-06-15 12:00"));
        await year.Add(late, 1, leader: Role.Secretary);
        year.Go("2026-06-10 10:00");
        Assert.Equal(Unmeasured, await year.State(DutyIds.Election, "2026"));

        var (node, now) = (year.Branch.Id, hub.Clock.Now());
        await Store(
            year,
            new Changes()
                .TouchDuties(late.Id)
                .Must($"update office set until = {ends} where node in ({node}, {late.Id})")
                .Must(
                    $"insert into evaluation (id, node, year, on_paper, stage, at) values ({Scene.Id("ev-")}, {node}, 2026, 0, 'Grading', {now})"
                )
                .Must(
                    $"insert into bulletin (id, node, period, title, words, version, edited_at, published_at) values ({Scene.Id("")}, {node}, '2026-Q2', '', '', 1, {now}, {now})"
                )
                .Must(
                    $"insert into election (id, node, stage, since, version, body) values ({Scene.Id("e-")}, {node}, 'Confirmed', {now}, 1, '')"
                )
        );
        Assert.Equal(
            (ToSign, Open),
            (await year.State(DutyIds.Evaluation, "2026"), await year.State(DutyIds.Election, "2026", late))
        );
        await Store(year, new Changes().Must($"update evaluation set stage = 'Announced' where node = {node}"));

        year.Go("2026-06-15 12:01");
        Assert.Equal(
            (Done, Missed, Done, Done, Missed),
            (
                await year.State(DutyIds.Evaluation, "2026"),
                await year.State(DutyIds.Bulletin, "2026-Q1"),
                await year.State(DutyIds.Bulletin, "2026-Q2"),
                await year.State(DutyIds.Election, "2026"),
                await year.State(DutyIds.Election, "2026", late)
            )
        );
    }

    [Fact]
    public async Task A_branch_that_moves_keeps_its_record_and_one_that_is_dissolved_owes_nothing_for_the_running_period()
    {
        var year = await YearFixture.Found(hub, Before);
        var (county, tree) = (YearFixture.Node(year.Root, NodeKind.Committee), year.Get<TreeService>());
        await year.Add(county, 1);
        await year.Hold("2026-01-16 16:00", ThemeDay, year.Members);

        year.Go("2026-03-10 10:00");
        Assert.Null((await tree.Move(year.Above, year.Branch.Id, new MoveNode(People.Request(), county.Id))).Refusal);
        Assert.Equal(
            (Done, Open),
            (await year.State(DutyIds.ThemeDay, "2026-01"), await year.State(DutyIds.ThemeDay, "2026-03"))
        );
        Assert.Null(
            (await tree.Dissolve(year.Above, year.Branch.Id, new DissolveNode(People.Request(), county.Id))).Refusal
        );
        await year.Get<DutyUpdater>().Settle(year.Branch.Id);

        year.Go("2026-04-02 10:00");
        Assert.Equal(
            (Missed, NotOwed),
            (await year.State(DutyIds.ThemeDay, "2026-02"), await year.State(DutyIds.ThemeDay, "2026-03"))
        );
        Assert.Equal((1, 2), await Figure(year, DutyQueries.Duties, "2026-Q1"));
    }

    [Fact]
    public async Task The_desk_asks_whoever_has_to_act_to_plan_as_before_and_keeps_a_grey_line_for_14_days_or_until_a_reason()
    {
        var year = await YearFixture.Found(hub, "2026-10-10 10:00");
        var (years, vacant) = (year.Get<DutyYears>(), YearFixture.Node(year.Root));
        await year.Add(vacant, 1);
        await year.Write(
            new RosterPlan([], [], [new RosterOffice(year.Members[1].Member, Role.Deputy, year.Branch.Id)])
        );
        await year.Hold("2026-11-20 16:00", ThemeDay, year.Members, minutes: 90);

        year.Go("2026-12-17 08:30");
        await year.Get<DutyUpdater>().Settle(vacant.Id);
        Assert.Equal(DutyIds.ThemeDay, (await year.Line(year.Secretary, WorkItemKind.Duty))?.Variant);
        Assert.Null(await year.Line(await year.Fresh(year.Members[1]), WorkItemKind.Duty));
        Assert.Contains(vacant.Id, (await year.Line(year.Above, WorkItemKind.Duty))?.To, StringComparison.Ordinal);
        var proposal = (await years.Propose(YearFixture.Row(year.Branch), DutyIds.ThemeDay))!;
        Assert.Equal((YearFixture.Moment("2026-12-18 16:00"), 90), (proposal.OpensAt, proposal.Minutes));
        await year.Plan(year.BuildInfo("2026-12-18 16:00", ThemeDay));
        Assert.Null(await year.Line(year.Secretary, WorkItemKind.Duty));

        year.Go("2027-01-14 23:59");
        Assert.NotNull(await year.Line(year.Secretary, WorkItemKind.DutyMissed));
        Assert.Equal((null, DutyRefusals.ReasonGiven), (await Explain(year.Secretary), await Explain(year.Above)));
        Assert.Null(await year.Line(year.Secretary, WorkItemKind.DutyMissed));
        Assert.True(
            await year.Cell(DutyIds.ThemeDay, "2026-12")
                is { State: Missed, Reason: MissedReason.Busy, ReasonBy: not null }
        );
        var back = new WithdrawMissedReason(People.Request(), DutyIds.ThemeDay, "2026-12", "选错了");
        Assert.Null(await year.Get<DutyAmendments>().Withdraw(year.Secretary, YearFixture.Row(year.Branch), back));
        Assert.True(await year.Cell(DutyIds.ThemeDay, "2026-12") is { State: Missed, Reason: null, ReasonBy: null });
        Assert.NotNull(await year.Line(year.Secretary, WorkItemKind.DutyMissed));
        Assert.Null(await Explain(year.Secretary));
        await year.Get<DutyUpdater>().Settle(vacant.Id);
        Assert.NotNull(await year.Line(year.Above, WorkItemKind.DutyMissed));
        year.Go("2027-01-15 00:01");
        Assert.Null(await year.Line(year.Above, WorkItemKind.DutyMissed));

        Task<Refusal?> Explain(Actor actor) =>
            years.Explain(
                actor,
                YearFixture.Row(year.Branch),
                new ExplainMissed(People.Request(), DutyIds.ThemeDay, "2026-12", MissedReason.Busy)
            );
    }

    [Fact]
    public async Task A_duty_that_is_added_is_owed_from_its_next_period_and_past_periods_keep_their_figures()
    {
        var year = await YearFixture.Found(hub, "2027-12-10 10:00");
        var (policies, usual) = (year.Get<DutyPolicies>(), DutyPolicy.Default);
        await year.Hold("2028-01-14 16:00", ThemeDay, year.Members, minutes: 20);
        var requested = new SetDutyPolicy(
            "",
            0,
            new DateOnly(2028, 2, 1),
            "市委文件",
            30,
            7,
            90,
            3,
            6,
            [.. usual.Duties, new("", "志愿服务", "", Cycle.Quarter)]
        );

        Assert.Equal(RightRefusals.PolicyOnly, await Set(year.Secretary, requested));
        Assert.Equal(
            DutyRefusals.PolicyStart,
            await Set(year.Above, requested with { Since = new DateOnly(2028, 1, 1) })
        );
        Assert.Equal(
            (null, DutyRefusals.PolicyVersion),
            (await Set(year.Above, requested), await Set(year.Above, requested))
        );
        await year.Hold("2028-02-18 16:00", ThemeDay, year.Members, minutes: 20);
        await year.Hold("2028-04-21 16:00", ThemeDay, year.Members, agenda: ["志愿服务：清理河道"]);

        var added = (await year.Get<DutyYears>().Read(year.Above, YearFixture.Row(year.Branch), 2028))!.Rows[^1];
        Assert.Equal(("志愿服务", "2028-Q2", Done), (added.Zh, added.Cells[0].Period, added.Cells[0].State));
        Assert.Equal(
            (Done, Missed),
            (await year.State(DutyIds.ThemeDay, "2028-01"), await year.State(DutyIds.ThemeDay, "2028-02"))
        );

        Task<Refusal?> Set(Actor actor, SetDutyPolicy policy) =>
            policies.Set(actor, policy with { RequestId = People.Request() });
    }

    [Fact]
    public async Task At_New_Year_155_branches_roll_over_each_officer_has_one_notice_and_phones_are_silent_until_8_30_on_the_next_working_day()
    {
        var year = await YearFixture.Found(hub, "2026-11-10 10:00");
        RosterNode[] branches = [.. Enumerable.Range(0, 154).Select(_ => YearFixture.Node(year.Root))];
        var people = Array.ConvertAll(branches, static it => Scene.Person(it.Id));
        await year.Write(
            new RosterPlan(
                branches,
                people,
                [.. people.Select(static it => new RosterOffice(it.Id, Role.Secretary, it.Node))]
            )
        );
        year.Go("2026-12-31 23:59");
        await year.Get<DutyUpdater>().Settle();

        year.Go("2027-01-01 00:00");
        await year.Get<DutyUpdater>().Settle();

        Assert.Equal(
            ((0, 155), (0, 155)),
            (await Figure(year, DutyQueries.Duties, "2026-12"), await Figure(year, DutyQueries.Duties, "2027-01"))
        );
        var lines = await hub.Database.Query<(string Member, Urgency Urgency, DateTimeOffset At)>(
            $"""
            select member, urgency, at from inbox where member in {people.Select(static it => it.Id).Append(
                year.Secretary.Member
            ).Append(year.Above.Member).ToArray()}
            """
        );
        Assert.Equal((156, 156), (lines.Count, lines.DistinctBy(static it => it.Member).Count()));
        var days = new WorkingDays(new HubCalendar(), [new DateOnly(2027, 1, 1)], []);
        Assert.All(lines, line =>
            Assert.Equal(
                new Move(Step.Wait, YearFixture.Moment("2027-01-04 08:30")),
                Escalation.Decide(new Unread(line.Urgency, line.At), QuietHours.Create(0, 0), days, hub.Clock.Now())
            )
        );

        var table = year.Get<BranchTable>();
        var first = await table.Below(YearFixture.Row(year.Root), help: true, after: null);
        var second = await table.Below(YearFixture.Row(year.Root), help: true, first.Next);
        Assert.Equal(
            branches.Append(year.Branch).Select(static it => it.Id).Order(StringComparer.Ordinal).Take(100),
            first.Items.Concat(second.Items).Select(static it => it.Id)
        );
    }

    [Theory]
    [InlineData("2026-01-01 10:00", Open, Missed)]
    [InlineData("2026-01-04 10:00", Open, Unrecorded)]
    [InlineData("2026-11-10 10:00", Unrecorded, Unrecorded)]
    public async Task A_branch_owes_the_year_in_which_it_is_entered_and_misses_only_what_Hub_has_seen_whole(
        string entered,
        DutyState running,
        DutyState over
    )
    {
        var year = await YearFixture.Found(hub, entered);
        await year.Hold("2026-11-20 16:00", ThemeDay, year.Members);

        Assert.Equal(
            (running, Unrecorded),
            (await year.State(DutyIds.Life, "2026"), await year.State(DutyIds.Life, "2025"))
        );
        Assert.Equal(
            (Unmeasured, NotOwed),
            (
                await year.State(DutyIds.CommitteeMeeting, "2025-12"),
                await year.State(DutyIds.CommitteeMeeting, "2026-12")
            )
        );
        year.Go("2027-01-05 10:00");
        Assert.Equal(NotOwed, await year.State(DutyIds.CommitteeMeeting, "2026-12"));
        Assert.Equal(over, await year.State(DutyIds.Life, "2026"));

        // Twelve theme days, three quarterly duties and four yearly ones.
        var row = Assert.Single(
            (await year.Get<BranchTable>().Below(YearFixture.Row(year.Root), false, null, Of("2026"))).Items
        );
        Assert.Equal(new Ratio(DutyQueries.Duties, 1, 28), row.Duties);
        Assert.Equal(27, row.Unrecorded + row.Missed);
        Assert.Equal(
            row.Duties,
            (await year.Get<DutyYears>().Read(year.Above, YearFixture.Row(year.Branch), 2026))!.Done
        );
    }

    [Fact]
    public async Task A_debrief_from_before_Hub_counts_for_the_secretary_who_came_with_the_roster()
    {
        var year = await YearFixture.Found(hub, "2026-11-10 10:00");

        await year.Hold("2026-03-20 16:00", ThemeDay, year.Members, agenda: "书记述职");
        year.Go("2026-11-11 10:00");

        Assert.Equal(Done, await year.State(DutyIds.Debrief, "2026"));
    }

    private static async Task Store(YearFixture year, Changes changes) =>
        Assert.Null(await year.Get<CommandRunner>().Run(changes.TouchDuties(year.Branch.Id)));
}
