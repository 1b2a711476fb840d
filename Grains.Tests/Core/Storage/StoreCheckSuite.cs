using Dapper;
using Grains.Tests.Support;
using Microsoft.Extensions.Logging.Abstractions;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Tests.Core;

public sealed class SqliteStoreCheckTests(SqliteFixture fixture)
    : StoreCheckSuite(fixture, "pragma query_only = on", "pragma query_only = off"),
        IClassFixture<SqliteFixture>;

[Trait("Tier", "gate")]
public sealed class PostgresStoreCheckTests(PostgresFixture fixture)
    : StoreCheckSuite(
        fixture,
        "alter table schema_version rename to away",
        "alter table away rename to schema_version"
    ),
        IClassFixture<PostgresFixture>;

/// <param name="fail">Makes writes fail while reads work.</param>
/// <param name="mend">Ends that.</param>
public abstract class StoreCheckSuite(DatabaseFixture fixture, string fail, string mend)
{
    [Fact]
    public async Task A_database_that_is_read_but_not_written_cannot_store_and_what_was_proven_holds_for_seconds()
    {
        var clock = new FakeClock();
        await using var journal = new JournalWriter(fixture.Database, NullLogger<JournalWriter>.Instance);
        var check = new StoreCheck(fixture.Database, journal, clock);
        Assert.True(await check.CanStoreAsync());

        await RunAsync(fail);
        // Asked a thousand times, it writes once.
        Assert.True(await check.CanStoreAsync());
        clock.Advance(StoreCheck.Trust);
        Assert.False(await check.CanStoreAsync());

        // A failure is not believed for a moment longer than it lasts.
        await RunAsync(mend);
        Assert.True(await check.CanStoreAsync());
    }

    private async Task RunAsync(string sql)
    {
        using var lease = await fixture.Database.WriteAsync(Scene.None);
        await lease.Connection.ExecuteAsync(sql);
    }
}
