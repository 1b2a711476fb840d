using Platform.Core;
using Platform.Organisation;
using static Grains.Tests.Organisation.RosterRoom;
using static Testing.DuesFixture;

namespace Grains.Tests.Organisation;

/// <summary>People who were entered in the wrong branch.</summary>
public abstract partial class RosterChangeSuite
{
    [Fact]
    public async Task A_corrected_branch_takes_open_dues_along_and_strikes_missed_meetings_until_it_is_undone()
    {
        var (member, right) = (await _room.MemberAsync(), await Dues.UnitAsync(Dues.Committee, name: "二支部"));
        var group = await _room.GroupAsync("一组");
        Assert.Equal(AtOnce, Outcome(await Roster.Group(Secretary, new(NewId(), [member.Member], group))));
        var meeting = await _room.MeetAsync(Secretary);
        var before = await _room.TurnoutAsync(meeting);
        Assert.Equal([_room.Branch.Id], await CreditorsAsync(member));

        Assert.Equal(Waits, Outcome(await CorrectBranchAsync(Secretary, member, right.Id)));
        Assert.Equal(RosterChangeRefusals.Confirmer, await _room.DecideAsync(Secretary, member));
        Assert.Equal(RosterChangeRefusals.Confirmer, await _room.DecideAsync(member, member));
        Assert.Null(await _room.DecideAsync(Above, member));

        Assert.Equal([right.Id], await CreditorsAsync(member));
        Assert.Equal(before.Expected - 1, (await _room.TurnoutAsync(meeting)).Expected);
        var change = Assert.Single(
            await Dues.Get<RosterChangeQueries>().Below(right.Secretary, right.Node.Path, null, 0)
        );
        Assert.Equal($"{_room.Branch.Node.Name} · 一组", change.Was);
        Assert.Equal(RosterChangeRefusals.UndoAbove, await _room.UndoAsync(right.Secretary, member));

        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Null(await _room.UndoAsync(Above, member));

        Assert.Equal(group, (await Dues.ActorAsync(member.Member)).Node);
        Assert.Equal([_room.Branch.Id], await CreditorsAsync(member));
        Assert.Equal(before, await _room.TurnoutAsync(meeting));
        var history = await Dues.Get<Amendments>().GetAll(change.Id);
        Assert.Equal(Above.Name, history[0].ConfirmedByName);
        Assert.Equal(history[1].At, history[0].TakenBackAt);
    }

    [Fact]
    public async Task A_branch_under_another_committee_waits_for_an_officer_above_both_who_sees_a_namesake()
    {
        var right = await Dues.UnitAsync(Dues.Root, name: "直属支部");
        var (member, top) = (await _room.MemberAsync(name: right.Secretary.Name), Dues.Root.Secretary);
        Assert.Equal(RosterChangeRefusals.BranchNamesake, (await CorrectBranchAsync(top, member, right.Id)).Refusal);

        Assert.Equal(Waits, Outcome(await CorrectBranchAsync(Secretary, member, right.Id)));

        Assert.Equal(RosterChangeRefusals.Confirmer, await _room.DecideAsync(Above, member));
        Assert.True(Assert.Single(await Dues.Get<RosterChangeQueries>().Waiting(top)).HasNamesake);
        Assert.Null(await _room.DecideAsync(top, member));

        Assert.Null(await _room.UndoAsync(top, member));
        Assert.Equal(top.Name, Assert.Single(await Dues.Get<RosterChangeQueries>().Own(member)).ConfirmedBy);
    }

    [Fact]
    public async Task A_branch_is_not_corrected_for_an_officer_a_leaver_or_somebody_who_has_settled_in()
    {
        var right = (await Dues.UnitAsync(Dues.Committee, name: "二支部")).Id;
        var (officer, leaver, payer) = (
            await _room.MemberAsync(roles: Role.Deputy),
            await _room.MemberAsync(),
            await _room.MemberAsync()
        );
        Assert.Equal(AtOnce, Outcome(await _room.EndAsync(Above, leaver)));
        await Dues.CashAsync(payer);
        hub.Clock.Advance(TimeSpan.FromDays(31));

        Assert.Equal(RosterChangeRefusals.BranchPost, (await CorrectBranchAsync(Above, officer, right)).Refusal);
        Assert.Equal(CommonRefusals.NotFound, (await CorrectBranchAsync(Above, leaver, right)).Refusal);
        Assert.Equal(RosterChangeRefusals.BranchTransfer, (await CorrectBranchAsync(Above, payer, right)).Refusal);
        Assert.Equal(RosterChangeRefusals.Branch, (await CorrectBranchAsync(Above, payer, Dues.Committee.Id)).Refusal);
    }

    private Task<CommandOutcome> CorrectBranchAsync(Actor actor, Actor member, string branch)
    {
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        return Roster.CorrectBranch(actor, member.Member, new(NewId(), branch, "录错了支部", false));
    }

    private async Task<IReadOnlyList<string>> CreditorsAsync(Actor member)
    {
        await _room.BillAsync();
        return await hub.Database.Query<string>($"select distinct node from dues_month where member = {member.Member}");
    }
}
