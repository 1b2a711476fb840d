using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;

namespace Grains.Tests.Study;

public sealed class SqliteQuizTests(SqliteGrains hub) : QuizSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresQuizTests(PostgresGrains hub) : QuizSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Five questions a day.</summary>
public abstract class QuizSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly StudyFixture _scene = new(hub);
    private readonly Quiz _quiz = hub.Services.GetRequiredService<Quiz>();
    private Actor _reader = null!;

    public async Task InitializeAsync()
    {
        // At noon, so that no test runs into another day, and weeks after what the tests before have published.
        var (calendar, now) = (new HubCalendar(), hub.Clock.GetUtcNow());
        hub.Clock.Advance(
            calendar.At(StudyRules.MondayOf(calendar.DateOf(now)).AddDays(36), new TimeOnly(12, 0)) - now
        );
        await _scene.SetAsync();
        _reader = await _scene.MemberAsync(_scene.Branch);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Each_answer_is_stored_at_once_and_the_key_leaves_the_hub_only_after_it()
    {
        await PublishAsync(7);
        var requested = await OpenAsync();
        Assert.Equal(5, requested.Cards.Length);
        Assert.All(requested.Cards, static card =>
            Assert.Equal((null, null, null, null), (card.Choice, card.Correct, card.Right, card.Why))
        );

        var view = await AnswerAsync(requested, 1, right: true);
        Assert.Equal(
            (0, true, 0, "因为第一项是对的"),
            (view.Cards[0].Choice, view.Cards[0].Correct, view.Cards[0].Right, view.Cards[0].Why)
        );
        Assert.All(view.Cards[1..], static card => Assert.Null(card.Right));

        // Another device goes on from there, and its answer to the same question changes nothing.
        Assert.Equal(0, (await OpenAsync()).Cards[0].Choice);
        Assert.Equal(0, (await AnswerAsync(requested, 1, right: false)).Cards[0].Choice);
    }

    [Theory]
    [InlineData(5, 2)]
    [InlineData(4, 1)]
    [InlineData(3, 1)]
    [InlineData(2, 0)]
    public async Task Two_points_if_all_answers_are_right_one_if_60_percent_are_and_only_for_the_first_round_of_the_day(
        int right,
        int points
    )
    {
        await PublishAsync(10);
        Assert.Equal(points, (await RoundAsync(await OpenAsync(), right)).Points);
        Assert.Equal(points, await PointsAsync());

        var second = await RoundAsync(await OpenAsync(again: true), 5);
        Assert.Equal((6, null), (second.Cards[0].Nth, second.Points));
        Assert.Equal(points, await PointsAsync());
    }

    [Fact]
    public async Task A_mistake_comes_back_after_1_7_and_30_days()
    {
        await PublishAsync(1);
        var wrong = await RoundAsync(await OpenAsync(), 0);
        var day = wrong.Day;
        foreach (var days in new[] { 1, 7, 30 })
        {
            Assert.Equal(day.AddDays(days), Assert.Single((await OpenAsync()).Mistakes).Day);
            Assert.Equal(day.AddDays(days), Assert.Single(await _quiz.Mistakes(_reader)).Day);
            hub.Clock.Advance(TimeSpan.FromDays(days - 1));
            Assert.Equal(days == 1 ? 1 : 0, (await OpenAsync()).Cards.Length);
            hub.Clock.Advance(TimeSpan.FromDays(1));
            day = (await RoundAsync(await OpenAsync(), 1)).Day;
        }

        Assert.Empty((await OpenAsync()).Mistakes);
    }

    [Fact]
    public async Task When_a_wrong_key_is_corrected_points_are_added_and_never_taken_away()
    {
        var item = await PublishAsync(1);
        Assert.Equal(0, (await RoundAsync(await OpenAsync(), 0)).Points);
        var other = _reader;
        _reader = await _scene.MemberAsync(_scene.Branch);
        Assert.Equal(2, (await RoundAsync(await OpenAsync(), 1)).Points);

        Assert.Equal(
            (null, 2),
            await _scene.Study.Save(
                _scene.Writer(_scene.Branch),
                item,
                Text(1, right: 1) with
                {
                    Revision = 1,
                    Reason = "答案有误",
                }
            )
        );
        Assert.Null(
            await _scene.Study.Submit(_scene.Writer(_scene.Branch), item, new StepItem(StudyFixture.Request(), 2))
        );
        Assert.Null(
            await _scene.Study.Release(_scene.Editor(_scene.Branch), item, new StepItem(StudyFixture.Request(), 2))
        );
        await _quiz.Run(hub.Grains, hub.Clock.GetUtcNow(), default);

        Assert.Equal(2, await PointsAsync());
        _reader = other;
        Assert.Equal(2, await PointsAsync());
        Assert.Empty((await OpenAsync()).Mistakes);
    }

    [Fact]
    public async Task A_question_needs_its_right_answer_and_an_explanation_and_goes_with_its_item()
    {
        var text = Text(1);
        var lacking = await _scene.WriteAsync(
            _scene.Branch,
            text with
            {
                Questions = [text.Questions![0] with { Why = "" }],
            }
        );
        Assert.Equal(
            StudyRefusals.Question with
            {
                Zh = "第 1 题：请填写解释。",
                En = "Question 1: explain why the answer is right.",
            },
            await _scene.Study.Submit(_scene.Writer(_scene.Branch), lacking, new StepItem(StudyFixture.Request(), 1))
        );

        // JSON may hold null where the type does not.
        Assert.Equal(
            StudyRefusals.Question,
            (
                await _scene.Study.Save(
                    _scene.Writer(_scene.Branch),
                    lacking,
                    text with
                    {
                        Revision = 1,
                        Questions = [null!],
                    }
                )
            ).Refusal
        );

        var item = await PublishAsync(2);
        var requested = await OpenAsync();
        Assert.Equal(2, requested.Cards.Length);
        Assert.Null(
            await _scene.Study.Withdraw(
                _scene.Editor(_scene.Branch),
                item,
                new StepWhy(StudyFixture.Request(), 1, "有误")
            )
        );
        Assert.Empty((await OpenAsync()).Cards);
        Assert.Equal(
            CommonRefusals.NotFound,
            (await _quiz.Answer(_reader, new AnswerQuiz(requested.Day, 1, 0))).Refusal
        );
        Assert.Empty((await _quiz.Open(await _scene.MemberAsync(_scene.Village), new OpenQuiz(false))).View!.Cards);
    }

    [Fact]
    public async Task A_question_with_several_answers_takes_exactly_the_right_ones()
    {
        await _scene.PublishAsync(
            _scene.Branch,
            Text(3) with
            {
                Questions = [.. Text(3).Questions!.Select(static it => it with { RightOnes = [2, 0] })],
            }
        );
        var requested = await OpenAsync();
        Assert.All(requested.Cards, static it => Assert.True(it is { Multiple: true, RightOnes: null }));
        Assert.Equal(CommonRefusals.Invalid, (await _quiz.Answer(_reader, new(requested.Day, 1, 0, [0, 3]))).Refusal);
        await _quiz.Answer(_reader, new(requested.Day, 1, 2, [2, 0]));
        await _quiz.Answer(_reader, new(requested.Day, 2, 0, [0, 1, 2]));
        await _quiz.Answer(_reader, new(requested.Day, 3, 0));
        Assert.True(
            (await OpenAsync()).Cards
                is [
                    { Correct: true, Choice: 0, Choices: [0, 2], RightOnes: [0, 2] },
                    { Correct: false },
                    { Correct: false },
                ]
        );
    }

    private Task<string> PublishAsync(int questions) => _scene.PublishAsync(_scene.Branch, Text(questions));

    private static SaveItem Text(int questions, int right = 0) =>
        StudyFixture.Text("有题的文章") with
        {
            Questions =
            [
                .. Enumerable
                    .Range(1, questions)
                    .Select(n => new QuizQuestion(
                        $"question-number-{n}",
                        $"第{n}题",
                        ["一", "二", "三"],
                        right,
                        "因为第一项是对的"
                    )),
            ],
        };

    private async Task<QuizView> OpenAsync(bool again = false) =>
        (await _quiz.Open(_reader, new OpenQuiz(again))).View!;

    private async Task<QuizView> AnswerAsync(QuizView view, int nth, bool right) =>
        (await _quiz.Answer(_reader, new AnswerQuiz(view.Day, nth, right ? 0 : 1))).View!;

    private async Task<QuizView> RoundAsync(QuizView view, int right)
    {
        foreach (var (at, card) in view.Cards.Index())
        {
            view = await AnswerAsync(view, card.Nth, at < right);
        }

        return view;
    }

    private async Task<long> PointsAsync() =>
        await hub.Database.First<long>(
            $"select cast(coalesce(sum(points), 0) as bigint) from ledger where member = {_reader.Member} and rule = 'quiz'"
        );
}
