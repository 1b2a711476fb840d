using Npgsql;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary>A server that ends idle sessions.</summary>
public sealed class PostgresIdleSessionTests
{
    [Fact]
    public async Task A_read_after_a_pause_finds_its_connection_open()
    {
        var connectionString = await Migrated.PostgresAsync();
        try
        {
            await using var server = NpgsqlDataSource.Create($"{connectionString};Pooling=false");
            var name = new NpgsqlConnectionStringBuilder(connectionString).Database;
            await using var limit = server.CreateCommand($"alter database {name} set idle_session_timeout = '2s'");
            await limit.ExecuteNonQueryAsync();
            await using var database = await HubDatabase.OpenAsync(new StorageOptions { Postgres = connectionString });
            var before = await SessionsAsync();

            // The pause lasts until the server has ended a session that fell idle after the hub's.
            await using var idle = await server.OpenConnectionAsync();
            var ended = await Assert.ThrowsAsync<PostgresException>(() => idle.WaitAsync().WaitAsync(Timing.Hang));

            Assert.Equal(PostgresErrorCodes.IdleSessionTimeout, ended.SqlState);
            Assert.Equal(before, await SessionsAsync());

            async Task<(long General, long Aside)> SessionsAsync() =>
                (
                    await database.First<long>($"select cast(pg_backend_pid() as bigint)"),
                    Assert.Single(await database.QueryAside<long>($"select cast(pg_backend_pid() as bigint)"))
                );
        }
        finally
        {
            await TestDatabase.DropAsync(connectionString);
        }
    }
}
