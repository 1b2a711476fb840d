using System.Net;
using Demo.Seed;
using Grains.Gatherings;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class StageTests
{
    private static readonly Person[] Four = [Member, Other, Tenant.Spare, Tenant.MustChange];

    [Fact]
    public async Task Somebody_of_another_group_is_not_heard_and_can_neither_hear_nor_read()
    {
        var id = await SplitInPairs("lesson", Four);
        var group = await GroupOf(id, Member);
        var stranger = await GroupOf(id, Other) != group ? Other : Tenant.Spare;
        await using var inside = await RoomClient.EnterAsync(hub, Member, group);
        await using var outside = await RoomClient.EnterAsync(hub, stranger, await GroupOf(id, stranger));

        Assert.Equal("request.not-found", HubSocket.OutcomeOf(await outside.Hub.Ask("Join", group, null, null)));
        Assert.Equal("gathering.not-inside", HubSocket.OutcomeOf(await outside.Hub.Ask("Listen", group, "text")));
        (await Get(stranger, $"/api/breakouts/{group}/log")).Expect(HttpStatusCode.NotFound);
        await inside.Hub.Ask("Listen", group, "text");
        await outside.Hub.Ask("Listen", outside.Room, "text");
        foreach (var (nth, client) in new[] { inside, outside, inside }.Index())
        {
            var microphone = (await client.Hub.Ask("OpenMicrophone", client.Room, "t-1", false)).GetProperty("seq");
            var packet = DemoVoice.Packets("group", microphone.GetInt32()).ElementAt(nth);
            Assert.Equal(packet, await client.HearAsync(client, packet));
        }
    }

    [Fact]
    public async Task Groups_and_their_messages_outlive_their_grains_and_a_latecomer_is_given_one()
    {
        var id = await SplitInPairs("lesson", Member, Other);
        var (group, member) = (await GroupOf(id, Member), await hub.ActorAsync(Member));
        var grain = hub.GrainFactory.GetGrain<IBreakoutGrain>(group);
        await grain.Submit("test", [new Enter(member, Device), new Post(member, "c-1", "当面交接", null, null)]);

        await grain.AsReference<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();
        await Hall(id).AsReference<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();

        Assert.Equal(group, await GroupOf(id, Member));
        await hub.SubmitAsync(id, new Enter(await hub.ActorAsync(Tenant.Spare), Device));
        await using var latecomer = await RoomClient.EnterAsync(hub, Tenant.Spare, await GroupOf(id, Tenant.Spare));
        Assert.Equal("当面交接", $"{latecomer.Snapshots[0].GetProperty("messages")[0].GetProperty("text")}");
    }

    [Fact]
    public async Task While_groups_are_out_everybody_stays_present_and_no_vote_or_recording_begins()
    {
        var id = await SplitInPairs("branchMeeting", Four);
        var group = await GroupOf(id, Member);

        await Do(
            Chair,
            $"{id}/votes",
            new
            {
                id = "v-1",
                topic = "resolution",
                method = "open",
                title = "加装照明",
            },
            "groups.no-vote"
        );
        await Do(Chair, $"{await SplitInPairs("lesson", Four)}/recording", new { on = true }, "groups.out");
        Assert.Equal(5, (await Hall(id).GetRoster(0, 10, null)).Lines.Count(static it => it.Inside));

        await Do(Chair, $"{id}/breakouts/end", new { });
        (await Get(Member, $"/api/breakouts/{group}/log")).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task The_demos_lecture_begins_when_a_newcomer_sits_down()
    {
        using var stop = new CancellationTokenSource();
        var lecture = new DemoLecture(hub.Services, await hub.ActorAsync(Chair), [Member.Id]);
        var id = await lecture.OpenAsync();
        await using var newcomer = await RoomClient.EnterAsync(hub, Member, id);
        await newcomer.Hub.Ask("Listen", id, "text");

        var running = lecture.RunAsync(stop.Token);

        var first = DemoVoice.Packets("page-1", 0).First();
        Assert.Equal(first[2..], (await newcomer.EventAsync("sound")).GetBytesFromBase64()[2..first.Length]);
        Assert.Equal(3, (await Read(Member, id, "proceedings")).GetProperty("stage").GetProperty("pages").GetInt32());
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    [Fact]
    public async Task The_demos_people_come_to_a_newcomers_gathering_and_talk_in_its_groups()
    {
        using var stop = new CancellationTokenSource();
        var id = await Open();
        await using var newcomer = await RoomClient.EnterAsync(hub, Member, id);

        var running = new DemoCrowd(hub.Services, [Chair.Id, Member.Id]).AttendAsync(id, stop.Token);

        await newcomer.EntryAsync(static it => it.GetProperty("k").ValueEquals("message"));
        await Do(
            Chair,
            $"{id}/breakouts",
            new
            {
                by = "branch",
                question = "先补哪一条？",
                minutes = 5,
            }
        );
        await using var inGroup = await RoomClient.EnterAsync(hub, Member, await GroupOf(id, Member));
        await inGroup.EntryAsync(static it => it.GetProperty("k").ValueEquals("message"));
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    private async Task<string> SplitInPairs(string type, params Person[] people)
    {
        var id = await Open(type, people);
        await Do(
            Chair,
            $"{id}/breakouts",
            new
            {
                by = "random",
                size = 2,
                question = "先补哪一条？",
                minutes = 5,
            }
        );
        return id;
    }

    private async Task<string> GroupOf(string id, Person person) =>
        (await hub.SubmitAsync(id, new FindGroup(await hub.ActorAsync(person))))[0].Group!;
}
