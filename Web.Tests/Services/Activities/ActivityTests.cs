using System.Diagnostics;
using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Modules.Services;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Services;

public sealed class ActivityTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task Whoever_has_the_page_open_hears_of_a_place_that_is_taken_and_the_look_at_the_roster_is_on_record()
    {
        var (id, person) = ((await ActivityFixture.SetAsync(hub, static _ => true)).Id, await hub.AddMemberAsync());
        using var member = await hub.CallAsync(person);
        using var host = await hub.CallAsync(Tenant.Officer);
        using var onlooker = await hub.CallAsync(Tenant.Activist);
        using var page = await HubSocket.OpenAsync(hub.Origin, onlooker.Token, hub.Origin);
        Assert.Equal("ok", HubSocket.OutcomeOf(await page.InvokeAsync("WatchPages", "true")));

        // The second change falls into the pause after the first, and is told when that is over.
        foreach (var step in new[] { "leave", "join" })
        {
            using var other = await hub.CallAsync(step == "join" ? person : Tenant.Member);
            (await other.PostAsync($"/api/activities/{id}/{step}", $$"""{"requestId":"{{Moves.Request()}}"}""")).Expect(
                HttpStatusCode.NoContent
            );
            while ((await page.HearAsync("notice")).GetProperty("id").GetString() != id)
            {
                // Notices of other tests' pages.
            }
        }

        Assert.Equal(
            person.Name,
            Assert
                .Single(
                    (await host.GetAsync($"/api/activities/{id}/roster")).Json.GetProperty("people").EnumerateArray()
                )
                .GetProperty("name")
                .GetString()
        );
        Assert.Contains("activity.look", (await member.GetAsync("/api/me/looks")).Text, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Timed")]
    public async Task A_claim_reaches_everybody_who_has_the_page_open()
    {
        using var unit = await hub.CallAsync(Tenant.OfficerElsewhere);
        using var onlooker = await hub.CallAsync(Tenant.Officer);
        using var page = await HubSocket.OpenAsync(hub.Origin, onlooker.Token, hub.Origin);
        Assert.Equal("ok", HubSocket.OutcomeOf(await page.InvokeAsync("WatchPages", "true")));
        var (id, now, commands) = (
            Moves.NewId("pj-"),
            hub.Clock.GetUtcNow(),
            hub.Services.GetRequiredService<CommandRunner>()
        );
        Assert.Null(
            await commands.Run(
                ProjectService.Insert(id, Tenant.Root, new ProjectPlan("驿站", "共建", "", "", 0, []), now)
            )
        );

        (
            await unit.PostAsync(
                $"/api/projects/{id}/claim",
                $$"""{"requestId":"{{Moves.Request()}}","unit":"{{Tenant.Elsewhere}}"}"""
            )
        ).Expect(HttpStatusCode.NoContent);
        var answered = Stopwatch.GetTimestamp();
        while ((await page.HearAsync("notice")).GetProperty("id").GetString() != id)
        {
            // Notices of other tests' pages.
        }

        Timing.Aim(Stopwatch.GetElapsedTime(answered), seconds: 1);
        Assert.Equal(
            "running",
            (await onlooker.GetAsync($"/api/projects/{id}")).Json.GetProperty("brief").GetProperty("state").GetString()
        );
    }
}
