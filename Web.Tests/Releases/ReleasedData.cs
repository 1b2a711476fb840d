using System.Text.Json.Nodes;
using Bench.Releases;
using Dapper;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;
using Web.Tests.Support;

namespace Web.Tests.Releases;

/// <summary>A copy of a release's data set in the <see cref="TestDatabase"/>, which nothing has migrated yet.</summary>
internal sealed class ReleasedData : IAsyncDisposable
{
    public const string First = "0021-d581292";

    private readonly TemporaryFolder _folder = new();
    private HubServer? _hub;

    public StorageOptions Storage { get; private set; } = new();

    public Readings Readings { get; set; } = new(default, []);

    public static async Task<ReleasedData> OfAsync(string release)
    {
        var data = await EmptyAsync();
        data.Readings = await new Release(release).UnpackAsync(data.Storage.Data, data.Storage.Postgres);
        return data;
    }

    public static async Task<ReleasedData> EmptyAsync()
    {
        var data = new ReleasedData();
        var postgres = TestDatabase.OnPostgres
            ? await (await PostgresServer.SharedAsync()).CreateDatabaseAsync()
            : null;
        data.Storage = new StorageOptions { Data = data._folder["data"], Postgres = postgres };
        return data;
    }

    /// <summary>Starts today's hub on it, that long after the release was stopped.</summary>
    public async Task<HubServer> StartAsync(TimeSpan later = default)
    {
        var hub = new HubServer
        {
            Restore = folder =>
            {
                Directory.Move(Storage.Data, folder);
                return Task.FromResult(Storage.Postgres);
            },
        };
        hub.Clock.Advance(Readings.At + later - hub.Clock.GetUtcNow());
        await hub.InitializeAsync();
        Storage = hub.Storage;
        return _hub = hub;
    }

    /// <summary>Lets the time pass, and runs all that deletes.</summary>
    public async Task ExpireAsync(TimeSpan after)
    {
        _hub!.Clock.Advance(after);
        await _hub.Services.GetRequiredService<RetentionJob>().RunIfDue();
        // One of its own, because the hub's may be in the middle of its round.
        await ActivatorUtilities
            .CreateInstance<MeetingLogs>(_hub.Services)
            .Run(_hub.GrainFactory, _hub.Clock.GetUtcNow(), default);
    }

    /// <summary>Runs a command of today's program on it; answers the exit code and all that it said.</summary>
    public async Task<(int Code, string Said)> RunAsync(params string[] arguments)
    {
        await using var process = HubProcess.Start(
            TestDatabase.Settings(Storage.Postgres),
            [.. arguments, "--data", Storage.Data]
        );
        var output = await process.ReadAllAsync();
        var (code, errors) = await process.EndAsync();
        return (code, output + string.Join('\n', errors));
    }

    public async Task ExecuteAsync(Sql statement)
    {
        await using var database = HubDatabase.Connect(Storage);
        await database.Execute(statement);
    }

    /// <summary>The values of every column, by <c>table.column</c>.</summary>
    public async Task<Dictionary<string, string[]>> ColumnsAsync()
    {
        await using var database = HubDatabase.Connect(Storage);
        using var lease = await database.ReadAsync(default);
        await using var moment = await database.SnapshotAsync(lease.Connection, default);
        var columns = new Dictionary<string, string[]>();
        foreach (var table in await Schema.ReadAsync(database, moment))
        {
            Sql all = $"select {Sql.Names(table.Select(static it => it.Name))} from {Sql.Names(table.Key)}";
            var rows = (await lease.Connection.QueryAsync(all.Shape.Named, transaction: moment))
                .Cast<IDictionary<string, object>>()
                .ToList();
            foreach (var name in table.Select(static it => it.Name))
            {
                columns[$"{table.Key}.{name}"] =
                [
                    .. rows.Select(row => row[name] is byte[] bytes ? Convert.ToHexString(bytes) : $"{row[name]}")
                        .Order(),
                ];
            }
        }

        return columns;
    }

    /// <summary>Asks today's hub what the release was asked; answers each value that it does not give again.</summary>
    public async Task<List<string>> DifferencesAsync(Func<Reading, bool>? which = null)
    {
        var differences = new List<string>();
        foreach (var readings in Readings.All.Where(it => which?.Invoke(it) != false).GroupBy(static it => it.Reader))
        {
            await using var reader = await Player.SignInAsync(_hub!.Origin, readings.Key);
            foreach (var (_, path, answer) in readings)
            {
                try
                {
                    differences.AddRange(Differences($"{path} ", answer, await reader.GetAsync(path)));
                }
                catch (HttpRequestException refused)
                {
                    differences.Add(refused.Message);
                }
            }
        }

        return differences;
    }

    public async ValueTask DisposeAsync()
    {
        await (_hub?.DisposeAsync() ?? TestDatabase.DropAsync(Storage.Postgres));
        _folder.Dispose();
    }

    private static IEnumerable<string> Differences(string at, JsonNode? was, JsonNode? now) =>
        (was, now) switch
        {
            (JsonObject members, JsonObject) => members.SelectMany(it =>
                Differences($"{at}.{it.Key}", it.Value, now[it.Key])
            ),
            (JsonArray items, JsonArray others) when items.Count == others.Count => items.SelectMany(
                (it, nth) => Differences($"{at}[]", it, others[nth])
            ),
            _ => JsonNode.DeepEquals(was, now) ? [] : [$"{at} was {was?.ToJsonString()} and is {now?.ToJsonString()}"],
        };
}
