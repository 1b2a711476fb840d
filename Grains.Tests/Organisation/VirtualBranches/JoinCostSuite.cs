using Grains.Gatherings;
using Grains.Tests.Support;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Queries;
using Xunit.Abstractions;

namespace Grains.Tests.Organisation;

[Trait("Category", "Slow")]
public sealed class SqliteJoinCostTests(MeteredSqliteGrains hub, ITestOutputHelper output)
    : JoinCostSuite(hub, output),
        IClassFixture<MeteredSqliteGrains>;

[Trait("Category", "Slow")]
public sealed class PostgresJoinCostTests(MeteredPostgresGrains hub, ITestOutputHelper output)
    : JoinCostSuite(hub, output),
        IClassFixture<MeteredPostgresGrains>;

/// <summary>Fifty thousand in one branch: joining, its page and its roster cost what they cost with a few.</summary>
public abstract class JoinCostSuite(MeteredGrains hub, ITestOutputHelper output)
{
    private const int Joins = 200;
    private static readonly int Roster = Extent.Of(50_000, inEveryRun: 10_000);

    [Fact]
    public async Task At_scale_joining_a_large_branch_costs_what_joining_a_small_one_costs()
    {
        var world = await new VirtualWorld(hub).SetAsync();
        var people = await PeopleAsync(world, Roster);
        var small = await world.FoundAsync(await world.MemberAsync(), open: true);
        var large = await world.FoundAsync(await world.MemberAsync(), open: true);
        var few = await MedianWorkAsync(small, people[..Joins]);
        Assert.True(
            await new VirtualBranchBulk(hub.Database).FillAsync(large, Roster, hub.Clock.GetUtcNow()) >= Roster
        );
        var many = await MedianWorkAsync(large, await PeopleAsync(world, Joins));
        output.WriteLine($"work of a join: {few} with {Joins}, {many} with {Roster}");
        // Indexes are a level or two deeper by now.
        Assert.InRange(many, 1, few * 3 / 2);
        Assert.Equal(await world.RosterAsync(large), (await world.RowAsync(large)).Members);

        var query = new VirtualQueries(hub.Database);
        var (seen, since, after) = (0, 0L, "");
        while (await query.Roster(large, null, since, after, Paging.Max) is { Count: > 0 } page)
        {
            (seen, since, after) = (seen + page.Count, page[^1].Since, page[^1].Member);
        }

        Assert.Equal((await world.RowAsync(large)).Members, seen);
        var info = new GatheringInfo(
            VirtualWorld.NewId("g-"),
            large,
            $"/{large}/",
            "大支部",
            false,
            GatheringType.Flash,
            "讨论",
            false,
            "m-1",
            "李雷",
            Scene.Noon,
            Scene.Noon
        );
        Assert.True(await world.Scene.Gatherings.Create(info, Scene.Terms(), "e-1", Scene.None));
        Assert.Equal(seen, (await world.Scene.Gatherings.FreezeRoster(info, Scene.None)).Count);
    }

    private static async Task<string[]> PeopleAsync(VirtualWorld world, int count)
    {
        var members = Enumerable.Range(0, count).Select(_ => Scene.Person(world.Root.Id)).ToList();
        await world.Scene.WriteAsync(RosterPlan.Empty with { Members = members });
        return [.. members.Select(static m => m.Id)];
    }

    private async Task<long> MedianWorkAsync(string branch, string[] members)
    {
        var work = new List<long>();
        foreach (var member in members)
        {
            work.Add(await hub.WorkOfAsync(() => JoinAsync(branch, member)));
        }

        return work.Order().ElementAt(work.Count / 2);
    }

    private async Task JoinAsync(string branch, string member)
    {
        var actor = await hub.Services.GetRequiredService<IOrganisationStore>().Actor(member, Scene.None);
        var answer = await hub
            .Grains.GetGrain<IVirtualBranchGrain>(branch)
            .Submit(actor!, new JoinVirtual(VirtualWorld.NewId("r-"), Rules: 1));
        Assert.Equal("joined", answer.Result);
    }
}
