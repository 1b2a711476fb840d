using Npgsql;
using Storage;

namespace Grains.Tests.Storage;

public sealed class PostgresPoolTests
{
    [Theory]
    [InlineData("Host=db", 20)]
    [InlineData("Host=db;Maximum Pool Size=100", 100)]
    [InlineData("Host=db;maxpoolsize=7", 7)]
    [InlineData("Host=db;Minimum Pool Size=30", 30)]
    public async Task A_process_takes_20_connections_unless_its_operator_says_otherwise(string given, int most)
    {
        await using var database = HubDatabase.Connect(new StorageOptions { Postgres = given });
        Assert.Equal(most, new NpgsqlConnectionStringBuilder(database.ConnectionString).MaxPoolSize);
    }
}
