using Grains.Gatherings;
using Modules.Registry;

namespace Grains.Tests.Gatherings;

public abstract partial class VoteSuite
{
    [Fact]
    public async Task Opinions_and_excuses_end_at_the_opening_time_and_not_at_the_next_tick()
    {
        var meeting = await VotingMeeting.Found(hub, 5, _committee);
        var (person, voter) = (await Candidate(meeting), meeting.Voters[4]);
        await meeting.Summon(ahead: TimeSpan.FromHours(1));
        Assert.Null(await meeting.Do(new AnnounceVote(person, On: true)));
        hub.Clock.Advance(TimeSpan.FromHours(1));

        Assert.Equal(VoteRefusals.OpinionLate, await meeting.Do(new SendOpinion(person, Choice.Aye), voter));
        Assert.Equal(GatheringRefusals.ExcuseLate, await meeting.Do(new ExcuseMember(voter, voter.Member, "出差")));
        Assert.Equal(GatheringRefusals.HasOpened, await meeting.Do(new AnnounceVote(person, On: false)));
        Assert.Equal(GatheringRefusals.HasOpened, await meeting.Do(new CancelMeeting(meeting.Chair, "改期")));
        Assert.Null(await meeting.Do(new ExcuseMember(meeting.Chair, voter.Member, "出差")));
    }

    [Fact]
    public async Task A_conversion_that_fails_after_the_planned_end_leaves_time_to_vote_on_the_extension()
    {
        var branch = await Seated(await VotingMeeting.Found(hub, 3, _committee));
        var person = await Probationer(branch, days: 400);
        Assert.Null(await branch.Open(VoteMethod.Paper, BranchVotes.Conversion, person));
        await branch.Restart(after: TimeSpan.FromMinutes(35));
        Assert.Null(await branch.Count(1, 2) ?? await branch.Confirm(1) ?? await branch.Confirm(2));
        await branch.Grain.Tick();

        Assert.True((await branch.OnPaper(BranchVotes.Extension, person, 3, 0)).Passed);
    }

    [Fact]
    public async Task An_outage_past_the_end_of_a_meeting_adds_nothing_to_its_length_or_to_anybodys_attendance()
    {
        var meeting = await VotingMeeting.Found(hub, 5, _committee);
        await meeting.Summon();
        await meeting.OnSite(..3);
        await meeting.Restart(after: TimeSpan.FromHours(9));

        Assert.Equal(
            (30, 30),
            await hub.Database.First<(int, int)>(
                $"""
                select (closed_at - opened_at) / 60000, (select (max(at) - g.opened_at) / 60000 from attendance_mark where gathering = g.id)
                from gathering g where id = {meeting.Id}
                """
            )
        );
    }

    [Fact]
    public async Task Nobody_has_left_early_whom_an_outage_cut_off_until_the_end()
    {
        var meeting = await VotingMeeting.Found(hub, 5, _committee);
        await meeting.Summon();
        await meeting.Enter(..3);
        await meeting.Restart(after: TimeSpan.FromHours(9));

        Assert.Equal(
            [0, 0, 0],
            await hub.Database.Query<int>(
                $"""
                select (g.closed_at - m.at) / 60000 from gathering g join attendance_mark m on m.gathering = g.id
                where g.id = {meeting.Id} and m.inside = 0
                """
            )
        );
    }

    [Theory]
    [InlineData(60)]
    [InlineData(0)]
    public async Task After_an_outage_that_covers_a_whole_meeting_nobody_is_absent(int minutesAhead)
    {
        var meeting = await VotingMeeting.Found(hub, 5, _committee);
        await meeting.Summon(TimeSpan.FromMinutes(minutesAhead));
        await meeting.Restart(after: TimeSpan.FromHours(2));

        Assert.Equal(
            "NotHeld",
            await hub.Database.First<string>($"select state from gathering where id = {meeting.Id}")
        );
        Assert.Empty(
            await hub.Database.Query<string>($"select member from roster_line where gathering = {meeting.Id}")
        );
    }
}
