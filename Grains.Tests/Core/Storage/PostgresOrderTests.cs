using Grains.Tests.Support;
using Platform.Storage;

namespace Grains.Tests.Core;

[Trait("Tier", "gate")]
public sealed class PostgresOrderTests(PostgresFixture fixture) : IClassFixture<PostgresFixture>
{
    [Fact]
    public async Task A_statement_in_order_holds_no_row_while_a_command_is_being_written()
    {
        var database = fixture.Database;
        await database.Execute($"create table line as select generate_series(1, 2) as id, 0 as times");

        var both = await database.WriteAsync(
            async (connection, command) =>
            {
                await database.OrderAsync(connection, command, default);
                await command.Execute($"update line set times = times + 1 where id = 2");
                var waiting = database.ExecuteInOrder($"update line set times = times + 1");
                Sql blocked =
                    $"select count(*) from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))";
                while (!waiting.IsCompleted && await command.Query<long>(blocked) is [0]) { }

                await command.Execute($"update line set times = times + 1 where id = 1");
                return waiting;
            },
            default
        );

        Assert.Equal(2, await both);
        Assert.Equal(4, await database.First<long>($"select sum(times) from line"));
    }
}
