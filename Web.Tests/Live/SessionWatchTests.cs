using Microsoft.Extensions.DependencyInjection;
using Platform.Organisation;
using Platform.Storage;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>Sessions that were already compared once, and then end without an announcement.</summary>
public sealed class SessionWatchTests : IAsyncLifetime
{
    private readonly HubServer _hub = new()
    {
        Adjust = static services => services.Configure<LiveOptions>(static live => live.SessionCheck = TimeSpan.Zero),
    };
    private readonly FakeClock _clock = new(TestDate.Now);
    private SessionWatch _watch = null!;

    private HubDatabase Database => _hub.Services.GetRequiredService<HubDatabase>();

    public async Task InitializeAsync()
    {
        await _hub.InitializeAsync();
        _watch = ActivatorUtilities.CreateInstance<SessionWatch>(
            _hub.Services,
            new LiveOptions(),
            (TimeProvider)_clock
        );
    }

    public Task DisposeAsync() => _hub.DisposeAsync();

    [Fact]
    public async Task A_deleted_session_is_found_at_the_next_check()
    {
        var room = await _hub.OpenAsync();
        await using var client = await RoomClient.EnterAsync(_hub, Tenant.Member, room);
        await using var other = await RoomClient.EnterAsync(_hub, Tenant.NonRegistered, room);
        await CheckAfterAsync(3);

        await Database.Execute($"delete from session where member = {Tenant.Member.Id}");
        await CheckAfterAsync(3);

        await AssertSignedOutAsync(client);
        Assert.Equal(
            0,
            Assert.Single(_hub.Services.GetRequiredService<HubConnections>().GetAll(Tenant.NonRegistered.Id)).AbortAt
        );
    }

    [Fact]
    public async Task A_session_that_expires_is_found_at_the_next_check()
    {
        await using var client = await RoomClient.EnterAsync(_hub, Tenant.Member, await _hub.OpenAsync());
        await Database.Execute($"update session set expires_at = {_clock.GetUtcNow().AddSeconds(3_602)}");
        await Database.Execute($"delete from ended_session");
        await CheckAfterAsync(3_600);

        await CheckAfterAsync(3);

        await AssertSignedOutAsync(client);
    }

    [Fact]
    public async Task A_session_that_is_cut_short_is_found_at_the_next_check()
    {
        await using var client = await RoomClient.EnterAsync(_hub, Tenant.Member, await _hub.OpenAsync());
        await CheckAfterAsync(3);

        await Database.Execute($"update session set expires_at = 0");
        await CheckAfterAsync(3);

        await AssertSignedOutAsync(client);
    }

    [Fact]
    public async Task A_connected_member_who_must_set_a_password_is_held_to_it_from_the_next_check()
    {
        var sessions = _hub.Services.GetRequiredService<SessionCache>();
        await using var client = await RoomClient.EnterAsync(_hub, Tenant.Member, await _hub.OpenAsync());
        var session = _hub.Services.GetRequiredService<HubConnections>().GetAll(Tenant.Member.Id)[0].Session;
        _watch.Start();
        await CheckAfterAsync(3);
        Assert.False((await sessions.FindAsync(session, default))!.MustChange);

        await Database.Execute($"update credential set must_change = 1 where member = {Tenant.Member.Id}");
        await CheckAfterAsync(3);

        Assert.True((await sessions.FindAsync(session, default))!.MustChange);
        await AssertSignedOutAsync(client);
    }

    [Fact]
    public async Task A_node_that_stood_still_until_the_list_was_cleared_compares_all()
    {
        var ends = _hub.Services.GetRequiredService<EndedSessions>();
        await using var client = await RoomClient.EnterAsync(_hub, Tenant.Member, await _hub.OpenAsync());
        await CheckAfterAsync(3);
        await Database.Execute($"delete from session");
        await ends.Run(null!, TestDate.Now, default);
        Assert.NotEmpty((await ends.Lately())!);
        await ends.Run(null!, TestDate.Now + (2 * EndedSessions.Listed), default);
        Assert.Empty((await ends.Lately())!);

        await CheckAfterAsync(70);

        await AssertSignedOutAsync(client);
    }

    private static async Task AssertSignedOutAsync(RoomClient client) =>
        Assert.Equal("signed-out", (await client.EventAsync("bye")).GetProperty("code").GetString());

    private Task CheckAfterAsync(int seconds)
    {
        _clock.Advance(TimeSpan.FromSeconds(seconds));
        return _watch.Check();
    }
}
