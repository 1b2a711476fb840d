using Grains.Tests.Support;
using Microsoft.Data.Sqlite;
using Platform.Storage;
using Platform.Storage.Sqlite;

namespace Grains.Tests.Core;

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
    public async Task Queries_work_after_an_error_and_beyond_the_capacity()
    {
        await Assert.ThrowsAsync<SqliteException>(() => Each("["));
        Assert.Equal([1, 2], await Each("[1,2]"));
        Sql sum = $"0";
        for (var n = 1; n <= ReadConnection.Capacity + 10; n++)
        {
            sum = $"{sum} + {1}";
            Assert.Equal(n, await fixture.Database.First<int>($"select {sum}"));
        }

        Task<IReadOnlyList<long>> Each(string list) =>
            fixture.Database.Query<long>($"select value from json_each({list})");
    }

    [Fact]
    public async Task A_column_that_was_null_the_first_time_is_read_when_it_has_a_value()
    {
        Assert.Equal(new Row(null, null), await Read(null, null));
        Assert.Equal(new Row(7, "seven"), await Read(7, "seven"));

        Task<Row?> Read(int? number, string? word) =>
            fixture.Database.First<Row>($"select {number} as number, {word} as word");
    }

    [Fact]
    public async Task A_prepared_query_is_not_planned_again_for_other_values()
    {
        const int Reprepared = 5;
        using var lease = await fixture.Database.ReadAsync(default);
        using var command = new SqliteCommand(
            "select node from membership where member = @word and kind = @word and until is null limit @most",
            (SqliteConnection)lease.Connection
        );
        for (var n = 1; n < 4; n++)
        {
            command.Parameters.Clear();
            command.Parameters.AddWithValue("@word", $"word {n}");
            command.Parameters.AddWithValue("@most", n);
            using var reader = await command.ExecuteReaderAsync();
            Assert.Equal(0, SQLitePCL.raw.sqlite3_stmt_status(reader.Handle, Reprepared, 0));
        }
    }

    [method: Dapper.ExplicitConstructor]
    private sealed record Row(int? Number, string? Word);
}
