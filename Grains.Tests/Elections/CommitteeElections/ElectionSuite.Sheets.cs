using Grains.Tests.Support;
using Modules.Elections;
using Platform.Core;

namespace Grains.Tests.Elections;

public abstract partial class ElectionSuite
{
    private static readonly SheetLine Excellent = new(Grade.Excellent);

    [Fact]
    public async Task A_sheet_is_stored_whole_or_not_at_all_and_the_rest_replaces_no_grade()
    {
        await BeginGradingAsync(6);
        Assert.Null(await GradeAsync(_people.Officer, 2, Grade.Unqualified));

        Assert.Equal(EvaluationRefusals.EmptySheet, await SheetAsync(Secretary, rest: false));
        Assert.Equal(ElectionRefusals.Committee, await SheetAsync(_members[0], rest: true));
        Assert.Equal(EvaluationRefusals.Own, await SheetAsync(Secretary, rest: true, (5, Excellent)));
        Assert.Equal(
            EvaluationRefusals.Excellent,
            await SheetAsync(Secretary, rest: true, (0, Excellent), (1, Excellent), (3, Excellent))
        );
        var unexplained = await SheetAsync(Secretary, rest: true, (0, Excellent), (1, new(Grade.Unqualified)));
        Assert.EndsWith("王明", unexplained!.Zh, StringComparison.Ordinal);
        Assert.Equal("--U---", await GradesAsync());

        Assert.Null(await SheetAsync(Secretary, rest: false, (0, Excellent), (1, Excellent)));
        Assert.Equal("EEU---", await GradesAsync());
        Assert.Null(await SheetAsync(Secretary, rest: true, (3, Excellent), (1, new(Grade.Qualified))));
        Assert.Equal("EQUEQ-", await GradesAsync());

        Assert.Null(await SheetAsync(_people.Above, rest: true));
        Assert.Null(await Evaluations.Release(Secretary, _id, new Proceed(Request)));
        Assert.Equal(ElectionRefusals.Stage, await SheetAsync(Secretary, rest: true));
        Assert.Equal(Secretary.Member, Assert.Single(await Get<GradeDecisions>().Against(_members[1].Member)).Decider);
    }

    [Fact]
    public async Task Two_sheets_at_once_keep_the_share_and_a_line_that_both_changed_clashes()
    {
        await BeginGradingAsync(5);

        var answers = await Task.WhenAll(
            SheetAsync(Secretary, rest: false, (0, Excellent)),
            SheetAsync(_people.Officer, rest: false, (1, Excellent))
        );

        Assert.Equal(EvaluationRefusals.Excellent, Assert.Single(answers, static it => it is not null));
        var (first, before) = (_members[answers[0] is null ? 0 : 1].Member, await GradesAsync());
        var stale = new GradeSheet(
            Request,
            new() { [first] = new(Grade.Qualified) },
            true,
            "理由",
            new FieldValues($$"""{"lines":{"{{first}}":null} }""")
        );
        Assert.Equal("edit.clash", (await Get<GradeSheets>().Save(_people.Above, _id, stale))?.Rule);
        Assert.Equal(before, await GradesAsync());
    }

    [Fact]
    public async Task Somebody_exempt_leaves_the_share_and_can_still_be_graded_after_the_release()
    {
        await BeginGradingAsync(6);
        var exempt = new SheetLine(Reason: "长期病假", Exempt: true);

        Assert.Equal(
            EvaluationRefusals.Excellent,
            await SheetAsync(Secretary, rest: false, (0, Excellent), (1, Excellent), (2, exempt))
        );
        Assert.Null(await SheetAsync(Secretary, rest: false, (0, Excellent), (2, exempt)));
        Assert.Null(await SheetAsync(_people.Above, rest: true));
        Assert.Null(await Evaluations.Release(Secretary, _id, new Proceed(Request)));

        Assert.True((await EvaluationAsync(_members[2])).Own is { Exempt: true, Reason: "长期病假" });
        Assert.Null(await GradeAsync(Secretary, 2, Grade.Qualified));
        Assert.Equal("EQQQQQ", await GradesAsync());
    }

    [Fact]
    public async Task Only_an_officer_whom_nobody_else_could_grade_records_their_own_grade()
    {
        await BeginGradingAsync(4);
        await hub.Database.Execute($"delete from office where member = {_people.Officer.Member}");
        Assert.Equal(EvaluationRefusals.Own, await GradeAsync(Secretary, 3, Grade.Qualified));
        await hub.Database.Execute($"delete from office where node = {_people.Branch.Parent}");

        Assert.Null(await SheetAsync(Secretary, rest: true));

        Assert.Equal("QQQQ", await GradesAsync());
    }

    [Fact]
    public async Task An_evaluation_on_paper_gets_its_count_later_and_can_be_entered_again_until_the_release()
    {
        await BeginGradingAsync(4);
        Assert.Null(await Get<EvaluationRevisions>().Recount(Secretary, _id, new(Request, 4, null, "补录")));
        Assert.True(await EvaluationAsync(Secretary) is { Evaluation.Uncounted: false, Forms: 4, EarlierCounts: [] });
        Assert.Null(await SheetAsync(Secretary, rest: true));

        Assert.Null(await Evaluations.Cancel(Secretary, _id, new Proceed(Request)));
        await StartedAsync(EvaluateAsync(Secretary, onPaper: true));

        Assert.Equal("----", await GradesAsync());
    }

    private async Task BeginGradingAsync(int members)
    {
        await BranchOfAsync(members);
        await StartedAsync(EvaluateAsync(Secretary, onPaper: true));
        Assert.Null(await Evaluations.Close(Secretary, _id, new CloseForms(Request, Uncounted: true)));
    }

    private Task<Refusal?> SheetAsync(Actor actor, bool rest, params (int Member, SheetLine Line)[] lines) =>
        Confirming.EditAsync(was =>
            Get<GradeSheets>()
                .Save(
                    actor,
                    _id,
                    new GradeSheet(
                        Request,
                        lines.ToDictionary(it => _members[it.Member].Member, static it => it.Line),
                        rest,
                        "支委会研究",
                        was
                    )
                )
        );

    /// <summary>The first letter of each member's grade.</summary>
    private async Task<string> GradesAsync() =>
        string.Concat(
            (await EvaluationAsync(Secretary))
                .Lines.OrderBy(it => IndexOf(it.Member))
                .Select(static it => it.Grade?.ToString()[0] ?? '-')
        );
}
