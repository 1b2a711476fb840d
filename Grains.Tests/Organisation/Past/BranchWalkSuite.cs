using Grains.Tests.Support;

namespace Grains.Tests.Organisation;

public sealed class SqliteBranchWalkTests(SqliteGrains hub)
    : BranchWalkSuite(hub, Extent.Of(20, 3)),
        IClassFixture<SqliteGrains>;

public sealed class PostgresBranchWalkTests(PostgresGrains hub)
    : BranchWalkSuite(hub, Extent.Of(6, 2)),
        IClassFixture<PostgresGrains>;

/// <summary>Steps that are right alone have to be right in any order.</summary>
[Trait("Category", "Slow")]
public abstract class BranchWalkSuite(GrainsOverStorage hub, int walks)
{
    private const int StepsEach = 150;

    [Fact]
    public async Task After_each_random_step_on_roster_tree_meetings_and_dues_nobody_is_revived_the_past_stays_and_the_money_adds_up()
    {
        var neverAccepted = new BranchWalk(hub, 0).Steps.Select(static it => it.Name).ToHashSet();
        foreach (var seed in Enumerable.Range(1, walks))
        {
            var (walk, taken) = (new BranchWalk(hub, seed), new List<string>());
            await walk.Begin();
            while (taken.Count < StepsEach)
            {
                taken.Add(await walk.Step(walk.Steps));
                var faults = await walk.Faults();
                Assert.True(
                    faults is [],
                    $"seed {seed}, step {taken.Count}: {string.Join("; ", faults)}\nafter {string.Join(", ", taken.TakeLast(12))}"
                );
            }

            neverAccepted.ExceptWith(walk.Accepted);
        }

        Assert.Empty(neverAccepted);
    }
}
