using Grains.Gatherings;
using Modules.Registry;

namespace Grains.Tests.Gatherings;

public abstract partial class VoteSuite
{
    [Fact]
    public async Task A_vote_on_a_person_ends_the_recording_and_an_evaluation_bars_it()
    {
        var branch = await Seated(await VotingMeeting.Found(hub, 3, _committee));
        var (person, record) = (await Candidate(branch), new SetRecording(branch.Chair, On: true));
        Assert.Null(await branch.Do(new SetVoice(branch.Chair, VoiceMode.Turns)) ?? await branch.Do(record));

        Assert.Null(await branch.Open(VoteMethod.Paper, BranchVotes.Admission, person));

        var stored = await Get<GatheringQueries>().Find(branch.Id);
        Assert.Equal(RecordingState.Barred, stored!.Terms.Proceedings.Recording);
        Assert.Equal(RecordingRefusals.Personal, await branch.Do(record));
        Assert.Null(await branch.Do(new VoidVote(branch.Vote, "材料不全")) ?? await branch.Do(record));
        Assert.Null(await branch.Do(record with { On = false }));

        await hub.Database.Execute(
            $"insert into evaluation (id, node, year, on_paper, stage, at) values ({branch.Id}, {branch.Node.Id}, 2026, 1, 'Rating', 0)"
        );

        Assert.Equal(RecordingRefusals.Personal, await branch.Do(record));
    }
}
