using Dapper;
using Grains.Tests.Support;
using Modules.Cases;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Migrations;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    private SuggestionService Suggestions => Get<SuggestionService>();

    [Fact]
    public async Task A_follower_reads_the_promised_day_in_each_version_of_the_answer()
    {
        var (id, follower) = (
            await SuggestAsync(_member, "车棚加一排充电插座"),
            (await PeopleAsync(("陈三", _branch, null)))[0]
        );
        Assert.Null(await Suggestions.Follow(follower, id, new FollowSuggestion(NewId, true)));
        await TakeAsync(_deputy, id, CaseStep.Accept);
        foreach (var day in new[] { 20, 27 })
        {
            Assert.Null(
                await TryAsync(
                    _deputy,
                    id,
                    CaseStep.Answer,
                    answer: Written with
                    {
                        Outcome = "planned",
                        Day = new DateOnly(2026, 11, day),
                    }
                )
            );
        }

        await AnswerAsync(_deputy, id, "done");

        Assert.Equal(
            "2026-11-20,2026-11-27,",
            string.Join(',', (await ViewAsync(id, follower)).Answers.Select(static it => it.Day))
        );
    }

    [Fact]
    public async Task A_suggestion_is_answered_within_15_days_and_a_promised_one_stays_on_the_desk_until_its_day()
    {
        var id = await SuggestAsync(_member, "食堂晚上多开半小时");
        Assert.Equal(("周副书记", EndOf(10, 27)), ((await ViewAsync(id)).Summary.Officer, (await ViewAsync(id)).DueAt));
        await TakeAsync(_deputy, id, CaseStep.Accept);
        Assert.Equal(
            CaseRefusals.Answer,
            await TryAsync(_deputy, id, CaseStep.Answer, answer: Written with { Outcome = "declined", Findings = "" })
        );
        Assert.Equal(
            CaseRefusals.Promise,
            await TryAsync(_deputy, id, CaseStep.Answer, answer: Written with { Outcome = "planned" })
        );
        Assert.Null(
            await TryAsync(
                _deputy,
                id,
                CaseStep.Answer,
                answer: Written with
                {
                    Outcome = "planned",
                    Day = new DateOnly(2026, 11, 20),
                }
            )
        );

        await WakeAsync(11, 20);
        Assert.True((await _desk.List(_deputy, false, null)).Items is [{ IsLate: false, IsMine: true }]);
        await WakeAsync(11, 21);
        Assert.True(await SeesAsync(_above, id));
        await AnswerAsync(_deputy, id, "done");
        Assert.Empty((await _desk.List(_deputy, false, null)).Items);
    }

    [Fact]
    public async Task Suggestions_from_before_the_engine_keep_their_owners_followers_and_answers()
    {
        var (open, done, follower) = (Scene.Id("s-"), Scene.Id("s-"), (await PeopleAsync(("陈一", _branch, null)))[0]);
        await hub.Database.Execute(
            $"""
            insert into suggestion (id, chat, seq, member, text, at, owner, node, state, due_at, answer,
                answered_at) values
                ({open}, {open}, 1, {_member.Member}, '食堂晚点关门', {Now}, {_deputy.Member}, {_branch.Id}, 'Open',
                {EndOf(10, 27)}, '', null),
                ({done}, {done}, 1, {_member.Member}, '换一盏灯', {Now}, {_deputy.Member}, {_branch.Id}, 'Done',
                {EndOf(10, 27)}, '已换好', {Now})
            """
        );
        await hub.Database.Execute(
            $"insert into suggestion_follower (member, suggestion, at) values ({follower.Member}, {done}, {Now})"
        );

        foreach (
            var copy in Migration
                .All.Single(static it => it.Name == "0092_talk")
                .Shared.Split(";\n")
                .Where(static it => it.TrimStart().StartsWith("insert", StringComparison.Ordinal))
        )
        {
            using var lease = await hub.Database.WriteAsync(default);
            await lease.Connection.ExecuteAsync(copy);
        }

        var answered = (await _cases.Open(CaseCaller.From(_member), $"cs-{done[2..]}"))!;
        Assert.Equal(
            ("已换好", PartyRole.Follower),
            (answered.Answers.Single().Decision, answered.Party(follower.Member)!.Role)
        );
        Assert.True((await _desk.List(_deputy, false, null)).Items is [{ IsMine: true, Subject: "食堂晚点关门" }]);
        await TakeAsync(_deputy, $"cs-{open[2..]}", CaseStep.Accept);
        await AnswerAsync(_deputy, $"cs-{open[2..]}", "done");
    }

    [Fact]
    public async Task A_merge_is_taken_back_until_the_earlier_suggestion_is_answered()
    {
        var second = (await PeopleAsync(("陈一", _branch, null)))[0];
        var earlier = await SuggestAsync(_member, "站点门口装一个充电柜");
        MoveTo(10, 9);
        var later = await SuggestAsync(second, "雨披该换新的了");
        var deadline = (await Get<CaseService>().Open(CaseCaller.Hub, later))!.Row.DueAt;
        Assert.Null(await Suggestions.Merge(_deputy, later, new MergeSuggestion(NewId, earlier)));
        Assert.Equal(CaseRefusals.DeskOnly, await UnmergeAsync(second));

        Assert.Null(await UnmergeAsync(_deputy));
        var row = (await Get<CaseService>().Open(CaseCaller.Hub, later))!.Row;
        Assert.Equal((CaseState.Accepted, null, deadline), (row.State, row.Ending, row.DueAt));
        Assert.Null(await Get<CaseService>().Open(CaseCaller.From(second), earlier));
        Assert.Contains(CaseStep.Withdraw, (await ViewAsync(earlier, _member)).May);

        Assert.Null(await Suggestions.Merge(_deputy, later, new MergeSuggestion(NewId, earlier)));
        await AnswerAsync(_deputy, earlier, "done");
        Assert.Contains(CaseStep.Solved, (await ViewAsync(earlier, second)).May);
        Assert.Equal(SuggestionRefusals.AnsweredSince, await UnmergeAsync(_deputy));

        Task<Refusal?> UnmergeAsync(Actor actor) =>
            Suggestions.Unmerge(actor, later, new TakeStepBack(NewId, "不是一回事"));
    }

    [Fact]
    public async Task A_merged_suggestion_names_its_author()
    {
        var earlier = await SuggestAsync(_member, "站点门口装一个充电柜");
        MoveTo(10, 9);
        var later = await SuggestAsync((await PeopleAsync(("陈一", _branch, null)))[0], "站点门口装两个充电柜");
        Assert.Null(await Suggestions.Merge(_deputy, later, new MergeSuggestion(NewId, earlier)));
        Assert.Equal(
            "陈一：站点门口装两个充电柜",
            (await ViewAsync(earlier)).Entries.Single(static it => it.Word == "merged").Text
        );
    }

    [Fact]
    public async Task Similar_suggestions_are_shown_within_their_organisation_and_merging_keeps_authors_and_followers()
    {
        var people = await PeopleAsync(("陈一", _branch, null), ("陈二", _branch, null), ("陈三", _committee, null));
        var (second, follower, outsider) = (people[0], people[1], people[2]);
        var earlier = await SuggestAsync(_member, "站点门口装一个充电柜");
        MoveTo(10, 9);
        var later = await SuggestAsync(second, "站点门口装两个充电柜");
        await SuggestAsync(second, "雨披该换新的了");
        Assert.Equal([earlier, later], await SimilarAsync(follower));
        Assert.Empty(await SimilarAsync(outsider));
        Assert.Equal(
            CommonRefusals.NotFound,
            await Suggestions.Follow(outsider, later, new FollowSuggestion(NewId, true))
        );
        Assert.Null(await Suggestions.Follow(follower, later, new FollowSuggestion(NewId, true)));
        Assert.Null(await Suggestions.Follow(_deputy, later, new FollowSuggestion(NewId, true)));

        Assert.Equal(
            CaseRefusals.DeskOnly,
            await Suggestions.Merge(second, later, new MergeSuggestion(NewId, earlier))
        );
        Assert.Equal(
            SuggestionRefusals.Merge,
            await Suggestions.Merge(_deputy, earlier, new MergeSuggestion(NewId, later))
        );
        Assert.Null(await Suggestions.Merge(_deputy, later, new MergeSuggestion(NewId, earlier)));
        Assert.DoesNotContain(CaseStep.Withdraw, (await ViewAsync(earlier, _member)).May);
        Assert.Equal(SuggestionRefusals.Shared, await TryAsync(_member, earlier, CaseStep.Withdraw));
        await AnswerAsync(_deputy, earlier, "done");

        Assert.Equal(CaseEnding.Merged, (await ViewAsync(later, second)).Summary.Ending);
        Assert.Contains(CaseStep.Solved, (await ViewAsync(earlier, second)).May);
        Assert.True(
            await ViewAsync(earlier, follower)
                is { Answers: [{ Outcome: "done" }], May: [], Parties: [{ Name: "陈二" }] }
        );
        Assert.Equal([earlier], await SimilarAsync(follower));

        async Task<IEnumerable<string>> SimilarAsync(Actor actor) =>
            (
                await Get<SuggestionQueries>()
                    .Draft(actor, new MakeSuggestion(null, null, "站点门口装一个充电柜吧", null, null))
            )!.Similar.Select(static it => it.Id);
    }

    private async Task<string> SuggestAsync(Actor actor, string text) =>
        IdOf(await Suggestions.Make(actor, new MakeSuggestion(NewId, _deputy.Member, text, null, null)));
}
