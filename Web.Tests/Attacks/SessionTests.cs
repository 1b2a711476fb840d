using System.Diagnostics;
using System.Net.WebSockets;
using Dapper;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Sockets;
using Platform.Storage;
using Platform.Storage.Postgres;
using Platform.Storage.Sqlite;
using Web.Live;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Attacks;

/// <summary>S3: a session that ends under a connection, without a word of it reaching this node.</summary>
public sealed class SessionTests(HubServer server) : IClassFixture<HubServer>
{
    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "Timed")]
    public async Task S3_a_session_ended_elsewhere_closes_its_connection_and_a_fresh_one_misses_nothing()
    {
        var gathering = await server.OpenAsync();
        using var caller = await server.SignInAsync(Tenant.NonRegistered);
        await using var speaker = await RoomClient.EnterAsync(server, Tenant.Member, gathering);
        await using var ended = await RoomClient.ConnectAsync(server, caller.Token!, gathering);
        await ended.JoinAsync();
        var (epoch, last) = (ended.Log.Epoch, ended.Log.Last);

        var clock = Stopwatch.StartNew();
        await EndAsync(caller.Token!);
        var bye = await ended.EventAsync("bye");
        await ended.Closed;

        Assert.Equal("signed-out", bye.GetProperty("code").GetString());
        Timing.Aim(clock.Elapsed, seconds: 5);
        var missed = (await speaker.PostAsync("c-1", "趁你不在")).GetProperty("seq").GetInt64();
        await using var back = await RoomClient.ConnectAsync(server, Tenant.NonRegistered, gathering);
        var joined = await back.Hub.Ask("Join", gathering, epoch, last);
        Assert.True(joined.GetProperty("recovered").GetBoolean());
        Assert.Equal(
            Enumerable.Range((int)last + 1, (int)(missed - last)),
            joined.GetProperty("entries").EnumerateArray().Select(static e => e.GetProperty("s").GetInt32())
        );
    }

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "Timed")]
    public async Task S3_an_ended_session_is_closed_although_the_silo_stands_still_and_every_database_connection_is_taken()
    {
        var silo = new StandingSilo();
        var hub = new HubServer { Adjust = services => services.AddSingleton<IOutgoingGrainCallFilter>(silo) };
        await hub.InitializeAsync();
        var (database, taken) = (hub.Services.GetRequiredService<HubDatabase>(), new List<Lease>());
        try
        {
            await using var client = await RoomClient.EnterAsync(hub, Tenant.Member, await hub.OpenAsync());
            await silo.StandAsync();
            while (taken.Count < (database.Product == "sqlite" ? SqliteDatabase.Readers : PostgresDatabase.PoolSize))
            {
                taken.Add(await database.ReadAsync(default));
            }

            await using var elsewhere = await HubDatabase.OpenAsIsAsync(hub.Storage);
            await elsewhere.Execute($"delete from session");

            var clock = Stopwatch.StartNew();
            Assert.Equal("signed-out", (await client.EventAsync("bye")).GetProperty("code").GetString());
            Timing.Aim(clock.Elapsed, seconds: 5);
        }
        finally
        {
            taken.ForEach(static lease => lease.Dispose());
            silo.Wake();
            await hub.DisposeAsync();
        }
    }

    [Fact]
    public async Task A_socket_whose_session_ended_before_its_handshake_is_not_served()
    {
        using var caller = await server.SignInAsync(Tenant.Spare);
        using var socket = await HubSocket.OpenAsync(server.Origin, caller.Token, server.Origin, beforeHandshake: () =>
            caller.PostAsync("/api/sign-out", "{}")
        );

        Assert.Equal("signed-out", (await socket.HearAsync("bye")).GetProperty("code").GetString());
        Assert.Empty(server.Services.GetRequiredService<HubConnections>().GetAll(Tenant.Spare.Id));
    }

    [Fact]
    public async Task A_socket_that_never_pings_is_given_up_after_thirty_seconds()
    {
        using var caller = await server.SignInAsync(Tenant.NonRegistered);
        using var socket = await HubSocket.OpenAsync(server.Origin, caller.Token, server.Origin);
        server.Services.GetRequiredService<LiveSockets>().SendHeartbeats(Environment.TickCount64 + 34_000);

        await Assert.ThrowsAnyAsync<WebSocketException>(() => socket.HearAsync("nothing"));
    }

    // As another node would: the row is gone, and the message about it was lost.
    private Task<int> EndAsync(string token) =>
        server
            .Services.GetRequiredService<HubDatabase>()
            .WriteAsync(
                (connection, transaction) =>
                    connection.ExecuteAsync(
                        "delete from session where id = @Id",
                        new { Id = SessionToken.IdOf(token) },
                        transaction
                    ),
                CancellationToken.None
            );

    /// <summary>Holds back a web node's calls to the directory, which it makes every second.</summary>
    private sealed class StandingSilo : IOutgoingGrainCallFilter
    {
        private readonly TaskCompletionSource _woken = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private volatile TaskCompletionSource? _called;

        /// <summary>Ends when a call hangs.</summary>
        public Task StandAsync() => (_called = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

        public void Wake() => _woken.SetResult();

        public async Task Invoke(IOutgoingGrainCallContext context)
        {
            if (
                _called is { } called
                && context is { Grain: IGatewayDirectoryGrain, MethodName: nameof(IGatewayDirectoryGrain.Register) }
            )
            {
                called.TrySetResult();
                await _woken.Task;
            }

            await context.Invoke();
        }
    }
}
