using Grains.Tests.Organisation;
using Grains.Tests.Support;

namespace Grains.Tests.Gatherings;

public sealed class SqliteTurnoutModelTests(SqliteGrains hub)
    : TurnoutModelSuite(hub, Extent.Of(12, 3)),
        IClassFixture<SqliteGrains>;

public sealed class PostgresTurnoutModelTests(PostgresGrains hub)
    : TurnoutModelSuite(hub, Extent.Of(6, 2)),
        IClassFixture<PostgresGrains>;

[Trait("Category", "Slow")]
public abstract class TurnoutModelSuite(GrainsOverStorage hub, int walks)
{
    private const int StepsEach = 160;

    [Fact]
    public async Task After_meetings_corrections_voiding_late_entries_transfers_and_merges_every_cell_equals_a_recount()
    {
        var neverAccepted = new BranchWalk(hub, 0).ParticipationSteps.Select(static it => it.Name).ToHashSet();
        foreach (var seed in Enumerable.Range(1, walks))
        {
            var (walk, taken, random) = (new BranchWalk(hub, seed), new List<string>(), new Random(seed));
            await walk.Begin();
            while (taken.Count < StepsEach)
            {
                taken.Add(await walk.Step(walk.ParticipationSteps));
                // The job is mostly quick, but several changes may also come before it runs.
                var faults = random.Next(2) == 0 ? await walk.FaultsOfParticipation() : [];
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
