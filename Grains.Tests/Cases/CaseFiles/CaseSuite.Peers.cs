using Modules.Cases;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    private JointCases Joint => Get<JointCases>();

    [Fact]
    public async Task Secretaries_are_sorted_by_match_then_level_then_cluster_then_name()
    {
        var cluster = Node(_root, "园区", NodeKind.Cluster);
        RosterNode[] nodes =
        [
            .. "ABCDE".Select(it => Node(it is 'C' or 'E' ? cluster : _committee, $"{it}", NodeKind.Branch)),
        ];
        await WriteAsync(RosterPlan.Empty with { Nodes = [cluster, .. nodes] });
        var people = await PeopleAsync([.. nodes.Select(static it => (it.Name, it, (Role?)Role.Secretary))]);
        var (reader, industry) = (people[4], Guid.NewGuid().ToString("N")[..12]);
        Assert.Empty((await Get<PeerCards>().List(reader, null, 0))!.Items);
        await CardAsync(reader, new PeerCard(PeerLevel.Branch, industry, ["仓库"], ["物流"]));
        foreach (var person in people[..3])
        {
            await CardAsync(person, new PeerCard(PeerLevel.Branch, industry, ["仓库"], []));
        }

        await CardAsync(_above, new PeerCard(PeerLevel.Committee, industry, ["冷链物流"], []));
        await CardAsync(people[3], new PeerCard(PeerLevel.Branch, industry, [], ["仓库"]));
        await CardAsync(_top, new PeerCard(PeerLevel.Committee, industry, [], []));
        await CardAsync(_secretary, new PeerCard(PeerLevel.Branch, industry, [], []));
        await EndOfficeAsync(_above, _secretary);

        Assert.Equal(
            ["D", "赵书记", "C", "A", "B", "孙书记"],
            (await Get<PeerCards>().List(reader, industry, 0))!.Items.Select(static it => it.Name)
        );
        Assert.Equal(
            PeerRefusals.CardFields,
            await Get<PeerCards>()
                .Set(
                    reader,
                    new SetPeerCard(NewId, new PeerCard(PeerLevel.Branch, "物流", ["1", "2", "3", "4", "5", "6"], []))
                )
        );
        Assert.Equal(PeerRefusals.SecretaryOnly, await Get<PeerCards>().Set(_deputy, new SetPeerCard(NewId, null)));
    }

    [Fact]
    public async Task A_secretary_says_yes_or_no_within_5_days_and_nobody_else_learns_of_a_no()
    {
        var (refused, unanswered, accepted) = (await AskPeerAsync(), await AskPeerAsync(), await AskPeerAsync());
        Assert.Equal(EndOf(10, 13), (await ViewAsync(refused, _above)).DueAt);
        Assert.Equal(CaseRefusals.MovedOn, await JointAsync(_secretary, accepted, JointStep.Yes));
        Assert.Null(await JointAsync(_above, refused, JointStep.No));
        Assert.Null(await JointAsync(_above, accepted, JointStep.Yes));

        await WakeAsync(10, 14);

        Assert.Equal(CaseEnding.Lapsed, (await ViewAsync(unanswered, _secretary)).Summary.Ending);
        Assert.True(
            await ViewAsync(accepted, _above)
                is {
                    Summary.State: CaseState.Accepted,
                    Parties: [{ Role: PartyRole.Owner }, { Role: PartyRole.Owner }]
                }
        );
        Assert.False(await SeesAsync(_top, refused) || await SeesAsync(_deputy, accepted));
        Assert.Empty(await AuditAsync(_top, _root));
    }

    [Fact]
    public async Task A_secretary_who_leaves_the_post_loses_sight_of_joint_cases_at_once()
    {
        var id = await AskPeerAsync();
        Assert.Null(await JointAsync(_above, id, JointStep.Yes));

        await EndOfficeAsync(_above, _secretary);

        var former = await AnewAsync(_secretary);
        Assert.Empty(await _desk.GetAll(former, threads: false));
        Assert.Equal(CommonRefusals.NotFound, await JointAsync(former, id, JointStep.Propose));
        await TakeAsync(_above, id, CaseStep.Withdraw);
    }

    [Fact]
    public async Task One_outcome_that_both_accept_closes_a_joint_case_and_totals_show_from_5()
    {
        for (var nth = 1; nth <= 5; nth++)
        {
            var id = await AskPeerAsync();
            Assert.Null(await JointAsync(_above, id, JointStep.Yes));
            Assert.Null(await JointAsync(_above, id, JointStep.Propose));
            Assert.Equal(CaseRefusals.MovedOn, await JointAsync(_above, id, JointStep.Accept));
            Assert.Null(await JointAsync(_secretary, id, JointStep.Accept));
            Assert.Null(nth == 1 ? null : await JointAsync(_secretary, id, JointStep.Helpful));

            var totals = (await Get<PeerCards>().List(_top, null, 0))!;
            Assert.Equal(
                (CaseEnding.Agreed, nth == 5 ? 5 : null, null),
                ((await ViewAsync(id, _above)).Summary.Ending, (int?)totals.Joint, (int?)totals.Helpful)
            );
        }
    }

    private async Task CardAsync(Actor actor, PeerCard card) =>
        Assert.Null(await Get<PeerCards>().Set(actor, new SetPeerCard(NewId, card)));

    private async Task<string> AskPeerAsync()
    {
        await CardAsync(_secretary, new PeerCard(PeerLevel.Branch, "物流", [], []));
        await CardAsync(_above, new PeerCard(PeerLevel.Committee, "制造", [], []));
        return IdOf(await Joint.Request(_secretary, new RequestPeerHelp(NewId, _above.Member, "借用仓库", "")));
    }

    private Task<Refusal?> JointAsync(Actor actor, string id, JointStep step) =>
        Joint.Take(actor, id, new TakeJointStep(NewId, step, "借用两个月", 1));
}
