using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Live;

public sealed class SessionFailoverTests
{
    [Fact]
    public async Task A_session_that_the_next_server_never_had_is_found_at_the_next_check()
    {
        await using var server = await PostgresServer.StartAsync();
        var hub = new HubServer
        {
            Restore = async _ => await server.CreateDatabaseAsync(),
            Adjust = static services =>
                services.Configure<LiveOptions>(static live => live.SessionCheck = TimeSpan.Zero),
        };
        await hub.InitializeAsync();
        try
        {
            var (clock, database) = (new FakeClock(TestDate.Now), hub.Services.GetRequiredService<HubDatabase>());
            var watch = ActivatorUtilities.CreateInstance<SessionWatch>(
                hub.Services,
                new LiveOptions(),
                (TimeProvider)clock
            );
            var token = (await Provision.FillAsync(hub.Services, 1))[0];
            await using var client = await RoomClient.ConnectAsync(
                hub,
                token,
                await Summons.OpenAsync(hub.Origin, token, default)
            );
            await client.JoinAsync();
            clock.Advance(TimeSpan.FromSeconds(3));
            await watch.Check();

            await database.Execute($"delete from session");
            await database.Execute($"delete from ended_session");
            await server.StopImmediatelyAsync();
            await server.StartServerAsync();
            // The watch itself must meet no broken connection, because a failed check also makes it compare all.
            while (await Record.ExceptionAsync(() => database.QueryAside<string>(database.ServerIdentity)) is not null)
            { }

            clock.Advance(TimeSpan.FromSeconds(3));
            await watch.Check();

            Assert.Equal("signed-out", (await client.EventAsync("bye")).GetProperty("code").GetString());
        }
        finally
        {
            await hub.DisposeAsync();
        }
    }
}
