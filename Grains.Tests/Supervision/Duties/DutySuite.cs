using Grains.Gatherings;
using Grains.Tests.Support;
using Modules.Meetings;
using Modules.Registry;
using Modules.Supervision;
using Platform.Core;
using Platform.Notifications;
using Platform.Organisation;
using static Modules.Supervision.DutyState;
using static Platform.Core.GatheringType;

namespace Grains.Tests.Supervision;

public sealed class SqliteDutyTests(SqliteGrains hub) : DutySuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresDutyTests(PostgresGrains hub) : DutySuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Valid gatherings, and the duties that they do.</summary>
public abstract partial class DutySuite(GrainsOverStorage hub)
{
    private const string Before = "2025-12-10 10:00";

    [Fact]
    public async Task Of_14_registered_and_48_others_7_registered_or_31_in_all_make_a_valid_gathering_of_20_minutes()
    {
        var year = await YearFixture.Found(hub, Before, registered: 14, others: 48);
        var (registered, others) = (year.Members[..14], year.Members[14..]);

        await year.Hold("2026-01-16 16:00", ThemeDay, registered[..7], minutes: 20);
        await year.Hold("2026-02-13 16:00", ThemeDay, [.. registered[..6], .. others[..25]]);
        await year.Hold(
            "2026-03-20 16:00",
            ThemeDay,
            [.. registered[..6], .. others[..24]],
            excused: [.. registered[6..], .. others[24..]]
        );
        await year.Hold("2026-04-17 16:00", ThemeDay, registered, minutes: 19);
        await year.Hold("2026-05-15 16:00", ThemeDay, registered, sign: false);

        Assert.Equal(
            [Done, Done, Missed, Missed, ToSign],
            (await year.Get<DutyYears>().Read(year.Above, YearFixture.Row(year.Branch), 2026))!
                .Rows.Single(static it => it.Id == DutyIds.ThemeDay)
                .Cells[..5]
                .Select(static it => it.State)
        );
        Assert.Equal(
            [true, true, false, false, false],
            (await year.Get<DutyQueries>().Gatherings([year.Branch.Id], Of("2026"))).Select(static it => it.Valid)
        );
        Assert.Equal((7 + 31 + 30, 3 * 62), await Figure(year, TurnoutFigures.LifeAttendance, "2026-Q1"));
    }

    [Fact]
    public async Task A_gathering_opened_on_31_March_at_23_50_and_signed_on_3_April_does_March_and_is_to_sign_in_between()
    {
        var year = await YearFixture.Found(hub, Before);
        var info = year.BuildInfo("2026-03-31 23:50", ThemeDay);
        var told = await year.Plan(info);
        year.Go("2026-03-30 09:00");
        Assert.Equal(Planned, await year.State(DutyIds.ThemeDay, "2026-03"));

        await told.OpenAsync(year.Get<IGatheringStore>());
        await told.SubmitAsync(info.OpensAt, year.Members.Select(static it => new Enter(it, "d")));
        year.Go("2026-04-01 00:01");
        Assert.Equal(ToSign, await year.State(DutyIds.ThemeDay, "2026-03"));

        await told.SubmitAsync(info.OpensAt.AddMinutes(40), new Close(year.Secretary));
        year.Go("2026-04-08 23:00");
        Assert.True(await year.Cell(DutyIds.ThemeDay, "2026-03") is { State: ToSign, Late: false });
        year.Go("2026-04-09 00:00");
        Assert.True(await year.Cell(DutyIds.ThemeDay, "2026-03") is { State: ToSign, Late: true });
        year.Go("2026-04-03 09:00");
        Assert.True(await year.Cell(DutyIds.ThemeDay, "2026-03") is { State: ToSign, Late: false });
        Assert.Null(await year.Sign(info.Id));
        Assert.Equal(
            (Done, Open),
            (await year.State(DutyIds.ThemeDay, "2026-03"), await year.State(DutyIds.ThemeDay, "2026-04"))
        );
    }

    [Fact]
    public async Task The_agenda_proposes_up_to_three_duties_the_signer_confirms_them_and_an_amended_kind_moves_them()
    {
        var year = await YearFixture.Found(hub, Before);
        var id = await year.Hold(
            "2026-03-20 16:00",
            ThemeDay,
            year.Members,
            sign: false,
            agenda: ["书记讲党课", "书记述职", "党员大会事项"]
        );
        var proof = await year.Get<DutyProofs>()
            .Get(year.Secretary, (await year.Get<GatheringQueries>().Find(id))!.Info);
        Assert.Equal((4, 3), (proof.Duties.Count(static it => it.Proves), proof.Duties.Count(static it => it.Chosen)));

        Assert.Equal(DutyRefusals.MaxDuties, await year.Sign(id, [.. proof.Duties.Select(static it => it.Id)]));
        Assert.Equal(DutyRefusals.NotNamed, await year.Sign(id, [DutyIds.Life]));
        Assert.Null(await year.Sign(id, [DutyIds.ThemeDay, DutyIds.Lesson, DutyIds.Debrief]));
        Assert.Equal((Done, Done, Done, Open), await States());

        Assert.Equal(DutyRefusals.Kind, await year.Sign(id, type: BranchCommittee));
        Assert.Null(await year.Sign(id, [DutyIds.BranchMeeting], BranchMeeting));
        Assert.Equal((Open, Open, Open, Done), await States());
        Assert.Equal(BranchMeeting, (await year.Get<GatheringQueries>().Find(id))!.Info.Type);

        async Task<(DutyState, DutyState, DutyState, DutyState)> States() =>
            (
                await year.State(DutyIds.ThemeDay, "2026-03"),
                await year.State(DutyIds.Lesson, "2026-Q1"),
                await year.State(DutyIds.Debrief, "2026"),
                await year.State(DutyIds.BranchMeeting, "2026-Q1")
            );
    }

    [Fact]
    public async Task A_committee_needs_half_of_its_members_and_the_groups_show_2_of_3_until_each_has_met()
    {
        var year = await YearFixture.Found(hub, Before);
        RosterNode[] groups = [.. Enumerable.Range(0, 3).Select(_ => YearFixture.Node(year.Branch, NodeKind.Group))];
        Actor[][] people = [await year.Add(groups[0], 2), await year.Add(groups[1], 2), await year.Add(groups[2], 2)];
        Assert.Equal(Unrecorded, await year.State(DutyIds.CommitteeMeeting, "2025-12"));
        await year.Write(
            new RosterPlan(
                [],
                [],
                [.. year.Members[1..].Select(it => new RosterOffice(it.Member, Role.CommitteeMember, year.Branch.Id))]
            )
        );

        await year.Hold("2026-03-02 16:00", BranchCommittee, [year.Secretary]);
        await year.Hold("2026-03-03 16:00", GroupMeeting, people[0], node: groups[0]);
        await year.Hold("2026-03-04 16:00", GroupMeeting, people[1][..1], minutes: 10, node: groups[1]);
        Assert.Equal(Open, await year.State(DutyIds.CommitteeMeeting, "2026-03"));
        Assert.True(await year.Cell(DutyIds.GroupMeeting, "2026-03") is { State: Open, Have: 2, Needs: 3 });
        Assert.Equal(
            groups[2].Id,
            (await year.Get<DutyYears>().Propose(YearFixture.Row(year.Branch), DutyIds.GroupMeeting))!.Node
        );

        await year.Hold(
            "2026-03-05 16:00",
            BranchCommittee,
            [year.Secretary, await year.Fresh(year.Members[1])],
            minutes: 10
        );
        await year.Hold("2026-03-06 16:00", GroupMeeting, people[2], node: groups[2]);
        Assert.Equal(
            (Done, Done),
            (await year.State(DutyIds.CommitteeMeeting, "2026-03"), await year.State(DutyIds.GroupMeeting, "2026-03"))
        );
        Assert.Equal((1, 3), await Figure(year, DutyQueries.CommitteeMeetings, "2026-Q1"));
    }

    [Fact]
    public async Task A_gathering_above_held_jointly_or_by_a_linked_club_counts_for_each_branch_whose_own_people_came()
    {
        var year = await YearFixture.Found(hub, Before);
        var (other, club) = (YearFixture.Node(year.Root), YearFixture.Node(null, NodeKind.LifeGroup, "l-"));
        var (few, leader) = ((await year.Add(other, 4))[..1], (await year.Add(club, 1, leader: Role.Secretary))[0]);
        await hub.Database.Execute(
            $"insert into club_link (club, branch, since, linked_by) values ({club.Id}, {year.Branch.Id}, 0, ''), ({club.Id}, {other.Id}, 0, '')"
        );

        await year.Hold(
            "2026-01-16 16:00",
            Lesson,
            [year.Above, .. year.Members[..3], .. few],
            node: year.Root,
            actor: year.Above
        );
        await Attend(
            await year.Hold(
                "2026-02-13 16:00",
                JointActivity,
                [year.Above],
                sign: false,
                node: year.Root,
                actor: year.Above
            ),
            year.Above
        );
        await Attend(
            await year.Hold("2026-03-20 16:00", Flash, [leader], sign: false, node: club, actor: leader),
            leader
        );

        Assert.Equal((Done, Done, Done), await States(year.Branch));
        Assert.Equal((Open, Missed, Open), await States(other));
        Assert.Equal(Done, await year.State(DutyIds.SecretaryLesson, "2026", year.Root));

        async Task Attend(string gathering, Actor signer)
        {
            await hub.Database.Execute(
                $"""
                insert into attendance_mark (gathering, member, inside, at)
                select {gathering}, id, 1, {hub.Clock.Now()} from member
                where id in {year.Members[..2].Concat(few).Select(static it => it.Member).ToArray()}
                """
            );
            Assert.Null(await year.Sign(gathering, actor: signer));
        }

        async Task<(DutyState, DutyState, DutyState)> States(RosterNode node) =>
            (
                await year.State(DutyIds.Lesson, "2026-Q1", node),
                await year.State(DutyIds.ThemeDay, "2026-02", node),
                await year.State(DutyIds.ThemeDay, "2026-03", node)
            );
    }

    [Fact]
    public async Task A_joint_gathering_is_judged_by_each_branchs_own_14_registered_and_48_others()
    {
        var year = await YearFixture.Found(hub, Before, registered: 14, others: 48);
        RosterNode[] branches = [year.Branch, YearFixture.Node(year.Root), YearFixture.Node(year.Root)];
        var (enough, few) = (await year.Add(branches[1], 14, 48), await year.Add(branches[2], 14, 48));
        Actor[] came = [.. year.Members[..7], .. enough[8..39], .. few[8..38]];

        var id = await year.Hold(
            "2026-02-13 16:00",
            JointActivity,
            [year.Above],
            sign: false,
            node: year.Root,
            actor: year.Above,
            agenda: ["党课"]
        );
        await hub.Database.Execute(
            $"""
            insert into attendance_mark (gathering, member, inside, at) select {id}, id, 1, {hub.Clock.Now()}
            from member where id in {came.Select(static it => it.Member).ToArray()}
            """
        );
        Assert.Null(await year.Sign(id, actor: year.Above));

        foreach (var (branch, state) in branches.Zip([Done, Done, Open]))
        {
            Assert.Equal(
                (state, state),
                (
                    await year.State(DutyIds.ThemeDay, "2026-02", branch),
                    await year.State(DutyIds.Lesson, "2026-Q1", branch)
                )
            );
        }
    }

    [Fact]
    public async Task The_bulletin_and_the_debrief_count_a_lesson_of_the_level_above_and_one_within_a_theme_day_as_the_duties_do()
    {
        var year = await YearFixture.Found(hub, Before);
        await year.Hold("2026-02-13 16:00", ThemeDay, year.Members, agenda: ["书记讲党课"]);
        await year.Hold("2026-04-17 16:00", Lesson, [year.Above, .. year.Members], node: year.Root, actor: year.Above);
        Assert.Equal(
            (Done, Done),
            (await year.State(DutyIds.Lesson, "2026-Q1"), await year.State(DutyIds.Lesson, "2026-Q2"))
        );

        Assert.Equal([new(Lesson, 1), new(ThemeDay, 1)], await Listed(year.Branch, "2026-Q1"));
        Assert.Equal([new(Lesson, 1)], await Listed(year.Branch, "2026-Q2"));
        Assert.Equal([new(Lesson, 2), new(ThemeDay, 1)], await Listed(year.Root, "2026"));
        var file = await year.Get<SecretaryFileQueries>().Read(year.Secretary, year.Secretary.Member, 2026);
        Assert.Equal([Lesson, ThemeDay, Lesson], file!.Gatherings.SelectMany(static it => it.CountsAs));

        async Task<HeldKind[]> Listed(RosterNode node, string period) =>
            (
                await year.Get<BulletinQueries>()
                    .Read(
                        year.Above,
                        (
                            await year.Get<BulletinService>()
                                .Draft(year.Above, node.Id, new DraftBulletin(People.Request(), period))
                        ).Result
                    )
            )!
                .Facts
                .Held;
    }

    [Fact]
    public async Task A_late_entry_within_7_days_does_a_missed_duty_withdraws_the_notice_and_loses_who_objects()
    {
        var year = await YearFixture.Found(hub, "2026-03-10 10:00");
        year.Go("2026-04-29 10:00");
        Assert.True(await year.Cell(DutyIds.ThemeDay, "2026-04") is { State: Open, DaysLeft: 2 });
        year.Go("2026-05-01 00:00");
        Assert.Equal(
            (Unrecorded, Missed),
            (await year.State(DutyIds.ThemeDay, "2026-03"), await year.State(DutyIds.ThemeDay, "2026-04"))
        );
        Assert.Equal((1, 1), (await Notices(year.Secretary), await Notices(year.Above)));
        Assert.True((await year.Line(year.Above, WorkItemKind.DutyMissed))?.Theirs);

        year.Go("2026-05-06 15:00");
        Assert.Equal(VoteRefusals.LateTime, (await Enter("2026-04-28 23:00")).Refusal);
        var id = (await Enter("2026-04-29 10:00")).Result;
        Assert.Null(await year.Sign(id));
        Assert.Equal(
            (Done, 0, 0),
            (await year.State(DutyIds.ThemeDay, "2026-04"), await Notices(year.Secretary), await Notices(year.Above))
        );
        Assert.Null(await year.Line(year.Secretary, WorkItemKind.DutyMissed));
        Assert.Equal(
            ["周五前换灯"],
            (await year.Get<MinutesService>().Items((await year.Get<GatheringQueries>().Find(id))!)).SelectMany(
                static it => it.Decisions,
                static (_, it) => it.Text
            )
        );
        Assert.Equal((1, 0), (await Told(year.Members[1]), await Told(year.Members[2])));

        var corrections = year.Get<CorrectionService>();
        var objection = await corrections.File(
            year.Members[1].Member,
            new FileCorrection(People.Request(), CorrectionField.Attendance, "absent", "我没去", id)
        );
        Assert.Equal(Missed, await year.State(DutyIds.ThemeDay, "2026-04"));
        Assert.Equal(
            CorrectionRefusals.Entered,
            (
                await corrections.Decide(
                    year.Secretary,
                    objection.Result,
                    new DecideCorrection(People.Request(), false, "我录的", null)
                )
            ).Refusal
        );
        Assert.Null(
            (
                await corrections.Decide(
                    year.Above,
                    objection.Result,
                    new DecideCorrection(People.Request(), Apply: false, "有签到", null)
                )
            ).Refusal
        );
        Assert.Equal(Done, await year.State(DutyIds.ThemeDay, "2026-04"));

        // Nor does the secretary decide on the figures that the entry went into.
        foreach (
            var (field, about) in new[]
            {
                (CorrectionField.Hours, "2026/themeDay"),
                (CorrectionField.Figure, "2026-04/attended"),
            }
        )
        {
            var dispute = await corrections.File(
                year.Members[1].Member,
                new FileCorrection(People.Request(), field, null, "不对", about)
            );
            Assert.Equal(
                CorrectionRefusals.Entered,
                (
                    await corrections.Decide(
                        year.Secretary,
                        dispute.Result,
                        new DecideCorrection(People.Request(), false, "我录的", null)
                    )
                ).Refusal
            );
        }

        Task<CommandOutcome> Enter(string time) =>
            year.Get<LateEntries>()
                .Enter(
                    year.Secretary,
                    year.Branch.Id,
                    new EnterLate(
                        People.Request(),
                        ThemeDay,
                        "植树",
                        YearFixture.Moment(time).ToUnixTimeMilliseconds(),
                        60,
                        [year.Secretary.Member, year.Members[1].Member],
                        Excused: [year.Members[2].Member],
                        Decisions: ["周五前换灯"]
                    )
                );

        async Task<int> Told(Actor member) =>
            (await year.Get<OwnNotices>().Read(member, default)).Notices.Count(static it =>
                it.Kind == NoticeKind.EnteredLate
            );
    }

    [Fact]
    public async Task An_officer_cannot_enter_the_same_gathering_late_twice()
    {
        var year = await YearFixture.Found(hub, Before);
        year.Go("2026-03-20 18:00");
        var twice = await Task.WhenAll(Enter("14:00"), Enter("14:30"));
        Assert.Equal(
            [GatheringRefusals.Twice.After(year.Secretary.Name)],
            twice.Select(static it => it.Refusal).OfType<Refusal>()
        );
        Assert.Null((await Enter("15:30")).Refusal);

        Task<CommandOutcome> Enter(string time) =>
            year.Get<LateEntries>()
                .Enter(
                    year.Secretary,
                    year.Branch.Id,
                    new EnterLate(
                        People.Request(),
                        ThemeDay,
                        "植树",
                        YearFixture.Moment($"2026-03-20 {time}").ToUnixTimeMilliseconds(),
                        60,
                        [year.Secretary.Member]
                    )
                );
    }

    private static Period Of(string period) => Period.Parse(period)!.Value;

    private static async Task<(long, long)> Figure(YearFixture year, Definition figure, string period)
    {
        var shares = await year.Get<FigureShares>()
            .Counters[figure]
            .Shares(figure, year.Root.Path, Of(period), default);
        return (shares.Sum(static it => it.Numerator), shares.Sum(static it => it.Denominator));
    }

    private Task<int> Notices(Actor officer) =>
        hub.Database.First<int>(
            $"select count(*) from inbox where member = {officer.Member} and event like 'missed/%'"
        );
}
