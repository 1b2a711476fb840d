using System.Data.Common;
using Dapper;
using Grains.Tests.Support;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Queries;

namespace Grains.Tests.Core;

public sealed class SqliteTogetherTests(SqliteFixture fixture) : TogetherSuite(fixture), IClassFixture<SqliteFixture>;

[Trait("Tier", "gate")]
public sealed class PostgresTogetherTests(PostgresFixture fixture)
    : TogetherSuite(fixture),
        IClassFixture<PostgresFixture>
{
    [Fact]
    public async Task Each_round_is_one_round_trip()
    {
        using var counter = new RoundTripCounter(Database.ConnectionString);
        await using var counted = HubDatabase.Connect(new StorageOptions { Postgres = counter.ConnectionString });
        var before = 0L;
        for (var i = 0; i < Often; i++)
        {
            before = counter.Count;
            // As in a request, where no synchronization context takes the caller elsewhere.
            var sums = await Task.Run(() =>
                Reads.Together(() => Task.WhenAll(AddTwiceAsync(10), AddTwiceAsync(20), AddTwiceAsync(30)))
            );
            Assert.Equal([12, 22, 32], sums);
        }

        Assert.Equal(2, counter.Count - before);

        async Task<long> AddTwiceAsync(long number)
        {
            var once = await counted.First<long>($"select {number} + 1");
            return await counted.First<long>($"select {once} + 1");
        }
    }
}

/// <summary>Queries give the same answers together as alone.</summary>
public abstract class TogetherSuite(DatabaseFixture fixture)
{
    /// <summary>Enough for a query to run both before and after it is prepared.</summary>
    protected const int Often = 14;

    protected HubDatabase Database => fixture.Database;

    [Fact]
    public async Task Every_kind_of_value_and_the_order_of_rows_survive()
    {
        const string Name = "支部 \"(a,b)\" {@p1} $1 \\ '";
        var scene = new Scene(Database);
        var (one, other) = (
            await scene.NodeAsync(name: Name),
            await scene.NodeAsync(name: "A", kind: NodeKind.Committee)
        );
        var day = new DateOnly(2026, 3, 1);
        Line[] both =
        [
            new(Name, NodeKind.Branch, null, Scene.Noon, day, true),
            new("A", NodeKind.Committee, null, Scene.Noon, day, true),
        ];

        for (var i = 0; i < Often; i++)
        {
            var (all, single, none, first, nothing, bytes) = await Reads.Together(async () =>
            {
                var lists = Task.WhenAll(
                    Database.Query<Line>(Of(one.Id, other.Id)),
                    Database.Query<Line>(Of(other.Id)),
                    Database.Query<Line>(Of())
                );
                var top = Database.First<Line>(Of(one.Id, other.Id));
                var missing = Database.First<DateTimeOffset?>(
                    $"select min(dissolved_at) from node where id = {(string?)null}"
                );
                var blob = Database.First<byte[]>($"select {new byte[] { 0, 255 }}");
                return ((await lists)[0], (await lists)[1], (await lists)[2], await top, await missing, await blob);
            });

            Assert.Equal(both, all);
            Assert.Equal(both[1..], single);
            Assert.Empty(none);
            Assert.Equal(both[0], first);
            Assert.Null(nothing);
            Assert.Equal([0, 255], bytes!);
        }

        Sql Of(params string[] ids) =>
            $"select name, kind, dissolved_at, {Scene.Noon} as at, {day} as day, 1 as is_there from node where id in {ids} order by name desc";
    }

    [Fact]
    public async Task A_query_that_fails_fails_alone()
    {
        for (var i = 0; i < Often; i++)
        {
            var sizes = await Task.WhenAll(await SizesAsync(-1, -2));
            Assert.Equal([1, 2], sizes);
        }

        var answers = await SizesAsync(long.MinValue, -2);

        await Assert.ThrowsAnyAsync<DbException>(() => answers[0]);
        Assert.Equal(2, await answers[1]);

        Task<Task<long>[]> SizesAsync(params long[] numbers) =>
            Reads.Together(() =>
                Task.FromResult(Array.ConvertAll(numbers, number => Database.First<long>($"select abs({number})")))
            );
    }

    [Fact]
    public async Task Queries_before_between_and_after_failing_ones_are_answered_once()
    {
        for (var i = 0; i < Often; i++)
        {
            var answers = await Reads.Together(() =>
                Task.FromResult(
                    new[]
                    {
                        Database.Query<long>($"select {1L}"),
                        Database.Query<long>($"select no_such_column from node"),
                        Database.Query<long>($"select {1L} + 1"),
                        Database.Query<long>(
                            $"select abs(n) from (select {1L} as n union all select {long.MinValue}) numbers"
                        ),
                        Database.Query<long>($"select {1L} + 2"),
                    }
                )
            );

            Assert.Equal([1], await answers[0]);
            await Assert.ThrowsAnyAsync<DbException>(() => answers[1]);
            Assert.Equal([2], await answers[2]);
            await Assert.ThrowsAnyAsync<DbException>(() => answers[3]);
            Assert.Equal([3], await answers[4]);
        }
    }

    [method: ExplicitConstructor]
    private sealed record Line(
        string Name,
        NodeKind Kind,
        DateTimeOffset? DissolvedAt,
        DateTimeOffset At,
        DateOnly Day,
        bool IsThere
    );
}
