using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Grains.Tests.Gatherings;

/// <summary>Seven of thirteen are present, which is just a quorum.</summary>
public abstract partial class VoteSuite
{
    [Fact]
    public async Task A_locked_phone_keeps_its_place_in_the_quorum_and_casts_no_ballot()
    {
        var meeting = await SevenOfThirteen();
        await meeting.Do(new Exit(meeting.Voters[6], "phone", Lost: true));
        await Wait(meeting, seconds: 120);
        Assert.Equal([meeting.Voters[6].Member], await Dropped(meeting));

        Assert.Null(await meeting.Open());
        await meeting.Cast(..6, Choice.Aye);

        var vote = await meeting.Close();
        Assert.Equal((7, 6, 0, false), (vote.Present, vote.Result!.Ayes, vote.Result.Abstentions, vote.Passed));
        await Wait(meeting, seconds: 61);
        Assert.Equal(VoteRefusals.NoQuorum.Rule, (await meeting.Open())?.Rule);
        Assert.Empty(await Dropped(meeting));
    }

    [Fact]
    public async Task Somebody_who_has_left_gets_no_grace_from_the_dead_connection_of_an_earlier_network()
    {
        var meeting = await SevenOfThirteen();
        await meeting.Do(new Enter(meeting.Voters[6], "phone-on-4g"));
        await meeting.Do(new Exit(meeting.Voters[6], "phone-on-4g", Lost: false));

        await meeting.Do(new Exit(meeting.Voters[6], "phone", Lost: true));

        Assert.Equal(6, (await meeting.SeenBy(0)).Counts.Present);
    }

    [Theory]
    [InlineData(10, 7)]
    [InlineData(600, 0)]
    public async Task The_quorum_outlasts_a_short_outage_but_not_a_long_one(int seconds, int present)
    {
        var meeting = await SevenOfThirteen();

        await meeting.Restart(after: TimeSpan.FromSeconds(seconds));

        Assert.Equal(present, (await meeting.SeenBy(0)).Counts.Present);
    }

    [Fact]
    public async Task The_policy_sets_the_grace_and_a_change_that_does_not_know_of_it_keeps_it()
    {
        var policies = hub.Services.GetRequiredService<MeetingPolicies>();
        var before = (await policies.Versions()).Length;
        try
        {
            Assert.Equal(VoteRefusals.Grace, await policies.Set(_committee.Chair, Change(0, minutes: 6)));
            Assert.Null(await policies.Set(_committee.Chair, Change(0, minutes: 1)));
            Assert.Null(await policies.Set(_committee.Chair, Change(1, minutes: null)));
            var meeting = await SevenOfThirteen();

            await meeting.Do(new Exit(meeting.Voters[6], "phone", Lost: true));
            await Wait(meeting, seconds: 61);

            Assert.Equal(6, (await meeting.SeenBy(0)).Counts.Present);
        }
        finally
        {
            await hub.Database.Execute($"delete from meeting_policy where version > {before}");
        }

        SetMeetingPolicy Change(int nth, int? minutes) =>
            new(People.Request(), before + nth, new() { GraceMinutes = minutes }, "信号好", "党委会", Today);
    }

    private static async Task<IEnumerable<string>> Dropped(VotingMeeting meeting) =>
        (await meeting.Grain.GetRoster(0, 100, null))
            .Lines.Where(static line => line.DroppedAt is not null)
            .Select(static line => line.Line.Member);

    private async Task<VotingMeeting> SevenOfThirteen()
    {
        var meeting = await VotingMeeting.Found(hub, 13, _committee);
        await meeting.Summon();
        await meeting.Enter(..7);
        return meeting;
    }

    private Task Wait(VotingMeeting meeting, int seconds)
    {
        hub.Clock.Elapse(TimeSpan.FromSeconds(seconds));
        return meeting.Grain.Tick();
    }
}
