using Grains.Tests.Cases;
using Modules.Study;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Supervision;

public abstract partial class ContactSuite
{
    private string _selection = "";
    private Actor _first = null!,
        _second = null!;

    private SelectionService Selections => Get<SelectionService>();

    private SelectionQueries Seen => Get<SelectionQueries>();

    private Candidates Candidates => Get<Candidates>();

    [Fact]
    public async Task A_post_is_public_for_at_least_10_days_and_the_test_needs_60()
    {
        QuizQuestion[] questions =
        [
            .. Enumerable
                .Range(0, 5)
                .Select(static nth => new QuizQuestion($"q-{nth}", $"第 {nth} 题", ["对", "错"], 0, "党章")),
        ];
        var open = new OpenSelection(Request, _enterprise, "专职书记", "负责党建", Today.AddDays(9), questions);
        Assert.Equal(SelectionRefusals.Days, (await Selections.Open(Committee, open)).Refusal);
        Assert.Equal(RightRefusals.SuperiorOnly, (await Selections.Open(_secretary, open)).Refusal);
        Assert.Equal(CommonRefusals.NotFound, (await Selections.Open(_stranger, open)).Refusal);
        await OpenAsync(questions);
        Assert.Contains(await Seen.Posts(0), it => it.Id == _selection && it.ClosesAt >= it.At.AddDays(10));

        var (passes, fails) = (await ApplyAsync("甲"), await ApplyAsync("乙"));
        Task<Refusal?> HandIn(ByLink who, params int[] answers) =>
            Candidates.Take(
                null,
                new TakeCandidateStep(Request, who.Link, null, CandidateStep.HandIn, answers, null, null)
            );
        Assert.Empty((await Seen.Own(passes))!.Questions);
        Assert.Equal(SelectionRefusals.Step, await HandIn(passes, 0, 0, 0, 0, 0));

        hub.Clock.Advance(TimeSpan.FromDays(11));
        Assert.DoesNotContain(await Seen.Posts(0), it => it.Id == _selection);
        Assert.Equal(
            SelectionRefusals.Closed,
            await Candidates.Apply(_stranger, _selection, new EnterSelection(Request, null, null, null, null, "想来"))
        );
        Assert.Equal(SelectionRefusals.Answers, await HandIn(passes, 0));
        Assert.All(await Task.WhenAll(HandIn(passes, 0, 0, 0, 1, 1), HandIn(fails, 0, 0, 1, 1, 1)), Assert.Null);
        Assert.Equal(SelectionRefusals.Step, await HandIn(fails, 0, 0, 0, 0, 0));
        Assert.Equal((CandidateStage.Examination, "60"), await StandsAsync(passes));
        Assert.Equal((CandidateStage.Failed, "40"), await StandsAsync(fails));
        Assert.Equal(SelectionRefusals.Step, await ExamineAsync(_first, fails, 90));
    }

    [Fact]
    public async Task Nobody_sees_an_examiners_score_until_both_are_in_and_over_20_apart_needs_a_third()
    {
        await OpenAsync();
        var (near, far) = (await PassAsync("甲"), await PassAsync("乙"));
        async Task<string> SeenBy(Actor reader, string name) =>
            string.Join(
                ' ',
                (await Seen.Desk(reader, _selection))!
                    .Candidates.Single(it => it.Name == name)
                    .Scores.Select(static it => it.Score)
            );
        Assert.Equal(
            SelectionRefusals.Examiner,
            await Selections.Name(Committee, _selection, new NameExaminer(Request, ScorePart.Third, _first.Member))
        );
        Assert.Equal(CommonRefusals.NotFound, await ExamineAsync(_head, near, 70));
        Assert.Equal(SelectionRefusals.Score, await ExamineAsync(_first, near, 101));

        Assert.Null(await ExamineAsync(_first, near, 70));
        Assert.Equal(
            ("75 70", "75", "75"),
            (await SeenBy(_first, "甲"), await SeenBy(_second, "甲"), await SeenBy(Committee, "甲"))
        );
        Assert.Equal((CandidateStage.Examination, "75"), await StandsAsync(near));
        Assert.Null(await ExamineAsync(_second, near, 90));
        Assert.Equal(SelectionRefusals.Step, await ExamineAsync(_first, near, 90));
        Assert.Equal((CandidateStage.Decision, "75 70 90"), await StandsAsync(near));

        Assert.All(await Task.WhenAll(ExamineAsync(_first, far, 70), ExamineAsync(_second, far, 91)), Assert.Null);
        Assert.Equal((CandidateStage.ThirdExaminer, "75 70 91"), await StandsAsync(far));
        Assert.Equal(["甲"], (await Seen.GetAll(await ContactAsync())).Select(static it => it.Name));
        var third = await ExaminerAsync(ScorePart.Third);
        Assert.Equal("乙", Assert.Single((await Seen.Desk(third, _selection))!.Candidates).Name);
        Assert.Equal("75", await SeenBy(third, "乙"));
        Assert.Null(await ExamineAsync(third, far, 80));
        Assert.Equal((CandidateStage.Decision, "75 70 91 80"), await StandsAsync(far));
        Assert.Null(await Seen.Desk(_secretary, _selection));
    }

    [Fact]
    public async Task With_both_yeses_the_chosen_is_appointed_all_get_an_answer_and_the_others_are_deleted_after_12_months()
    {
        await OpenAsync();
        var (chosen, other) = (await ShortlistAsync("甲"), await ShortlistAsync("乙"));
        var id = await IdAsync(chosen);
        var end = new EndSelection(Request, "感谢参加", id, SelectionResult.Appointment, 3);
        Assert.Null(await Selections.Decide(Committee, _selection, new DecideCandidate(Request, id, true)));
        Assert.Equal(SelectionRefusals.Public, await Selections.End(Committee, _selection, end));
        hub.Clock.Advance(TimeSpan.FromDays(11));
        Assert.Equal(WorkItemKind.Selection, Assert.Single(await DeskAsync<SelectionQueries>(Committee)).Kind);
        Assert.Equal(SelectionRefusals.Yeses, await Selections.End(Committee, _selection, end));
        Assert.Equal(
            CommonRefusals.NotFound,
            await Selections.Choose(
                new ChooseCandidate(Request, await LinkAsync(await EnterpriseAsync(_branch, UnitCover.Own)), id, true)
            )
        );
        Assert.Null(await Selections.Choose(new ChooseCandidate(Request, _link, id, true)));
        Assert.Null(await Selections.End(Committee, _selection, end));
        Assert.Equal(
            (CandidateStage.NotChosen, "感谢参加"),
            ((await Seen.Own(other))!.Stage, (await Seen.Own(other))!.Answer)
        );
        Assert.Empty(await Seen.GetAll(await ContactAsync()));

        // The post's own rules hold: the person is on the roster, and the post is free.
        var member = await PersonAsync(_branch, "甲");
        Assert.Equal(
            SelectionRefusals.Roster,
            await Selections.Install(
                Committee,
                _selection,
                new InstallChosen(Request, (await PersonAsync(_branch, "丙")).Member)
            )
        );
        Assert.Equal(
            OfficeRefusals.Secretary,
            await Selections.Install(Committee, _selection, new InstallChosen(Request, member.Member))
        );
        Assert.Null(
            await Get<OfficeService>()
                .End(_secretary, _branch.Id, new EndOffice(Request, _secretary.Member, Role.Secretary, null))
        );
        Assert.Null(await Selections.Install(Committee, _selection, new InstallChosen(Request, member.Member)));
        Assert.Equal(
            member.Member,
            Assert.Single(await Get<OfficeService>().Running(_branch.Id, hub.Clock.GetUtcNow())).Member
        );
        Assert.Empty(await DeskAsync<SelectionQueries>(Committee));

        var (forgotten, after) = (await IdAsync(other), (await Seen.Own(other))!.DeletedAt!.Value);
        Assert.Equal(
            (
                await hub.Database.First<DateTimeOffset>($"select ended_at from selection where id = {_selection}")
            ).AddMonths(12),
            after
        );
        await Get<RetentionJob>().Delete(DataKind.Applications, after.AddDays(-2));
        Assert.NotNull(await Seen.Own(other));
        await Get<RetentionJob>().Delete(DataKind.Applications, after.AddDays(2));
        Assert.Null(await Seen.Own(other));
        Assert.Equal(
            0,
            await hub.Database.First<long>($"select count(*) from selection_score where application = {forgotten}")
        );
        Assert.Equal((CandidateStage.Chosen, "75 80 80"), await StandsAsync(chosen));
    }

    [Fact]
    public async Task A_member_who_was_not_chosen_appeals_with_one_tap_and_annulling_opens_the_selection_again()
    {
        await OpenAsync();
        var member = await PersonAsync(_branch, "丁");
        await PersonAsync(_tree.Root, "复查人", Role.Discipline);
        Assert.Null(
            await Candidates.Apply(member, _selection, new EnterSelection(Request, null, null, null, null, "肯干"))
        );
        var id = Assert.Single((await Seen.Own(member.Member)).Applications).Id;
        Assert.Null(await Selections.Mark(Committee, _selection, new GiveScore(Request, id, 60)));
        Assert.All(
            await Task.WhenAll(
                new[] { _first, _second }.Select(it =>
                    Selections.Examine(it, _selection, new GiveScore(Request, id, 80))
                )
            ),
            Assert.Null
        );
        Assert.Null(await Selections.Decide(Committee, _selection, new DecideCandidate(Request, id, false)));
        Assert.Null(await Selections.End(Committee, _selection, new EndSelection(Request, "没有合适的人", null, null)));

        Assert.Equal([DecisionKind.Selection], await Annulments.AnnulAllAsync(hub, member));

        Assert.Equal(CandidateStage.Decision, Assert.Single((await Seen.Own(member.Member)).Applications).Stage);
    }

    [Fact]
    public async Task A_recommended_member_takes_part_only_if_they_agree_and_can_become_a_candidate_for_election()
    {
        await OpenAsync();
        var member = await PersonAsync(_branch, "丁");
        var recommend = new EnterSelection(Request, null, member.Member, null, null, "肯干");
        Assert.Equal(CommonRefusals.NotFound, await Candidates.Recommend(_stranger, _selection, recommend));
        Assert.Equal(
            SelectionRefusals.Self,
            await Candidates.Apply(Committee, _selection, recommend with { Member = null })
        );
        Assert.Null(await Candidates.Recommend(_secretary, _selection, recommend));
        Assert.Equal([ContactNews.Recommended], await NewsAsync(member));
        var id = Assert.Single((await Seen.Own(member.Member)).Applications).Id;
        Assert.Equal(
            SelectionRefusals.Step,
            await Selections.Mark(Committee, _selection, new GiveScore(Request, id, 60))
        );

        var agree = new TakeCandidateStep(Request, null, id, CandidateStep.Agree, null, null, null);
        Assert.Equal(ContactRefusals.LinkInvalid, await Candidates.Take(_secretary, agree));
        Assert.Null(await Candidates.Take(member, agree));
        Assert.Null(await Selections.Mark(Committee, _selection, new GiveScore(Request, id, 60)));
        Assert.Null(await Selections.Examine(_first, _selection, new GiveScore(Request, id, 80)));
        Assert.Null(await Selections.Examine(_second, _selection, new GiveScore(Request, id, 80)));
        Assert.Null(await Selections.Choose(new ChooseCandidate(Request, _link, id, true)));
        Assert.Null(await Selections.Decide(Committee, _selection, new DecideCandidate(Request, id, true)));
        hub.Clock.Advance(TimeSpan.FromDays(11));
        Assert.Null(
            await Selections.End(
                Committee,
                _selection,
                new EndSelection(Request, "感谢参加", id, SelectionResult.Candidacy)
            )
        );
        Assert.Equal(["丁"], await Get<SelectionQueries>().Standing(_branch.Id));
        Assert.Equal([ContactNews.SelectionAnswered], await NewsAsync(member));
    }

    [Fact]
    public async Task A_chosen_member_is_appointed_as_the_selection_ends_if_the_post_is_free()
    {
        Assert.Null(
            await Get<OfficeService>()
                .End(_secretary, _branch.Id, new EndOffice(Request, _secretary.Member, Role.Secretary, null))
        );
        await OpenAsync();
        var member = await PersonAsync(_branch, "丁");
        Assert.Null(
            await Candidates.Apply(member, _selection, new EnterSelection(Request, null, null, null, null, "想来"))
        );
        var id = Assert.Single((await Seen.Own(member.Member)).Applications).Id;
        GiveScore Good() => new(Request, id, 80);
        Assert.Null(
            await Selections.Mark(Committee, _selection, Good())
                ?? await Selections.Examine(_first, _selection, Good())
                ?? await Selections.Examine(_second, _selection, Good())
        );
        Assert.Null(
            await Selections.Choose(new ChooseCandidate(Request, _link, id, true))
                ?? await Selections.Decide(Committee, _selection, new DecideCandidate(Request, id, true))
        );
        hub.Clock.Advance(TimeSpan.FromDays(11));

        Assert.Null(
            await Selections.End(
                Committee,
                _selection,
                new EndSelection(Request, "感谢参加", id, SelectionResult.Appointment, 3)
            )
        );
        var post = Assert.Single(await Get<OfficeService>().Running(_branch.Id, hub.Clock.GetUtcNow()));
        Assert.Equal((member.Member, Role.Secretary), (post.Member, post.Role));
        Assert.Empty(await DeskAsync<SelectionQueries>(Committee));
    }

    [Fact]
    public async Task The_candidates_of_a_selection_that_nobody_ends_are_deleted_12_months_after_it_closed()
    {
        await OpenAsync();
        var link = await PassAsync("甲");
        var closed = await hub.Database.First<DateTimeOffset>(
            $"select closes_at from selection where id = {_selection}"
        );
        await Get<RetentionJob>().Delete(DataKind.Applications, closed.AddMonths(12).AddDays(-2));
        Assert.NotNull(await Seen.Own(link));
        await Get<RetentionJob>().Delete(DataKind.Applications, closed.AddMonths(12).AddDays(2));
        Assert.Equal(
            0,
            await hub.Database.First<long>($"select count(*) from selection_application where selection = {_selection}")
        );
    }

    [Fact]
    public async Task A_disputed_score_is_answered_by_somebody_who_did_not_enter_it()
    {
        await OpenAsync();
        var link = await ApplyAsync("甲");
        var id = await IdAsync(link);
        Assert.Null(await Selections.Mark(Committee, _selection, new GiveScore(Request, id, 59)));
        Assert.Equal((CandidateStage.Failed, "59"), await StandsAsync(link));
        Assert.Null(
            await Candidates.Take(
                null,
                new TakeCandidateStep(
                    Request,
                    link.Link,
                    null,
                    CandidateStep.Dispute,
                    null,
                    ScorePart.Test,
                    "漏加了一页"
                )
            )
        );
        Assert.Empty(await DeskAsync<SelectionQueries>(Committee));
        var line = Assert.Single(await DeskAsync<SelectionQueries>(_head));
        Assert.Equal(Get<WorkingDays>().EndOf(line.Since!.Value, 5), line.Due);

        var answer = new AnswerScoreDispute(Request, id, ScorePart.Test, "确实漏了", 69);
        Assert.Equal(SelectionRefusals.OwnScore, await Selections.Answer(Committee, _selection, answer));
        Assert.Null(await Selections.Answer(_head, _selection, answer));
        Assert.Equal((CandidateStage.Examination, "69"), await StandsAsync(link));
        Assert.Equal(
            new ScoreDispute("漏加了一页", line.Due!.Value, 59, "确实漏了"),
            (await Seen.Own(link))!.Scores[0].Dispute
        );
    }

    [Fact]
    public async Task Somebody_without_an_account_applies_once_for_a_post_whatever_link_they_bring()
    {
        await OpenAsync();
        var twice = await Task.WhenAll(Apply("13800138000"), Apply("138 0013 8000"));
        Assert.Equal([SelectionRefusals.Entered], twice.OfType<Refusal>());
        Assert.Null(await Apply("13800138001"));

        _enterprise = await EnterpriseAsync(_branch, UnitCover.Own);
        await OpenAsync();
        Assert.Null(await Apply("13800138000"));

        Task<Refusal?> Apply(string phone) =>
            Candidates.Apply(
                null,
                _selection,
                new EnterSelection(Request, Ids.New(""), null, "甲", phone, "做过五年党务")
            );
    }

    private async Task OpenAsync(QuizQuestion[]? questions = null)
    {
        _selection = (
            await Selections.Open(
                Committee,
                new OpenSelection(Request, _enterprise, "专职书记", "负责党建", Today.AddDays(10), questions)
            )
        ).Result;
        (_first, _second) = (await ExaminerAsync(ScorePart.First), await ExaminerAsync(ScorePart.Second));
    }

    private async Task<Actor> ExaminerAsync(ScorePart part)
    {
        var examiner = await PersonAsync(_tree.Root, $"考官{part}");
        Assert.Null(await Selections.Name(Committee, _selection, new NameExaminer(Request, part, examiner.Member)));
        return examiner;
    }

    private async Task<ByLink> ApplyAsync(string name)
    {
        var requested = new EnterSelection(Request, Ids.New(""), null, name, "13800138000", "做过五年党务");
        Assert.All(
            await Task.WhenAll(
                Candidates.Apply(null, _selection, requested),
                Candidates.Apply(null, _selection, requested)
            ),
            Assert.Null
        );
        return requested;
    }

    private async Task<ByLink> PassAsync(string name)
    {
        var link = await ApplyAsync(name);
        Assert.Null(await Selections.Mark(Committee, _selection, new GiveScore(Request, await IdAsync(link), 75)));
        return link;
    }

    private async Task<ByLink> ShortlistAsync(string name)
    {
        var link = await PassAsync(name);
        Assert.Equal((null, null), (await ExamineAsync(_first, link, 80), await ExamineAsync(_second, link, 80)));
        return link;
    }

    private async Task<Refusal?> ExamineAsync(Actor actor, ByLink whom, int score) =>
        await Selections.Examine(actor, _selection, new GiveScore(Request, await IdAsync(whom), score));

    private async Task<string> IdAsync(ByLink link) => (await Seen.Own(link))!.Id;

    private async Task<(CandidateStage, string)> StandsAsync(ByLink link) =>
        await Seen.Own(link) is { } own
            ? (own.Stage, string.Join(' ', own.Scores.Select(static it => it.Score)))
            : default;
}
