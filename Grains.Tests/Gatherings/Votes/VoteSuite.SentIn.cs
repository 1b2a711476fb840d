using Grains.Gatherings;
using Grains.Tests.Support;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Gatherings;

public abstract partial class VoteSuite
{
    [Fact]
    public async Task A_secretary_of_two_branches_is_expected_once_and_chairs_the_second_without_a_vote()
    {
        var (home, served) = (
            await VotingMeeting.Found(hub, 3, _committee),
            await VotingMeeting.Found(hub, 3, _committee)
        );
        var (offices, id) = (Get<OfficeService>(), home.Chair.Member);
        Assert.Null(
            await offices.End(served.Chair, served.Node.Id, new(People.Request(), served.Chair.Member, Role.Secretary))
        );
        Assert.Null(
            await offices.Appoint(
                _committee.Chair,
                served.Node.Id,
                new(People.Request(), id, Role.Secretary, 3, "选派")
            )
        );
        var sent = (await Get<IOrganisationStore>().Actor(id, default))!;
        foreach (var type in new[] { GatheringType.Secretaries, GatheringType.Flash })
        {
            var lines = Rosters.Lines(
                Scene.BuildInfo(_committee.Node, opens: hub.Clock.GetUtcNow()) with
                {
                    Type = type,
                }
            );
            Assert.Equal([1L], await hub.Database.Query<long>($"select expected from ({lines}) l where member = {id}"));
        }

        var meeting = new VotingMeeting(hub, served.Node, [sent, .. served.Voters]);
        await meeting.Summon();
        await meeting.Enter(..);
        Assert.Null(await meeting.Open());
        Assert.Equal(RightRefusals.GuestHere, await meeting.Do(meeting.Ballot(sent, Choice.Aye)));
        await meeting.Cast(1..3, Choice.Aye);
        Assert.True(await meeting.Close() is { Needed: 2, Result: { Ayes: 2, Passed: true } });
    }
}
