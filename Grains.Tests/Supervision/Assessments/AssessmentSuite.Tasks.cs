using Grains.Tests.Notifications;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Supervision;

public abstract partial class AssessmentSuite
{
    private static readonly ProofPlan Account = new(ProofKind.Account);

    [Fact]
    public async Task Of_30_measures_18_done_2_dropped_and_one_half_way_give_18_5_of_28_or_66_1_percent()
    {
        RosterNode[] nodes = [_branch, _beside, await _scene.NodeAsync(_committee, "丙支部"), _committee];
        TaskPost[] posts =
        [
            .. nodes.SelectMany(static node => TaskSheet.Posts.Select(post => new TaskPost(node.Id, post.Role))),
        ];
        var book = await BookAsync([
            .. Enumerable
                .Range(0, 30)
                .Select(nth =>
                    Measure($"{nth}", nth <= 18 ? new(ProofKind.Gatherings, "lesson", nth < 18 ? 1 : 2) : Account) with
                    {
                        Area = $"领域 {nth % 4}",
                        Task = $"任务 {nth % 12}",
                        Lead = posts[nth <= 18 ? nth % 13 : nth - 3],
                    }
                ),
        ]);
        Assert.Equal(new TaskProgress(0, 30, 0, 0), (await Get<TaskQueries>().Read(_above, book))!.Progress);

        await ThemeDayAsync();
        await ThemeDayAsync(_beside);
        foreach (var it in (await MeasuresAsync(book, _above)).Where(static it => it.Title is "28" or "29"))
        {
            Assert.Null(await StepAsync(it, _above, MeasureStep.Drop));
        }

        var view = (await Get<TaskQueries>().Read(_above, book))!;
        Assert.Equal(
            (4, 12, 24, new TaskProgress(18.5, 28, 2, 661)),
            (view.Areas.Length, view.Areas.Sum(static it => it.Tasks.Length), view.Owners, view.Progress)
        );
        Assert.Equal(14, (await MeasuresAsync(book, _secretary)).Length);
    }

    [Fact]
    public async Task Reminders_come_once_each_7_days_before_when_overdue_and_10_working_days_later()
    {
        var deadline = Today.AddDays(14);
        await BookAsync(Measure("建活动室"), Measure("讲党课", new(ProofKind.Gatherings, "lesson", 1)));
        await ThemeDayAsync();
        Assert.Equal("||", await RemindedAsync(deadline.AddDays(-8)));
        Assert.Equal("建活动室", Assert.Single(await DeskAsync(_secretary, WorkItemKind.Task)).Title);
        Assert.Equal("Soon||", await RemindedAsync(deadline.AddDays(-7)));
        Assert.Equal(EndOf(deadline), Assert.Single(await DeskAsync(_secretary, WorkItemKind.Task)).Due);
        Assert.Equal("Soon||", await RemindedAsync(deadline));
        Assert.Equal("Overdue Soon|Overdue|", await RemindedAsync(deadline.AddDays(1)));
        Assert.True(Assert.Single(await DeskAsync(_above, WorkItemKind.Task)).Theirs);
        Assert.Equal("Overdue Soon|Overdue|", await RemindedAsync(deadline.AddDays(14)));
        Assert.Equal("Overdue Soon|Overdue|Above", await RemindedAsync(deadline.AddDays(15)));
        Assert.Equal(2, await hub.StandingAsync(_secretary.Member, TaskNoticeTarget.Kind));
        Assert.Single(await DeskAsync(_top, WorkItemKind.Task));
        Assert.Equal("Overdue Soon|Overdue|Above", await RemindedAsync(deadline.AddDays(60)));
        Assert.Empty(await DeskAsync(_top, WorkItemKind.Task));

        async Task<string> RemindedAsync(DateOnly day)
        {
            Reach(day);
            await Get<TaskReminders>().SendDue(Now);
            await Get<TaskReminders>().SendDue(Now);
            var told = await Task.WhenAll(
                new[] { _secretary, _above, _top }.Select(it =>
                    Get<TaskReminders>().GetAll(it.Member, DateTimeOffset.UnixEpoch)
                )
            );
            return string.Join('|', told.Select(static all => string.Join(' ', all.Select(static it => it.Kind))));
        }
    }

    [Fact]
    public async Task Only_the_issuer_moves_a_deadline_never_into_the_past_and_the_old_one_stays_visible()
    {
        var book = await BookAsync(Measure("建活动室"));
        var it = Assert.Single(await MeasuresAsync(book, _secretary));
        var later = Today.AddDays(40);
        Assert.Equal(
            (TaskRefusals.IssuerOnly, TaskRefusals.IssuerOnly),
            (
                await StepAsync(it, _secretary, MeasureStep.Move, later),
                await StepAsync(it, _top, MeasureStep.Move, later)
            )
        );
        Assert.Equal(TaskRefusals.DeadlinePast, await StepAsync(it, _above, MeasureStep.Move, Today.AddDays(-1)));
        Assert.Null(await StepAsync(it, _above, MeasureStep.Move, later));
        var moved = Assert.Single(await MeasuresAsync(book, _secretary));
        Assert.Equal((later, it.Deadline), (moved.Deadline, Assert.Single(moved.History).Day));
    }

    [Fact]
    public async Task The_next_holder_inherits_a_measure_and_an_account_counts_once_somebody_else_accepts_it()
    {
        var book = await BookAsync(Measure("建活动室"));
        var next = await HandOverAsync();
        Assert.Null(await Get<TaskQueries>().Read(_secretary, book));
        Assert.Null(await StepAsync(Assert.Single(await MeasuresAsync(book, next)), next, MeasureStep.HandIn));

        var it = Assert.Single(await MeasuresAsync(book, next));
        Assert.Equal((0, TaskRefusals.OwnAccount), (it.Share, await StepAsync(it, next, MeasureStep.Accept)));
        Assert.Equal("account", Assert.Single(await DeskAsync(_above, WorkItemKind.Task)).Variant);
        Assert.Null(await StepAsync(it, _above, MeasureStep.Accept));
        Assert.Equal(1_000, (await Get<TaskQueries>().Read(_above, book))!.Progress.Tenths);
    }

    [Fact]
    public async Task A_measure_that_a_fact_has_proved_can_still_be_dropped_but_not_moved()
    {
        var book = await BookAsync(Measure("讲党课", new(ProofKind.Gatherings, "lesson", 1)));
        await ThemeDayAsync();
        var it = Assert.Single(await MeasuresAsync(book, _above));
        Assert.Equal((MeasureState.Done, MeasureStep.Drop), (it.State, Assert.Single(it.Steps)));
        Assert.Equal(TaskRefusals.Stage, await StepAsync(it, _above, MeasureStep.Move, Today.AddDays(40)));
        Assert.Null(await StepAsync(it, _above, MeasureStep.Drop));
        Assert.Equal(new TaskProgress(0, 0, 1, null), (await Get<TaskQueries>().Read(_above, book))!.Progress);
    }

    [Fact]
    public async Task A_ratio_with_nothing_to_divide_by_starts_from_no_figure_and_not_from_0_percent()
    {
        var attendance = Measure("到会率", new(ProofKind.Ratio, "attendance", 1_000));
        var early = await BookAsync(attendance);
        await ThemeDayAsync();
        var (first, second) = (
            Assert.Single(await MeasuresAsync(early, _above)),
            Assert.Single(await MeasuresAsync(await BookAsync(attendance), _above))
        );
        Assert.Equal((null, 800), (first.Evidence.Proof.From, first.Share));
        Assert.Equal((800, 0), (second.Evidence.Proof.From, second.Share));
    }

    [Fact]
    public async Task A_sheet_is_imported_whole_or_not_at_all_and_only_once()
    {
        var book = (await Get<TaskQueries>().Book(await BookAsync()))!;
        var day = $"{Today.AddDays(30):yyyy-MM-dd}";
        string[][] good =
        [
            ["年度任务书"],
            TaskSheet.Columns,
            ["组织", "生活", "讲党课", "甲支部", "书记", "宣传委员、乙支部/书记", day, "党课", "2"],
            ["", "", "配齐班子", "", "书记", "", day, "班子配备率", "0.9"],
        ];
        var refused = await ImportAsync([
            .. good,
            ["", "", "无处", "丁支部", "书记", "", day],
            ["", "", "过期", "", "书记", "", "2020-01-01"],
        ]);
        Assert.Equal([5, 6], refused.Problems.Select(static it => it.Line));
        Assert.Empty(await MeasuresAsync(book.Id, _above));

        Assert.Equal((2, 2), ((await ImportAsync(good)).Added, (await ImportAsync(good)).Known));
        var measures = await MeasuresAsync(book.Id, _above);
        Assert.Equal(
            ("生活", 900, MeasureState.Done),
            (measures[1].Task, measures[1].Evidence.Proof.Target, measures[1].State)
        );
        Assert.Equal(["讲党课"], (await MeasuresAsync(book.Id, _neighbour)).Select(static it => it.Title));

        async Task<TaskImport> ImportAsync(string[][] rows) =>
            (
                await Get<TaskSheet>()
                    .Import(
                        _above,
                        book,
                        NewId,
                        TableFile.From(string.Join('\n', rows.Select(static it => string.Join(',', it))))
                    )
            ).Result!;
    }

    [Fact]
    public async Task Measures_use_or_ask_about_every_deciding_column()
    {
        var book = (await Get<TaskQueries>().Book(await BookAsync()))!;
        await Get<HubDatabase>().Execute($"update node set name = '青禾党支部' where id = {_branch.Id}");
        var (head, rest) = ("领域,任务,举措,牵头组织,牵头岗位,期限", $"青禾党支部,书记,{Today.Year + 1}-12-31");
        await DecidingColumns.Hold(
            $"{head}\n组织,生活,讲党课,{rest}",
            ["牵头组织", "牵头岗位", "期限"],
            ["已取消", "已完成"],
            async text =>
            {
                var preview = (await Get<TaskSheet>().Import(_above, book, null, TableFile.From(text), write: false))
                    .Result!
                    .Preview;
                return (string.Concat(preview.Sheets[0].Columns.Select(static it => it.Field)), preview);
            }
        );

        // The line below a doubtful one still continues its area and task.
        await Get<TaskSheet>()
            .Import(
                _above,
                book,
                NewId,
                TableFile.From($"{head},状态\n组织,生活,讲党课,{rest},已取消\n,,谈心,{rest},")
            );
        Assert.Equal("谈心", Assert.Single(await MeasuresAsync(book.Id, _above)).Title);
    }

    [Fact]
    public async Task An_offices_own_list_keeps_its_unit_the_end_of_its_month_and_its_punctuation()
    {
        var book = (await Get<TaskQueries>().Book(await BookAsync()))!;
        await Get<HubDatabase>().Execute($"update node set name = '总部机关党委' where id = {_branch.Id}");
        var sheet = Get<TaskSheet>();
        Assert.Equal(
            1,
            (await sheet.Import(_above, book, null, OfficeFiles.Open("21"), write: false))
                .Result!
                .Preview
                .Sheets[0]
                .Records
        );
        Assert.Empty(await MeasuresAsync(book.Id, _above));

        // The suite's clock has long passed the year that the file names.
        var nextYear = new TableChoices { Cells = [new("Sheet1", 2, 5, $"{Today.Year + 1}年12月")] };
        Assert.Empty((await sheet.Import(_above, book, NewId, OfficeFiles.Open("21"), nextYear)).Result!.Problems);
        var measure = Assert.Single(await MeasuresAsync(book.Id, _above));
        Assert.Equal(
            ("每季度研讨一次，形成纪要（附名单）；按时报送", _branch.Id, new DateOnly(Today.Year + 1, 12, 31)),
            (measure.Title, measure.Lead.Node, measure.Deadline)
        );

        var other = TableFile.From(
            "工作领域,重点任务,具体措施,承办支部,责任人,完成时限\n组织,生活,讲党课,乙党支部,王芳,2027年底\n"
        );
        Assert.Equal("post", Assert.Single((await sheet.Import(_above, book, NewId, other)).Result!.Problems).Field);
    }

    /// <summary>Led by the branch's secretary, and due in two weeks.</summary>
    private MeasurePlan Measure(string title, ProofPlan? proof = null) =>
        new("组织", "阵地", title, new TaskPost(_branch.Id, Role.Secretary), [], Today.AddDays(14), proof ?? Account);

    private async Task<string> BookAsync(params MeasurePlan[] measures)
    {
        var (refusal, id) = await Get<TaskService>().Open(_above, _committee.Id, new OpenTaskBook(NewId, "年度任务书"));
        Assert.Null(
            refusal
                ?? (
                    measures.Length == 0
                        ? null
                        : (await Get<TaskService>().Add(_above, id, new AddMeasures(NewId, measures))).Refusal
                )
        );
        return id;
    }

    private async Task<MeasureView[]> MeasuresAsync(string book, Actor actor) =>
        [
            .. (await Get<TaskQueries>().Read(await ActorAsync(actor.Member), book))!
                .Areas.SelectMany(static it => it.Tasks)
                .SelectMany(static it => it.Measures),
        ];

    private Task<Refusal?> StepAsync(MeasureView it, Actor actor, MeasureStep step, DateOnly? day = null) =>
        Get<TaskService>().Step(actor, it.Id, new StepMeasure(NewId, it.Version, step, "场地已落实", day));
}
