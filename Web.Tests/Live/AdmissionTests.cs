using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Platform.Sockets;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>
/// What a node takes on: handshakes a second, connections of one address, sockets that ask for nothing.
/// </summary>
public sealed class AdmissionTests(HubServer server) : IClassFixture<HubServer>
{
    [Fact]
    public void Handshakes_of_a_second_are_bounded_and_come_back_with_time()
    {
        var clock = new FakeClock();
        var max = 3 * Environment.ProcessorCount;
        var admission = new SocketAdmission(new LiveOptions { HandshakesPerCore = 3 }, clock);

        Assert.Equal(max, Members(admission, max * 3));
        clock.Advance(TimeSpan.FromMilliseconds(500));
        Assert.InRange(Members(admission, max * 3), (max / 2) - 1, (max / 2) + 1);
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(max, Members(admission, max * 3));
    }

    [Fact]
    public void Strangers_spend_what_their_address_has_and_nothing_of_what_members_share()
    {
        var clock = new FakeClock();
        var max = 300 * Environment.ProcessorCount;
        var admission = new SocketAdmission(new LiveOptions { HandshakesPerCore = 300 }, clock);

        for (var address = 0; address < 10; address++)
        {
            Assert.Equal(
                SocketAdmission.MaxUnauthenticated,
                Enumerable.Range(0, 1_000).Count(_ => admission.TryBeginHandshake($"{address}"))
            );
        }

        Assert.Equal(max, Members(admission, max * 2));
        clock.Advance(TimeSpan.FromSeconds(1));
        Assert.True(admission.TryBeginHandshake("0"));
    }

    [Fact]
    public async Task A_flood_of_requests_without_a_session_keeps_no_member_out()
    {
        var options = server.Services.GetRequiredService<LiveOptions>();
        var before = options.HandshakesPerCore;
        using var member = await server.SignInAsync(Tenant.Member);
        using var stranger = server.Anonymous();
        try
        {
            options.HandshakesPerCore = 1;
            for (var i = 0; i < 10 * Environment.ProcessorCount; i++)
            {
                var request = new HttpRequestMessage(HttpMethod.Get, "/hub");
                request.Headers.Add("Origin", server.Origin);
                (await stranger.SendAsync(request)).Expect(HttpStatusCode.Unauthorized);
            }

            using var socket = await HubSocket.OpenAsync(server.Origin, member.Token, server.Origin);
            Assert.Equal(101, socket.Status);
        }
        finally
        {
            options.HandshakesPerCore = before;
        }
    }

    [Fact]
    public void Connections_of_an_address_are_bounded_and_given_back()
    {
        var admission = new SocketAdmission(new LiveOptions { ConnectionsPerAddress = 2 }, new FakeClock());

        Assert.True(admission.TryEnter("a") && admission.TryEnter("a"));
        Assert.False(admission.TryEnter("a"));
        Assert.True(admission.TryEnter("b"));
        admission.Leave("a");
        Assert.True(admission.TryEnter("a"));
    }

    [Fact]
    public async Task Who_is_one_too_many_is_told_when_to_return_before_anything_is_read()
    {
        var options = server.Services.GetRequiredService<LiveOptions>();
        var before = options.ConnectionsPerAddress;
        using var caller = await server.SignInAsync(Tenant.Member);
        try
        {
            using var first = await HubSocket.OpenAsync(server.Origin, caller.Token, server.Origin);
            Assert.Equal(101, first.Status);
            options.ConnectionsPerAddress = 1;
            using var second = await HubSocket.OpenAsync(server.Origin, caller.Token, server.Origin);
            Assert.Equal(503, second.Status);

            var request = new HttpRequestMessage(HttpMethod.Get, "/hub");
            request.Headers.Add("Origin", server.Origin);
            var turnedAway = (await caller.SendAsync(request)).Expect(HttpStatusCode.ServiceUnavailable, "hub.busy");
            Assert.InRange(int.Parse(turnedAway.Header("Retry-After")!, CultureInfo.InvariantCulture), 1, 10);
        }
        finally
        {
            options.ConnectionsPerAddress = before;
        }
    }

    [Fact]
    public void Those_turned_away_do_not_return_together() =>
        Assert.True(Enumerable.Range(0, 200).Select(static _ => SocketAdmission.RetryAfter()).Distinct().Count() > 5);

    [Fact, Trait("Category", "Slow"), Trait("Category", "Timed")]
    public async Task S12_a_socket_that_asks_for_nothing_is_closed()
    {
        using var silent = new TcpClient();
        await silent.ConnectAsync(IPAddress.Loopback, new Uri(server.Origin).Port);
        var stream = silent.GetStream();
        using var patience = new CancellationTokenSource(Timing.Hang);
        var began = TimeProvider.System.GetTimestamp();
        Assert.Equal(0, await stream.ReadAsync(new byte[1], patience.Token));
        Timing.Aim(TimeProvider.System.GetElapsedTime(began), seconds: 15);
    }

    // How many of so many are taken on.
    private static int Members(SocketAdmission admission, int come) =>
        Enumerable.Range(0, come).Count(_ => admission.TryBeginHandshake("a") && admission.TryAdmitAuthenticated("a"));
}
