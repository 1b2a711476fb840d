using Grains.Tests.Support;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Organisation;

public sealed class SqliteAccountTests(SqliteFixture fixture) : AccountSuite(fixture), IClassFixture<SqliteFixture>;

public sealed class PostgresAccountTests(PostgresFixture fixture)
    : AccountSuite(fixture),
        IClassFixture<PostgresFixture>;

public abstract class AccountSuite(DatabaseFixture fixture)
{
    private readonly Scene _scene = new(fixture.Database);
    private readonly AccountService _store = new(fixture.Database);

    [Fact]
    public async Task A_password_is_changed_only_by_who_knows_the_one_that_is_stored()
    {
        var member = await MemberAsync("code");
        Assert.Equal(new Credential(member, "code", MustChange: true), await _store.Load(member, Scene.None));
        await _store.Open(member, Session(member, 0), "code", "code", Scene.None);
        await _store.Open(member, Session(member, 1), "code", "stronger", Scene.None);

        Assert.Null(await _store.Change(member, "code", "chosen", Id(member, 1), Scene.None));
        Assert.Equal([Id(member, 0)], (await _store.Change(member, "stronger", "chosen", Id(member, 1), Scene.None))!);
        Assert.Equal(new Credential(member, "chosen", MustChange: false), await _store.Load(member, Scene.None));
    }

    [Fact]
    public async Task A_new_code_ends_every_session_and_a_sign_in_that_was_under_way()
    {
        var member = await MemberAsync("old");
        await _store.Open(member, Session(member, 0), "old", "old", Scene.None);
        var record = new AuditWrite(Scene.Noon, "m-officer", AccountActions.Code, member, "");

        Assert.Equal([Id(member, 0)], await _store.Reset(member, "new", record, Scene.None));
        Assert.Null(await _store.Open(member, Session(member, 1), "old", "old", Scene.None));
        Assert.Empty(await _store.SessionsOf(member, Scene.Noon));
        Assert.Equal(new Credential(member, "new", MustChange: true), await _store.Load(member, Scene.None));
        Assert.Equal(
            1,
            await _scene.ScalarAsync<long>(
                "select count(*) from audit where subject = @Id and action = 'account.code' and actor = 'm-officer'",
                new { Id = member }
            )
        );

        var never = await MemberAsync(null);
        Assert.Empty(await _store.Reset(never, "first", record with { Subject = never }, Scene.None));
        Assert.Equal("first", (await _store.Load(never, Scene.None))!.Hash);
    }

    [Fact]
    public async Task A_code_of_the_app_works_once_and_one_step_early_or_late_but_not_two()
    {
        var (member, clock, factors, secret) = await WithAppAsync();
        clock.Advance(TimeSpan.FromMinutes(5));

        foreach (
            var (steps, works) in new[]
            {
                (-2, false),
                (2, false),
                (-1, true),
                (-1, false),
                (0, true),
                (1, true),
                (0, false),
            }
        )
        {
            Assert.Equal(
                works,
                (
                    await factors.TryApp(member, Authenticator.Code(secret, clock.GetUtcNow().AddSeconds(30 * steps)))
                ).Refusal
                    is null
            );
        }
    }

    [Fact]
    public async Task After_5_wrong_codes_the_app_has_to_wait_longer_and_longer_and_a_recovery_code_does_not()
    {
        var (member, clock, factors, secret) = await WithAppAsync();
        for (var attempt = 0; attempt < SecondFactors.Free; attempt++)
        {
            Assert.Equal((AccountRefusals.FactorWrong, null), await factors.TryApp(member, "wrong"));
        }

        Assert.Equal((AccountRefusals.SignInTooMany, TimeSpan.FromSeconds(30)), await RightAsync());
        clock.Advance(TimeSpan.FromSeconds(30));
        await factors.TryApp(member, "wrong");
        Assert.Equal((AccountRefusals.SignInTooMany, TimeSpan.FromSeconds(60)), await RightAsync());
        Assert.True(await factors.TryRecovery(member, static hash => hash == "recovery"));
        clock.Advance(TimeSpan.FromSeconds(60));
        Assert.Equal((null, null), await RightAsync());

        Task<(Refusal?, TimeSpan?)> RightAsync() =>
            factors.TryApp(member, Authenticator.Code(secret, clock.GetUtcNow()));
    }

    [Fact]
    public async Task The_oldest_session_ends_beyond_the_most()
    {
        var member = await MemberAsync();
        var ended = new List<string>();
        for (var i = 0; i < AccountLimits.MaxSessions + 2; i++)
        {
            ended.AddRange((await _store.Open(member, Session(member, i), "h", "h", Scene.None))!);
        }

        Assert.Equal([Id(member, 0), Id(member, 1)], ended);
        Assert.Equal(AccountLimits.MaxSessions, (await _store.SessionsOf(member, Scene.Noon)).Count);
        Assert.Null(await SessionAsync(Id(member, 0), Scene.Noon));
    }

    [Fact]
    public async Task Sessions_end_one_or_all_and_never_another_members()
    {
        var (member, other) = (await MemberAsync(), await MemberAsync());
        for (var i = 0; i < 4; i++)
        {
            await _store.Open(member, Session(member, i), "h", "h", Scene.None);
        }

        await _store.Open(other, Session(other, 0), "h", "h", Scene.None);

        Assert.Empty(await _store.End(member, Id(other, 0), Scene.None));
        Assert.Equal([Id(member, 0)], await _store.End(member, Id(member, 0), Scene.None));
        Assert.Equal(3, (await _store.End(member, null, Scene.None)).Count);
        Assert.Single(await _store.SessionsOf(other, Scene.Noon));
    }

    [Fact]
    public async Task A_session_tells_its_member_until_it_expires_and_is_touched_at_most_each_minute()
    {
        var member = await MemberAsync();
        await _store.Open(member, Session(member, 0), "h", "h", Scene.None);
        var id = Id(member, 0);

        var session = (await SessionAsync(id, Scene.Noon))!;
        Assert.Equal((member, true, Scene.Noon), (session.Member, session.MustChange, session.SeenAt));
        await _store.Touch([session.Id, "s-none"], Scene.Noon.AddSeconds(59));
        Assert.Equal(Scene.Noon, (await SessionAsync(id, Scene.Noon))!.SeenAt);
        await _store.Touch([session.Id, "s-none"], Scene.Noon.AddSeconds(61));
        Assert.Equal(Scene.Noon.AddSeconds(61), (await SessionAsync(id, Scene.Noon))!.SeenAt);

        var end = Scene.Noon + AccountLimits.SessionLife;
        Assert.Null(await SessionAsync(id, end));
    }

    private async Task<(string Member, FakeClock Clock, SecondFactors Factors, string Secret)> WithAppAsync()
    {
        var (member, clock) = (await MemberAsync(), new FakeClock(Scene.Noon));
        var factors = new SecondFactors(fixture.Database, clock);
        var secret = await factors.Offer(member);
        Assert.NotNull(await factors.AddApp(member, "", Authenticator.Code(secret, Scene.Noon), ["recovery"]));
        return (member, clock, factors, secret);
    }

    private async Task<string> MemberAsync(string? hash = "h") =>
        (await _scene.MemberAsync(await _scene.NodeAsync(), hash: hash)).Id;

    private async Task<Session?> SessionAsync(string id, DateTimeOffset now) =>
        (await _store.Running([id, "s-none"], now)).GetValueOrDefault(id);

    private static string Id(string member, int i) => $"{member}-s{i}";

    private static NewSession Session(string member, int i) =>
        new(Id(member, i), "手机", Scene.Noon.AddSeconds(i == 0 ? 0 : i), Scene.Noon + AccountLimits.SessionLife);
}
