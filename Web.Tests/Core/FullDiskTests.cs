using System.Net;
using System.Text.RegularExpressions;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>A full disk is named, reading goes on, and writing goes on once there is space.</summary>
[Trait("Database", "Both")]
public sealed class FullDiskTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Rule = "hub.disk-full";

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task A_write_is_refused_by_its_own_rule_and_the_log_names_the_disk()
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var topic =
            $$"""{"requestId":"{{Moves.Request()}}","node":"{{Tenant.Branch}}","title":"几点开会","text":"七点"}""";
        var summons = TestGatherings.Body(Ids.New("g-"));

        await using (await FullDisk.FillAsync(Database))
        {
            Assert.Equal(Rule, (await officer.PostAsync("/api/topics", topic)).Rule);
            Assert.Equal(Rule, (await officer.PostAsync("/api/gatherings", summons)).Rule);
            (await officer.GetAsync("/api/today")).Expect(HttpStatusCode.OK);
            (await officer.GetAsync("/api/today/cards")).Expect(HttpStatusCode.OK);
        }

        (await officer.PostAsync("/api/topics", topic)).Expect(HttpStatusCode.OK);
        (await officer.PostAsync("/api/gatherings", summons)).Expect(HttpStatusCode.Created);
        var place = TestDatabase.OnPostgres ? "PostgreSQL server \\S+" : $"data folder {Regex.Escape(Database.Folder)}";
        Assert.Matches($"The disk of the {place} is full", hub.Logs.Text);
        Assert.DoesNotContain("Database away", hub.Logs.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_message_is_refused_keeps_its_seat_and_is_stored_once_there_is_space(bool isChat)
    {
        var room = isChat ? RoomId.OfChat(Tenant.Branch) : await hub.OpenAsync();
        await using var sender = await RoomClient.EnterAsync(hub, Tenant.Member, room);
        await using var reader = await RoomClient.EnterAsync(hub, Tenant.Officer, room);

        await using (await FullDisk.FillAsync(Database))
        {
            // The first is tried, the second comes in the pause, and the third finds a room without its fence.
            foreach (var seconds in new[] { 0, 3, 0 })
            {
                Assert.Equal(Rule, HubSocket.OutcomeOf(await sender.PostAsync("c-1", "还在吗")));
                hub.Clock.Advance(TimeSpan.FromSeconds(seconds));
            }
        }

        hub.Clock.Advance(TimeSpan.FromSeconds(3));
        Assert.True((await sender.PostAsync("c-1", "还在吗")).GetProperty("ok").GetBoolean());
        var message = await reader.EntryAsync(static it => it.TryGetProperty("text", out _));
        Assert.Equal("还在吗", message.GetProperty("text").GetString());
        Assert.Equal(
            1,
            await Database.First<long>($"select count(*) from message where gathering = {room} and client_id = 'c-1'")
        );
    }

    [Fact]
    public async Task A_room_that_wakes_on_a_full_disk_is_read()
    {
        var room = await hub.OpenAsync();
        var grain = hub.GrainFactory.GetGrain<IGatheringGrain>(room);
        var before = await grain.GetRoster(0, 100, null);

        await using var disk = await FullDisk.FillAsync(Database);
        await grain.AsReference<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();

        Assert.NotEmpty(before.Lines);
        Assert.Equal(before.Lines, (await grain.GetRoster(0, 100, null)).Lines);
    }
}
