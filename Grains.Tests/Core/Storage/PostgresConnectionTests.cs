using System.Data.Common;
using Grains.Tests.Support;
using Npgsql;
using Platform.Storage;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Grains.Tests.Core;

public sealed class PostgresConnectionTests
{
    [Theory]
    [InlineData("Host=db", 20)]
    [InlineData("Host=db;Maximum Pool Size=100", 100)]
    [InlineData("Host=db;maxpoolsize=7", 7)]
    [InlineData("Host=db;Minimum Pool Size=30", 30)]
    public async Task A_process_takes_20_connections_unless_its_operator_says_otherwise(string given, int max)
    {
        await using var database = HubDatabase.Connect(new StorageOptions { Postgres = given });
        Assert.Equal(max, new NpgsqlConnectionStringBuilder(database.ConnectionString).MaxPoolSize);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_process_that_stands_still_while_it_holds_the_audits_chain_loses_it_and_stores_nothing()
    {
        var server = await PostgresServer.SharedAsync();
        await using var database = await HubDatabase.OpenAsync(
            new StorageOptions { Postgres = await server.CreateDatabaseAsync() }
        );
        Task<int> AppendAsync(string action, Func<Task> meanwhile) =>
            database.WriteAsync(
                async (connection, transaction) =>
                {
                    await AuditRows.AppendAsync(
                        database,
                        connection,
                        transaction,
                        [new AuditWrite(Scene.Noon, "m-1", action, "hub", "")],
                        default
                    );
                    await meanwhile();
                    return 1;
                },
                default
            );

        await Assert.ThrowsAnyAsync<DbException>(() =>
            AppendAsync("stood", () => AppendAsync("went", static () => Task.CompletedTask))
        );

        Assert.Equal(["went"], await database.Query<string>($"select action from audit where actor = 'm-1'"));
    }
}
