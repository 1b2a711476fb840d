using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Http;
using Platform.Sockets;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>Taking part without WebSocket.</summary>
[Trait("Database", "Both")]
public sealed class PollingTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Handshake = "{\"protocol\":\"json\",\"version\":1}\u001e";

    [Fact]
    public async Task Without_WebSocket_a_member_attends_and_gets_everything_in_order_through_any_node()
    {
        await using var second = await WebNode.StartAsync(hub);
        using var member = await hub.CallAsync(await hub.AddMemberAsync());
        var gathering = await hub.OpenAsync();
        await using var chair = await RoomClient.EnterAsync(hub, Tenant.Officer, gathering);
        var connection = new HubConnectionBuilder()
            .WithUrl($"{hub.Origin}/hub", HttpTransportType.LongPolling, options =>
            {
                (options.Headers["Cookie"], options.Headers[OwnOrigin.Header]) = ($"hub-session={member.Token}", "1");
                options.HttpMessageHandlerFactory = inner => new Balancer(second.Origin, hub.Origin)
                {
                    InnerHandler = inner,
                };
            })
            .Build();
        await using var phone = await RoomClient.ConnectAsync(connection, gathering);
        await phone.JoinAsync();

        await phone.PostAsync("c-1", "一");
        await phone.FollowToAsync((await chair.PostAsync("c-2", "二")).GetProperty("seq").GetInt64());

        Assert.Equal(1, second.Services.GetRequiredService<MetricCollector>().Total(LiveMeter.PollingName));
        var counts = (await member.GetAsync($"/api/gatherings/{gathering}")).Json.GetProperty("counts");
        Assert.Equal(2, counts.GetProperty("present").GetInt32());

        await connection.StopAsync();
        var missed = await chair.PostAsync("c-3", "三");
        await connection.StartAsync();
        Assert.True((await phone.JoinAsync()).GetProperty("recovered").GetBoolean());
        await phone.FollowToAsync(missed.GetProperty("seq").GetInt64());
        Assert.Equal(["一", "二", "三"], phone.Entries.Select(TextOf).OfType<string>());

        static string? TextOf(JsonElement entry) =>
            entry.TryGetProperty("text", out var text) ? text.GetString() : null;
    }

    [Fact]
    public async Task Only_the_session_that_negotiated_uses_a_connection_and_only_from_the_hubs_own_page()
    {
        using var owner = await hub.CallAsync(await hub.AddMemberAsync());
        using var other = await hub.CallAsync(await hub.AddMemberAsync());
        using var stranger = hub.Anonymous();
        var path = await NegotiateAsync(owner);
        (await other.GetAsync(path)).Expect(HttpStatusCode.NotFound);
        await OpenAsync(owner, path);

        (await other.GetAsync(path)).Expect(HttpStatusCode.NotFound);
        (await other.PostAsync(path)).Expect(HttpStatusCode.NotFound);
        (await other.DeleteAsync(path)).Expect(HttpStatusCode.NotFound);
        (await stranger.GetAsync(path)).Expect(HttpStatusCode.Unauthorized);
        (await owner.SendBareAsync(new(HttpMethod.Get, path))).Expect(HttpStatusCode.Forbidden, "request.origin");
        (await owner.GetAsync($"/hub?id={new string('0', 48)}")).Expect(HttpStatusCode.NotFound);

        (await owner.DeleteAsync(path)).Expect(HttpStatusCode.OK);
        // The point for the first visit of the day may still be waiting.
        await owner.GetAsync(path);
        (await owner.GetAsync(path)).Expect(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task A_repeated_poll_ends_the_connection_because_an_answer_was_lost()
    {
        using var owner = await hub.CallAsync(await hub.AddMemberAsync());
        var path = await OpenAsync(owner, await NegotiateAsync(owner));

        (await owner.GetAsync($"{path}&n=1")).Expect(HttpStatusCode.Conflict);
    }

    [Fact]
    public async Task A_client_that_stops_polling_and_an_unused_offer_are_forgotten()
    {
        using var owner = await hub.CallAsync(await hub.AddMemberAsync());
        var (unused, silent) = (await NegotiateAsync(owner), await OpenAsync(owner, await NegotiateAsync(owner)));

        hub.Services.GetRequiredService<LivePolls>().CheckHeartbeats(Environment.TickCount64 + 121_000);

        (await owner.GetAsync(unused)).Expect(HttpStatusCode.NotFound);
        (await owner.GetAsync(silent)).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_poll_for_a_dead_node_ends_with_its_lease()
    {
        var (router, host) = (hub.GrainFactory.GetGrain<IPollRouterGrain>(IPollRouterGrain.Key), new DeadHost());
        using var member = await hub.CallAsync(await hub.AddMemberAsync());
        var name = new string('d', 16);
        await router.Register(name, hub.GrainFactory.CreateObjectReference<IPollHost>(host));
        var poll = member.GetAsync($"/hub?id={name}{name}{name}");
        await Task.WhenAny(host.WasAsked.Task, poll);

        hub.Clock.Elapse(TimeSpan.FromSeconds(7));
        await hub.Services.GetRequiredService<LivePolls>().Register();

        // An answer that comes after this finds nobody waiting.
        var (asker, ticket) = await host.WasAsked.Task.WaitAsync(Timing.Hang);
        await router.Reply(asker, ticket, LongPollAnswer.Empty);
        (await poll).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_program_polls_with_its_token_and_keeps_to_its_scopes()
    {
        using var owner = await hub.CallAsync(await hub.AddMemberAsync());
        using var program = await owner.ProgramAsync("read");
        var path = await OpenAsync(program, await NegotiateAsync(program));

        await program.PostAsync(
            path,
            """{"type":1,"invocationId":"1","target":"Close","arguments":["g"]}""" + "\u001e"
        );

        Assert.Contains("token.scope", (await program.GetAsync(path)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_full_mailbox_holds_the_writer_back_and_a_sealed_one_still_gives_its_last_words()
    {
        using var mailbox = new PollMailbox();
        string[] messages = ["a", new('b', 200), new('c', LiveServices.OutboundWaiting)];
        var writes = Array.ConvertAll(messages, Write);
        Assert.Equal([true, true, false], writes.Select(static write => write.IsCompleted));

        Assert.Equal(string.Concat(messages), Encoding.UTF8.GetString(mailbox.Take()!));
        await Task.WhenAll(writes);
        await Write("bye");
        mailbox.Seal();

        Assert.Equal("bye"u8.ToArray(), mailbox.Take());
        Assert.Null(mailbox.Take());

        Task Write(string text) => mailbox.WriteAsync(new ReadyMessage(Encoding.UTF8.GetBytes(text)).Frame).AsTask();
    }

    private static async Task<string> NegotiateAsync(HubCaller caller) =>
        $"/hub?id={(await caller.PostAsync("/hub/negotiate")).Json.GetProperty("connectionToken")}";

    private static async Task<string> OpenAsync(HubCaller caller, string path)
    {
        Assert.Equal("", (await caller.GetAsync($"{path}&n=0")).Expect(HttpStatusCode.OK).Text);
        (await caller.PostAsync(path, Handshake)).Expect(HttpStatusCode.OK);
        Assert.StartsWith("{}\u001e", (await caller.GetAsync($"{path}&n=1")).Text, StringComparison.Ordinal);
        return path;
    }

    private sealed class DeadHost : IPollHost
    {
        public TaskCompletionSource<(IPollHost Asker, long Ticket)> WasAsked { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Asked(LongPollCall request, IPollHost asker, long ticket)
        {
            WasAsked.SetResult((asker, ticket));
            return Task.CompletedTask;
        }

        public Task Answered(long ticket, LongPollAnswer answer) => Task.CompletedTask;
    }

    /// <summary>The worst balancer: no request reaches the node that negotiated.</summary>
    private sealed class Balancer(string negotiates, string serves) : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var origin = request.RequestUri!.AbsolutePath == "/hub" ? serves : negotiates;
            request.RequestUri = new Uri(origin + request.RequestUri.PathAndQuery);
            request.Headers.Add("Origin", origin);
            return base.SendAsync(request, cancellationToken);
        }
    }
}
