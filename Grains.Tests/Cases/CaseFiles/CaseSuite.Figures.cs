using Modules.Cases;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    [Fact]
    public async Task A_branchs_dispute_of_its_figures_reaches_the_inbox_above_and_the_answer_reaches_the_asker()
    {
        var id = IdOf(await Appeals.File(_secretary, Dispute(_branch)));

        Assert.True(await IsInInboxAsync(_inspector, id));
        await TakeAsync(_inspector, id, CaseStep.Accept);
        // Nobody decided the figures, so nobody has to explain them and nothing can be suspended.
        Assert.False(await IsInInboxAsync(_deputy, id));
        Assert.True(
            await Appeals.Read(_inspector, id) is { Decision.What: "2026-09", BodyName: "人事", MaySuspend: false }
        );
        await AnswerAsync(_inspector, id, "changed");

        Assert.Equal("changed", Assert.Single((await ViewAsync(id, _secretary)).Answers).Outcome);
        Assert.False(await IsInInboxAsync(_inspector, id));
    }

    [Fact]
    public async Task A_level_between_disputes_its_figures_with_the_root_and_can_withdraw_that()
    {
        var id = IdOf(await Appeals.File(_above, Dispute(_committee)));
        Assert.True(await IsInInboxAsync(_top, id));

        await TakeAsync(_above, id, CaseStep.Withdraw);

        Assert.False(await IsInInboxAsync(_top, id));
    }

    [Fact]
    public async Task Figures_are_disputed_only_from_a_post_there_with_a_level_above_and_for_a_month_that_has_begun()
    {
        (Actor, FileAppeal)[] refused =
        [
            (_member, Dispute(_branch)),
            (_secretary, Dispute(_committee)),
            (_top, Dispute(_root)),
            (_secretary, Dispute(_branch, month: 10)),
        ];

        foreach (var (actor, request) in refused)
        {
            Assert.Equal(AppealRefusals.Figures, (await Appeals.File(actor, request)).Refusal);
        }
    }

    private static FileAppeal Dispute(RosterNode node, int month = 9) =>
        new(
            NewId,
            Decision: null,
            new TypedDecision(DecisionKind.Participation, node.Id, new DateOnly(2026, month, 1), Names: null),
            "对 9 月参与数字的异议",
            "党委的党课漏记了三位到会的同志"
        );

    private async Task<bool> IsInInboxAsync(Actor officer, string id) =>
        (await ((IWorklistSource)_desk).GetWorkItems(officer, Now, default)).Any(it => it.Id == id);
}
