using Grains.Tests.Support;
using Modules.Elections;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Elections;

public abstract partial class ElectionSuite
{
    private EvaluationService Evaluations => Get<EvaluationService>();

    [Fact]
    public async Task Of_10_graded_3_are_excellent_and_only_they_are_announced_after_5_working_days()
    {
        await BranchOfAsync(10);
        var probationer = await _people.PersonAsync(Category.Probationary);
        Assert.Null(
            await Get<PrivacyService>().Set(_members[6].Member, new SetPrivacy(Request, Audience.Officers, []))
        );
        await MeetAsync(GatheringType.OrganisationalLife, _members[..5]);
        await StartedAsync(EvaluateAsync(Secretary, onPaper: false));
        await RateAndCloseAsync([.. _members[..3], Secretary, probationer]);
        var counts = (await EvaluationAsync(Secretary)).Lines.ToDictionary(
            it => IndexOf(it.Member),
            static it => it.Counts!
        );
        Assert.Equal(10, counts.Count);
        Assert.Equal([0, 4, 0, 0], counts[5]);
        // Only the secretary had the hidden member on the form, so that count would be the secretary's ballot.
        Assert.Empty(counts[6]);
        Assert.All((await EvaluationAsync(_people.Above)).Lines, static line => Assert.Null(line.Counts));

        var excellent = await Task.WhenAll(
            Enumerable.Range(0, 4).Select(n => GradeAsync(Secretary, n, Grade.Excellent))
        );
        Assert.Equal(EvaluationRefusals.Excellent, Assert.Single(excellent, static refusal => refusal is not null));
        Assert.Equal(EvaluationRefusals.Own, await GradeAsync(Secretary, 9, Grade.Qualified));
        Assert.Equal(EvaluationRefusals.Ungraded, await Evaluations.Release(Secretary, _id, new Proceed(Request)));
        for (var n = 9; n >= 0; n--)
        {
            Assert.Null(
                await GradeAsync(
                    n == 9 ? _people.Officer : Secretary,
                    n,
                    n < 3 ? Grade.Excellent : Grade.BasicallyQualified
                )
            );
        }

        Assert.Null((await EvaluationAsync(_members[4])).Own);
        Assert.Null(await Evaluations.Release(Secretary, _id, new Proceed(Request)));
        var end = Get<WorkingDays>().EndOf(Now, 5);
        await PassAsync<EvaluationService>(end - Now - TimeSpan.FromMinutes(1));
        Assert.True(
            await EvaluationAsync(_members[4])
                is { Own: { Grade: Grade.BasicallyQualified, Counts: null }, Lines: [], Excellent: [] }
        );
        Assert.Equal(ElectionRefusals.Stage, await GradeAsync(Secretary, 4, Grade.Unqualified));
        Assert.Null(await Evaluations.Dispute(_members[4], _id, new GiveReason(Request, "缺席是因为出差")));
        Assert.Equal([WorkItemKind.Evaluation], await WaitingAsync<EvaluationQueries>(Secretary));
        Assert.Null(await GradeAsync(Secretary, 4, Grade.Qualified));
        Assert.Equal(ElectionNews.GradeReviewed, await NewsAsync(_members[4]));

        await PassAsync<EvaluationService>(TimeSpan.FromMinutes(1));
        Assert.Equal(
            EvaluationRefusals.Dispute,
            await Evaluations.Dispute(_members[5], _id, new GiveReason(Request, "晚了"))
        );
        Assert.Equal(Ids(0, 1, 2), (await EvaluationAsync(probationer)).Excellent.Select(static it => it.Member));
    }

    [Fact]
    public async Task A_form_says_how_many_are_missing_from_it_and_the_sheet_says_whose_forms_they_were_not_on()
    {
        await BranchOfAsync(6);
        Assert.Null(
            await Get<PrivacyService>().Set(_members[2].Member, new SetPrivacy(Request, Audience.Officers, []))
        );
        await MeetAsync(GatheringType.OrganisationalLife, _members);
        await StartedAsync(EvaluateAsync(Secretary, onPaper: false));

        var (form, sheet) = (await EvaluationAsync(_members[0]), await EvaluationAsync(Secretary));

        Assert.Equal((1, null), (form.OffForm, sheet.OffForm));
        Assert.Equal(_members[2].Member, Assert.Single(sheet.Lines, static it => it.IsOffForms == true).Member);
    }

    [Fact]
    public async Task Those_who_sent_a_form_and_those_who_did_not_have_the_same_total()
    {
        await BranchOfAsync(8);
        await MeetAsync(GatheringType.OrganisationalLife, _members);
        await StartedAsync(EvaluateAsync(Secretary, onPaper: false));
        await RateAndCloseAsync(_members[..6]);
        Assert.Equal(
            Enumerable.Repeat(5, 8),
            (await Get<SecretBoxes>().Find(_id))!.Counts!.Select(static row => row.Sum())
        );
    }

    [Theory]
    [InlineData(new[] { 1, 1, 1, 1, 1, 3 }, new[] { 0, 4, 0, 1 })]
    [InlineData(new[] { 0, 1, 1, 1, 3 }, new[] { 1, 2, 0, 1 })]
    [InlineData(new[] { 1, 1, 2, 3, 3, 3 }, new[] { 0, 2, 1, 2 })]
    public async Task Those_who_sent_no_form_lose_their_median_rating_so_equal_ratings_give_equal_counts(
        int[] grades,
        int[] counts
    )
    {
        await BranchOfAsync(20);
        await MeetAsync(GatheringType.OrganisationalLife, _members);
        await StartedAsync(EvaluateAsync(Secretary, onPaper: false));
        await RateAndCloseAsync(_members[..grades.Length], rater => (Grade)grades[IndexOf(rater.Member)]);
        var others = (await EvaluationAsync(Secretary)).Lines.Where(it =>
            IndexOf(it.Member) >= grades.Length && it.Member != Secretary.Member
        );
        Assert.Equal(Enumerable.Repeat(counts, 19 - grades.Length), others.Select(static it => it.Counts!));
    }

    [Fact]
    public async Task Forms_on_phones_need_5_present_and_4_forms_leave_no_counts_anywhere()
    {
        await BranchOfAsync(6);
        var meeting = await MeetAsync(GatheringType.OrganisationalLife, _members[..4]);
        Assert.Equal(EvaluationRefusals.Present, (await EvaluateAsync(Secretary, onPaper: false)).Refusal);
        await MarkAsync(meeting, [Secretary], true);
        await StartedAsync(EvaluateAsync(Secretary, onPaper: false));
        var withOwn = _members.ToDictionary(static it => it.Member, static _ => Grade.Excellent);
        Assert.Equal(
            EvaluationRefusals.Form,
            await Evaluations.Rate(Secretary, _id, new RateMembers(Request, withOwn))
        );
        await RateAndCloseAsync(_members[..4]);
        Assert.True(await Get<SecretBoxes>().Find(_id) is { Ballots: 4, Result: null });
        Assert.Equal(ElectionRefusals.Stage, await Evaluations.Cancel(Secretary, _id, new Proceed(Request)));
        Assert.Equal(EvaluationRefusals.Year, (await EvaluateAsync(Secretary, onPaper: true)).Refusal);
    }

    [Fact]
    public async Task A_mobile_member_is_evaluated_once_a_year_and_paper_counts_must_add_up()
    {
        await BranchOfAsync(3);
        var (home, mobile) = (Secretary, _members[0].Member);
        await BranchOfAsync(5);
        Assert.Null(
            await Get<CommandRunner>()
                .Run(
                    new Changes().Must(
                        $"insert into membership (member, node, since, kind) values ({mobile}, {Branch}, {Now}, 'Card')"
                    )
                )
        );
        Assert.Equal(EvaluationRefusals.Mobile, (await EvaluateAsync(Secretary, onPaper: true, Ids(0))).Refusal);
        await StartedAsync(EvaluateAsync(Secretary, onPaper: true));
        Assert.Equal(EvaluationRefusals.Forms, await CountAsync(7, [1, 4, 0, 0]));
        Assert.Equal(EvaluationRefusals.Counts, await CountAsync(5, [2, 4, 0, 0]));
        Assert.Equal(EvaluationRefusals.Counts, await CountAsync(5, [-1, 4, 0, 0]));
        Assert.Null(await CountAsync(6, [1, 4, 0, 0]));
        var host = await EvaluationAsync(Secretary);
        Assert.Equal([1, 4, 0, 0], host.Lines.Single(it => it.Member == mobile).Counts!);

        await StartedAsync(EvaluateAsync(home, onPaper: true));
        Assert.True(await EvaluationAsync(home) is { Lines.Length: 2, MaxExcellent: 0 });

        Task<Refusal?> CountAsync(int forms, int[] row) =>
            Evaluations.Close(Secretary, _id, new CloseForms(Request, forms, [.. Enumerable.Repeat(row, 6)]));
    }

    [Fact]
    public async Task A_released_grade_and_a_paper_count_get_new_versions_beside_the_old_ones()
    {
        await BranchOfAsync(6);
        await StartedAsync(EvaluateAsync(Secretary, onPaper: true));
        var revisions = Get<EvaluationRevisions>();
        Assert.Null(await Evaluations.Close(Secretary, _id, new CloseForms(Request, 5, Rows([4, 0, 0, 0]))));
        for (var n = 0; n < 6; n++)
        {
            Assert.Null(await GradeAsync(_people.Above, n, Grade.Unqualified));
        }

        Assert.Equal(ElectionRefusals.Stage, await ReviseAsync(Secretary, 0));
        Assert.Null(await Evaluations.Release(Secretary, _id, new Proceed(Request)));

        Assert.Equal(EvaluationRefusals.Own, await ReviseAsync(Secretary, 5));
        Assert.Equal(ElectionRefusals.Committee, await ReviseAsync(_members[1], 0));
        Assert.Null(await ReviseAsync(Secretary, 0));
        Assert.Equal(EvaluationRefusals.Counts, await RecountAsync([9, 0, 0, 0]));
        Assert.Null(await RecountAsync([0, 5, 0, 0]));

        Assert.True(
            (await EvaluationAsync(_members[0])).Own
                is {
                    Grade: Grade.Qualified,
                    Reason: "录错了",
                    Earlier: [{ Grade: Grade.Unqualified, Reason: "支委会研究" }],
                    EarlierCounts: []
                }
        );
        var view = await EvaluationAsync(Secretary);
        Assert.True(view is { Forms: 6, EarlierCounts: [{ Forms: 5, Why: "漏了一张" }] });
        Assert.True(view.Lines[0] is { Counts: [0, 5, 0, 0], EarlierCounts: [[4, 0, 0, 0]] });
        Assert.True(
            await Get<GradeDecisions>().Against(_members[0].Member) is [{ What: "Qualified" } decision]
                && decision.Decider == Secretary.Member
        );

        static int[][] Rows(int[] row) => [.. Enumerable.Repeat(row, 6)];

        Task<Refusal?> ReviseAsync(Actor actor, int member) =>
            Confirming.EditAsync(was =>
                revisions.Revise(actor, _id, new(Request, _members[member].Member, Grade.Qualified, "录错了", Was: was))
            );

        Task<Refusal?> RecountAsync(int[] row) =>
            revisions.Recount(Secretary, _id, new(Request, 6, Rows(row), "漏了一张"));
    }

    private Task<CommandOutcome> EvaluateAsync(Actor actor, bool onPaper, params string[] elsewhere) =>
        Evaluations.Start(
            actor,
            actor.Node,
            new StartEvaluation(Request, Get<HubCalendar>().DateOf(Now).Year, onPaper, elsewhere)
        );

    private async Task RateAndCloseAsync(Actor[] raters, Func<Actor, Grade>? gives = null)
    {
        foreach (var rater in raters)
        {
            var form = (await EvaluationAsync(rater)).Form.ToDictionary(
                static it => it.Member,
                _ => gives?.Invoke(rater) ?? Grade.Qualified
            );
            Assert.Null(await Evaluations.Rate(rater, _id, new RateMembers(Request, form)));
        }

        Assert.All((await EvaluationAsync(Secretary)).Lines, static line => Assert.Null(line.Counts));
        Assert.Null(await Evaluations.Close(Secretary, _id, new CloseForms(Request)));
    }

    private Task<Refusal?> GradeAsync(Actor actor, int member, Grade grade) =>
        Confirming.EditAsync(was =>
            Evaluations.Set(actor, _id, new SetGrade(Request, _members[member].Member, grade, "支委会研究", Was: was))
        );

    private async Task<EvaluationView> EvaluationAsync(Actor actor) =>
        (await Get<EvaluationQueries>().Read(actor, _id))!;
}
