using Grains.Tests.Support;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Supervision;

public abstract partial class AssessmentSuite
{
    private static TakeStepBack Back => new(NewId, "点错了");

    [Fact]
    public async Task A_confirmation_is_taken_back_with_its_stars_and_can_be_given_again()
    {
        await GiveStarsAsync(2);
        await DutiesAsync(_branch, done: 2, owed: 2);
        Assert.Null(await ConfirmAsync());
        Assert.Equal((5, true), (await StarsAsync(), (await ScoresAsync(_branch, _above)).MayReopen));
        Assert.Equal(RightRefusals.SuperiorOnly, await ReopenAsync(_secretary));
        Assert.Equal(AmendmentRefusals.Reason, await ReopenAsync(_above, " "));

        Assert.Null(await ReopenAsync(_above));
        var view = await ScoresAsync(_branch, _secretary);
        Assert.Equal((2, null), (view.Own!.Stars, view.Own.ConfirmedAt));
        Assert.True(view.Amendments is [{ Kind: AmendmentKind.Assessment, Was: "100.0", Reason: "评错了" }]);
        Assert.Equal(AmendmentRefusals.Nothing, await ReopenAsync(_above));

        Assert.Null(await JudgeAsync("产业有特色", 100) ?? await ConfirmAsync());
        Assert.Equal(5, await StarsAsync());

        Task<Refusal?> ReopenAsync(Actor actor, string reason = "评错了") =>
            Get<AssessmentReopening>().Reopen(actor, _branch.Id, new ReopenAssessment(NewId, Last.Id, reason));
    }

    [Fact]
    public async Task The_auditor_withdraws_a_finding_and_reopens_the_report_until_there_is_another_audit()
    {
        var (amendments, finding) = (Get<AuditAmendments>(), await FindingAsync(major: false));
        var audit = (await ReadAsync(finding)).Audit;
        Assert.Equal(AssessmentRefusals.AuditorOnly, await amendments.Withdraw(_secretary, finding, Back));
        Assert.Null(await amendments.Withdraw(_neighbour, finding, Back));
        Assert.Empty(await DeskAsync(_secretary, WorkItemKind.Finding));
        Assert.Equal(AssessmentRefusals.FindingParty, await amendments.Reopen(_neighbour, finding, Back));
        Assert.Null(await amendments.Reopen(_above, finding, Back));
        Assert.True(await ReadAsync(finding) is { State: FindingState.Planning, ClosedAt: null });

        Assert.Equal(AssessmentRefusals.AuditorOnly, await amendments.ReopenReport(_above, audit, Back));
        Assert.Null(await amendments.ReopenReport(_neighbour, audit, Back));
        var view = (await Get<BranchAuditQueries>().Read(_neighbour, audit))!;
        Assert.Equal((true, ""), (view.MayReport, view.Audit.Summary));
        Assert.Equal("台账齐全", view.Amendments.Single(static it => it.Kind == AmendmentKind.AuditReport).Was);

        Assert.Null(await Get<BranchAuditService>().Report(_neighbour, audit, new EndAudit(NewId, "缺一本台账")));
        await FindingAsync(major: false);
        Assert.Equal(AssessmentRefusals.LaterAudit, await amendments.ReopenReport(_neighbour, audit, Back));
    }

    [Fact]
    public async Task A_star_that_is_given_back_counts_as_never_taken()
    {
        await GiveStarsAsync(5);
        var (amendments, finding) = (Get<AuditAmendments>(), await FindingAsync(major: true));
        (Actor, FindingStep)[] round =
        [
            (_secretary, FindingStep.Plan),
            (_neighbour, FindingStep.Agree),
            (_secretary, FindingStep.AskReaudit),
            (_neighbour, FindingStep.Fail),
        ];
        await TakeAsync(finding, [.. round, .. round, (_above, FindingStep.TakeStar)]);
        Assert.Equal(AssessmentRefusals.StarStands, await amendments.Withdraw(_neighbour, finding, Back));
        Assert.Equal(RightRefusals.SuperiorOnly, await amendments.ReturnStar(_secretary, finding, Back));

        Assert.Null(await amendments.ReturnStar(_above, finding, Back));
        Assert.Equal(5, await StarsAsync());
        Assert.Equal(AmendmentRefusals.Nothing, await amendments.ReturnStar(_above, finding, Back));
        await TakeAsync(finding, [.. round, (_above, FindingStep.TakeStar)]);
        Assert.Equal(4, await StarsAsync());
    }

    [Fact]
    public async Task An_agreed_goal_becomes_a_proposal_again_and_a_corrected_mark_takes_a_new_reply()
    {
        var (goals, year) = (Get<Goals>(), Today.Year + 1);
        Reach(new DateOnly(year, 1, 20));
        Assert.Null(
            await goals.Propose(
                _secretary,
                _secretary.Member,
                new ProposeGoal(NewId, _branch.Id, year, "讲两次党课", Account)
            )
                ?? await GoalStepAsync(_above, GoalStep.Agree)
                ?? await GoalStepAsync(_above, GoalStep.Reopen)
        );
        Assert.Null((await GoalAsync()).AgreedBy);
        Assert.Null(await GoalStepAsync(_above, GoalStep.Agree));

        Reach(new DateOnly(year, 12, 10));
        Assert.Equal(SecretaryFileRefusals.GoalTime, await GoalStepAsync(_secretary, GoalStep.Reopen));
        Assert.Null(
            await GoalStepAsync(_above, GoalStep.Mark, "一次没讲")
                ?? await GoalStepAsync(_secretary, GoalStep.Reply, "讲了")
        );
        Assert.Equal(SecretaryFileRefusals.GoalParty, await GoalStepAsync(_secretary, GoalStep.CorrectMark));
        Assert.Null(await GoalStepAsync(_above, GoalStep.CorrectMark, "看错了人", GoalMark.Reached));
        var goal = await GoalAsync();
        Assert.Equal((GoalMark.Reached, null), (goal.Mark, goal.Reply));
        Assert.Equal([GoalStep.Reply], goal.Steps);
        Assert.True(goal.Amendments is [_, { Word: "Missed", Was: "一次没讲\n讲了", Reason: "看错了人" }]);

        async Task<GoalView> GoalAsync() => (await FileAsync(_secretary, _secretary))!.Goals[0];

        async Task<Refusal?> GoalStepAsync(
            Actor actor,
            GoalStep step,
            string text = "点错了",
            GoalMark mark = GoalMark.Missed
        )
        {
            var seen = await GoalAsync();
            return await goals.Step(actor, seen.Id, new StepGoal(NewId, seen.Version, step, text, mark));
        }
    }

    [Fact]
    public async Task The_issuer_renames_the_book_corrects_a_measure_and_reopens_one_that_was_accepted_or_dropped()
    {
        var (amendments, book) = (Get<TaskAmendments>(), await BookAsync(Measure("建活动市")));
        var it = await OnlyAsync();
        var correct = new CorrectMeasure(NewId, it.Version, it.Area, it.Task, "建活动室", "错字");
        Assert.Equal(TaskRefusals.IssuerOnly, await amendments.Correct(_secretary, it.Id, correct));
        Assert.Null(
            await amendments.Correct(_above, it.Id, correct)
                ?? await Confirming.EditAsync(was =>
                    amendments.Rename(_above, book, new RenameTaskBook(NewId, "新任务书", was))
                )
        );
        Assert.Equal("新任务书", (await Get<TaskQueries>().Read(_above, book))!.Book.Title);
        Assert.True(await OnlyAsync() is { Title: "建活动室", Amendments: [{ Was: "组织 · 阵地 · 建活动市" }] });

        Assert.Null(
            await StepAsync(await OnlyAsync(), _secretary, MeasureStep.HandIn)
                ?? await StepAsync(await OnlyAsync(), _above, MeasureStep.Accept)
                ?? await amendments.Reopen(_above, it.Id, Back)
                ?? await StepAsync(await OnlyAsync(), _above, MeasureStep.Drop)
                ?? await amendments.Reopen(_above, it.Id, Back)
        );
        Assert.Equal(new TaskProgress(0, 1, 0, 0), (await Get<TaskQueries>().Read(_above, book))!.Progress);

        Assert.Null(await StepAsync(await OnlyAsync(), _above, MeasureStep.Drop));
        Assert.Null(
            (await Get<TaskService>().Add(_above, book, new AddMeasures(NewId, [Measure("建活动室")]))).Refusal
        );
        Assert.Equal(TaskRefusals.Twin, await amendments.Reopen(_above, it.Id, Back));

        async Task<MeasureView> OnlyAsync() => Assert.Single(await MeasuresAsync(book, _above));
    }
}
