using System.Net;
using Demo.Seed;
using Grains.Gatherings;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class GroupTests
{
    [Fact]
    public async Task A_moved_member_is_told_loses_seat_microphone_and_pen_and_can_be_moved_back()
    {
        using var scene = await SplitWithGuests();
        var (from, summary) = (scene.OfMembers, $"/api/breakouts/{scene.OfMembers}/summary");
        await using var moved = await RoomClient.EnterAsync(hub, Member, from);
        await using var staying = await RoomClient.EnterAsync(hub, Other, from);
        await Do(Member, summary, new { step = "write" });
        await moved.Hub.Ask("OpenMicrophone", from, "t-1", false);
        await staying.Hub.Ask("Listen", from, "text");
        while ((await staying.EventAsync("microphones")).GetProperty("open").GetArrayLength() == 0) { }

        await Move(scene.Id, Member.Id, scene.OfGuests);
        await Move(scene.Id, Member.Id, scene.OfGuests);

        (await hub.GetAsync(Member, $"/api/breakouts/{from}/log")).Expect(HttpStatusCode.NotFound);
        HashSet<string> awaited = [$"seat {scene.Id}", $"chat {from}"];
        while (awaited.Count > 0)
        {
            var notice = await moved.EventAsync("notice");
            awaited.Remove($"{notice.GetProperty("kind")} {notice.GetProperty("id")}");
        }

        while ((await staying.EventAsync("microphones")).GetProperty("open").GetArrayLength() > 0) { }
        Assert.Equal("gathering.not-inside", HubSocket.OutcomeOf(await moved.Hub.Ask("Listen", from, "text")));
        Assert.Equal(NotFound, HubSocket.OutcomeOf(await moved.Hub.Ask("Join", from, null, null)));
        Assert.Equal(scene.OfGuests, await GroupOf(scene.Id, Member));
        await Do(Other, summary, new { step = "write" });

        await Move(scene.Id, Member.Id, from);

        await using var back = await RoomClient.EnterAsync(hub, Member, from);
        await back.PostAsync("c-1", "我回来了");
        await staying.EntryAsync(static it => it.TryGetProperty("text", out var text) && text.ValueEquals("我回来了"));
        await back.EntryAsync(static it => it.GetProperty("k").ValueEquals("message"));
    }

    [Fact]
    public async Task The_first_post_after_a_group_has_moved_to_another_silo_is_taken()
    {
        using var scene = await SplitWithGuests();
        await using var member = await RoomClient.EnterAsync(hub, Member, scene.OfMembers);
        await hub
            .GrainFactory.GetGrain<IBreakoutGrain>(scene.OfMembers)
            .AsReference<Orleans.Core.Internal.IGrainManagementExtension>()
            .DeactivateOnIdle();

        var ack = await member.PostAsync("c-1", "还在");

        Assert.True(ack.GetProperty("ok").GetBoolean(), $"{ack}");
    }

    [Fact]
    public async Task A_move_names_its_fault_and_outlives_the_halls_grain()
    {
        using var scene = await SplitWithGuests();
        await Move(scene.Id, Member.Id, $"grp-{scene.Id}-1-9", "groups.no-such-group");
        await Move(scene.Id, Chair.Id, scene.OfGuests, "groups.not-movable");
        await Move(scene.Id, "nobody", scene.OfGuests, "groups.not-movable");
        await Move(scene.Id, Member.Id, scene.OfGuests);

        await hub
            .GrainFactory.GetGrain<IGatheringGrain>(scene.Id)
            .AsReference<Orleans.Core.Internal.IGrainManagementExtension>()
            .DeactivateOnIdle();

        Assert.Equal(scene.OfGuests, await GroupOf(scene.Id, Member));
        var groups = await List(Chair, $"/api/gatherings/{scene.Id}/breakouts/people", "groups");
        Assert.Equal([1, 3], groups.Select(static it => it.GetProperty("people").GetArrayLength()));
        await Recall(scene.Id);
        await Move(scene.Id, Member.Id, scene.OfMembers, "groups.not-out");
    }

    [Fact]
    public async Task A_moved_guest_reads_writes_hears_and_speaks_in_the_new_group_only()
    {
        using var scene = await SplitWithGuests();
        var (guest, from, to) = (scene.Guest, scene.OfGuests, scene.OfMembers);
        await using var member = await RoomClient.EnterAsync(hub, Member, to);
        await member.Hub.Ask("Listen", to, "text");
        await Do(guest, scene.ForGuest(to, "follow"), new { }, NotFound);
        await Do(guest, scene.ForGuest(from, "microphone"), new { clientId = "t-1" });
        var id = (await List(Chair, $"/api/gatherings/{scene.Id}/breakouts/people", "groups"))
            .SelectMany(static it => it.GetProperty("people").EnumerateArray())
            .Single(static it => it.GetProperty("name").ValueEquals("周教授（来宾）"))
            .GetProperty("member");

        await Move(scene.Id, $"{id}", to);

        Assert.Equal(to, await GroupOf(scene.Id, guest));
        foreach (var action in new[] { "follow", "say", "call", "microphone", "sound", "summary" })
        {
            await Do(guest, scene.ForGuest(from, action), new { step = "write" }, NotFound);
        }

        (await guest.GetAsync(scene.ForGuest(from, "sound"))).Expect(HttpStatusCode.NotFound);
        Assert.Empty(
            (await scene.SecondGuest.GetAsync(scene.ForGuest(from, "sound"))).Json.GetProperty("open").EnumerateArray()
        );

        await Do(guest, scene.ForGuest(to, "say"), new { clientId = "c-1", text = "大家好" });
        await member.EntryAsync(static it => it.GetProperty("k").ValueEquals("message"));
        var seen = await Do(guest, scene.ForGuest(to, "follow"), new { });
        Assert.Equal("大家好", $"{seen.Json.GetProperty("room").GetProperty("messages")[0].GetProperty("text")}");
        Assert.DoesNotContain(Member.Id, seen.Text, StringComparison.Ordinal);

        var own = (await Do(guest, scene.ForGuest(to, "microphone"), new { clientId = "t-2" })).Json.GetProperty(
            "number"
        );
        var packets = DemoVoice.Packets("group", own.GetInt32()).First();
        Assert.Equal(packets, await member.HearAsync(() => Do(guest, scene.ForGuest(to, "sound"), new { packets })));
        var heard = (await guest.GetAsync(scene.ForGuest(to, "sound"))).Json.GetProperty("open");
        Assert.Equal(own.GetInt32(), heard[0].GetProperty("number").GetInt32());
    }

    [Fact]
    public async Task A_late_guest_gets_a_group_and_stays_muted_there()
    {
        var id = await Open(Member, Other);
        await Split(id);
        using var guest = await Admit(id, "周教授");

        var group = await GroupOf(id, guest);

        Assert.Equal(await GroupOf(id, Member), group);
        var say = $"/api/guest/{id}/breakouts/{group}/say";
        await Do(guest, say, new { clientId = "c-1", text = "来晚了" });
        var people = (await List(Chair, $"/api/gatherings/{id}/breakouts/people", "groups"))[0].GetProperty("people");
        await hub.SubmitAsync(id, new Mute(await hub.ActorAsync(Chair), $"{people[2].GetProperty("member")}", "离题"));
        await hub.GrainFactory.GetGrain<IBreakoutGrain>(group).Refresh();
        await Do(guest, say, new { clientId = "c-2", text = "再说一句" }, PostRefusals.Muted.Rule);
    }
}
