using Grains.Tests.Support;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Supervision;

public abstract partial class RecordsSuite
{
    private static readonly AskedQuestion Room = new("活动室够用吗？", QuestionKind.YesNo);

    private IssueForm Monthly =>
        new(
            People.Request(),
            "月度报告",
            "党委会决定",
            "掌握组织生活",
            Month.Id,
            Month.Next.First.AddDays(4),
            ["attendance", "registered"],
            null,
            Repeats: false
        );

    [Fact]
    public async Task A_form_is_refused_with_the_rule_that_it_breaks()
    {
        AskedQuestion[] six =
        [
            .. Enumerable.Range(1, 6).Select(static it => new AskedQuestion($"第{it}项安排合适吗", QuestionKind.YesNo)),
        ];
        (IssueForm Form, Refusal? Refusal)[] tried =
        [
            (Monthly with { Basis = " " }, ReportRefusals.FormText),
            (Monthly with { Purpose = new string('用', 501) }, ReportRefusals.FormText),
            (Monthly with { Deadline = Today.AddDays(-1) }, ReportRefusals.FormDeadline),
            (Monthly with { Figures = [] }, ReportRefusals.FormEmpty),
            (Monthly with { Figures = ["score"] }, CommonRefusals.Invalid),
            (Monthly with { Questions = six }, ReportRefusals.FormQuestions),
            (Monthly with { Questions = six[1..] }, null),
            (Asking("支部有多少党员？"), ReportRefusals.FormKnown),
            (Asking("到会率"), ReportRefusals.FormKnown),
            (Asking("本月是否开展主题党日"), ReportRefusals.FormKnown),
            (Asking("How many members were present?"), ReportRefusals.FormKnown),
            (Asking("请附活动照片"), ReportRefusals.FormProof),
            (Asking("Send your study notes"), ReportRefusals.FormProof),
            (Asking("到会率为什么下降？"), null),
            (Asking("下季度有多少党员报名献血？"), null),
        ];
        foreach (var (form, refusal) in tried)
        {
            Assert.Equal(
                (form, refusal?.Rule),
                (form, (await Get<FormService>().Issue(_people.Above, _people.Root.Id, form)).Refusal?.Rule)
            );
        }

        Assert.Equal(
            ReportRefusals.FormIssuer,
            (await Get<FormService>().Issue(_secretary, _people.Branch.Id, Monthly)).Refusal
        );
        IssueForm Asking(string text) => Monthly with { Questions = [new AskedQuestion(text, QuestionKind.Text)] };
    }

    [Fact]
    public async Task A_question_is_asked_once_for_a_branch_and_period_however_many_forms_want_it()
    {
        var (first, second) = (
            await IssueAsync(Monthly with { Questions = [Room] }),
            await IssueAsync(Monthly with { Questions = [Room with { Text = "活动室 够用吗?" }] })
        );
        Assert.Equal(2, Assert.Single(await LinesAsync(_secretary, WorkItemKind.Form)).Count);
        Assert.Equal(ReportRefusals.AnswerTo(0, QuestionKind.YesNo), await SendAsync(first, "perhaps"));
        Assert.Null(await SendAsync(first, "no"));
        Assert.Equal("no", Assert.Single((await ReportAsync(second)).Questions).Answer);
        Assert.Null(await SendAsync(second));
        Assert.Equal(
            "no",
            Assert.Single(Assert.Single((await Get<FormService>().Read(_people.Above, second, 0))!.Lines).Answers)
        );
    }

    [Fact]
    public async Task A_wrong_answer_is_named_and_the_issuer_gets_the_sums_of_the_right_ones()
    {
        var form = await IssueAsync(
            Monthly with
            {
                Questions = [Room, new AskedQuestion("活动室有几把椅子", QuestionKind.Number)],
            }
        );

        Assert.Equal(
            "第 2 个问题：请只填数字，如 20000，不带“万”或单位。",
            (await SendAsync(form, "no", "二十把"))?.Zh
        );
        Assert.Null(await SendAsync(form, "no", "20"));

        // The sums do not depend on the page of branches.
        Assert.Equal(
            [new AnswerTotal(Answered: 1, Yes: 0, Sum: null), new AnswerTotal(Answered: 1, Yes: null, Sum: 20)],
            (await Get<FormService>().Read(_people.Above, form, offset: 1))!.Totals
        );
    }

    [Fact]
    public async Task A_sent_answer_is_corrected_by_the_branch_and_the_earlier_one_stays_visible()
    {
        var (form, reports) = (await IssueAsync(Monthly with { Questions = [Room] }), Get<ReportService>());
        Assert.Equal(AmendmentRefusals.Nothing, await CorrectAsync(_secretary, "no"));
        Assert.Null(await SendAsync(form, "yes"));
        Assert.Equal(ReportRefusals.Own, await CorrectAsync(_people.Above, "no"));
        Assert.Equal(
            (AmendmentRefusals.Same, ReportRefusals.AnswerTo(0, QuestionKind.YesNo)),
            (await CorrectAsync(_secretary, "yes"), await CorrectAsync(_secretary, "也许"))
        );

        Assert.Null(await CorrectAsync(_secretary, "no"));
        Assert.True(
            await reports.Read(_people.Above, form, _people.Branch.Id)
                is { Questions: [{ Answer: "no" }], Amendments: [{ Word: "yes", Reason: "选错了", ByName: "林岚" }] }
        );

        Task<Refusal?> CorrectAsync(Actor actor, string answer) =>
            Confirming.EditAsync(was =>
                reports.Correct(
                    actor,
                    form,
                    _people.Branch.Id,
                    new CorrectAnswer(People.Request(), 0, answer, "选错了", Was: was)
                )
            );
    }

    [Fact]
    public async Task Of_two_officers_the_first_sends_the_report_and_the_other_reads_who_that_was()
    {
        var (form, reports) = (await IssueAsync(Monthly with { Figures = ["attendance"] }), Get<ReportService>());
        var requested = new SendReport(People.Request(), null, (await ReportAsync(form)).Stamp);
        Assert.Equal(ReportRefusals.Own, await reports.Send(_people.Above, form, _people.Branch.Id, requested));
        Assert.Equal(
            ReportRefusals.Changed,
            await reports.Send(_secretary, form, _people.Branch.Id, requested with { Seen = "1/2" })
        );
        Assert.Null(await reports.Send(_secretary, form, _people.Branch.Id, requested));
        Assert.Null(await reports.Send(_secretary, form, _people.Branch.Id, requested));
        Assert.Equal(
            ReportRefusals.Sent.After("林岚"),
            await reports.Send(_people.Officer, form, _people.Branch.Id, requested)
        );
        Assert.Equal("林岚", (await reports.Read(_people.Officer, form, _people.Branch.Id))!.SentBy);
    }

    [Fact]
    public async Task A_sent_report_is_frozen_and_what_changes_later_goes_with_the_next_one_as_an_adjustment()
    {
        var (month, form) = (Month, await IssueAsync(Monthly with { Repeats = true }));
        await HoldAsync(GatheringType.ThemeDay, Today.AddDays(-2));
        Assert.Null(await SendAsync(form));
        await HoldAsync(GatheringType.Lesson, Today.AddDays(-1));
        var sent = await ReportAsync(form);
        Assert.Equal((2, 3), (sent.Figures[0].Numerator, sent.Figures[0].Denominator));
        Assert.Equal((4, 6), (Assert.Single(sent.Changed).Now.Numerator, sent.Changed[0].Now.Denominator));

        GoTo(month.Next.First.AddDays(5));
        await Get<FormClock>().Turn();
        var next = (await Get<FormService>().List(_secretary, _people.Branch.Id, 0))!.Lines[0];
        Assert.Equal(
            (month.Next.Id, Calendar.At(month.Next.Next.First.AddDays(5), TimeOnly.MinValue)),
            (next.Period, next.DueAt)
        );
        Assert.Null(await SendAsync(next.Id));
        var (period, was, now) = Assert.Single((await ReportAsync(next.Id)).Adjustments);
        Assert.Equal((month.Id, 2, 4), (period, was.Numerator, now.Numerator));
        var above = (await Get<FormService>().Read(_people.Above, form, 0))!;
        Assert.Equal((2, 4), (above.Figures[0].Numerator, Assert.Single(above.Adjusted).Now.Numerator));
        Assert.Null(await Get<FormService>().Withdraw(_people.Above, form, new WithdrawForm(People.Request())));
    }

    [Fact]
    public async Task A_form_without_questions_is_shown_three_days_before_its_deadline_and_then_sends_itself_for_154_branches()
    {
        RosterNode[] others =
        [
            .. Enumerable
                .Range(0, 153)
                .Select(_ => Scene.Id("b-"))
                .Select(id => new RosterNode(id, _people.Root.Id, NodeKind.Branch, id, $"{_people.Root.Path}{id}/")),
        ];
        await _people.Scene.WriteAsync(RosterPlan.Empty with { Nodes = [.. others] });
        var deadline = Today.AddDays(6);
        var (form, asking) = (
            await IssueAsync(Monthly with { Deadline = deadline }),
            await IssueAsync(Monthly with { Deadline = deadline, Questions = [Room] })
        );
        GoTo(deadline.AddDays(-3));
        Assert.Equal(1, Assert.Single(await LinesAsync(_secretary, WorkItemKind.Form)).Count);
        GoTo(deadline.AddDays(-2));
        await Get<FormClock>().Turn();
        Assert.Equal(2, Assert.Single(await LinesAsync(_secretary, WorkItemKind.Form)).Count);
        Assert.Null((await ReportAsync(form)).SentAt);

        GoTo(deadline.AddDays(1));
        await Get<FormClock>().Turn();
        var sums = (await Get<FormService>().Read(_people.Above, form, 0))!;
        Assert.Equal((154, 154, 50, true), (sums.Sent, sums.Branches, sums.Lines.Length, sums.More));
        Assert.Equal((true, null), ((await ReportAsync(form)).SentAt.HasValue, (await ReportAsync(form)).SentBy));
        var late = Assert.Single(await LinesAsync(_secretary, WorkItemKind.Form));
        Assert.Equal(($"/org/forms/{asking}/{_people.Branch.Id}", 1), (late.To, late.Late));
        Assert.Null(await Get<FormService>().Withdraw(_people.Above, asking, new WithdrawForm(People.Request())));
        Assert.Empty(await LinesAsync(_secretary, WorkItemKind.Form));
    }

    [Fact]
    public void Only_a_question_for_a_figure_that_the_hub_has_is_refused_and_the_refusal_names_it()
    {
        (string Question, string Figure)[] known =
        [
            ("支部有多少人", "党员人数"),
            ("你们支部现有党员几名？", "党员人数"),
            ("How many members does your branch have?", "党员人数"),
            ("预备党员有多少", "预备党员占比"),
            ("入党积极分子人数", "积极分子与党员之比"),
            ("本月到会率是多少？", "到会率"),
            ("上次党员大会实到几人", "到会率"),
            ("主题党日有多少人参加", "到会率"),
            ("本季度开了几次支委会", "支委会召开率"),
            ("今年上了几次党课", "任务完成率"),
            ("党费是否已交齐", "党费结清率"),
            ("走访了多少家企业", "企业走访"),
            ("非在册党员有几人", "非在册占比"),
            ("你们支部一共有几位同志", "党员人数"),
        ];
        string[] open =
        [
            "主题党日需要多少经费",
            "下次党课想安排几个小时",
            "支部有多少人想学英语",
            "党费返还款还缺多少",
            "走访了几户困难群众",
            "活动室能坐多少人",
            "提高到会率需要多少经费",
            "视频会议设备有几套",
            "支部有多少台笔记本电脑",
            "活动室是否需要照片墙",
            "How much money does the theme day need?",
            "请提供照片墙的尺寸",
            "请报送笔记本电脑的型号",
            "请提供视频会议室的地址",
        ];
        foreach (var kind in new[] { QuestionKind.Text, QuestionKind.Number })
        {
            Assert.All(known, it => Assert.Contains(it.Figure, Ask(it.Question, kind)?.Zh, StringComparison.Ordinal));
            Assert.All(open, it => Assert.Null(Ask(it, kind)));
        }

        Refusal? Ask(string text, QuestionKind kind) => QuestionRules.Validate(text, kind, Get<Catalogue>().All);
    }

    [Fact]
    public async Task A_branch_owes_a_form_as_long_as_it_stands_below_its_issuer()
    {
        await IssueAsync(Monthly with { Questions = [Room] });
        foreach (
            var (to, owed) in new[]
            {
                ($"{_people.Root.Path}b-between/{_people.Branch.Id}/", 1),
                ($"/b-elsewhere/{_people.Branch.Id}/", 0),
            }
        )
        {
            var changes = new Changes();
            ((INodeEnds)Get<FormService>()).Moves(changes, _people.Branch.Path, to);
            Assert.Null(await Get<CommandRunner>().Run(changes));
            Assert.Equal(owed, (await LinesAsync(_secretary, WorkItemKind.Form)).Length);
        }
    }

    private async Task<string> IssueAsync(IssueForm form)
    {
        var (refusal, id) = await Get<FormService>().Issue(_people.Above, _people.Root.Id, form);
        Assert.Null(refusal);
        return id;
    }

    private async Task<ReportView> ReportAsync(string form) =>
        (await Get<ReportService>().Read(_secretary, form, _people.Branch.Id))!;

    private Task<Refusal?> SendAsync(string form, params string[] answers) =>
        Get<ReportService>().Send(_secretary, form, _people.Branch.Id, new SendReport(People.Request(), answers, null));
}
