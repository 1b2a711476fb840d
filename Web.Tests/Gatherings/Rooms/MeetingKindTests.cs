using System.Net;
using Grains.Gatherings;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Kinds, the agenda and guests as clients meet them.</summary>
public sealed class MeetingKindTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task A_secretaries_meeting_reaches_the_secretaries_and_the_next_item_reaches_the_room()
    {
        var id = TestGatherings.NewId();
        await using var secretary = await RoomClient.ConnectAsync(hub, Tenant.Officer, id);
        await secretary.Hub.Ask("Hello", new { });
        using var caller = await hub.CallAsync(Tenant.OfficerAbove);
        (
            await caller.PostAsync(
                "/api/gatherings",
                $$"""{"id":"{{id}}","node":"{{Tenant.Root}}","type":"secretaries","topic":"碰头"}"""
            )
        ).Expect(HttpStatusCode.Created);

        Assert.True(
            (await secretary.EventAsync("news"))
                .GetProperty("gathering")
                .GetProperty("mine")
                .GetProperty("expected")
                .GetBoolean()
        );
        Assert.Equal(
            3,
            (await secretary.JoinAsync())
                .GetProperty("snapshot")
                .GetProperty("proceedings")
                .GetProperty("agenda")
                .GetArrayLength()
        );
        (await caller.PostAsync($"/api/gatherings/{id}/current-item", """{"item":2}""")).Expect(
            HttpStatusCode.NoContent
        );
        var entry = await secretary.EntryAsync(static it => it.GetProperty("k").GetString() == "proceedings");
        Assert.Equal(2, entry.GetProperty("proceedings").GetProperty("current").GetInt32());
        using var member = await hub.CallAsync(Tenant.Member);
        (await member.GetAsync($"/api/gatherings/{id}")).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task The_preview_leaves_out_a_name_that_is_withheld_from_the_level_above()
    {
        using var person = await hub.CallAsync(Tenant.NonRegistered);
        using var above = await hub.CallAsync(Tenant.OfficerAbove);
        (
            await person.PostAsync("/api/me/privacy", """{"requestId":"r-1","audience":"nobody","conflicts":[]}""")
        ).Expect(HttpStatusCode.NoContent);

        var preview = (await above.GetAsync($"/api/nodes/{Tenant.Root}/meeting-preview?type=branchMeeting")).Expect(
            HttpStatusCode.OK
        );

        Assert.Equal(
            (8, 7),
            (preview.Json.GetProperty("expected").GetInt32(), preview.Json.GetProperty("names").GetArrayLength())
        );
        Assert.DoesNotContain(Tenant.NonRegistered.Id, preview.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_guest_link_works_for_one_meeting_while_it_is_open_and_for_nothing_else()
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var guest = hub.Anonymous();
        var (id, other) = (await Open(), await Open());
        var (old, code) = (await Link(id), await Link(id));
        await Link(other);
        (await Enter(other, code)).Expect(HttpStatusCode.NotFound, "guest.code");
        (await Enter(id, old)).Expect(HttpStatusCode.NotFound, "guest.code");
        (await Enter(id, code, name: " ")).Expect(HttpStatusCode.BadRequest, "guest.name");
        (await Enter(id, code)).Expect(HttpStatusCode.NoContent);

        await using var member = await RoomClient.EnterAsync(hub, Tenant.Member, id);
        await hub.SubmitAsync(
            id,
            new Hide(
                await hub.ActorAsync(Tenant.Officer),
                (await member.PostAsync("c", "离题")).GetProperty("seq").GetInt64(),
                "离题"
            )
        );
        (await guest.PostAsync($"/api/guest/{id}/say", """{"clientId":"a","text":"大家好"}""")).Expect(
            HttpStatusCode.NoContent
        );
        (
            await guest.PostAsync($"/api/guest/{id}/say", """{"clientId":"b","text":"几点结束","question":true}""")
        ).Expect(HttpStatusCode.NoContent);
        Assert.Equal(
            "周经理（来宾）",
            (await member.EntryAsync(static it => it.GetProperty("k").GetString() == "question"))
                .GetProperty("name")
                .GetString()
        );
        var room = (await guest.PostAsync($"/api/guest/{id}/follow"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("room");
        Assert.Equal(
            "大家好",
            Assert.Single(room.GetProperty("messages").EnumerateArray()).GetProperty("text").GetString()
        );

        (await guest.PostAsync($"/api/guest/{other}/follow")).Expect(HttpStatusCode.NotFound);
        (await guest.GetAsync($"/api/gatherings/{id}/log")).Expect(HttpStatusCode.Unauthorized);
        await hub.SubmitAsync(id, new Close(await hub.ActorAsync(Tenant.Officer)));
        (await guest.PostAsync($"/api/guest/{id}/follow")).Expect(HttpStatusCode.Conflict, "gathering.not-open");
        (await Enter(id, code)).Expect(HttpStatusCode.Conflict, "gathering.not-open");

        async Task<string> Open() =>
            (
                await officer.PostAsync(
                    "/api/gatherings",
                    TestGatherings.Body(TestGatherings.NewId(), extra: ",\"guests\":true")
                )
            )
                .Json.GetProperty("id")
                .GetString()!;

        async Task<string> Link(string gathering) =>
            (await officer.PostAsync($"/api/gatherings/{gathering}/guest-link", """{"renew":true}"""))
                .Json.GetProperty("code")
                .GetString()!;

        Task<Reply> Enter(string gathering, string link, string name = "周经理") =>
            guest.PostAsync($"/api/guest/{gathering}/enter", $$"""{"name":"{{name}}","code":"{{link}}"}""");
    }
}
