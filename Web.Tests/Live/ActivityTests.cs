using System.Net;
using Web.Tests.Matrix;
using Web.Tests.Support;

namespace Web.Tests.Live;

[Collection(ScenesServer.Name)]
public sealed class ActivityTests(HubServer hub)
{
    [Fact]
    public async Task Whoever_has_the_page_open_hears_of_a_place_that_is_taken_and_the_look_at_the_roster_is_on_record()
    {
        var (id, person) = ((await ActivityScene.SetAsync(hub, static _ => true)).Id, await hub.AddMemberAsync());
        using var member = await hub.CallAsync(person);
        using var host = await hub.CallAsync(Tenant.Officer);
        using var onlooker = await hub.CallAsync(Tenant.Activist);
        using var page = await HubSocket.OpenAsync(hub.Origin, onlooker.Token, hub.Origin);
        Assert.Equal("ok", HubSocket.OutcomeOf(await page.InvokeAsync("WatchPages", "true")));

        // The second change falls into the pause after the first, and is told when that is over.
        foreach (var step in new[] { "leave", "join" })
        {
            using var other = await hub.CallAsync(step == "join" ? person : Tenant.Member);
            (await other.PostAsync($"/api/activities/{id}/{step}", $$"""{"requestId":"{{Moves.Request()}}"}""")).Expect(HttpStatusCode.NoContent);
            while ((await page.HearAsync("notice")).GetProperty("id").GetString() != id)
            {
                // Notices of other tests' pages.
            }
        }

        Assert.Equal(person.Name, Assert.Single((await host.GetAsync($"/api/activities/{id}/roster")).Json.GetProperty("people").EnumerateArray()).GetProperty("name").GetString());
        Assert.Contains("activity.look", (await member.GetAsync("/api/me/looks")).Text, StringComparison.Ordinal);
    }
}
