using Grains.Gatherings;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>What was said and shown in one gathering.</summary>
internal sealed record Meeting(string Gathering, MediaRow Picture);

/// <summary>The backup folder and off-site folder that a hub, its copies and its restored successors share.</summary>
internal sealed class Site(int keep = 2) : IDisposable
{
    public static readonly TimeSpan Day = TimeSpan.FromDays(1),
        Years = TimeSpan.FromDays(4 * 365);

    private readonly TemporaryFolder _folder = new();

    public string Offsite => Directory.CreateDirectory(_folder["offsite"]).FullName;

    public ServerSettings Settings =>
        new()
        {
            Given =
            {
                ["Backups:Secret"] = new(BackupScenes.Key.Text(), SettingSource.Environment),
                ["Offsite:Folder"] = new(Offsite, SettingSource.Environment),
            },
        };

    public async Task<StoredHub> OpenAsync()
    {
        var hub = Point(await StoredHub.OpenAsync());
        await Provision.FillAsync(hub.Get<IServiceProvider>(), 1);
        await hub.Get<ClockGuard>().Observe(default);
        return hub;
    }

    /// <param name="isTwin">It cannot tell that it is a copy, as on a machine that was cloned with its id.</param>
    public async Task<StoredHub> CloneAsync(StoredHub hub, bool isTwin)
    {
        var clone = Point(await hub.CloneAsync());
        clone.Backups.Folder = clone.Folder["backups"];
        await clone.Database.Execute($"update daily_backup set home = null where {(isTwin ? 1 : 0)} = 1");
        clone.Clock.Advance(TimeSpan.FromMilliseconds(7));
        return clone;
    }

    /// <summary>Restores from off-site, and confirms it as the real system.</summary>
    public async Task<StoredHub> RestoreAsync(DateTimeOffset now, string? name = null)
    {
        var hub = await StoredHub.OpenAsync(
            fill: async it =>
                Assert.Equal(
                    ExitCode.Done,
                    await BackupCommand.RestoreAsync(
                        name,
                        it.Storage,
                        null,
                        it.Said,
                        default,
                        Settings,
                        fromOffsite: true
                    )
                ),
            fillsSqlite: true
        );
        hub.Clock.Advance(now - hub.Clock.Now());
        await hub.Get<RestoreHold>().Confirm("hub", now);
        // The command went by the tests' date, not by this one.
        await hub.Get<ClockGuard>().Confirm("hub");
        await hub.Get<ClockGuard>().Observe(default);
        return Point(hub);
    }

    /// <summary>Runs the daily backup of a stopped hub as a process, at the hub's time, and kills it at its nth file.</summary>
    public async Task KillBackupAsync(StoredHub hub, int atFile)
    {
        var (begun, files) = (new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), 0);
        using var watcher = new FileSystemWatcher(_folder.Path) { IncludeSubdirectories = true };
        watcher.Created += (_, _) => _ = Interlocked.Increment(ref files) >= atFile && begun.TrySetResult();
        watcher.EnableRaisingEvents = true;
        var settings = new Dictionary<string, string>(TestDatabase.Settings(hub.Storage.Postgres))
        {
            ["HUB_TEST_SHIFT"] = $"{hub.Clock.Now() - TimeProvider.System.Now()}",
            ["HUB__Backups__Folder"] = hub.Backups.Folder,
            ["HUB__Backups__Secret"] = hub.Backups.Secret,
            ["HUB__Backups__Keep"] = $"{keep}",
            ["HUB__Backups__FreeMegabytes"] = "0",
            ["HUB__Offsite__Folder"] = Offsite,
        };
        await using var process = HubProcess.Start(settings, "daily-backup", "run", "--data", hub.Storage.Data);
        var ended = process.EndAsync();
        if (await Task.WhenAny(begun.Task, ended) == ended)
        {
            Assert.Equal(ExitCode.Done, (await ended).Code);
        }
    }

    public void Dispose() => _folder.Dispose();

    private StoredHub Point(StoredHub hub)
    {
        (hub.Backups.Folder, hub.Backups.Secret, hub.Backups.Keep) = (
            _folder["backups"],
            BackupScenes.Key.Text(),
            keep
        );
        hub.Offsite.Folder = Offsite;
        return hub;
    }
}

internal static class SiteScenes
{
    private const string Said = """{"authorName":"","text":"同意"}""";

    /// <summary>What the jobs that delete would do at this moment.</summary>
    public static async Task WorkAsync(this StoredHub hub, TimeSpan after = default)
    {
        hub.Clock.Advance(after);
        await hub.Get<ClockGuard>().Observe(default);
        await hub.Get<DailyBackups>().RunIfDue();
        await hub.Get<RetentionJob>().RunIfDue();
    }

    /// <summary>A gathering that has just closed, with a message and a picture.</summary>
    public static async Task<Meeting> MeetAsync(this StoredHub hub)
    {
        var (id, now) = (Ids.New("g-"), hub.Clock.Now());
        var info = new GatheringInfo(
            id,
            Provision.Node,
            "/",
            "",
            false,
            GatheringType.Flash,
            "",
            false,
            "m-bench0",
            "",
            now,
            now
        );
        await hub.Database.Execute(
            GatheringStore.Insert(info, new GatheringTerms(GatheringState.Closed, now, now, now, 0), "e")
        );
        await hub.Database.Execute(
            $"insert into message (gathering, seq, kind, at, body) values ({id}, 1, 'Message', {now}, {Said})"
        );
        var picture = await hub.UploadAsync(100);
        await hub.Database.Execute($"update media set gathering = {id} where id = {picture.Id}");
        return new Meeting(id, picture);
    }

    public static async Task HasAsync(this StoredHub hub, params IEnumerable<Meeting> all)
    {
        foreach (var (gathering, picture) in all)
        {
            Assert.Equal(
                Said,
                await hub.Database.First<string>($"select body from message where gathering = {gathering}")
            );
            Assert.NotNull(await hub.Media.FindAsync(picture.Id));
            await hub.ServesAsync(picture);
        }
    }

    public static async Task TakeOverAsync(this StoredHub hub)
    {
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(
            ExitCode.Done,
            await DailyBackupCommand.TakeOverAsync(hub.Get<IServiceProvider>(), hub.Said, default)
        );
    }

    /// <summary>Newest first.</summary>
    public static async Task<List<string>> OffsiteNamesAsync(this StoredHub hub) =>
        (await hub.OffsiteBackups().ListAsync(default)).ConvertAll(static it => it.Name);

    public static async Task<string> LastSentAsync(this StoredHub hub) =>
        (await hub.OffsiteBackups().ListAsync(default))
            .First(it => it.Manifest!.Writer!.EndsWith(hub.Database.Folder, StringComparison.Ordinal))
            .Name;

    public static Task KeepPicturesAsync(this StoredHub hub, int days) =>
        hub.Database.Execute(
            $"insert into retention_policy (kind, days, reason, at) values ('RoomMedia', {days}, '', 0)"
        );
}
