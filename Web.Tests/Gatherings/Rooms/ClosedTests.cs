using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Things happen between the tap on a gathering and its answer: it closes, or the member goes back.</summary>
public sealed class ClosedTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task Who_comes_to_a_gathering_that_has_just_closed_is_told_so_and_not_that_the_hub_is_busy()
    {
        var gathering = await hub.CloseAsync();
        Assert.Null(await hub.Services.GetRequiredService<RelayDirectory>().Open(gathering));

        using var caller = await hub.SignInAsync(Tenant.Member);
        using var socket = await HubSocket.OpenAsync(hub.Origin, caller.Token, hub.Origin);
        Assert.Equal(
            "gathering.not-open",
            HubSocket.OutcomeOf(await socket.InvokeAsync("Join", $"\"{gathering}\"", "null", "null"))
        );
    }

    [Fact]
    public async Task Who_leaves_before_the_room_has_answered_does_not_stay_inside()
    {
        var gathering = await hub.OpenAsync();
        using var caller = await hub.SignInAsync(Tenant.Member);
        using var socket = await HubSocket.OpenAsync(hub.Origin, caller.Token, hub.Origin);

        await socket.StartAsync("Join", $"\"{gathering}\"", "null", "null");

        Assert.Equal("ok", HubSocket.OutcomeOf(await socket.InvokeAsync("Leave", $"\"{gathering}\"")));
        var roster = await hub.GrainFactory.GetGrain<IGatheringGrain>(gathering).GetRoster(0, 50, Presence.Present);
        Assert.False(roster.Lines.Single(static it => it.Line.Member == Tenant.Member.Id).Inside);
    }
}
