using Bench.Faults.Cluster;
using Platform.Storage;

namespace Web.Tests.Hosting;

[Trait("Category", "Slow")]
public sealed class TotalCrashTests
{
    [Fact]
    public async Task A_silo_that_comes_back_at_a_new_address_declares_the_crashed_one_dead_before_it_joins()
    {
        await using var stage = await ClusterStage.SetAsync(
            Repository.Hub,
            ["silo,web"],
            new Dictionary<string, string>()
        );
        var node = stage.Nodes[0];
        await node.StartAsync();
        var crashed = (long)node.SiloPort;
        await node.KillAsync();
        await using var database = await HubDatabase.OpenAsync(stage.Storage);
        // As if the new silo had to ask: its row must not be there yet when the old one is declared dead.
        await database.Execute(
            $"""
            create function alone() returns trigger language plpgsql as
                'begin if exists (select 1 from orleans_silo where status <> 6) then raise exception ''not alone''; end if; return new; end'
            """
        );
        await database.Execute(
            $"create trigger alone before insert on orleans_silo for each row execute function alone()"
        );

        node.MoveClusterPorts();
        await node.StartAsync();

        Assert.Equal(
            [(crashed, (long)SiloStatus.Dead), (node.SiloPort, (long)SiloStatus.Active)],
            await database.Query<(long, long)>(
                $"select cast(port as bigint), cast(status as bigint) from orleans_silo order by generation"
            )
        );
    }
}
