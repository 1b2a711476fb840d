using System.Net;
using System.Net.WebSockets;
using Microsoft.Extensions.DependencyInjection;
using Web.Hosting;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Live;

public sealed class NodeOfACluster : HubServer
{
    public NodeOfACluster() => Settings.IsInCluster = true;
}

/// <summary>What a node does so that its members find another one soon.</summary>
public sealed class ClusterNodeTests(NodeOfACluster node) : IClassFixture<NodeOfACluster>
{
    [Fact]
    public async Task Hello_tells_the_pulse()
    {
        await using var client = await RoomClient.ConnectAsync(node, Tenant.Officer);

        Assert.Equal(2_000, (await client.Hub.Ask("Hello", new { })).GetProperty("pulseMs").GetInt32());
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 16)]
    public async Task An_idle_connection_is_pinged_within_so_many_seconds(bool isInCluster, int seconds)
    {
        var mailbox = new PollMailbox();
        var connection = new PollConnection("c", mailbox) { Caller = ("m", "s"), PingsOften = isInCluster };
        await connection.Frames.WriteAsync("{}\u001e"u8.ToArray());

        for (var round = 0; round < 3; round++)
        {
            mailbox.Take();
            var beats = 0;
            for (; !mailbox.Filled.IsCompleted && beats < 100; beats++)
            {
                connection.SendHeartbeat();
            }

            Assert.Equal(seconds, beats);
        }
    }

    [Fact]
    public async Task A_node_that_is_cut_off_sends_its_members_on_and_takes_them_again_afterwards()
    {
        var readiness = node.Services.GetRequiredService<HubReadiness>();
        using var caller = await node.SignInAsync(Tenant.Spare);
        await using var client = await RoomClient.ConnectAsync(node, Tenant.Spare);
        await client.Hub.Ask("Hello", new { });

        readiness.IsCutOff = true;
        node.Services.GetRequiredService<HubConnections>().MoveAllToOtherNodes();

        var bye = await client.EventAsync("bye");
        Assert.Equal("draining", bye.GetProperty("code").GetString());
        Assert.InRange(bye.GetProperty("returnAfterMs").GetInt32(), 1, 2_000);
        var closed = (await caller.GetAsync("/health/open")).Expect(HttpStatusCode.ServiceUnavailable);
        Assert.Equal("""{"status":"closed"}""", closed.Json.GetRawText());
        (await caller.GetAsync("/health/ready")).Expect(HttpStatusCode.ServiceUnavailable);
        (await caller.GetAsync("/health/live")).Expect(HttpStatusCode.OK);
        using var refused = await HubSocket.OpenAsync(node.Origin, caller.Token, node.Origin);
        Assert.Equal(503, refused.Status);

        readiness.IsCutOff = false;
        var open = (await caller.GetAsync("/health/open")).Expect(HttpStatusCode.OK);
        Assert.Equal("""{"status":"open"}""", open.Json.GetRawText());
        using var taken = await HubSocket.OpenAsync(node.Origin, caller.Token, node.Origin);
        Assert.Equal(101, taken.Status);
    }

    [Fact]
    public async Task A_proxys_question_is_not_counted_because_it_also_comes_before_a_reporters_request()
    {
        using var proxy = node.Anonymous();
        (await proxy.GetAsync("/health/open")).Expect(HttpStatusCode.OK);
        (await proxy.GetAsync("/health/live")).Expect(HttpStatusCode.OK);

        var figures = await node.FiguresAsync();
        Assert.Contains("/health/live", figures, StringComparison.Ordinal);
        Assert.DoesNotContain("/health/open", figures, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Compression_can_be_switched_off_for_a_proxy_that_breaks_it(bool isOn)
    {
        using var caller = await node.SignInAsync(Tenant.Officer);
        node.Services.GetRequiredService<LiveOptions>().Compression = isOn;
        using var socket = new ClientWebSocket { Options = { CollectHttpResponseDetails = true } };
        socket.Options.SetRequestHeader("Sec-WebSocket-Extensions", "permessage-deflate");
        socket.Options.SetRequestHeader("Cookie", $"hub-session={caller.Token}");
        socket.Options.SetRequestHeader("Origin", node.Origin);

        await socket.ConnectAsync(new Uri($"ws{node.Origin[4..]}/hub"), default);

        Assert.Equal(isOn, socket.HttpResponseHeaders!.ContainsKey("Sec-WebSocket-Extensions"));
    }
}
