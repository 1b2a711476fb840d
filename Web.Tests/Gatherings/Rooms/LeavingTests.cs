using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Leaving on purpose counts at once, also without the connection that took the seat.</summary>
[Trait("Database", "Both")]
public sealed class LeavingTests(HubServer hub) : IClassFixture<HubServer>
{
    private static readonly Person Member = Tenant.Member;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Signing_out_frees_the_seat_at_once(bool hasDropped)
    {
        var gathering = await hub.OpenAsync();
        using var phone = await hub.SignInAsync(Member);
        using var socket = await EnterAsync(phone, gathering);
        if (hasDropped)
        {
            await DropAsync(gathering);
        }

        await SignOutAsync(phone);

        Assert.False(await IsInsideAsync(gathering));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Signing_out_leaves_the_seat_to_another_device_in_the_room(bool hasDropped)
    {
        var gathering = await hub.OpenAsync();
        using var phone = await hub.SignInAsync(Member);
        using var computer = await hub.SignInAsync(Member);
        using var socket = await EnterAsync(phone, gathering);
        if (hasDropped)
        {
            await DropAsync(gathering);
        }

        await SignOutAsync(computer);

        Assert.True(await IsInsideAsync(gathering));
    }

    [Fact]
    public async Task A_leave_that_comes_over_the_next_connection_frees_the_kept_seat()
    {
        var gathering = await hub.OpenAsync();
        using var phone = await hub.SignInAsync(Member);
        using var socket = await EnterAsync(phone, gathering);
        await DropAsync(gathering);

        Assert.Equal("ok", await LeaveOverNewConnectionAsync(phone, gathering));

        Assert.False(await IsInsideAsync(gathering));
    }

    [Fact]
    public async Task A_leave_that_comes_before_the_old_connection_is_missed_leaves_it_no_grace()
    {
        var gathering = await hub.OpenAsync();
        using var phone = await hub.SignInAsync(Member);
        using var socket = await EnterAsync(phone, gathering);

        await LeaveOverNewConnectionAsync(phone, gathering);
        // So far it might be another tab.
        Assert.True(await IsInsideAsync(gathering));
        await CutAsync(gathering);

        Assert.False(await IsInsideAsync(gathering));
    }

    [Fact]
    public async Task A_leave_from_another_device_does_not_free_the_seat_of_a_locked_phone()
    {
        var gathering = await hub.OpenAsync();
        using var phone = await hub.SignInAsync(Member);
        using var computer = await hub.SignInAsync(Member);
        using var socket = await EnterAsync(phone, gathering);
        await DropAsync(gathering);

        Assert.Equal("gathering.not-inside", await LeaveOverNewConnectionAsync(computer, gathering));

        Assert.True(await IsInsideAsync(gathering));
    }

    private static async Task SignOutAsync(HubCaller device) =>
        (await device.PostAsync("/api/sign-out")).Expect(HttpStatusCode.NoContent);

    private async Task<HubSocket> EnterAsync(HubCaller device, string gathering)
    {
        var socket = await HubSocket.OpenAsync(hub.Origin, device.Token, hub.Origin);
        Assert.Equal("ok", HubSocket.OutcomeOf(await socket.InvokeAsync("Join", $"\"{gathering}\"", "null", "null")));
        return socket;
    }

    private async Task<string> LeaveOverNewConnectionAsync(HubCaller device, string gathering)
    {
        using var socket = await HubSocket.OpenAsync(hub.Origin, device.Token, hub.Origin);
        return HubSocket.OutcomeOf(await socket.InvokeAsync("Leave", $"\"{gathering}\""));
    }

    private async Task DropAsync(string gathering)
    {
        await CutAsync(gathering);
        Assert.True(await IsInsideAsync(gathering));
    }

    /// <summary>Does what the hub does when it finds a connection dead, and waits until the room knows.</summary>
    private async Task CutAsync(string gathering)
    {
        var connections = hub.Services.GetRequiredService<HubConnections>();
        var seated = connections.GetAll(Member.Id).Single(it => it.Seats.Find(gathering) is not null);
        connections.Vacate(seated);
        // Commands keep their order, and this one changes nothing.
        await hub
            .Services.GetRequiredService<RelayDirectory>()
            .GetBatcher(gathering)
            .Submit(new Exit(seated.Actor, "none", Lost: true));
    }

    private async Task<bool> IsInsideAsync(string gathering) =>
        (await hub.GrainFactory.GetGrain<IGatheringGrain>(gathering).GetRoster(0, 50, Presence.Present))
            .Lines.Single(static it => it.Line.Member == Member.Id)
            .Inside;
}
