using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Supervision;

public abstract partial class ContactSuite
{
    [Fact]
    public async Task An_answer_that_is_taken_back_holds_the_post_again_unless_that_has_ended()
    {
        Assert.Null(await FileAsync());
        var id = Assert.Single(await Filings.GetAll(_secretary, 0)).Filing.Id;
        Assert.Null(await Filings.Answer(Committee, id, new AnswerContract(Request, false, "知道了")));
        Assert.Equal(ContractRefusals.Own, await ReopenAsync(_secretary));

        Assert.Null(await ReopenAsync(Committee));
        Assert.True(
            await Filings.GetAll(_secretary, 0)
                is [
                    {
                        Filing: { State: ContractState.Open, Answer: "", AnsweredAt: null },
                        Amendments: [{ Word: "Acknowledged", Was: "知道了" }]
                    },
                ]
        );
        Assert.Equal(ContractRefusals.Hold, await DismissAsync());

        Assert.Null(
            await Filings.Answer(Committee, id, new AnswerContract(Request, false, null)) ?? await DismissAsync()
        );
        Assert.Equal(ContractRefusals.PostEnded, await ReopenAsync(Committee));

        Task<Refusal?> ReopenAsync(Actor actor) => Filings.Reopen(actor, id, new TakeStepBack(Request, "点错了"));

        Task<Refusal?> DismissAsync() =>
            Get<OfficeService>()
                .End(Committee, _branch.Id, new EndOffice(Request, _secretary.Member, Role.Secretary, "合同解除"));
    }

    [Fact]
    public async Task The_committee_takes_back_its_no_and_corrects_a_test_score_and_the_candidate_reads_both()
    {
        await OpenAsync();
        var (amendments, link) = (Get<SelectionAmendments>(), await ShortlistAsync("甲"));
        var id = await IdAsync(link);
        Assert.Null(await Selections.Decide(Committee, _selection, new DecideCandidate(Request, id, false)));
        Assert.Equal(SelectionRefusals.DecidedSince, await CorrectAsync(Committee));

        Assert.Null(await amendments.Undecide(Committee, _selection, new UndecideCandidate(Request, id, "点错了")));
        Assert.Equal((CandidateStage.Decision, "75 80 80"), await StandsAsync(link));
        Assert.Equal(CommonRefusals.NotFound, await CorrectAsync(_first));
        Assert.Null(await CorrectAsync(Committee));
        Assert.Equal((CandidateStage.Failed, "57 80 80"), await StandsAsync(link));
        Assert.Equal(["", "75"], (await Seen.Own(link))!.Amendments.Select(static it => it.Was).Order());

        Task<Refusal?> CorrectAsync(Actor actor) =>
            amendments.CorrectScore(
                actor,
                _selection,
                new CorrectTestScore(Request, id, 57, "抄反了", Edits.Was(new { Score = 75 }))
            );
    }
}
