using Grains.Gatherings;
using Grains.Tests.Notifications;
using Modules.Elections;
using Platform.Core;

namespace Grains.Tests.Elections;

public abstract partial class ElectionSuite
{
    [Fact]
    public async Task A_meeting_stays_open_past_its_end_until_the_election_is_finished()
    {
        await HoldAsync(members: 7, present: 7);
        Assert.True(await IsOpenAfterAsync(minutes: 70));
        Assert.Equal(Ids(2, 3), (await BallotAsync(7, [7, 6, 4, 4])).Result!.Tied);
        await _meeting.AsReference<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();
        Assert.True(await IsOpenAfterAsync(minutes: 60));

        // A ballot that opens over an hour after the end is not void at once.
        Assert.Null(await OpenAsync(ElectionVotes.Ballot));
        Assert.True(await IsOpenAfterAsync(minutes: 50));
        Assert.Equal(VoteState.Open, (await ElectionAsync()).Votes[^1].State);
        Assert.Null((await _meeting.RunVoteStep(Secretary, new VoidVote(_vote, "选票印错"))).Refusal);

        Assert.Equal(Ids(2), (await BallotAsync(7, [4, 3])).Result!.Elected);
        await BallotAsync(3, [3]);
        Assert.False(await IsOpenAfterAsync(minutes: 0));
    }

    [Fact]
    public async Task The_chair_of_an_election_extends_from_now_and_past_four_hours()
    {
        await HoldAsync(members: 7, present: 7);
        Assert.True(await IsOpenAfterAsync(minutes: 250));
        Assert.Null((await _meeting.Submit("test", [new Extend(Secretary, 10)]))[0].Refusal);
        Assert.Null(await Elections.Cancel(_people.Above, _id, new GiveReason(Request, "改期")));

        Assert.True(await IsOpenAfterAsync(minutes: 8));
        Assert.False(await IsOpenAfterAsync(minutes: 2));
    }

    [Fact]
    public async Task Exclusions_are_possible_after_the_method_and_until_the_first_ballot_opens()
    {
        await HoldAsync(members: 10, present: 7);
        Assert.Equal(VoteRefusals.NoQuorum.Rule, (await OpenAsync(ElectionVotes.Ballot))?.Rule);
        var exclusions = Get<Exclusions>();
        foreach (var away in Ids(5, 6))
        {
            Assert.Null(
                await exclusions.Request(Secretary, Branch, new RequestExclusion(Request, away, ExclusionGround.Abroad))
            );
            var requested = (await exclusions.GetAll(Branch)).Single(it => it.Member == away);
            Assert.Null(
                await exclusions.Decide(
                    _people.Above,
                    requested.Id,
                    new DecideExclusion(Request, ExclusionState.Consented)
                )
            );
            await ShowHandsAsync(Exclusions.Topic, 7);
        }

        Assert.Equal(8, (await BallotAsync(7, [7, 6, 4, 4])).Base);
        Assert.Equal(VoteRefusals.ExclusionFirst, await OpenAsync(Exclusions.Topic));
    }

    [Fact]
    public async Task Nobody_is_rung_to_suggest_names_once_the_candidates_are_proposed()
    {
        await BranchOfAsync(7);
        await StartedAsync(Elections.Call(Secretary, Branch, new CallElection(Request, 3, 0, 3)));
        Assert.Equal(1, await hub.StandingAsync(_members[0].Member, ElectionNoticeTarget.Kind));
        Assert.Null(await ProposeAsync(0, 1, 2, 3));
        Assert.Equal(0, await hub.StandingAsync(_members[0].Member, ElectionNoticeTarget.Kind));
    }

    private async Task<bool> IsOpenAfterAsync(int minutes)
    {
        hub.Clock.Elapse(TimeSpan.FromMinutes(minutes));
        await _meeting.Tick();
        return await hub.Database.First<string>(
                $"select state from gathering where id = {_meeting.GetPrimaryKeyString()}"
            ) == "Open";
    }
}
