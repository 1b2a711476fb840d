using System.IO.Compression;
using Modules.Admin;
using Platform.Core;
using Platform.Storage.Backups;
using Silo.Check;
using Silo.Commands;
using Web.Tests.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>Media that are deleted or overwritten behind the hub's back.</summary>
[Trait("Database", "Both")]
public sealed class DamagedMediaTests
{
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    [InlineData(true, false)]
    public async Task Damage_is_named_outlasts_rotation_and_is_mended_by_one_command(
        bool wasSelfContained,
        bool isSelfContained
    )
    {
        await using var hub = await BackupScenes.OpenAsync(keep: 1);
        var (scan, film, other) = (
            await hub.UploadAsync(100),
            await hub.UploadAsync(200_000),
            await hub.UploadAsync(5)
        );
        hub.Backups.SelfContained = wasSelfContained;
        await hub.NightsAsync();
        await hub.LoseAsync(scan);
        await hub.ZeroAsync(film);
        Assert.Equal(Verdict.Fail, await CheckAsync(hub));

        hub.Backups.SelfContained = isSelfContained;
        await hub.NightsAsync(2);

        var alarm = Assert.Single(await hub.TroublesAsync<MediaDamage>());
        Assert.True(alarm.Rings);
        Assert.Equal(
            [scan, film],
            new[] { scan, film, other }.Where(it => alarm.Zh.Contains(it.Id, StringComparison.Ordinal))
        );
        await using var copy = await BackupScenes.RestoreAsync(Assert.Single(hub.Zips()));
        await copy.ServesAsync(scan, film, other);
        Assert.Empty(await copy.TroublesAsync<MediaDamage>());
        Assert.Equal(ExitCode.Done, await hub.RepairAsync());
        await hub.ServesAsync(scan, film);
        Assert.Empty(await hub.TroublesAsync<MediaDamage>());
        Assert.Equal(Verdict.Ok, await CheckAsync(hub));
    }

    [Fact]
    public async Task A_loss_that_no_daily_backup_has_fails_until_it_is_given_up_and_can_still_be_mended()
    {
        await using var hub = await BackupScenes.OpenAsync();
        var film = await hub.UploadAsync(100);
        Assert.Equal(ExitCode.Done, await ByHandAsync("good.zip"));
        await hub.ZeroAsync(film);
        await hub.NightsAsync();

        Assert.Equal(1, (await hub.Get<BackupQueries>().Latest(1))[0].MediaMissing);
        Assert.Equal(ExitCode.CheckFailed, await ByHandAsync("lacking.zip"));
        Assert.Contains(film.Id, hub.Said.ToString(), StringComparison.Ordinal);
        Assert.Equal(ExitCode.CheckFailed, await hub.RepairAsync());
        Assert.Equal(ExitCode.Done, await hub.RepairAsync(givesUp: true));
        Assert.Equal(ExitCode.Done, await ByHandAsync("accepted.zip"));
        Assert.Equal(1, BackupFolder.ManifestOf(hub.Folder["accepted.zip"])!.MediaGivenUp);
        Assert.Empty(await hub.TroublesAsync<MediaDamage>());

        await hub.RepairAsync(hub.Folder["good.zip"]);
        await hub.ServesAsync(film);

        Task<int> ByHandAsync(string file) =>
            BackupCommand.BackupAsync(hub.Folder[file], hub.Storage, null, hub.Said, default);
    }

    [Fact]
    public async Task Zeros_that_a_release_backed_up_are_named_and_not_restored()
    {
        await using var hub = await BackupScenes.OpenAsync();
        var (film, path) = (await hub.UploadAsync(100), hub.Folder["old.zip"]);
        var manifest = await Backup.WriteAsync(
            hub.Database,
            new BackupOrder(path, BackupScenes.Key),
            hub.Clock,
            default
        );
        var zip = await ZipFile.OpenAsync(path, ZipArchiveMode.Update);
        using (var file = new BackupFile(zip))
        {
            zip.Entries.Where(static it => it.FullName == it.Name).ToList().ForEach(static it => it.Delete());
            var (_, hash) = await file.AddAsync("media", CompressionLevel.NoCompression, async writer =>
            {
                await EmbeddedMedia.WriteAsync(film.Sha256, new MemoryStream(new byte[100]), writer, default);
                return 1;
            });
            file.Add(manifest with { Media = manifest.Media with { Sha256 = hash } });
        }

        await using var copy = await BackupScenes.RestoreAsync(path, ExitCode.CheckFailed);

        Assert.Contains(film.Id, copy.Said.ToString(), StringComparison.Ordinal);
        Assert.Null(await copy.Media.OpenAsync(film));
        Assert.Single(await copy.TroublesAsync<MediaDamage>());
    }

    [Fact]
    public async Task Uploading_the_same_bytes_again_replaces_a_damaged_copy()
    {
        await using var hub = await StoredHub.OpenAsync();
        var sound = new NewMedia("m", null, MediaPurpose.Sound, null, "audio/ogg", 0, 0);
        var first = await hub.Media.SaveAsync(sound, new MemoryStream([1, 2, 3]));
        await hub.ZeroAsync(first);

        await hub.ServesAsync(await hub.Media.SaveAsync(sound, new MemoryStream([1, 2, 3])), first);
    }

    [Fact]
    public async Task A_changed_or_deleted_object_in_the_media_bucket_is_found()
    {
        await using var hub = await StoredHub.OpenAsync();
        using var store = FakeBucket.Oss();
        using var bucket = store.Open(hub.Clock);
        var objects = new BucketBlobs(hub.Database, bucket, hub.Get<RestoreHold>(), hub.Clock);
        MediaRow[] rows = [await hub.UploadAsync(10), await hub.UploadAsync(20), await hub.UploadAsync(30)];
        await new MediaMove(hub.Database, objects, hub.Clock).ToBucketAsync(default).ToListAsync();
        Array.Clear(store.Objects.Values.Single(static it => it.Length == 10));
        store.Objects.TryRemove(store.Objects.Single(static it => it.Value.Length == 20));
        var audit = new MediaAudit(hub.Database, hub.Clock);

        var found = await audit.CheckBucketAsync(objects, readsAll: false, default);

        Assert.Equal([false, false, true], rows.Select(it => found[it.Sha256]));
        Assert.Empty((await audit.CheckOwnAsync(long.MaxValue, default)).Checked);
    }

    private static async Task<Verdict> CheckAsync(StoredHub hub)
    {
        var settings = CheckTests.Usual(hub.Storage.Data) with { Database = hub.Storage.Postgres };
        var findings = await RecoveryCheck.RunAsync(settings, hub.Backups, hub.Offsite, hub.Clock, default);
        return findings.Single(static it => it.Subject.En == "media").Verdict;
    }
}
