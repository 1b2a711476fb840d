using Grains.Tests.Registry;
using Microsoft.Extensions.DependencyInjection;
using Modules;
using Modules.Registry;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Tests.Support;

/// <summary>
/// The hub's grains over a real database, a clock that tests move and commits that tests can break:
/// for grains whose state is relations. Each runs on SQLite and on PostgreSQL.
/// </summary>
public abstract class GrainsOverStorage(DatabaseFixture database) : IAsyncLifetime
{
    internal HubDatabase Database => database.Database;

    internal StorageOptions Storage => database.Options;

    internal ShiftedClock Clock { get; } = new();

    internal BreakableCommits Commits { get; } = new();

    internal LossyFilings Filings { get; } = new();

    /// <summary>Completes once the journal, whose connection a test broke, writes again.</summary>
    internal async Task UpAsync()
    {
        var journal = Services.GetRequiredService<IJournal>();
        while (!journal.IsUp)
        {
            await Task.Yield();
        }
    }

    private TestSilo? _silo;

    internal IGrainFactory Grains => _silo!.Grains;

    internal IServiceProvider Services => _silo!.Services;

    public async Task InitializeAsync()
    {
        await database.InitializeAsync();
        _silo = await TestSilo.StartAsync(Clock, AddServices);
    }

    public async Task DisposeAsync()
    {
        await _silo!.DisposeAsync();
        await database.DisposeAsync();
    }

    private void AddServices(IServiceCollection services) =>
        services
            .AddSingleton<IJournalProbe>(Commits)
            .AddSingleton<IFilingPort>(_ => Filings.Over(new FilingInbox(Database, Clock)))
            .AddSingleton(KnownCalendar.Days)
            .AddLogging()
            .AddHubStorage(Database)
            .AddHubGrains()
            .AddSingleton<Microsoft.Extensions.Configuration.IConfiguration>(
                new Microsoft.Extensions.Configuration.ConfigurationBuilder().Build()
            );
}

public sealed class SqliteGrains() : GrainsOverStorage(new SqliteFixture());

public sealed class PostgresGrains() : GrainsOverStorage(new PostgresFixture());

/// <summary>Breaks commits before or after they are made, as a process that dies there would.</summary>
internal sealed class BreakableCommits : IJournalProbe
{
    private int _before;
    private int _after;
    private volatile bool _breaksAll;

    /// <summary>The next commit breaks, and nothing of it is written.</summary>
    public void BreakBefore() => Volatile.Write(ref _before, 1);

    /// <summary>The next commit is made, and its answer is lost.</summary>
    public void BreakAfter() => Volatile.Write(ref _after, 1);

    /// <summary>Every commit breaks meanwhile. Open rooms write by themselves, so the next commit may be theirs.</summary>
    public async Task<T> BreakDuringAsync<T>(Func<Task<T>> call)
    {
        _breaksAll = true;
        try
        {
            return await call();
        }
        finally
        {
            _breaksAll = false;
        }
    }

    void IJournalProbe.BeforeCommit()
    {
        if (_breaksAll)
        {
            BreakBefore();
        }

        Break(ref _before);
    }

    void IJournalProbe.AfterCommit() => Break(ref _after);

    private static void Break(ref int flag)
    {
        if (Interlocked.Exchange(ref flag, 0) == 1)
        {
            throw new IOException("The connection broke.");
        }
    }
}
