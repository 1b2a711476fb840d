using Grains.Tests.Support;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Journal;
using Platform.Storage.Postgres;

namespace Grains.Tests.Core;

[Collection(Alone.Name)]
[Trait("Category", "Slow")]
public sealed class SilentServerTests
{
    [Fact]
    public async Task Whoever_waits_for_a_silent_primary_is_released_and_a_secret_vote_goes_on_at_its_successor()
    {
        await using var primary = await PostgresServer.StartAsync();
        var both = new NpgsqlConnectionStringBuilder(await primary.CreateDatabaseAsync());
        await using var standby = await primary.StartStandbyAsync();
        both.Host += $",{standby.Folder}";
        await using var database = await HubDatabase.OpenAsync(new StorageOptions { Postgres = $"{both}" });
        await using var other = await HubDatabase.OpenAsync(new StorageOptions { Postgres = $"{both}" });
        await Task.WhenAll(database.WatchAsync(NullLogger.Instance), other.WatchAsync(NullLogger.Instance));
        await using var journal = new JournalWriter(database, NullLogger<JournalWriter>.Instance);
        var row = await new Scene(database).GatheringAsync();
        var counted = Scene.Facts(row, 0) with { BallotCounts = [new("p-1", [3, 2])] };
        Assert.Equal(Commit.Done, await JournalFaultSuite.Eventually(journal, counted));

        await primary.FreezeAsync();
        try
        {
            var posting = journal.AppendAsync(Scene.Facts(row, 0, Scene.Message(1)));
            Task[] waiting = [database.First<long>($"select 1"), database.Execute($"delete from session")];
            await standby.PromoteAsync();

            Assert.Equal(Commit.Unavailable, await posting);
            foreach (var statement in waiting)
            {
                // Not by Npgsql's timeout, which has other words.
                var fault = await Assert.ThrowsAsync<NpgsqlException>(() => statement);
                Assert.Equal(PostgresPools.GivenUp().Message, fault.Message);
            }

            Assert.Equal(
                Commit.Done,
                await JournalFaultSuite.Eventually(journal, Scene.Facts(row, 0, Scene.Message(1)))
            );
            using var patience = new CancellationTokenSource(Timing.Hang);
            while (await Record.ExceptionAsync(() => other.First<long>($"select 1")) is not null)
            {
                patience.Token.ThrowIfCancellationRequested();
            }

            Assert.Equal(0, await other.First<long>($"select count(*) from poll_key"));
            new SpareKeys(other).FetchFromPeers(new SpareKeys(database).PutBack);
            var polls = await new Scene(other).Gatherings.Polls(row.Info.Id, Scene.None);
            Assert.Equal([3, 2], polls.Counts.Single().Counts!);
        }
        finally
        {
            await primary.ThawAsync();
        }
    }

    [Fact]
    public async Task An_old_primary_that_is_made_read_only_is_left_and_not_chosen_at_a_start()
    {
        await using var primary = await PostgresServer.StartAsync();
        var both = new NpgsqlConnectionStringBuilder(await primary.CreateDatabaseAsync());
        await using var old = NpgsqlDataSource.Create(both);
        await using var standby = await primary.StartStandbyAsync();
        both.Host += $",{standby.Folder}";
        await using var running = await HubDatabase.OpenAsync(new StorageOptions { Postgres = $"{both}" });
        await running.WatchAsync(NullLogger.Instance);
        Assert.Equal(primary.Folder, await ServerOf(running));

        await using var readOnly = old.CreateCommand("alter system set default_transaction_read_only = on");
        await using var reload = old.CreateCommand("select pg_reload_conf()");
        await readOnly.ExecuteNonQueryAsync();
        await reload.ExecuteNonQueryAsync();
        await standby.PromoteAsync();

        using var patience = new CancellationTokenSource(Timing.Hang);
        while (await Record.ExceptionAsync(() => running.Execute($"delete from session")) is not null)
        {
            patience.Token.ThrowIfCancellationRequested();
        }

        await using var started = await HubDatabase.OpenAsync(new StorageOptions { Postgres = $"{both}" });
        Assert.Equal((standby.Folder, standby.Folder), (await ServerOf(running), await ServerOf(started)));

        static Task<string?> ServerOf(HubDatabase database) =>
            database.First<string>($"select current_setting('unix_socket_directories')");
    }

    [Theory]
    [InlineData("Host=db", GssEncryptionMode.Disable)]
    [InlineData("Host=db;GssEncryptionMode=Require", GssEncryptionMode.Require)]
    public void GSS_is_tried_only_where_it_is_asked_for(string given, GssEncryptionMode mode) =>
        Assert.Equal(mode, PostgresDatabase.Settings(given).GssEncryptionMode);
}
