using Grains.Gatherings;
using Grains.Tests.Support;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Organisation;

public sealed class SqliteClubTests(SqliteGrains hub) : ClubSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresClubTests(PostgresGrains hub) : ClubSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Clubs that branches take on, and what counts for the branch.</summary>
public abstract class ClubSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly TreeFixture _tree = new(hub);
    private string _branch = "",
        _leader = "",
        _club = "";

    private ClubService Clubs => hub.Services.GetRequiredService<ClubService>();

    private IGatheringHistory History => hub.Services.GetRequiredService<IGatheringHistory>();

    public async Task InitializeAsync()
    {
        await _tree.SetAsync();
        _branch = await _tree.FoundAsync(_tree.Root.Id, "甲党支部");
        _leader = await _tree.MemberAsync(_branch);
        _club = "l-" + Convert.ToBase64String(Guid.NewGuid().ToByteArray())[..22].Replace('+', '-').Replace('/', '_');
        var founding = new FoundVirtual(TreeFixture.Request(), "羽毛球社", "运动", "", null, true, 1, 1, null);
        Assert.Null(
            (await hub.Grains.GetGrain<IVirtualBranchGrain>(_club).Submit(await ActorAsync(_leader), founding)).Refusal
        );
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task What_a_club_does_while_it_is_linked_counts_as_the_branchs_activity()
    {
        await HoldAsync();
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        var link = new LinkClub(TreeFixture.Request(), _club);
        hub.Commits.BreakAfter();
        Assert.Equal(CommonRefusals.Uncertain, await Clubs.Link(_tree.Officer, _branch, link));
        await hub.UpAsync();
        Assert.Null(await Clubs.Link(_tree.Officer, _branch, link));
        Assert.Equal(TreeRefusals.Same, await LinkAsync(_tree.Officer, _club, _branch));
        await HoldAsync();
        await HoldAsync();
        Assert.Equal((0, 2), await ActivityAsync());
        var linked = Assert.Single(await History.Clubs(_branch, DateTimeOffset.UnixEpoch));
        Assert.Equal((_club, "羽毛球社", "运动", 2L), (linked.Id, linked.Name, linked.Topic, linked.Held));
        Assert.Equal(_branch, Assert.Single(await Clubs.Branches(_club)).Id);

        // The leader ends it; what was counts, what comes does not.
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(await UnlinkAsync(await ActorAsync(_leader)));
        await HoldAsync();
        Assert.Equal((0, 2), await ActivityAsync());
        Assert.Empty(await History.Clubs(_branch, DateTimeOffset.UnixEpoch));
        Assert.Equal(
            2,
            await _tree.ScalarAsync<long>(
                "select count(*) from audit where subject = @Branch and action in ('club.link', 'club.unlink')",
                new { Branch = _branch }
            )
        );
    }

    [Fact]
    public async Task Who_may_not_take_a_club_on_or_let_it_go_hears_the_rule()
    {
        var other = await _tree.FoundAsync(_tree.Root.Id, "乙党支部");
        var alliance = await _tree.FoundAsync(_tree.Root.Id, "联盟", NodeKind.Alliance);
        var (leader, member) = (await ActorAsync(_leader), await ActorAsync(await _tree.MemberAsync(_branch)));
        Assert.Equal(TreeRefusals.Officer, await LinkAsync(leader, _club, _branch));
        Assert.Equal(ClubRefusals.Member, await LinkAsync(_tree.Officer, _club, other));
        Assert.Equal(ClubRefusals.Branch, await LinkAsync(_tree.Officer, _club, alliance));
        Assert.Equal(CommonRefusals.NotFound, await LinkAsync(_tree.Officer, "l-none", _branch));
        Assert.Equal(CommonRefusals.NotFound, await LinkAsync(_tree.Officer, _branch, _branch));
        Assert.Equal(TreeRefusals.Same, await UnlinkAsync(_tree.Officer));
        Assert.Null(await LinkAsync(_tree.Officer, _club, _branch));
        Assert.Equal(ClubRefusals.Officer, await UnlinkAsync(member));
        Assert.Null(await UnlinkAsync(_tree.Officer));
    }

    [Fact]
    public async Task A_branch_that_goes_up_in_another_takes_its_clubs_along()
    {
        var into = await _tree.FoundAsync(_tree.Root.Id, "乙党支部");
        Assert.Null(await LinkAsync(_tree.Officer, _club, _branch));
        Assert.Null((await _tree.DoAsync(new Asked(_branch, new MergeNode(TreeFixture.Request(), into)))).Refusal);
        Assert.Equal([into], (await Clubs.Branches(_club)).Select(static b => b.Id));
        Assert.Equal(
            0,
            await _tree.ScalarAsync<long>(
                "select count(*) from club_link where branch = @Branch and until is null",
                new { Branch = _branch }
            )
        );
    }

    private Task<Refusal?> LinkAsync(Actor actor, string club, string branch) =>
        Clubs.Link(actor, branch, new LinkClub(TreeFixture.Request(), club));

    private Task<Refusal?> UnlinkAsync(Actor actor) =>
        Clubs.Unlink(actor, _branch, new UnlinkClub(TreeFixture.Request(), _club));

    private async Task<(int, int)> ActivityAsync()
    {
        var path = (await _tree.Store.Node(_branch, default))!.Path;
        return await History.Activity(_branch, path, DateTimeOffset.UnixEpoch);
    }

    private async Task HoldAsync()
    {
        var at = hub.Clock.GetUtcNow();
        var info = Scene.BuildInfo(
            new RosterNode(_club, null, NodeKind.LifeGroup, "羽毛球社", $"/{_club}/"),
            opens: at
        );
        Assert.True(await _tree.Scene.Gatherings.Create(info, Scene.Terms(GatheringState.Open, at), "e-1", Scene.None));
    }

    private async Task<Actor> ActorAsync(string member) => (await _tree.Store.Actor(member, Scene.None))!;
}
