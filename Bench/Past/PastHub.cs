using System.Diagnostics;
using Bench.Pictures;
using Demo.Seed;
using Microsoft.Data.Sqlite;
using Modules.Admin;
using Npgsql;
using Platform.Core;
using Platform.Storage;
using Spectre.Console;

namespace Bench.Past;

/// <summary>
/// A copy of the demo's enterprise with years behind it, for one run. The original takes minutes to make, so it is kept in
/// <c>artifacts/past</c> until the hub's nightly work is due, and on PostgreSQL as the database <c>hub_past_YEARS</c>.
/// </summary>
internal sealed class PastHub(StorageOptions storage, string? server) : IAsyncDisposable
{
    /// <summary>What a scenario runs on unless it is told otherwise.</summary>
    public const int UsualYears = 3;

    private const double IdleShare = 0.08;
    private static readonly TimeSpan IdleFor = TimeSpan.FromSeconds(8);

    /// <summary>
    /// When the daily backup and <see cref="RetentionJob"/> are due. Both jobs wait a minute or more after a start, so
    /// <see cref="SettleAsync"/> misses them. An older copy would run them in the middle of a measurement.
    /// </summary>
    private static readonly TimeOnly[] NightlyWork = [new BackupOptions().At, new(3, 0)];

    public StorageOptions Storage => storage;

    /// <param name="server">Of a PostgreSQL user who may create databases; null for SQLite.</param>
    public static async Task<PastHub> CopyAsync(int years, string? server, CancellationToken cancellation)
    {
        var original = await OriginalAsync(years, server, cancellation);
        var copy = NewStorage(server);
        foreach (var file in Directory.GetFiles(original.Data, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(copy.Data, Path.GetRelativePath(original.Data, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
            // Otherwise the kernel would write gigabytes out during the measurement.
            using var written = File.OpenHandle(target, access: FileAccess.Write);
            RandomAccess.FlushToDisk(written);
        }

        if (server is not null)
        {
            await AskAsync(server, $"create database {NameOf(copy)} template {NameOf(original)} strategy file_copy");
        }

        return new PastHub(copy, server);
    }

    /// <summary>A folder and a database with nothing in them, which are deleted in the same way.</summary>
    public static async Task<PastHub> CreateEmptyAsync(string? server)
    {
        var storage = NewStorage(server);
        await (server is null ? Task.CompletedTask : AskAsync(server, $"create database {NameOf(storage)}"));
        return new PastHub(storage, server);
    }

    public static string[] RunArguments(StorageOptions storage) =>
        [
            "run",
            "--port",
            "0",
            "--data",
            storage.Data,
            .. storage.Postgres is null ? [] : new[] { "--database", storage.Postgres },
        ];

    /// <summary>Waits until a hub that has just started has caught up on its jobs.</summary>
    public static async Task SettleAsync(ServerProcess hub, Func<double> databaseCpu, CancellationToken cancellation)
    {
        for (var used = double.MaxValue; used > IdleShare * IdleFor.TotalSeconds; )
        {
            var before = hub.Cpu() + databaseCpu();
            await Task.Delay(IdleFor, cancellation);
            used = hub.Cpu() + databaseCpu() - before;
        }
    }

    public async ValueTask DisposeAsync()
    {
        Directory.Delete(storage.Data, recursive: true);
        await (server is null ? Task.CompletedTask : DropAsync(server, storage));
    }

    private static StorageOptions NewStorage(string? server) =>
        new()
        {
            Data = Directory.CreateTempSubdirectory("hub-past-").FullName,
            Postgres = server is null ? null : DatabaseOn(server, $"hub_run_{Guid.NewGuid():N}"),
        };

    private static async Task<StorageOptions> OriginalAsync(int years, string? server, CancellationToken cancellation)
    {
        var folder = Path.Combine(
            Repository.Root(),
            "artifacts",
            "past",
            $"{(server is null ? "sqlite" : "postgres")}-{years}"
        );
        var original = new StorageOptions
        {
            Data = folder,
            Postgres = server is null ? null : DatabaseOn(server, $"hub_past_{years}"),
        };
        var nights = NightlyWork.Select(static it => $"{HubCalendar.Usual.DateOf(TestDate.Now - it.ToTimeSpan()):O}");
        var (mark, made) = ($"{folder}.made", $"{string.Join(' ', nights)} {await ServerOfAsync(server)}");
        if (!File.Exists(mark) || await File.ReadAllTextAsync(mark, cancellation) != made)
        {
            Directory.CreateDirectory(folder);
            File.Delete(mark);
            Directory.Delete(folder, recursive: true);
            if (server is not null)
            {
                await DropAsync(server, original);
                await AskAsync(server, $"create database {NameOf(original)}");
            }

            await MakeAsync(original, years, cancellation);
            await File.WriteAllTextAsync(mark, made, cancellation);
        }

        return original;
    }

    private static async Task MakeAsync(StorageOptions storage, int years, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        AnsiConsole.WriteLine($"making a hub of {years} years in {storage.Data}");
        await DemoWithAllParts.CreateAsync(storage, DemoLanguage.Chinese, cancellation);
        await using (var demo = await StartAsync([.. RunArguments(storage), "--demo", "--demo-language", "zh"]))
        {
            // It goes on filling its areas after it has begun to listen.
            await SettleAsync(demo, static () => 0, cancellation);
            await demo.StopAsync();
        }

        await using (var database = await HubDatabase.OpenAsync(storage, cancellation))
        {
            await PastYears.AddAsync(database, years, TestDate.Now);
        }

        // The hub itself works out the duties and the participation, and bills this month.
        await using (var hub = await StartAsync(RunArguments(storage)))
        {
            await using var database = await HubDatabase.OpenAsync(storage, cancellation);
            do
            {
                await SettleAsync(hub, static () => 0, cancellation);
            } while (
                await database.First<bool>(
                    $"select case when {Sql.AnyRow($"duty_touch", $"turnout_due")} then 1 else 0 end",
                    cancellation
                )
            );
            await hub.StopAsync();
        }

        SqliteConnection.ClearAllPools();
        await (storage.Postgres is null ? Task.CompletedTask : AskAsync(storage.Postgres, "vacuum analyze"));
        AnsiConsole.WriteLine($"made in {clock.Elapsed.TotalSeconds:F0} s");

        static Task<ServerProcess> StartAsync(string[] arguments) =>
            ServerProcess.StartAsync(Repository.Hub, arguments, anywhere: true);
    }

    private static async Task<string> ServerOfAsync(string? server) =>
        server is null ? "" : $"{await AskAsync(server, "select pg_postmaster_start_time()")}";

    private static string DatabaseOn(string server, string name) =>
        new NpgsqlConnectionStringBuilder(server) { Database = name }.ToString();

    private static string NameOf(StorageOptions storage) =>
        new NpgsqlConnectionStringBuilder(storage.Postgres).Database!;

    private static Task<object?> DropAsync(string server, StorageOptions storage) =>
        AskAsync(server, string.Join(' ', "drop database if exists", NameOf(storage), "with (force)"));

    private static async Task<object?> AskAsync(string server, string statement)
    {
        var settings = new NpgsqlConnectionStringBuilder(server) { CommandTimeout = 0, Pooling = false };
        await using var source = NpgsqlDataSource.Create(settings);
        await using var command = source.CreateCommand(statement);
        return await command.ExecuteScalarAsync();
    }
}
