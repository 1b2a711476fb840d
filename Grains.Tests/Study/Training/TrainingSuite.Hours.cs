using Modules.Registry;
using Modules.Study;
using Platform.Core;
using Platform.Storage;

namespace Grains.Tests.Study;

public abstract partial class TrainingSuite
{
    [Fact]
    public async Task In_a_session_of_100_minutes_60_minutes_give_1_5_hours_and_59_give_0()
    {
        var late = await _scene.MemberAsync(_scene.Branch);
        await GatherAsync(GatheringType.Lesson, 100, (_member, 60), (late, 59));

        Assert.Equal((1.5, 0), ((await HoursAsync()).Hours, (await HoursAsync(late)).Hours));
        Assert.Equal(HourLimit.Attendance, Assert.Single((await HoursAsync(late)).Figures[0].Events).Limit);
        Assert.Equal(0, (await Get<Hours>().Get(_member.Member, Year - 1)).Hours);
    }

    [Fact]
    public async Task Only_organised_learning_gives_hours()
    {
        foreach (var type in Enum.GetValues<GatheringType>())
        {
            // Held as a 闪聚, because some kinds would not let this member in.
            var held = await GatherAsync(GatheringType.Flash, 60, (_member, 60));
            await Get<HubDatabase>().Execute($"update gathering set type = {type} where id = {held}");
        }

        var (branch, group) = (
            await GatherAsync(GatheringType.Flash, 30, (_member, 30)),
            await GatherAsync(GatheringType.Flash, 30, (_member, 30))
        );
        await Get<HubDatabase>()
            .Execute($"insert into study_gathering (gathering, item) values ({branch}, 's-1'), ({group}, 's-1')");
        await Get<HubDatabase>().Execute($"update gathering set node = 'l-runners' where id = {group}");

        Assert.Equal([1, 1, 0.5, 0, 0], (await HoursAsync()).Figures.Select(static it => it.Hours));
    }

    [Fact]
    public async Task A_lesson_in_a_life_group_or_virtual_branch_gives_no_hours()
    {
        foreach (
            var (type, node) in new[] { (GatheringType.Lesson, "l-runners"), (GatheringType.ThemeDay, "v-couriers") }
        )
        {
            var id = await GatherAsync(type, 60, (_member, 60));
            await Get<HubDatabase>().Execute($"update gathering set node = {node} where id = {id}");
        }

        Assert.Equal(0, (await HoursAsync()).Hours);
    }

    [Fact]
    public async Task The_history_of_hours_includes_earlier_years()
    {
        await GatherAsync(GatheringType.Lesson, 90, (_member, 90));
        Advance(TimeSpan.FromDays(365));
        Assert.Equal(
            [(Year - 1, 1.5), (Year, 0)],
            (await Get<Hours>().History(_member.Member).ToListAsync())
                .TakeLast(2)
                .Select(static it => (it.Year, it.Hours))
        );
    }

    [Fact]
    public async Task A_course_gives_its_hours_once_after_a_passed_quiz()
    {
        var id = await OpenAsync(Plan() with { Online = true, Hours = 2.5 });
        Assert.Equal(TrainingRefusals.Examiner, await Get<Exams>().Start(Organiser, id, Request));
        for (var right = 0; right < 3; right++)
        {
            await SitAsync(id, _member, right);
        }

        Assert.Equal(
            (0, TrainingRefusals.Attempts),
            ((await HoursAsync()).Hours, await Get<Exams>().Start(_member, id, Request))
        );
        Assert.Empty((await ViewAsync(id)).Exam!.Questions);

        Advance(TimeSpan.FromDays(1));
        await SitAsync(id, _member, 3);
        Assert.Equal(TrainingRefusals.Passed, await Get<Exams>().Start(_member, id, Request));
        Assert.Null(await Get<Classes>().Cancel(Organiser, id, new CancelClass(NewId, "内容过时")));
        Assert.Equal(
            (2.5, "见条例", null),
            (
                (await HoursAsync()).Hours,
                (await ViewAsync(id)).Exam!.Questions[0].Why,
                (await ViewAsync(id)).Certificate
            )
        );
    }

    [Fact]
    public async Task Targets_are_32_for_members_56_for_the_committee_and_none_for_the_exempt()
    {
        var activist = await _scene.MemberAsync(_scene.Branch, Category.Activist);
        Assert.Equal(
            (32, 56, null),
            ((await HoursAsync()).Target, (await HoursAsync(Secretary)).Target, (await HoursAsync(activist)).Target)
        );
        Assert.Equal(TrainingRefusals.Own, await Exempt(Secretary, ExemptionGround.Age));
        Assert.Equal(CommonRefusals.NotFound, await Exempt(Organiser, ExemptionGround.Age));

        Assert.Null(await Exempt(_member, ExemptionGround.Illness));
        Advance(TimeSpan.FromDays(365));
        Assert.Null((await HoursAsync()).Target);
        Assert.Equal(
            _member.Name,
            Assert
                .Single(
                    (
                        await Get<BranchHours>().Find(Secretary, _scene.Branch.Id, Month.From(Calendar.DateOf(Now)))
                    )!.Exempt
                )
                .Name
        );
        Assert.Null(await Exempt(_member, null));
        Assert.Equal(
            (32, null),
            ((await HoursAsync()).Target, (await Get<Hours>().Get(_member.Member, Year - 1)).Target)
        );

        Task<Refusal?> Exempt(Actor person, ExemptionGround? ground) =>
            Get<BranchHours>().Exempt(Secretary, _scene.Branch.Id, new ExemptMember(NewId, person.Member, ground));
    }

    [Fact]
    public async Task The_secretary_sees_who_is_short_by_name_and_offers_them_a_class_once()
    {
        var (branch, node, month) = (Get<BranchHours>(), _scene.Branch.Id, Month.From(Calendar.DateOf(Now)));
        var (done, publicity) = (await _scene.MemberAsync(_scene.Branch), _scene.Writer(_scene.Branch));
        await SitAsync(await OpenAsync(Plan() with { Online = true, Hours = 32 }), done, 5);
        await GatherAsync(GatheringType.Flash, 30);
        await GatherAsync(GatheringType.ThemeDay, 60, (publicity, 60));
        var id = await OpenAsync(Plan());

        Assert.Equal(
            TrainingRefusals.Members,
            await branch.Offer(Secretary, node, new OfferClass(NewId, id, [_member.Member, Organiser.Member]))
        );
        Assert.Null(await branch.Offer(Secretary, node, new OfferClass(NewId, id, [_member.Member])));
        Advance(TimeSpan.FromMinutes(1));
        Assert.Null(await branch.Offer(Secretary, node, new OfferClass(NewId, id, [_member.Member])));

        var view = (await branch.Find(Secretary, node, month))!;
        Assert.Equal(
            [(_member.Name, 0d, 1), (publicity.Name, 1d, 0), (Secretary.Name, 0d, 0)],
            view.BelowTarget.Select(static it => (it.Name, it.Hours, it.Offered.Length))
        );
        Assert.Equal(
            [(false, 4, 0), (true, 4, 1)],
            view.Sessions.Select(static it => (it.GivesHours, it.Expected, it.Attended))
        );
        Assert.Equal((ClassStanding.Offered, 1), ((await ViewAsync(id)).Brief.Standing, await InboxAsync(_member)));
        Assert.Equal(
            [ClassStanding.None, ClassStanding.Passed],
            (await Get<ClassQueries>().Catalogue(done)).Select(static it => it.Standing)
        );
        Assert.Null(await branch.Find(Organiser, node, month));
    }

    [Fact]
    public async Task A_check_in_added_during_a_dispute_counts_once_and_the_member_is_notified_of_the_answer()
    {
        var (id, corrections) = (await OpenAsync(Plan(halfDays: 2), _member), Get<CorrectionService>());
        Advance(TimeSpan.FromHours(3));
        var dispute = (
            await corrections.File(
                _member.Member,
                new FileCorrection(NewId, CorrectionField.Hours, null, null, $"{Year}/class")
            )
        ).Result;
        Assert.Null(await TickAsync(id, _member));
        var before = await InboxAsync(_member);

        Assert.Null(
            (await corrections.Decide(Secretary, dispute, new DecideCorrection(NewId, true, "已补签", 3))).Refusal
        );

        Assert.Equal((3, before + 1), ((await HoursAsync()).Hours, await InboxAsync(_member)));
        Assert.Equal(
            "已补签",
            Assert.Single(await corrections.Answered(_member.Member, Now.AddDays(-1), default)).Answer
        );
    }

    [Fact]
    public async Task Disputed_hours_are_decided_by_an_officer_who_did_not_enter_them_and_go_up_once()
    {
        var id = await OpenAsync(Plan(halfDays: 2), _member);
        Assert.Null(await TickAsync(id, _member));
        Advance(TimeSpan.FromHours(3));

        var first = (await Dispute()).Result;
        Assert.Equal(CorrectionRefusals.Running, (await Dispute()).Refusal);
        Assert.DoesNotContain(
            (await Get<MonthLines>().Get(_member.Member, Month.From(Calendar.DateOf(Now)))).Figures,
            static it => it.Count is null
        );
        Assert.Equal(CorrectionRefusals.Entered, await Decide(Organiser, first, 3.5));
        Assert.Equal(CorrectionRefusals.Figure, await Decide(Secretary, first, 3.3));
        Assert.Equal(CorrectionRefusals.Figure, await Decide(Secretary, first, 9_000));
        Assert.Null(await Decide(Secretary, first, 3.5));
        var appeal = (await Dispute()).Result;
        Assert.Equal(RightRefusals.CorrectionAbove, await Decide(Secretary, appeal, 4));
        Assert.Null(await Decide(_scene.Editor(_scene.Centre), appeal, 4));
        Assert.Equal((4, CorrectionRefusals.Final), ((await HoursAsync()).Hours, (await Dispute()).Refusal));

        // Later hours add to the corrected figure, which can then be disputed again.
        Advance(TimeSpan.FromDays(1));
        Assert.Null(await TickAsync(id, _member, 1));
        Assert.Equal(7, (await HoursAsync()).Hours);
        Assert.Null(await Decide(Secretary, (await Dispute()).Result, 8));

        Task<CommandOutcome> Dispute() =>
            Get<CorrectionService>()
                .File(_member.Member, new FileCorrection(NewId, CorrectionField.Hours, null, null, $"{Year}/class"));

        async Task<Refusal?> Decide(Actor actor, string dispute, double hours) =>
            (
                await Get<CorrectionService>()
                    .Decide(actor, dispute, new DecideCorrection(NewId, true, "已核对签到表", hours))
            ).Refusal;
    }
}
