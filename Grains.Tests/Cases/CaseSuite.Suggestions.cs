using Grains.Cases;
using Grains.Rules;
using Grains.Suggestions;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    private SuggestionService Suggestions => Get<SuggestionService>();

    [Fact]
    public async Task A_suggestion_is_answered_within_15_days_and_a_promised_one_stays_on_the_desk_until_its_day()
    {
        var id = await SuggestAsync(_member, "食堂晚上多开半小时");
        Assert.Equal(("周副书记", EndOf(10, 27)), ((await ViewAsync(id)).Summary.Officer, (await ViewAsync(id)).DueAt));
        await TakeAsync(_deputy, id, CaseStep.Accept);
        Assert.Equal(Rulebook.CaseAnswer, await TryAsync(_deputy, id, CaseStep.Answer, answer: Written with { Outcome = "declined", Findings = "" }));
        Assert.Equal(Rulebook.CasePromise, await TryAsync(_deputy, id, CaseStep.Answer, answer: Written with { Outcome = "planned" }));
        Assert.Null(await TryAsync(_deputy, id, CaseStep.Answer, answer: Written with { Outcome = "planned", Day = new DateOnly(2026, 11, 20) }));

        await WakeAsync(11, 20);
        Assert.True((await _desk.List(_deputy, false, null)).Items is [{ IsLate: false, IsMine: true }]);
        await WakeAsync(11, 21);
        Assert.True(await SeesAsync(_above, id));
        await AnswerAsync(_deputy, id, "done");
        Assert.Empty((await _desk.List(_deputy, false, null)).Items);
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
        Assert.Equal(Rulebook.NotFound, await Suggestions.Follow(outsider, later, new FollowSuggestion(NewId, true)));
        Assert.Null(await Suggestions.Follow(follower, later, new FollowSuggestion(NewId, true)));
        Assert.Null(await Suggestions.Follow(_deputy, later, new FollowSuggestion(NewId, true)));

        Assert.Equal(Rulebook.CaseDeskOnly, await Suggestions.Merge(second, later, new MergeSuggestion(NewId, earlier)));
        Assert.Equal(Rulebook.SuggestionMerge, await Suggestions.Merge(_deputy, earlier, new MergeSuggestion(NewId, later)));
        Assert.Null(await Suggestions.Merge(_deputy, later, new MergeSuggestion(NewId, earlier)));
        Assert.Equal(Rulebook.SuggestionShared, await TryAsync(_member, earlier, CaseStep.Withdraw));
        await AnswerAsync(_deputy, earlier, "done");

        Assert.Equal(CaseEnding.Merged, (await ViewAsync(later, second)).Summary.Ending);
        Assert.Contains(CaseStep.Solved, (await ViewAsync(earlier, second)).May);
        Assert.True(await ViewAsync(earlier, follower) is { Answers: [{ Outcome: "done" }], May: [], Parties: [{ Name: "陈二" }] });
        Assert.Equal([earlier], await SimilarAsync(follower));

        async Task<IEnumerable<string>> SimilarAsync(Actor by) =>
            (await Get<SuggestionQueries>().Draft(by, new MakeSuggestion(null, null, "站点门口装一个充电柜吧", null, null)))!.Similar.Select(static it => it.Id);
    }

    private async Task<string> SuggestAsync(Actor by, string text) => IdOf(await Suggestions.Make(by, new MakeSuggestion(NewId, _deputy.Member, text, null, null)));
}
