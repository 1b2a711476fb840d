using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;
using System.Threading.Channels;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Platform.Sockets;
using Web.Live;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Faults;

/// <summary>
/// Connections that are reset at any moment: whatever breaks with one of them reaches neither another nor the process.
/// </summary>
public sealed class ResetTests : IAsyncLifetime
{
    private const int Pinged = 200;
    private const int Members = 3;
    private static readonly TimeSpan Patience = Timing.Hang;

    // One for each test: a connection of an earlier test that is still closing would spoil the count.
    private readonly HubServer _server = new();

    public Task InitializeAsync() => _server.InitializeAsync();

    public Task DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task A_ping_to_a_client_that_has_gone_harms_nobody_else()
    {
        var (client, accepted) = await ConnectAsync();
        var connection = Over(accepted, new DefaultConnectionContext());
        await connection.Transport.Output.WriteAsync("{}"u8.ToArray());
        // What the kernel says to a send once the other side is gone.
        accepted.Shutdown(SocketShutdown.Send);

        var (otherClient, otherAccepted) = await ConnectAsync();
        using var bystander = WebSocket.CreateFromStream(
            new NetworkStream(otherClient, ownsSocket: true),
            new WebSocketCreationOptions()
        );
        var other = Over(otherAccepted, new DefaultConnectionContext());
        await other.Transport.Output.WriteAsync("{}"u8.ToArray());
        Assert.Equal("{}", await NextMessageAsync(bystander));

        for (var second = 0; second < 60; second++)
        {
            connection.SendHeartbeat();
            other.SendHeartbeat();
        }

        Assert.Equal("{\"type\":6}\u001e", await NextMessageAsync(bystander));
        client.Dispose();
        accepted.Dispose();
        otherAccepted.Dispose();
    }

    [Fact]
    public async Task A_connection_that_is_over_may_be_cut_any_time()
    {
        var context = new DefaultConnectionContext();
        var (client, accepted) = await ConnectAsync();
        var connection = Over(accepted, context);
        // The server has closed the socket before the hub says goodbye.
        accepted.Dispose();
        client.Dispose();

        await connection.CloseAsync(Task.CompletedTask, TimeSpan.Zero);
        await context.DisposeAsync();

        Assert.Null(Record.Exception(connection.Abort));
    }

    [Fact]
    public async Task R27_two_hundred_idle_sockets_reset_when_they_are_pinged_harm_nobody_else()
    {
        var gathering = await _server.OpenAsync();
        await using var bystander = await RoomClient.EnterAsync(_server, Tenant.Officer, gathering);
        using var open = new OpenConnections(_server);
        var sockets = _server.Services.GetRequiredService<LiveSockets>();
        using var patience = new CancellationTokenSource(Patience);
        for (var done = 0; done < Pinged; )
        {
            var idle = await OpenAsync(HubConnections.MaxConnections * Members, patience.Token);
            // A second goes by with each; in one of them they are pinged, and while that goes on they break.
            var pinged = Task.WhenAny(idle.Select(client => client.HearAsync(patience.Token)));
            var beating = Task.Run(() =>
            {
                while (!pinged.IsCompleted)
                {
                    sockets.SendHeartbeats();
                }

                for (var i = 0; i < 100; i++)
                {
                    sockets.SendHeartbeats();
                }
            });
            await pinged;
            idle.ForEach(static client => client.Reset());
            await beating;
            done += idle.Count;
        }

        await HarmlessAsync(bystander, gathering, open);
    }

    [Fact]
    public Task Resets_at_any_moment_of_a_connections_life_reach_no_other() => ResetAsync(300);

    [Fact]
    [Trait("Category", "Slow")]
    public Task Thousands_of_resets_at_any_moment_reach_no_other() => ResetAsync(5_000);

    private async Task ResetAsync(int resets)
    {
        var gathering = await _server.OpenAsync();
        await using var bystander = await RoomClient.EnterAsync(_server, Tenant.Officer, gathering);
        using var open = new OpenConnections(_server);
        var sockets = _server.Services.GetRequiredService<LiveSockets>();
        var connections = _server.Services.GetRequiredService<HubConnections>();
        using var patience = new CancellationTokenSource(Patience * 3);
        var tokens = await TokensAsync();
        var left = resets;
        var over = false;
        var beating = Task.Run(() =>
        {
            while (!Volatile.Read(ref over))
            {
                sockets.SendHeartbeats();
                connections.Sweep();
            }
        });
        // The bystander speaks all along, but never so much that the hub would close the connection as a flood.
        var (turns, resetsPerTurn) = (Channel.CreateUnbounded<int>(), 1 + (2 * resets / ErrorBudget.MaxMessages));
        var talking = Task.Run(async () =>
        {
            await foreach (var turn in turns.Reader.ReadAllAsync())
            {
                Assert.Equal(
                    "ok",
                    HubSocket.OutcomeOf(await bystander.Hub.Ask("Decide", gathering, $"d-{turn}", "大家继续说"))
                );
            }
        });
        await Task.WhenAll(
            Enumerable
                .Range(0, 16)
                .Select(worker =>
                    Task.Run(async () =>
                    {
                        var random = new Random(worker);
                        while (Interlocked.Decrement(ref left) is >= 0 and var nth)
                        {
                            if (nth % resetsPerTurn == 0)
                            {
                                turns.Writer.TryWrite(nth);
                            }

                            using var client = new SilentClient();
                            using var moment = new CancellationTokenSource(
                                TimeSpan.FromMicroseconds(random.Next(15_000))
                            );
                            await using var reset = moment.Token.Register(client.Reset);
                            try
                            {
                                await client.EnterAsync(
                                    _server.Origin,
                                    tokens[random.Next(tokens.Length)],
                                    gathering,
                                    patience.Token
                                );
                                while (true)
                                {
                                    await client.HearAsync(patience.Token);
                                }
                            }
                            catch (Exception fault)
                                when (fault is IOException or SocketException or ObjectDisposedException)
                            {
                                // Its moment has come.
                            }
                        }
                    })
                )
        );
        Volatile.Write(ref over, true);
        turns.Writer.Complete();
        await beating;
        await talking;

        await HarmlessAsync(bystander, gathering, open);
    }

    // The node lives on, and what is gone has left nothing behind.
    private async Task HarmlessAsync(RoomClient bystander, string gathering, OpenConnections open)
    {
        Assert.True((await bystander.Hub.Ask("Extend", gathering, 1)).GetProperty("ok").GetBoolean());
        Assert.False(
            _server.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.IsCancellationRequested
        );
        Assert.False(
            _server.Services.GetServices<IHostedService>().OfType<GatewayNode>().Single().ExecuteTask!.IsCompleted
        );
        await open.FallTo(1).WaitAsync(Patience);
        Assert.Single(_server.Services.GetRequiredService<HubConnections>().All);
        Assert.Equal(1, _server.Services.GetRequiredService<LiveSockets>().Count);
        Assert.Equal(1, _server.Services.GetRequiredService<RelayDirectory>().Find(gathering)!.Fan.SeatCount);
    }

    private async Task<List<SilentClient>> OpenAsync(int count, CancellationToken patience)
    {
        var tokens = await TokensAsync();
        var clients = new List<SilentClient>();
        for (var i = 0; i < count; i++)
        {
            clients.Add(new SilentClient());
            await clients[i].OpenAsync(_server.Origin, tokens[i % tokens.Length], patience);
        }

        return clients;
    }

    private async Task<string[]> TokensAsync() =>
        await Task.WhenAll(
            new[] { Tenant.Member, Tenant.NonRegistered, Tenant.Spare }.Select(async person =>
            {
                using var caller = await _server.SignInAsync(person);
                return caller.Token!;
            })
        );

    private static async Task<(Socket Client, Socket Accepted)> ConnectAsync()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await client.ConnectAsync(listener.LocalEndpoint);
        return (client, await listener.AcceptSocketAsync());
    }

    private static async Task<string> NextMessageAsync(WebSocket socket)
    {
        using var patience = new CancellationTokenSource(Patience);
        var buffer = new byte[64];
        var received = await socket.ReceiveAsync(buffer, patience.Token);
        return Encoding.UTF8.GetString(buffer, 0, received.Count);
    }

    private static SocketConnection Over(Socket accepted, ConnectionContext context)
    {
        var stream = new SocketStream(Stream.Null, new NetworkStream(accepted));
        return new SocketConnection(
            "c-1",
            context,
            WebSocket.CreateFromStream(stream, new WebSocketCreationOptions { IsServer = true }),
            stream
        )
        {
            Caller = new LiveCaller("m-1", "s-1", scopes: null),
        };
    }
}
