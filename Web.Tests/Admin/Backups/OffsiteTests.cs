using System.Security.Cryptography;
using System.Text;
using Modules.Admin;
using Platform.Core;
using Platform.Storage.Backups;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>Encrypted backups in a bucket or on a second disk.</summary>
[Trait("Database", "Both")]
public sealed class OffsiteTests : IDisposable
{
    private readonly FakeBucket _bucket = FakeBucket.Oss();

    public void Dispose() => _bucket.Dispose();

    [Fact]
    public async Task The_bucket_and_the_saved_key_alone_bring_the_hub_back()
    {
        using var server = new SeaweedServer();
        using var safe = new TemporaryFolder();
        var (bucket, settings) = (await server.FolderAsync(), new ServerSettings());
        BackupScenes.Key.Save(safe["hub.key"]);
        BackupKey.New().Save(safe["other.key"]);
        MediaRow film;
        await using (var hub = await BackupScenes.OpenAsync())
        {
            Point(hub.Offsite, bucket);
            film = await hub.UploadAsync(9_000_000);
            Assert.Equal(
                ExitCode.Done,
                await DailyBackupCommand.RunAsync(hub.Get<IServiceProvider>(), hub.Said, default)
            );
            foreach (var setting in typeof(OffsiteOptions).GetProperties().Where(static it => it.CanWrite))
            {
                settings.Given[$"Offsite:{setting.Name}"] = new(
                    $"{setting.GetValue(hub.Offsite)}",
                    SettingSource.Environment
                );
            }
        }

        await using var copy = await StoredHub.OpenAsync(fill: async it =>
        {
            Assert.Matches("are encrypted", (await Assert.ThrowsAsync<BackupException>(() => Restore(null))).Message);
            Assert.Matches(
                "another key",
                (await Assert.ThrowsAsync<BackupException>(() => Restore(safe["other.key"]))).Message
            );
            Assert.Equal(ExitCode.Done, await Restore(safe["hub.key"]));

            Task<int> Restore(string? key) =>
                BackupCommand.RestoreAsync(null, it.Storage, key, it.Said, default, settings, fromOffsite: true);
        });

        await copy.ServesAsync(film);
        using var places = new BackupPlaces(settings, copy.Storage.Data, keyFile: null);
        await DailyBackupCommand.ListAsync(places, copy.Said, default);
        Assert.Matches(@"\n  \w{8}/hub-[-\d]+\.zip .* 0 members, 1 media files", copy.Said.ToString());
        Assert.Equal(ExitCode.Done, await new BackupVerification(places, copy.Storage, copy.Said).RunAsync(default));
    }

    [Fact]
    public async Task The_bucket_learns_no_content_and_a_quiet_night_sends_no_media()
    {
        await using var hub = await OpenAsync();
        var film = await hub.UploadAsync(100_000);
        await hub.NightsAsync();
        var first = _bucket.Objects.Values.ToList();

        await hub.NightsAsync();

        Assert.Equal(
            ["enc", "manifest"],
            _bucket.Objects.Where(it => !first.Contains(it.Value)).Select(static it => it.Key.Split('.')[^1]).Order()
        );
        // Backups that exist already are found by these names.
        var (key, id) = (Convert.FromBase64String(hub.Backups.Secret), BackupFolder.ManifestOf(hub.Zips()[0])!.Hub);
        var disguised = Convert.ToHexStringLower(
            HMACSHA256.HashData(key, Encoding.UTF8.GetBytes($"hub backup medium {film.Sha256}"))
        );
        Assert.Contains(
            $"backups/key-{BackupScenes.Key.Id}/media-{id}/{disguised[..2]}/{disguised}",
            _bucket.Objects.Keys
        );
        Assert.Contains(
            $"backups/key-{BackupScenes.Key.Id}/backups/{id}/{Path.GetFileName(hub.Zips()[0])}.enc",
            _bucket.Objects.Keys
        );
        byte[][] plain = [(await File.ReadAllBytesAsync(hub.Pooled()[0]))[..32], "tables"u8.ToArray()];
        Assert.DoesNotContain(_bucket.Objects.Values, bytes => plain.Any(it => bytes.AsSpan().IndexOf(it) >= 0));
        Assert.DoesNotContain(_bucket.Objects.Keys, name => name.Contains(film.Sha256, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Wherever_a_night_breaks_off_every_listed_backup_is_whole_and_retries_rotate_nothing_away()
    {
        await using var hub = await OpenAsync(keep: 1);
        var (film, allowed) = (await hub.UploadAsync(100), 0);
        await hub.NightsAsync();
        for (var isDone = false; !isDone; allowed++)
        {
            await hub.Media.DeleteAsync([film.Id]);
            film = await hub.UploadAsync(100);
            var left = allowed;
            _bucket.Before = (request, _) =>
                Task.FromResult(
                    request.Method.Method is "PUT" or "DELETE" && left-- <= 0
                        ? new HttpResponseMessage(System.Net.HttpStatusCode.Forbidden)
                        : null
                );
            isDone = await hub.NextBackupAsync();

            _bucket.Before = null;
            await AllAreWholeAsync(hub);
            if (!isDone)
            {
                var local = hub.Zips();
                Assert.Contains(
                    "off-site step failed",
                    Assert.Single(await hub.TroublesAsync<DailyBackups>()).En,
                    StringComparison.Ordinal
                );
                Assert.True(await hub.NextBackupAsync());
                Assert.Equal(local, hub.Zips());
            }

            Assert.Equal(3, _bucket.Objects.Count);
        }

        // A medium, a manifest and a file are written, and the same three are deleted.
        Assert.Equal(7, allowed);
    }

    [Fact]
    public async Task A_damaged_off_site_copy_is_replaced_and_a_whole_one_mends_the_hub()
    {
        await using var hub = await OpenAsync(keep: 1);
        var film = await hub.UploadAsync(100);
        await hub.NightsAsync();
        _bucket.Objects.Single(static it => it.Key.Contains("/media-", StringComparison.Ordinal)).Value[^1] ^= 1;
        await hub.NightsAsync();
        Assert.Contains("Replaced 1 damaged media file", hub.Logs.Text, StringComparison.Ordinal);

        await hub.ZeroAsync(film);
        File.Delete(Assert.Single(hub.Pooled()));
        await hub.NightsAsync();

        await AllAreWholeAsync(hub);
        Assert.Equal(ExitCode.Done, await hub.RepairAsync());
        await hub.ServesAsync(film);
    }

    [Fact]
    public async Task An_empty_hub_with_the_same_settings_neither_rotates_the_backups_nor_passes_for_the_newest()
    {
        await using var real = await OpenAsync(keep: 1);
        await using var empty = await OpenAsync(keep: 1);
        await real.UploadAsync(100);
        await real.NightsAsync();

        await empty.NightsAsync(2);

        await AllAreWholeAsync(real);
        var refused = await Assert.ThrowsAsync<BackupException>(() => real.OffsiteBackups().OpenAsync(null, default));
        Assert.Matches($"several hubs.*{Path.GetFileName(real.Zips()[0])}", refused.Message);
    }

    [Fact]
    public async Task A_second_folder_has_to_exist_and_counts_only_on_another_disk()
    {
        await using var hub = await BackupScenes.OpenAsync();
        await hub.UploadAsync(100);
        hub.Offsite.Folder = hub.Folder["second"];
        Assert.Contains("second does not exist", await hub.FailingNightAsync(), StringComparison.Ordinal);
        Directory.CreateDirectory(hub.Offsite.Folder);

        await hub.NightsAsync();

        await AllAreWholeAsync(hub);
        var view = await hub.Get<DisasterRecovery>().Read(hub.Clock.Now(), default);
        Assert.Equal((null, true), (view.RestoresTo, view.NeedsCopy));
        Assert.Contains(
            TestDatabase.OnPostgres ? "cannot tell" : "on the same disk",
            view.En,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_overview_promises_only_what_was_read_back_under_a_key_that_is_saved()
    {
        await using var hub = await OpenAsync();
        var keys = hub.Get<BackupKeys>();
        await SaysAsync("还没有备份", "backup disk", "backup key unsaved");

        Assert.True(await hub.Get<DailyBackups>().RunIfDue());
        Assert.Equal(BackupKeys.OtherKey, await keys.ConfirmSaved(BackupKey.New(), "hub", hub.Clock.Now(), default));
        await Assert.ThrowsAsync<CommandException>(() => SaveAsync(Path.Combine(hub.Backups.Folder, "hub.key")));
        await SaysAsync("全部数据都可能丢失", "backup key unsaved");

        await SaveAsync(hub.Folder["saved.key"]);
        var since = $"会丢失 {hub.Clock.Now().ToOffset(TimeSpan.FromHours(8)):yyyy-MM-dd HH:mm} 之后的改动";
        await SaysAsync(since);
        hub.Clock.Advance(TimeSpan.FromDays(3));
        await SaysAsync(since, "backup disk");

        hub.Backups.Secret = BackupKey.New().Text();
        await hub.NightsAsync();
        // The saved key stays in use until the new one is saved too.
        await SaysAsync(
            $"会丢失 {hub.Clock.Now().ToOffset(TimeSpan.FromHours(8)):yyyy-MM-dd HH:mm} 之后的改动",
            "backup key unsaved"
        );

        await keys.ConfirmSaved(hub.Backups.Key(), "hub", hub.Clock.Now(), default);
        await SaysAsync("全部数据都可能丢失");
        await hub.NightsAsync();
        await SaysAsync("之后的改动");
        Assert.Empty(await hub.TroublesAsync<BackupKeyWatch>());

        Task<int> SaveAsync(string path)
        {
            BackupScenes.Key.Save(path);
            return BackupKeyCommand.SavedAsync(path, hub.Get<IServiceProvider>(), hub.Said, default);
        }

        async Task SaysAsync(string words, params string[] troubles)
        {
            Assert.Contains(
                words,
                (await hub.Get<DisasterRecovery>().Read(hub.Clock.Now(), default)).Zh,
                StringComparison.Ordinal
            );
            Assert.Equal(troubles, (await hub.TroublesAsync<DisasterRecovery>()).Select(static it => it.Key));
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_failed_verification_raises_the_alarm_and_the_next_turn_mends_the_backup(bool onlyOlderIsLeft)
    {
        await using var hub = await BackupScenes.OpenAsync();
        await hub.UploadAsync(100);
        hub.Offsite.Folder = Directory.CreateDirectory(hub.Folder["second"]).FullName;
        await hub.NightsAsync(2);
        var lost = onlyOlderIsLeft
            ? $"{Path.GetFileName(hub.Zips()[^1])}.enc"
            : BackupScenes.Key.Disguise(Path.GetFileName(hub.Pooled()[0]));
        File.Delete(Assert.Single(Directory.GetFiles(hub.Offsite.Folder, lost, SearchOption.AllDirectories)));
        var settings = new ServerSettings
        {
            Given =
            {
                ["Backups:Folder"] = new(hub.Backups.Folder, SettingSource.Environment),
                ["Backups:Secret"] = new($"\uFEFF{hub.Backups.Secret}\u3000", SettingSource.Environment),
                ["Offsite:Folder"] = new(hub.Offsite.Folder, SettingSource.Environment),
            },
        };
        using var places = new BackupPlaces(settings, hub.Storage.Data, keyFile: null);

        Assert.Equal(
            ExitCode.CheckFailed,
            await new BackupVerification(places, hub.Storage, hub.Said).RunAsync(default)
        );

        Assert.Contains(
            "second is gone or damaged",
            Assert.Single(await hub.TroublesAsync<DailyBackups>()).En,
            StringComparison.Ordinal
        );
        Assert.Null((await hub.Get<DailyBackups>().Read()).OffsiteAt);
        Assert.True(await hub.Get<DailyBackups>().RunIfDue());
        await AllAreWholeAsync(hub);

        // Local damage is recorded even while the off-site place is unreachable.
        File.Delete(hub.Pooled()[0]);
        Directory.Delete(hub.Offsite.Folder, recursive: true);
        await Assert.ThrowsAsync<BackupRefusedException>(() =>
            new BackupVerification(places, hub.Storage, hub.Said).RunAsync(default)
        );
        Assert.Contains(
            $"{hub.Backups.Folder} is gone or damaged",
            Assert.Single(await hub.TroublesAsync<DailyBackups>()).En,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_bucket_that_was_emptied_is_noticed_before_the_next_night_and_filled_again()
    {
        await using var hub = await OpenAsync();
        var watch = hub.Get<OffsiteWatch>();
        await hub.NightsAsync();
        Assert.False(await watch.IsGone(default));
        _bucket.Objects.Clear();

        await watch.Run(null!, hub.Clock.Now(), default);

        Assert.True((await hub.Get<DisasterRecovery>().Read(hub.Clock.Now(), default)).NeedsCopy);
        Assert.True(await hub.Get<DailyBackups>().RunIfDue());
        await AllAreWholeAsync(hub);
    }

    private static async Task AllAreWholeAsync(StoredHub hub)
    {
        foreach (var file in await hub.OffsiteBackups().ListAsync(default))
        {
            using var backup = await hub.OffsiteBackups().OpenAsync(file.Name, default);
            Assert.Empty(await backup.VerifyAsync(default));
        }
    }

    private static void Point(OffsiteOptions offsite, BucketOptions bucket)
    {
        (offsite.Endpoint, offsite.Bucket, offsite.Region) = (bucket.Endpoint, bucket.Bucket, bucket.Region);
        (offsite.KeyId, offsite.Secret, offsite.PathStyle) = (bucket.KeyId, bucket.Secret, bucket.PathStyle);
    }

    private async Task<StoredHub> OpenAsync(int keep = 2)
    {
        var hub = await BackupScenes.OpenAsync(keep);
        Point(hub.Offsite, _bucket.Settings);
        hub.Get<Offsite>().Handler = _bucket;
        return hub;
    }
}
