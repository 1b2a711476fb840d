using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>People who have left keep what is theirs, and share nothing with each other.</summary>
[Trait("Database", "Both")]
public sealed class NoBranchTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task Those_who_have_left_neither_see_nor_reach_each_other()
    {
        var (one, other) = (await LeaveAsync(), await LeaveAsync());
        using var caller = await hub.SignInAsync(one);

        foreach (var path in new[] { "", "/members", "/offices", "/online" })
        {
            (await caller.GetAsync($"/api/nodes/{OutsideTree.NoBranch}{path}")).Expect(HttpStatusCode.NotFound);
        }

        Assert.DoesNotContain(
            OutsideTree.NoBranch,
            (await caller.GetAsync("/api/chats")).Expect(HttpStatusCode.OK).Text,
            StringComparison.Ordinal
        );
        (await caller.GetAsync($"/api/chats/{RoomId.OfChat(OutsideTree.NoBranch)}/log")).Expect(
            HttpStatusCode.NotFound
        );
        Assert.Equal(
            "[]",
            (await caller.SendAsync("/api/search/people", new { words = other.Name })).Expect(HttpStatusCode.OK).Text
        );
        var today = (await caller.GetAsync("/api/now")).Expect(HttpStatusCode.OK).Json;
        Assert.Equal(0, today.GetProperty("branch").GetProperty("members").GetInt32());
    }

    [Fact]
    public async Task Somebody_who_has_left_is_told_and_keeps_their_data_and_their_appeal()
    {
        using var caller = await hub.SignInAsync(await LeaveAsync());

        Assert.Contains(
            "\"roster\"",
            (await caller.GetAsync("/api/me/notices")).Expect(HttpStatusCode.OK).Text,
            StringComparison.Ordinal
        );
        Assert.Equal(
            "TransferredOut",
            (await caller.GetAsync("/api/me/roster-changes")).Expect(HttpStatusCode.OK).Json[0].Text("wanted")
        );
        foreach (var path in new[] { "/api/today", "/api/me/file", "/api/me/data.zip", "/api/me/dues" })
        {
            (await caller.GetAsync(path)).Expect(HttpStatusCode.OK);
        }

        // The committee's secretary has confirmed it, so somebody else reviews it.
        var reviewer = new RosterOffice((await hub.AddMemberAsync()).Id, Role.Discipline, Tenant.Root);
        await hub.Services.GetRequiredService<RosterWriter>().ImportAsync(new RosterPlan([], [], [reviewer]));
        var decision = (await caller.GetAsync("/api/me/decisions"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("decisions")[0]
            .GetProperty("decision");
        var filed = await caller.SendAsync(
            "/api/appeals",
            new
            {
                requestId = Moves.Request(),
                decision = decision.Text("key"),
                text = "我没有转出",
            }
        );
        Assert.True((int)filed.Status < 300, filed.Text);
    }

    /// <summary>The branch records it, and the committee confirms.</summary>
    private async Task<Person> LeaveAsync()
    {
        var member = await hub.AddMemberAsync();
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var above = await hub.CallAsync(Tenant.OfficerAbove);
        var day = HubCalendar.Usual.DateOf(hub.Clock.GetUtcNow());
        var ending = new
        {
            requestId = Moves.Request(),
            members = new[] { member.Id },
            why = "transferredOut",
            day,
        };
        Assert.Equal(
            """{"done":0,"waiting":1}""",
            (await officer.SendAsync("/api/roster/end", ending)).Expect(HttpStatusCode.OK).Text
        );
        var id = (await above.GetAsync("/api/roster/waiting")).Expect(HttpStatusCode.OK).Json[0].Text("id");
        (
            await above.SendAsync(
                $"/api/roster/changes/{id}/decide",
                new { requestId = Moves.Request(), confirm = true }
            )
        ).Expect(HttpStatusCode.OK);
        return member;
    }
}
