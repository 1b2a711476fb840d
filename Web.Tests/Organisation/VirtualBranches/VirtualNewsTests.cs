using System.Net;
using Grains.VirtualBranches;
using Platform.Organisation;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>Changes reach people who neither made them nor watch the branch's page.</summary>
[Trait("Database", "Both")]
public sealed class VirtualNewsTests(HubServer hub) : IClassFixture<HubServer>
{
    [Theory]
    [InlineData(false, "settings")]
    [InlineData(false, "leave")]
    [InlineData(true, "settings")]
    [InlineData(true, "leave")]
    public async Task Members_and_applicants_hear_of_new_settings_and_of_what_follows_when_the_secretary_leaves(
        bool isMember,
        string command
    )
    {
        var (id, person) = (Virtuals.NewId(), await hub.AddMemberAsync());
        using var secretary = await hub.CallAsync(await hub.AddMemberAsync());
        using var caller = await hub.CallAsync(person);
        (await secretary.PostAsync("/api/virtual-branches", Virtuals.Founding("v-", id, open: isMember))).Expect(
            HttpStatusCode.Created
        );
        await using var device = await RoomClient.ConnectAsync(hub, person);
        (await caller.PostAsync($"/api/virtual-branches/{id}/join", Virtuals.Body())).Expect(HttpStatusCode.OK);
        await HearAsync();
        if (isMember)
        {
            // As a web node does at its next round.
            await hub.GrainFactory.GetGrain<IBranchGrain>(id).Report("w-test", [person.Id]);
        }

        (await secretary.PostConfirmedAsync($"/api/virtual-branches/{id}/{command}", Virtuals.Body())).Expect(
            HttpStatusCode.OK
        );

        await HearAsync();

        async Task HearAsync()
        {
            var notice = await device.EventAsync("notice");
            while (notice.GetProperty("kind").GetString() != VirtualService.NoticeKind)
            {
                notice = await device.EventAsync("notice");
            }

            Assert.Equal(id, notice.GetProperty("id").GetString());
        }
    }
}
