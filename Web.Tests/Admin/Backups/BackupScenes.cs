using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>A hub that makes daily backups, and what an operator does with them.</summary>
internal static class BackupScenes
{
    public static BackupKey Key { get; } = BackupKey.New();

    public static async Task<StoredHub> OpenAsync(int keep = 2)
    {
        var hub = await StoredHub.OpenAsync();
        (hub.Backups.Folder, hub.Backups.Secret, hub.Backups.Keep) = (hub.Folder["backups"], Key.Text(), keep);
        return hub;
    }

    /// <summary>Oldest first.</summary>
    public static string[] Zips(this StoredHub hub) =>
        [.. Directory.GetFiles(hub.Backups.Folder, "hub-*.zip").Order(StringComparer.Ordinal)];

    public static string[] Pooled(this StoredHub hub) =>
        [
            .. Directory
                .GetDirectories(hub.Backups.Folder)
                .SelectMany(static pool => Directory.GetFiles(pool, "*", SearchOption.AllDirectories)),
        ];

    public static async Task NightsAsync(this StoredHub hub, int count = 1)
    {
        for (var night = 0; night < count; night++)
        {
            hub.Clock.Advance(TimeSpan.FromDays(1));
            Assert.True(await hub.Get<DailyBackups>().RunIfDue(), hub.Logs.Text);
        }
    }

    public static async Task<string> FailingNightAsync(this StoredHub hub)
    {
        hub.Clock.Advance(TimeSpan.FromDays(1));
        Assert.False(await hub.Get<DailyBackups>().RunIfDue());
        return Assert.Single(await hub.TroublesAsync<DailyBackups>()).En;
    }

    public static Task<IEnumerable<Trouble>> TroublesAsync<T>(this StoredHub hub)
        where T : IWatch => hub.Get<T>().Troubles(hub.Clock.Now(), default);

    public static Task<int> RepairAsync(this StoredHub hub, string? from = null, bool givesUp = false) =>
        new MediaRepair(hub.Get<IServiceProvider>(), hub.Said).RepairAsync(from, givesUp, default);

    public static OffsiteBackups OffsiteBackups(this StoredHub hub) =>
        hub.Get<Offsite>().Open(Key, new Spool(hub.Storage.Data));

    public static Task<StoredHub> RestoreAsync(string file, int code = ExitCode.Done) =>
        StoredHub.OpenAsync(
            fill: async it =>
                Assert.Equal(code, await BackupCommand.RestoreAsync(file, it.Storage, null, it.Said, default)),
            fillsSqlite: true
        );
}
