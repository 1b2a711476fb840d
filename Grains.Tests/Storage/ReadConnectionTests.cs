using Dapper;
using Microsoft.Data.Sqlite;
using Storage.Sqlite;

namespace Grains.Tests.Storage;

public sealed class ReadConnectionTests(SqliteFixture fixture) : IClassFixture<SqliteFixture>
{
    [Fact]
    public async Task A_prepared_query_that_was_read_in_part_sees_later_commits()
    {
        var database = fixture.Database;
        await database.Execute($"create table numbers as select 1 as n union select 2");
        for (var n = 3; n < 6; n++)
        {
            await database.Execute($"insert into numbers values ({n})");
            Assert.Equal(n, await database.First<long>($"select n from numbers where n <= {n} order by rowid desc"));
        }
    }

    [Fact]
    public async Task Queries_work_after_an_error_inside_each_other_and_beyond_the_capacity()
    {
        using var lease = await fixture.Database.ReadAsync(default);
        const string Each = "select value from json_each(@List)";
        Assert.Throws<SqliteException>(() => lease.Connection.Query<long>(Each, new { List = "[" }));
        Assert.Equal([31, 32], lease.Connection.Query<long>(Each, new { List = "[1,2]" }, buffered: false)
            .Select(n => n + lease.Connection.Query<long>(Each, new { List = "[10,20]" }).Sum()).ToList());
        Assert.All(Enumerable.Range(0, ReadConnection.Capacity * 2), n => Assert.Equal(n, lease.Connection.ExecuteScalar<long>($"select {n}")));
    }
}
