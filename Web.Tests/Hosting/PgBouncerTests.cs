using System.Net;
using Npgsql;
using Platform.Storage;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary>PostgreSQL behind a real PgBouncer with its default settings.</summary>
[Trait("Category", "Slow")]
public sealed class PgBouncerTests : IAsyncLifetime, IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Daemon _pooler = new();
    private string _direct = "";

    public async Task InitializeAsync() => _direct = await Migrated.PostgresAsync();

    public async Task DisposeAsync()
    {
        await _pooler.DisposeAsync();
        await TestDatabase.DropAsync(_direct);
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task In_session_mode_the_hub_starts_and_check_passes()
    {
        var pooled = await PoolAsync("session");

        await using var hub = HubProcess.Start(
            TestDatabase.Settings(pooled),
            ["run", "--port", "0", "--data", _folder["data"]]
        );
        var line = await hub.ReadLineAsync();

        Assert.StartsWith(
            "listening on ",
            line ?? string.Join('\n', (await hub.EndAsync()).Errors),
            StringComparison.Ordinal
        );
        using var caller = new HubCaller(line!["listening on ".Length..]);
        (await caller.GetAsync("/health/ready")).Expect(HttpStatusCode.OK);
        var (_, lines) = await CheckAsync(pooled);
        Assert.Matches("ok +database .*session mode", lines);
        Assert.DoesNotMatch("FAIL +database", lines);
    }

    [Fact]
    public async Task A_rush_of_queries_fits_into_the_default_pool_and_every_commit_is_synchronous()
    {
        var name = new NpgsqlConnectionStringBuilder(_direct).Database;
        await using (var direct = NpgsqlDataSource.Create(_direct))
        {
            await using var command = direct.CreateCommand($"alter database {name} set synchronous_commit = off");
            await command.ExecuteNonQueryAsync();
        }

        await using var database = await HubDatabase.OpenAsync(
            new StorageOptions { Postgres = await PoolAsync("session") }
        );
        await database.QueryAside<long>($"select 1");

        var settings = await Task.WhenAll(
            Enumerable
                .Range(0, 100)
                .Select(_ =>
                    database.First<string>($"select current_setting('synchronous_commit') from pg_sleep(0.02)")
                )
        );

        Assert.Equal(["on"], settings.Distinct());
    }

    [Theory]
    [InlineData("transaction")]
    [InlineData("statement")]
    public async Task Check_and_the_start_name_a_mode_that_cannot_work(string mode)
    {
        var pooled = await PoolAsync(mode);

        var (code, lines) = await CheckAsync(pooled);
        var refused = await Assert.ThrowsAsync<DatabaseUnavailableException>(() =>
            HubDatabase.OpenAsync(new StorageOptions { Postgres = pooled })
        );

        Assert.Equal(ExitCode.CheckFailed, code);
        Assert.Matches($@"FAIL +database .*{mode} mode.*\n.*pool_mode = session", lines);
        Assert.Contains($"{mode} mode", refused.Message, StringComparison.Ordinal);
    }

    private Task<(int Code, string Lines)> CheckAsync(string database) =>
        CheckTests.CheckAsync(CheckTests.Usual(_folder["checked"]) with { Database = database });

    /// <summary>Starts PgBouncer, and returns the connection string that leads through it.</summary>
    private async Task<string> PoolAsync(string mode)
    {
        var server = new NpgsqlConnectionStringBuilder(_direct);
        var password = server.Password is null ? "" : $"password={server.Password}";
        await File.WriteAllTextAsync(
            Path.Combine(_pooler.Folder, "pgbouncer.ini"),
            $"""
            [databases]
            hub = host={server.Host} port={server.Port} dbname={server.Database} user={server.Username} {password}
            [pgbouncer]
            unix_socket_dir = {_pooler.Folder}
            auth_type = any
            pool_mode = {mode}
            """
        );
        await _pooler.StartAsync("process up", "pgbouncer", "pgbouncer.ini");
        return $"Host={_pooler.Folder};Port=6432;Username=hub;Database=hub";
    }
}
