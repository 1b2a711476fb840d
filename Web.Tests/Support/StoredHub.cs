using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Silo.Commands;

namespace Web.Tests.Support;

/// <summary>A hub's services over a <see cref="TestDatabase"/> of their own, on a clock that stands still.</summary>
internal sealed class StoredHub : IAsyncDisposable
{
    private readonly List<ServiceProvider> _nodes = [];

    public TemporaryFolder Folder { get; } = new();

    /// <summary>From now, because commands that run beside it take the same time.</summary>
    public FakeClock Clock { get; } = new(TestDate.Clock.Now());

    public BackupOptions Backups { get; } = new() { FreeMegabytes = 0 };

    public OffsiteOptions Offsite { get; } = new();

    public BucketOptions Bucket { get; private init; } = new();

    public StorageOptions Storage { get; private set; } = null!;

    public HubDatabase Database { get; private set; } = null!;

    public LogCapture Logs { get; } = new();

    /// <summary>What the commands have said.</summary>
    public StringWriter Said { get; } = new();

    /// <summary>A gathering is at its peak.</summary>
    public bool IsBusy { get; set; }

    public MediaStore Media => Get<MediaStore>();

    /// <summary>Its bucket's settings, as a command is given them.</summary>
    public ServerSettings Server
    {
        get
        {
            var server = new ServerSettings();
            foreach (var (name, value) in Environment.Where(_ => Bucket.IsOn))
            {
                server.Given[name.Replace("__", ":", StringComparison.Ordinal)] = new(value, SettingSource.Environment);
            }

            return server;
        }
    }

    /// <summary>The same for a process.</summary>
    public Dictionary<string, string> Environment =>
        new()
        {
            ["S3__Endpoint"] = $"{Bucket.Endpoint}",
            ["S3__Bucket"] = Bucket.Bucket,
            ["S3__Prefix"] = Bucket.Prefix,
            ["S3__KeyId"] = Bucket.KeyId,
            ["S3__Secret"] = Bucket.Secret,
            ["S3__PathStyle"] = "true",
        };

    /// <param name="fill">Makes the database from nothing; without it, it is that of a new hub.</param>
    /// <param name="fillsSqlite">Whatever the tests run on, because that is much quicker.</param>
    public static async Task<StoredHub> OpenAsync(
        BucketOptions? bucket = null,
        Func<StoredHub, Task>? fill = null,
        bool fillsSqlite = false
    )
    {
        var hub = new StoredHub { Bucket = bucket ?? new() };
        hub.Storage = new StorageOptions
        {
            Data = hub.Folder["data"],
            Postgres =
                fill is null ? await TestDatabase.CreateAsync()
                : TestDatabase.OnPostgres && !fillsSqlite
                    ? await (await PostgresServer.SharedAsync()).CreateDatabaseAsync()
                : null,
        };
        await (
            fill?.Invoke(hub) ?? (TestDatabase.OnPostgres ? Task.CompletedTask : Migrated.SqliteAsync(hub.Storage.Data))
        );
        hub.Database = await HubDatabase.OpenAsync(hub.Storage);
        // The schema may be a copy from before the hour of backups.
        await hub.Database.Execute($"update schema_version set applied_at = {hub.Clock.Now()}");
        hub.AddNode();
        return hub;
    }

    /// <summary>Drops all that its processes held in memory, and opens the database again.</summary>
    /// <param name="meanwhile">Runs while nothing has the database open.</param>
    public async Task RestartAsync(Func<Task>? meanwhile = null)
    {
        await CloseAsync();
        await (meanwhile?.Invoke() ?? Task.CompletedTask);
        Database = await HubDatabase.OpenAsync(Storage);
        AddNode();
    }

    /// <summary>A copy of its data folder and database, at the same time of day.</summary>
    public async Task<StoredHub> CloneAsync()
    {
        var clone = new StoredHub { Bucket = Bucket };
        clone.Clock.Advance(Clock.Now() - clone.Clock.Now());
        await RestartAsync(async () =>
        {
            clone.Storage = new StorageOptions
            {
                Data = clone.Folder["data"],
                Postgres = Storage.Postgres is null ? null : await TestDatabase.CreateAsync(Storage.Postgres),
            };
            foreach (
                var file in Directory.Exists(Storage.Data)
                    ? Directory.GetFiles(Storage.Data, "*", SearchOption.AllDirectories)
                    : []
            )
            {
                var copy = Path.Combine(clone.Storage.Data, Path.GetRelativePath(Storage.Data, file));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.Copy(file, copy);
            }
        });
        clone.Database = await HubDatabase.OpenAsync(clone.Storage);
        clone.AddNode();
        return clone;
    }

    public T Get<T>()
        where T : notnull => _nodes[0].GetRequiredService<T>();

    /// <summary>The services of one more process on the same database.</summary>
    public IServiceProvider AddNode()
    {
        _nodes.Add(
            HubServices.Over(Database, Clock, services =>
                services
                    .AddSingleton(Options.Create(Backups))
                    .AddSingleton(Options.Create(Bucket))
                    .AddSingleton(Options.Create(Offsite))
                    .AddSingleton<IPeakLoad>(new Peak(this))
                    .AddLogging(logging => logging.AddProvider(Logs))
            )
        );
        return _nodes[^1];
    }

    /// <summary>Moves the clock to the next daily backup; answers whether that was made.</summary>
    public async Task<bool> NextBackupAsync()
    {
        var daily = Get<DailyBackups>();
        Clock.Advance((await daily.Read()).NextAt!.Value - Clock.Now());
        return await daily.RunIfDue();
    }

    /// <summary>Uploads so many random bytes.</summary>
    public async Task<MediaRow> UploadAsync(int length) =>
        await Media.SaveAsync(
            new NewMedia("m", null, MediaPurpose.Sound, null, "audio/ogg", 0, 0) { Max = length },
            new MemoryStream(RandomNumberGenerator.GetBytes(length))
        );

    public async Task ServesAsync(params IEnumerable<MediaRow> rows)
    {
        foreach (var row in rows)
        {
            await using var bytes = await Media.OpenAsync((await Media.FindAsync(row.Id))!);
            Assert.NotNull(bytes);
            Assert.Equal(row.Sha256, Convert.ToHexStringLower(await SHA256.HashDataAsync(bytes)));
        }
    }

    /// <summary>Overwrites the hub's copy with zeros.</summary>
    public Task ZeroAsync(MediaRow row) =>
        Database.Product == "sqlite"
            ? File.WriteAllBytesAsync(
                Path.Combine(Storage.Data, "media", row.Sha256[..2], row.Sha256),
                new byte[row.Bytes]
            )
            : Database.Execute($"update media_blob set bytes = {new byte[row.Bytes]} where sha256 = {row.Sha256}");

    public Task LoseAsync(MediaRow row) => IMediaBlobs.From(Database).RemoveAsync(row.Sha256, default);

    /// <summary>What lies in its folder of the bucket.</summary>
    public async Task<List<string>> ObjectsAsync() =>
        await Get<Bucket>().ListAsync("", default).Select(static it => it.Name).ToListAsync();

    /// <summary>The last step of retention's run, two days on.</summary>
    public Task<int> SweepAsync()
    {
        Clock.Advance(TimeSpan.FromDays(2));
        return Media.SweepAsync(Clock.Now() - CleanUp.Age);
    }

    public async Task<int> MoveAsync(bool back)
    {
        using var open = new OpenBucket(Database, Bucket);
        return await MediaCommand.MoveAsync(open, back, Said, default);
    }

    public async ValueTask DisposeAsync()
    {
        await CloseAsync();
        await TestDatabase.DropAsync(Storage.Postgres);
        await Said.DisposeAsync();
        Folder.Dispose();
    }

    private async Task CloseAsync()
    {
        foreach (var node in _nodes)
        {
            await node.DisposeAsync();
        }

        _nodes.Clear();
        await Database.DisposeAsync();
    }

    private sealed class Peak(StoredHub hub) : IPeakLoad
    {
        public Task<bool> IsPeak(CancellationToken cancellation) => Task.FromResult(hub.IsBusy);
    }
}
