using System.Security.Cryptography;
using Modules.Admin;
using Platform.Core;
using Platform.Storage.Backups;
using Silo.Commands;
using Web.Tests.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>Media in a real S3 server: storing, deleting, moving, backups and restores.</summary>
[Trait("Database", "Both")]
public sealed class BucketTests(SeaweedServer server) : IClassFixture<SeaweedServer>
{
    private const int Film = 11 * 1024 * 1024;

    [Fact]
    public async Task Equal_uploads_share_an_object_which_goes_with_the_last_of_them()
    {
        await using var hub = await OpenAsync();
        var (film, empty) = (await hub.UploadAsync(Film), await hub.UploadAsync(0));
        var described = new NewMedia("m", null, MediaPurpose.Sound, null, "audio/ogg", 0, 0);
        var one = await hub.Media.SaveAsync(described, new MemoryStream([1, 2, 3]));
        var other = await hub.Media.SaveAsync(described, new MemoryStream([1, 2, 3]));
        Assert.Equal(3, (await hub.ObjectsAsync()).Count);
        Assert.False(await IsOwn(hub, film));

        await hub.Media.DeleteAsync([one.Id]);
        Assert.Equal(0, await hub.SweepAsync());
        await hub.ServesAsync(film, empty, other);

        await hub.Media.DeleteAsync([other.Id, film.Id, empty.Id]);
        Assert.Equal(3, await hub.SweepAsync());
        Assert.Empty(await hub.ObjectsAsync());
    }

    [Fact]
    public async Task A_move_that_is_killed_loses_nothing_and_goes_on_and_the_way_back_empties_the_bucket()
    {
        await using var hub = await OpenAsync();
        hub.Bucket.Uploads = false;
        var rows = new List<MediaRow>();
        for (var nth = 0; nth < 150; nth++)
        {
            rows.Add(await hub.UploadAsync(100 + nth));
        }

        var settings = hub.Environment.Concat(TestDatabase.Settings(hub.Storage.Postgres)).ToDictionary();
        await using (var killed = HubProcess.Start(settings, "media", "to-bucket", "--data", hub.Storage.Data))
        {
            Assert.StartsWith("100 files", await killed.ReadLineAsync(), StringComparison.Ordinal);
        }

        await hub.ServesAsync(rows);
        Assert.Equal(ExitCode.Done, await hub.MoveAsync(back: false));
        await hub.SweepAsync();
        await hub.ServesAsync(rows);
        Assert.Equal(rows.Count, (await hub.ObjectsAsync()).Count);
        Assert.DoesNotContain(true, await Task.WhenAll(rows.Select(row => IsOwn(hub, row))));

        Assert.Equal(ExitCode.Done, await hub.MoveAsync(back: true));
        Assert.Empty(await hub.ObjectsAsync());
        await hub.ServesAsync(rows);
    }

    [Fact]
    public async Task A_film_that_is_playing_goes_on_while_it_is_moved()
    {
        await using var hub = await OpenAsync();
        hub.Bucket.Uploads = false;
        var film = await hub.UploadAsync(Film);
        await using var playing = (await hub.Media.OpenAsync(film))!;
        var bytes = new byte[Film];
        await playing.ReadExactlyAsync(bytes.AsMemory(0, 1000));

        await hub.MoveAsync(back: false);

        Assert.False(await IsOwn(hub, film));
        await playing.ReadExactlyAsync(bytes.AsMemory(1000));
        Assert.Equal(film.Sha256, Convert.ToHexStringLower(SHA256.HashData(bytes)));
    }

    [Fact]
    public async Task A_copy_that_does_not_match_its_hash_never_takes_the_place_of_a_good_one()
    {
        await using var hub = await OpenAsync();
        var (row, own) = (await hub.UploadAsync(100), IMediaBlobs.From(hub.Database));
        await using var good = (await hub.Media.OpenAsync(row))!;
        using var bad = new MemoryStream(new byte[100]);
        await hub.Get<Bucket>().PutAsync(Assert.Single(await hub.ObjectsAsync()), bad, default);

        Assert.Equal(ExitCode.CheckFailed, await hub.MoveAsync(back: true));
        Assert.Contains($"not moved: {row.Sha256}", hub.Said.ToString(), StringComparison.Ordinal);
        Assert.False(await IsOwn(hub, row));

        await own.SaveAsync(row.Sha256, good, default);
        Assert.Equal(ExitCode.Done, await hub.MoveAsync(back: false));
        Assert.Equal(1, await hub.SweepAsync());
        await hub.ServesAsync(row);

        bad.Position = 0;
        await own.SaveAsync(row.Sha256, bad, default);
        Assert.Equal(ExitCode.CheckFailed, await hub.MoveAsync(back: false));
        Assert.Equal(ExitCode.Done, await hub.MoveAsync(back: true));
        await hub.ServesAsync(row);
    }

    [Fact]
    public async Task The_last_copy_stays_when_two_moves_have_crossed()
    {
        await using var hub = await OpenAsync();
        var row = await hub.UploadAsync(100);
        await hub.Database.Execute(BucketBlobs.Leave(row.Sha256, hub.Clock.Now()));

        Assert.Equal(0, await hub.SweepAsync());

        await hub.ServesAsync(row);
    }

    [Fact]
    public async Task A_backup_refers_to_the_bucket_and_a_restore_names_what_is_missing_there()
    {
        await using var hub = await OpenAsync();
        var (kept, lost) = (await hub.UploadAsync(2_000_000), await hub.UploadAsync(100));
        var (slim, whole) = (await BackupAsync(hub), await BackupAsync(hub, withBucket: true));
        var name = (await hub.ObjectsAsync()).Single(it => it.Contains(lost.Sha256, StringComparison.Ordinal));
        await hub.Get<Bucket>().DeleteAsync(name, default);

        await using var copy = await RestoreAsync(slim, hub.Bucket, ExitCode.CheckFailed);
        await using var unset = await RestoreAsync(slim, null, ExitCode.BucketAway);
        await using var alone = await RestoreAsync(whole, null, ExitCode.Done);

        Assert.InRange(new FileInfo(slim).Length, 0, kept.Bytes / 2);
        var manifest = (await Backup.VerifyAsync(slim, default))!;
        Assert.Equal((0, 2, 0), (manifest.Media.Rows, manifest.MediaInBucket, manifest.MediaMissing));
        Assert.Contains("2 media file(s) lie in the bucket", hub.Said.ToString(), StringComparison.Ordinal);
        Assert.Contains($"{name}: {lost.Id}, Sound", copy.Said.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(kept.Id, copy.Said.ToString(), StringComparison.Ordinal);
        await copy.ServesAsync(kept);
        Assert.Null(await copy.Media.OpenAsync(lost));
        await Assert.ThrowsAsync<BucketException>(() => unset.Media.OpenAsync(kept));
        await alone.ServesAsync(kept, lost);
    }

    [Fact]
    public async Task A_restored_copy_changes_nothing_in_the_bucket_until_it_is_confirmed()
    {
        await using var real = await OpenAsync();
        var (deleted, fetched) = (await real.UploadAsync(100), await real.UploadAsync(100));
        await using var copy = await RestoreAsync(await BackupAsync(real), real.Bucket, ExitCode.Done);
        var later = await real.UploadAsync(100);
        var objects = await real.ObjectsAsync();
        copy.Clock.Advance(TimeSpan.FromDays(30));

        await copy.ServesAsync(deleted, await copy.UploadAsync(100));
        await copy.Media.DeleteAsync([deleted.Id]);
        await copy.SweepAsync();
        await copy.MoveAsync(back: true);
        await Assert.ThrowsAsync<CommandException>(() => copy.MoveAsync(back: false));
        // The server dates its objects by the machine's time.
        var there = copy.Clock.Now() - TestDate.Shift;
        var survey = await BucketSurvey.MakeAsync(copy.Database, copy.Get<Bucket>(), there, default);
        await Assert.ThrowsAsync<BucketException>(() => survey.DeleteStraysAsync(copy.Get<BucketBlobs>(), default));

        Assert.Equal(objects, await real.ObjectsAsync());
        await real.ServesAsync(deleted, fetched, later);

        await copy.Get<RestoreHold>().Confirm("hub", copy.Clock.Now());
        await copy.SweepAsync();
        Assert.Equal(survey.Strays, await real.ObjectsAsync());
        Assert.Contains(later.Sha256, Assert.Single(survey.Strays), StringComparison.Ordinal);
        await survey.DeleteStraysAsync(copy.Get<BucketBlobs>(), default);
        Assert.Empty(await real.ObjectsAsync());
        await copy.ServesAsync(fetched);
    }

    [Fact]
    public async Task A_deleted_upload_stays_in_the_bucket_for_the_days_of_a_backup_that_refers_to_it()
    {
        await using var hub = await OpenAsync();
        var before = await hub.UploadAsync(100);
        await BackupAsync(hub);
        hub.Clock.Advance(TimeSpan.FromDays(1));
        var after = await hub.UploadAsync(100);
        await hub.Media.DeleteAsync([before.Id, after.Id]);

        await hub.SweepAsync();
        Assert.Contains(before.Sha256, Assert.Single(await hub.ObjectsAsync()), StringComparison.Ordinal);

        hub.Clock.Advance(TimeSpan.FromDays(3));
        await hub.SweepAsync();
        Assert.Empty(await hub.ObjectsAsync());
    }

    [Fact]
    public async Task A_deleted_upload_stays_in_the_bucket_until_its_last_daily_backup_is_rotated_away()
    {
        await using var hub = await OpenAsync();
        (hub.Backups.Folder, hub.Backups.Secret, hub.Backups.Keep) = (hub.Folder["b"], BackupKey.New().Text(), 2);
        hub.Bucket.BackupDays = 3;
        var row = await hub.UploadAsync(100);
        await hub.NextBackupAsync();
        // A try that never ended, in a folder that is no longer used, holds nothing back.
        await new BackupFiles(hub.Database, hub.Folder["old"]).Begin("hub-1.zip", hub.Clock.Now(), default);
        await hub.Media.DeleteAsync([row.Id]);

        for (var files = 1; files <= hub.Backups.Keep; files++)
        {
            Assert.Equal(0, await hub.SweepAsync());
            hub.Clock.Advance(TimeSpan.FromHours(1));
            Assert.True(await hub.Get<DailyBackups>().RunIfDue());
        }

        Assert.Equal(1, await hub.SweepAsync());
    }

    [Fact]
    public async Task Check_tries_an_object_leaves_none_and_names_a_wrong_key_without_showing_it()
    {
        await using var hub = await OpenAsync();

        Assert.Matches("(?m)^ok +S3 +wrote, read and deleted a trial object in \\S+/", await CheckAsync());
        Assert.Empty(await hub.ObjectsAsync());

        hub.Bucket.Secret = "not-the-secret";
        var lines = await CheckAsync();
        Assert.Matches("(?m)^FAIL +S3 +writing a trial object: the bucket refuses: 403 SignatureDoesNotMatch", lines);
        Assert.DoesNotContain(hub.Bucket.Secret, lines, StringComparison.Ordinal);

        async Task<string> CheckAsync() =>
            (await CheckTests.CheckAsync(CheckTests.Usual(hub.Folder["none"]) with { Server = hub.Server })).Lines;
    }

    private static Task<bool> IsOwn(StoredHub hub, MediaRow row) =>
        IMediaBlobs.From(hub.Database).HasAsync(row.Sha256, default);

    private static async Task<string> BackupAsync(StoredHub hub, bool withBucket = false)
    {
        var file = hub.Folder[$"{Guid.NewGuid():N}.zip"];
        await BackupCommand.BackupAsync(file, hub.Storage, null, hub.Said, default, hub.Server, withBucket);
        return file;
    }

    private static Task<StoredHub> RestoreAsync(string file, BucketOptions? bucket, int code) =>
        StoredHub.OpenAsync(
            bucket,
            async it =>
                Assert.Equal(
                    code,
                    await BackupCommand.RestoreAsync(file, it.Storage, null, it.Said, default, it.Server)
                ),
            fillsSqlite: bucket is null
        );

    private async Task<StoredHub> OpenAsync() => await StoredHub.OpenAsync(await server.FolderAsync());
}
