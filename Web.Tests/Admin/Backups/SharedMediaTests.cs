using System.IO.Compression;
using Dapper;
using Platform.Storage.Backups;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>The folder of daily backups, and the forms in which people carry a backup away from it.</summary>
[Trait("Database", "Both")]
public sealed class SharedMediaTests
{
    [Fact]
    public async Task Each_medium_is_kept_once_and_for_as_long_as_a_backup_in_the_folder_needs_it()
    {
        await using var hub = await BackupScenes.OpenAsync();
        var film = await hub.UploadAsync(2_000_000);
        await hub.NightsAsync();
        await File.WriteAllBytesAsync(Assert.Single(hub.Pooled()), new byte[film.Bytes]);
        await hub.NightsAsync();
        Assert.Single(hub.Pooled());
        Assert.All(hub.Zips(), zip => Assert.InRange(new FileInfo(zip).Length, 1, film.Bytes / 4));

        var kept = Path.Combine(hub.Backups.Folder, "年底.bak");
        File.Move(hub.Zips()[0], kept);
        await hub.Media.DeleteAsync([film.Id]);
        await hub.NightsAsync(2);
        await using var copy = await BackupScenes.RestoreAsync(kept);
        await copy.ServesAsync(film);

        File.Delete(kept);
        await hub.NightsAsync();
        Assert.Empty(hub.Pooled());
    }

    [Fact]
    public async Task A_daily_file_without_its_media_restores_the_rest_and_says_where_they_are()
    {
        await using var hub = await BackupScenes.OpenAsync();
        var film = await hub.UploadAsync(100);
        await hub.NightsAsync();
        File.Copy(hub.Zips()[0], hub.Folder["alone.zip"]);

        await using var copy = await BackupScenes.RestoreAsync(hub.Folder["alone.zip"], ExitCode.CheckFailed);

        Assert.Matches($"(?s){film.Id}.*the folder media-\\w+ beside it", copy.Said.ToString());
        Assert.Equal(ExitCode.Done, await copy.RepairAsync(hub.Backups.Folder));
        await copy.ServesAsync(film);
    }

    [Fact]
    public async Task A_folder_whose_disk_is_no_longer_mounted_is_not_made_anew_or_filled()
    {
        await using var hub = await BackupScenes.OpenAsync();
        await hub.NightsAsync();
        await hub.Database.Execute($"update backup_copy set disk = {BackupDisk.Other}");
        Directory.Delete(hub.Backups.Folder, recursive: true);

        Assert.Contains("Check that its disk is mounted", await hub.FailingNightAsync(), StringComparison.Ordinal);
        Assert.False(Directory.Exists(hub.Backups.Folder));
        Directory.CreateDirectory(hub.Backups.Folder);
        Assert.Contains("no longer on its separate disk", await hub.FailingNightAsync(), StringComparison.Ordinal);
        Assert.Empty(hub.Zips());
    }

    [Fact]
    public async Task A_backup_that_was_unpacked_or_zipped_again_restores_with_its_verification_files()
    {
        await using var hub = await StoredHub.OpenAsync();
        var (scan, film) = (await hub.UploadAsync(100), await hub.UploadAsync(200_000));
        var (proof, unpacked) = (Path.Combine("verification", "WW_verify_a.txt"), hub.Folder["备份 1"]);
        Directory.CreateDirectory(Path.Combine(hub.Storage.Data, "verification"));
        await File.WriteAllTextAsync(Path.Combine(hub.Storage.Data, proof), "ours");
        await BackupCommand.BackupAsync(hub.Folder["1.zip"], hub.Storage, null, hub.Said, default);
        await ZipFile.ExtractToDirectoryAsync(hub.Folder["1.zip"], unpacked);
        await File.WriteAllTextAsync(Path.Combine(unpacked, "._manifest.json"), "Finder's");
        await ZipFile.CreateFromDirectoryAsync(
            unpacked,
            hub.Folder["2.zip"],
            CompressionLevel.Fastest,
            includeBaseDirectory: true
        );

        foreach (var form in new[] { unpacked, hub.Folder["2.zip"] })
        {
            await using var copy = await BackupScenes.RestoreAsync(form);
            await copy.ServesAsync(scan, film);
            Assert.Equal("ours", await File.ReadAllTextAsync(Path.Combine(copy.Storage.Data, proof)));
        }
    }

    [Fact]
    public async Task A_database_that_no_restore_would_take_rotates_nothing_away()
    {
        await using var hub = await StoredHub.OpenAsync(
            fill: static it => Migrated.SqliteAsync(it.Storage.Data),
            fillsSqlite: true
        );
        (hub.Backups.Folder, hub.Backups.Keep) = (hub.Folder["backups"], 1);
        await hub.NightsAsync();
        var good = hub.Zips();
        using (var lease = await hub.Database.WriteAsync(default))
        {
            await lease.Connection.ExecuteAsync(
                "pragma foreign_keys = off; insert into privacy (member, audience, changed_at) values ('nobody', 'Nobody', 1)"
            );
        }

        Assert.Contains("Rows in privacy", await hub.FailingNightAsync(), StringComparison.Ordinal);
        Assert.Equal(good, hub.Zips());
        Assert.Equal(
            ExitCode.CheckFailed,
            await BackupCommand.BackupAsync(hub.Folder["1.zip"], hub.Storage, null, hub.Said, default)
        );
    }
}
