using Modules.Supervision;
using Platform.Core;

namespace Grains.Tests.Supervision;

public abstract partial class AssessmentSuite
{
    [Fact]
    public async Task Each_fact_belongs_to_who_held_the_post_that_day_and_only_they_and_the_level_above_read_it()
    {
        await DutiesAsync(_branch, done: 3, owed: 4);
        await ThemeDayAsync();
        Reach(Today.AddDays(1));
        var next = await HandOverAsync();
        await ThemeDayAsync();
        await FindingAsync(major: false);

        var (old, current) = ((await FileAsync(_secretary, _secretary))!, (await FileAsync(_above, next))!);
        Assert.Equal(
            (1, 3, 4, 0, 56),
            (old.Gatherings.Length, old.Duties.Numerator, old.Duties.Denominator, old.Audits.Length, old.HoursTarget)
        );
        Assert.Equal((1, 0, 1), (current.Gatherings.Length, current.Duties.Denominator, current.Audits.Length));
        Assert.NotNull(await FileAsync(_top, _secretary));
        Assert.All(
            await Task.WhenAll(
                FileAsync(next, _secretary),
                FileAsync(_neighbour, next),
                FileAsync(await HolderAsync(_branch, Role.Deputy), next),
                FileAsync(next, _above)
            ),
            Assert.Null
        );
        Assert.Equal(4, (await Get<FileTerms>().List(_above, "", 0, default)).Length);
    }

    [Theory]
    [InlineData("[[3,1,0,0]]", 0)]
    [InlineData("[[3,1,1,0]]", 1)]
    public async Task Ratings_are_shown_only_with_at_least_5_ballots(string counts, int shown)
    {
        var id = NewId;
        await hub.Database.Execute(
            $"insert into evaluation (id, node, year, on_paper, stage, at) values ({id}, {_branch.Id}, {Today.Year}, 0, 'Announced', {Now})"
        );
        await hub.Database.Execute(
            $"insert into evaluation_grade (member, year, evaluation, place) values ({_secretary.Member}, {Today.Year}, {id}, 0)"
        );
        await hub.Database.Execute(
            $"insert into secret_box (id, questions, options, voters, ballots, result) values ({id}, 1, 4, 9, 5, {counts})"
        );
        Assert.Equal(shown, (await FileAsync(_above, _secretary))!.Ratings.Length);
    }

    [Fact]
    public async Task The_debrief_is_drafted_on_1_December_and_only_the_secretary_changes_its_words()
    {
        var words = new WriteDebrief(NewId, Today.Year, DebriefPart.Problems, "夜班党员到会少");
        Reach(new DateOnly(Today.Year, 11, 30));
        Assert.Null((await FileAsync(_secretary, _secretary))!.Debrief);
        Assert.Equal(
            SecretaryFileRefusals.DebriefEarly,
            await Get<SecretaryFileService>().Write(_secretary, _secretary.Member, words)
        );

        Reach(Today.AddDays(1));
        Assert.Equal("debrief", Assert.Single(await DeskAsync(_secretary, WorkItemKind.SecretaryFile)).Variant);
        Assert.Equal(
            SecretaryFileRefusals.FileOwnOnly,
            await Get<SecretaryFileService>().Write(_above, _secretary.Member, words)
        );
        Assert.Null(await Get<SecretaryFileService>().Write(_secretary, _secretary.Member, words));
        Assert.Equal(
            ["", words.Text!, ""],
            (await FileAsync(_above, _secretary))!.Debrief!.Select(static it => it.Text)
        );
        Assert.Empty(await DeskAsync(_secretary, WorkItemKind.SecretaryFile));
    }

    [Theory]
    [InlineData(Role.Secretary)]
    [InlineData(Role.Instructor)]
    public async Task Up_to_5_goals_are_agreed_in_January_and_marked_in_December_with_a_reason_and_a_reply(Role role)
    {
        var (goals, holder, year) = (
            Get<Goals>(),
            role == Role.Secretary ? _secretary : await HolderAsync(_branch, role),
            Today.Year + 1
        );
        Assert.Equal(SecretaryFileRefusals.GoalTime, await ProposeAsync(Today.Year));
        Reach(new DateOnly(year, 1, 31));
        Assert.Equal("propose", Assert.Single(await DeskAsync(holder, WorkItemKind.SecretaryFile)).Variant);
        Assert.Equal(
            [SecretaryFileRefusals.MaxGoals],
            (await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => ProposeAsync(year)))).OfType<Refusal>()
        );
        Assert.Contains(await DeskAsync(_above, WorkItemKind.SecretaryFile), static it => it.Variant == "agree");
        Assert.Equal(SecretaryFileRefusals.GoalParty, await StepAsync(holder, GoalStep.Agree));
        Assert.Null(await StepAsync(_above, GoalStep.Agree));
        await ThemeDayAsync();

        Reach(new DateOnly(year, 11, 30));
        Assert.Equal(SecretaryFileRefusals.GoalTime, await StepAsync(_above, GoalStep.Mark));
        Reach(Today.AddDays(1));
        Assert.Equal(
            (SecretaryFileRefusals.GoalParty, AssessmentRefusals.Text),
            (await StepAsync(holder, GoalStep.Mark), await StepAsync(_above, GoalStep.Mark, ""))
        );
        Assert.Null(await StepAsync(_above, GoalStep.Mark) ?? await StepAsync(holder, GoalStep.Reply, "明年补上"));
        var goal = (await FileAsync(holder, holder))!.Goals[0];
        Assert.Equal(
            (GoalMark.Partly, "只讲了一次", "明年补上", 1),
            (goal.Mark, goal.Reason, goal.Reply, goal.Evidence.Count)
        );

        Task<Refusal?> ProposeAsync(int requested) =>
            goals.Propose(
                holder,
                holder.Member,
                new ProposeGoal(NewId, _branch.Id, requested, "讲两次党课", new(ProofKind.Gatherings, "lesson", 2))
            );

        async Task<Refusal?> StepAsync(Actor actor, GoalStep step, string text = "只讲了一次") =>
            (await FileAsync(actor, holder))!.Goals[0] is var first
                ? await goals.Step(actor, first.Id, new StepGoal(NewId, first.Version, step, text, GoalMark.Partly))
                : null;
    }

    [Fact]
    public async Task An_objection_to_a_figure_is_answered_from_above_within_5_working_days()
    {
        var files = Get<SecretaryFileService>();
        Assert.Null(
            await files.Object(
                _secretary,
                _secretary.Member,
                new ObjectToFile(NewId, Today.Year, FileFigure.Visits, "少了一次")
            )
        );
        Assert.Equal(EndOf(Today.AddDays(7)), Assert.Single(await DeskAsync(_above, WorkItemKind.SecretaryFile)).Due);
        var id = Assert.Single((await FileAsync(_above, _secretary))!.Objections).Id;
        Assert.Equal(
            RightRefusals.SuperiorOnly,
            await files.Answer(_secretary, id, new AnswerObjection(NewId, "无误"))
        );
        Assert.Null(await files.Answer(_above, id, new AnswerObjection(NewId, "已补记")));
        Assert.Equal("已补记", Assert.Single((await FileAsync(_secretary, _secretary))!.Objections).Answer);
        Assert.Empty(await DeskAsync(_above, WorkItemKind.SecretaryFile));
    }

    [Fact]
    public async Task The_roots_secretary_cannot_object_because_nobody_above_could_answer()
    {
        Assert.Equal(
            SecretaryFileRefusals.ObjectionAtRoot,
            await Get<SecretaryFileService>()
                .Object(_top, _top.Member, new ObjectToFile(NewId, Today.Year, FileFigure.Visits, "少了一次"))
        );
        Assert.Empty((await FileAsync(_top, _top))!.Objections);
    }

    private Task<SecretaryFile?> FileAsync(Actor actor, Actor of) =>
        Get<SecretaryFileQueries>().Read(actor, of.Member, null);
}
