using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>The cache of a second node, which hears of no change and whose clock stands still.</summary>
public sealed class SessionCacheTests(HubServer hub) : IClassFixture<HubServer>
{
    private readonly SessionCache _other = new(
        hub.Services.GetRequiredService<AccountService>(),
        new FakeClock(hub.Clock.GetUtcNow()),
        hub.Settings
    );

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task A_first_password_set_on_one_node_counts_on_another_at_once()
    {
        var member = await hub.AddMemberAsync();
        await Database.Execute($"update credential set must_change = 1 where member = {member.Id}");
        using var caller = await hub.SignInAsync(member);
        Assert.True((await OnOtherAsync(caller)).MustChange);

        var reply = await caller.PostAsync(
            "/api/password",
            $$"""{"current":"{{Person.Password}}","next":"a long new password"}"""
        );

        reply.Expect(HttpStatusCode.NoContent);
        Assert.False((await OnOtherAsync(caller)).MustChange);
    }

    [Fact]
    public async Task A_second_factor_that_is_no_longer_overdue_bars_nobody_on_another_node()
    {
        var member = await hub.AddMemberAsync();
        using var caller = await hub.SignInAsync(member);
        await Database.Execute($"insert into factor_duty (member, due_at) values ({member.Id}, 0)");
        Assert.NotNull((await OnOtherAsync(caller)).FactorDueAt);

        await Database.Execute($"delete from factor_duty where member = {member.Id}");

        Assert.Null((await OnOtherAsync(caller)).FactorDueAt);
    }

    [Fact]
    public async Task A_session_that_may_do_everything_is_read_once()
    {
        using var caller = await hub.SignInAsync(await hub.AddMemberAsync());

        Assert.Same(await OnOtherAsync(caller), await OnOtherAsync(caller));
    }

    private async Task<Session> OnOtherAsync(HubCaller caller) =>
        (await _other.FindAsync(SessionToken.IdOf(caller.Token!), default))!;
}
