using Grains.Gatherings;
using Platform.Core;

namespace Grains.Tests.Gatherings;

/// <summary>Questions with up-votes.</summary>
public sealed class QuestionTests(HubFixture hub) : IClassFixture<HubFixture>
{
    private async Task<TestGathering> With(int members)
    {
        var gathering = await new TestGathering(hub).Opened(members);
        for (var n = 1; n <= members; n++)
        {
            await gathering.Enter($"m-{n}");
        }

        return gathering;
    }

    private static async Task<long> Ask(TestGathering gathering, string member, string id, string text = "何时开班？")
    {
        var answer = await gathering.Do(new AskQuestion(HubFixture.Actor(member), id, text));
        Assert.Null(answer.Refusal);
        return answer.Seq;
    }

    private static Task<RoomAnswer> Vote(TestGathering gathering, string member, long seq, bool on = true) =>
        gathering.Do(new React(HubFixture.Actor(member), seq, QuestionState.UpVote, on));

    private async Task<QuestionState[]> Questions(TestGathering gathering) =>
        (await gathering.Grain.Subscribe("n-9", hub.Grains.Listen<IRelayObserver>(new TestRelay())))!.State.Questions;

    [Fact]
    public async Task A_question_is_asked_once_voted_for_and_answered()
    {
        var gathering = await With(3);
        var seq = await Ask(gathering, "m-1", "q-1");
        Assert.Equal(seq, await Ask(gathering, "m-1", "q-1", "别的"));
        await Vote(gathering, "m-2", seq);
        await Vote(gathering, "m-3", seq);
        await Vote(gathering, "m-3", seq);
        Assert.Equal(
            "react.emoji",
            (await gathering.Do(new React(HubFixture.Actor("m-2"), seq, "❓", true))).Refusal!.Rule
        );
        Assert.Equal(
            "right.officer-only",
            (await gathering.Do(new AnswerQuestion(HubFixture.Actor("m-2"), seq, ""))).Refusal!.Rule
        );
        await gathering.Do(new AnswerQuestion(HubFixture.Secretary, seq, "下周三"));
        await gathering.Pass(RoomLimits.TickInterval);

        var question = Assert.Single(await Questions(gathering));
        Assert.Equal((2, true, "下周三"), (question.Votes, question.Answered, question.Answer));
        Assert.Equal([new Reacted(seq, QuestionState.UpVote)], (await gathering.Enter("m-2", "d-2")).Entrance!.Reacted);
    }

    [Fact]
    public async Task A_merged_question_keeps_every_vote_and_counts_each_member_once()
    {
        var gathering = await With(4);
        var (first, second) = (await Ask(gathering, "m-1", "q-1"), await Ask(gathering, "m-2", "q-2", "什么时候开班"));
        await Vote(gathering, "m-1", first);
        await Vote(gathering, "m-3", first);
        await Vote(gathering, "m-3", second);
        await Vote(gathering, "m-4", second);

        Assert.Null((await gathering.Do(new MergeQuestion(HubFixture.Secretary, second, first))).Refusal);
        await gathering.Pass(RoomLimits.TickInterval);

        var questions = await Questions(gathering);
        Assert.Equal((3, first), (questions[0].Votes, questions[1].MergedInto));
        Assert.Equal("question.target", (await Vote(gathering, "m-1", second)).Refusal!.Rule);
        Assert.Equal(
            "question.target",
            (await gathering.Do(new MergeQuestion(HubFixture.Secretary, second, first))).Refusal!.Rule
        );
        Assert.Equal(
            "question.target",
            (await gathering.Do(new MergeQuestion(HubFixture.Secretary, first, first))).Refusal!.Rule
        );
    }

    [Fact]
    public async Task A_question_is_hidden_like_a_message_and_is_no_message()
    {
        var gathering = await With(2);
        var seq = await Ask(gathering, "m-1", "q-1");
        Assert.Equal(
            "post.target",
            (await gathering.Do(new Post(HubFixture.Actor("m-2"), "c-1", "回", seq, null))).Refusal!.Rule
        );
        Assert.Null((await gathering.Do(new Hide(HubFixture.Secretary, seq, "离题"))).Refusal);
        Assert.True(Assert.Single(await Questions(gathering)).Hidden);
        Assert.DoesNotContain(gathering.Stored.Log, static entry => entry.Kind == EntryKind.Message);
    }

    [Fact]
    public async Task The_author_of_a_hidden_question_reads_why_and_appeals()
    {
        var gathering = await With(2);
        var seq = await Ask(gathering, "m-1", "q-1");
        await gathering.Do(new Hide(HubFixture.Secretary, seq, "离题"));

        Assert.True(Assert.Single(await Questions(gathering)) is { Why: "离题", Recalled: false });
        Assert.Equal(
            ModerationRefusals.AppealTarget,
            (await gathering.Do(new Appeal(HubFixture.Actor("m-2"), seq, "切题"))).Refusal
        );
        Assert.Null((await gathering.Do(new Appeal(HubFixture.Actor("m-1"), seq, "切题"))).Refusal);
    }

    [Fact]
    public async Task Its_author_recalls_a_question_until_it_is_answered_or_stands_for_others()
    {
        var gathering = await With(2);
        var (late, answered) = (await Ask(gathering, "m-1", "q-1"), await Ask(gathering, "m-1", "q-2"));
        var (kept, merged) = (await Ask(gathering, "m-1", "q-3"), await Ask(gathering, "m-2", "q-4"));
        await gathering.Do(new AnswerQuestion(HubFixture.Secretary, answered, "下周三"));
        await gathering.Do(new MergeQuestion(HubFixture.Secretary, merged, kept));
        hub.Clock.Advance(RoomLimits.RecallWithin * 2);

        Assert.Equal(TakeBackRefusals.Other, await Recall("m-2", late));
        Assert.Null(await Recall("m-1", late));
        Assert.Equal(TakeBackRefusals.TakenUp, await Recall("m-1", answered));
        Assert.Equal(TakeBackRefusals.TakenUp, await Recall("m-1", kept));
        Assert.Null(await Recall("m-2", merged));
        Assert.Equal([true, false, false, true], (await Questions(gathering)).Select(static it => it.Hidden));
        Assert.Equal([true, false, false, true], (await Questions(gathering)).Select(static it => it.Recalled));

        async Task<Refusal?> Recall(string member, long seq) =>
            (await gathering.Do(new TakeBack(HubFixture.Actor(member), seq))).Refusal;
    }

    [Fact]
    public void A_snapshot_carries_the_most_wanted_and_the_newest_of_many_questions()
    {
        QuestionState[] all =
        [
            .. Enumerable
                .Range(1, 5_000)
                .Select(static seq => new QuestionState(
                    new Entry(seq, EntryKind.Question, default),
                    Hidden: seq == 1,
                    Votes: seq is 1 or 700 ? 9 : 0
                )),
        ];

        var carried = Array.ConvertAll(QuestionsState.ForSnapshot(all), static it => it.Entry.Seq);

        Assert.Equal(RoomLimits.SnapshotQuestions, carried.Length);
        Assert.Equal((false, true, true), (carried.Contains(1), carried.Contains(700), carried.Contains(5_000)));
    }

    [Fact]
    public async Task A_question_out_of_bounds_is_refused_and_only_open_ones_count_towards_the_limit()
    {
        var gathering = await With(1);
        var me = HubFixture.Actor("m-1");
        Assert.Equal("question.text", (await gathering.Do(new AskQuestion(me, "q-0", " "))).Refusal!.Rule);
        Assert.Equal(
            "question.text",
            (await gathering.Do(new AskQuestion(me, "q-0", new string('问', 201)))).Refusal!.Rule
        );
        var requested = new List<long>();
        foreach (var batch in Enumerable.Range(0, RoomLimits.MaxQuestions).Chunk(RoomLimits.BatchCommands))
        {
            var answers = await gathering.Grain.Submit(
                "n-1",
                [.. batch.Select(n => new AskQuestion(me, $"q-{n}", "何时？"))]
            );
            Assert.All(answers, static it => Assert.Null(it.Refusal));
            requested.AddRange(answers.Select(static it => it.Seq));
        }

        RoomCommand[] makeRoom =
        [
            new MergeQuestion(HubFixture.Secretary, requested[1], requested[0]),
            new Hide(HubFixture.Secretary, requested[2], "离题"),
            new AnswerQuestion(HubFixture.Secretary, requested[3], ""),
            new TakeBack(me, requested[4]),
        ];
        foreach (var command in makeRoom)
        {
            Assert.Equal(
                FloorRefusals.QuestionTooMany,
                (await gathering.Do(new AskQuestion(me, "q-more", "还有"))).Refusal
            );
            Assert.Null((await gathering.Do(command)).Refusal);
            await Ask(gathering, "m-1", $"after-{command.GetType().Name}");
        }

        Assert.Equal("question.too-many", (await gathering.Do(new AskQuestion(me, "q-more", "还有"))).Refusal!.Rule);
        Assert.Equal(
            "question.answer",
            (
                await gathering.Do(
                    new AnswerQuestion(
                        HubFixture.Secretary,
                        (await Questions(gathering))[0].Entry.Seq,
                        new string('答', 501)
                    )
                )
            )
                .Refusal!
                .Rule
        );
    }
}
