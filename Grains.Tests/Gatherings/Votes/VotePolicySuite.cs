using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Gatherings;

public sealed class SqliteVotePolicyTests(SqliteGrains hub) : VotePolicySuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresVotePolicyTests(PostgresGrains hub) : VotePolicySuite(hub), IClassFixture<PostgresGrains>;

/// <summary>S0-35: no silent override.</summary>
public abstract class VotePolicySuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private People _people = null!;

    public async Task InitializeAsync() => _people = await People.SetAsync(hub.Database, hub.Clock);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_frozen_roster_says_of_everyone_what_the_rights_function_says()
    {
        foreach (var category in Enum.GetValues<Category>())
        {
            foreach (var relation in Enum.GetValues<Relation>())
            {
                await _people.PersonAsync(category, relation);
            }
        }

        var lines = await FreezeAsync();
        Assert.All(lines, static line =>
        {
            Assert.Equal(Rights.Authorize(line.Category, line.Relation, Right.Vote) is null, line.Eligible);
            Assert.Equal(Rights.IsPartyMember(line.Category), line.Expected);
            Assert.False(line.Granted);
        });
        Assert.Equal(
            Enum.GetValues<Category>().Where(static c => Rights.IsPartyMember(c) || Rights.IsInDevelopment(c)).Order(),
            lines.Select(static line => line.Category).Distinct().Order()
        );
    }

    [Fact]
    public async Task Votes_for_those_whose_relation_is_elsewhere_are_off_until_the_organisation_above_turns_them_on()
    {
        var guest = await _people.PersonAsync(relation: Relation.TemporaryLetter);
        Assert.DoesNotContain(await FreezeAsync(), static line => line.Granted);

        Assert.Equal("right.superior-only", (await SetAsync(_people.Officer))?.Rule);
        Assert.Equal("vote-policy.reason", (await SetAsync(_people.Above, reason: ""))?.Rule);
        Assert.Equal("vote-policy.time", (await SetAsync(_people.Above, days: 400))?.Rule);
        Assert.Null(await SetAsync(_people.Above));
        Assert.Equal("vote-policy.version", (await SetAsync(_people.Above))?.Rule);

        var granted = Assert.Single(await FreezeAsync(), static line => line.Granted);
        Assert.Equal((guest.Member, true), (granted.Member, granted.Eligible));
        hub.Clock.Advance(TimeSpan.FromDays(31));
        Assert.DoesNotContain(await FreezeAsync(), static line => line.Granted);
        hub.Clock.Advance(TimeSpan.FromDays(-31));
        Assert.Null(await SetAsync(_people.Above, version: 1, allowed: false));
        Assert.DoesNotContain(await FreezeAsync(), static line => line.Granted);
    }

    [Fact]
    public async Task Where_it_applied_the_roster_says_so_and_it_is_on_record()
    {
        var guest = await _people.PersonAsync(relation: Relation.Pocket);
        Assert.Null(await SetAsync(_people.Above));
        var info = BuildInfo();
        var room = hub.Grains.GetGrain<IGatheringGrain>(info.Id);
        Assert.Null((await room.Summon(_people.Officer, info, TimeSpan.FromMinutes(30))).Refusal);
        Assert.Equal(
            guest.Member,
            Assert.Single((await room.GetRoster(0, 10, null)).Lines, static it => it.Line.Granted).Line.Member
        );
        Assert.Equal(
            1,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from audit where subject = @Id and action = 'vote-policy.applied'",
                new { info.Id }
            )
        );
    }

    [Fact]
    public async Task S18_a_branch_gives_no_votes_to_the_guests_of_its_own_groups()
    {
        var group = await _people.Scene.NodeAsync(_people.Branch, kind: NodeKind.Group);
        Assert.Equal("right.superior-only", (await SetAsync(_people.Officer, node: group.Id))?.Rule);
        Assert.Null(await SetAsync(_people.Above, node: group.Id));
    }

    private GatheringInfo BuildInfo() =>
        Scene.BuildInfo(_people.Branch, subtree: false, activists: true, opens: hub.Clock.Now()) with
        {
            Id = NewId(),
            SummonedAt = hub.Clock.Now(),
            Summoner = _people.Officer.Member,
            SummonerName = _people.Officer.Name,
        };

    private static string NewId() => "g-" + Guid.NewGuid().ToString("N")[..22];

    private async Task<IReadOnlyList<RosterLine>> FreezeAsync()
    {
        var store = new GatheringStore(hub.Database);
        var info = BuildInfo();
        await store.Create(info, Scene.Terms(opens: info.OpensAt), "e-1", Scene.None);
        return await store.FreezeRoster(info, Scene.None);
    }

    private async Task<Refusal?> SetAsync(
        Actor actor,
        long version = 0,
        bool allowed = true,
        string reason = "上级批准",
        int days = 30,
        string? node = null
    )
    {
        var now = hub.Clock.GetUtcNow();
        return await hub
            .Services.GetRequiredService<VotePolicyService>()
            .Set(
                actor,
                node ?? _people.Branch.Id,
                new SetVotePolicy(
                    People.Request(),
                    version,
                    allowed,
                    reason,
                    now.AddMinutes(-1).ToUnixTimeMilliseconds(),
                    now.AddDays(days).ToUnixTimeMilliseconds()
                )
            );
    }
}
