using System.IO.Compression;
using System.Text;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>Once the key is saved, a backup shows nothing without it.</summary>
[Trait("Database", "Both")]
public sealed class EncryptedBackupTests
{
    private const string Phone = "13900017777";

    [Fact]
    public async Task Once_the_key_is_saved_no_daily_backup_and_none_by_hand_shows_a_phone_or_an_upload()
    {
        await using var hub = await OpenAsync();
        var upload = await hub.UploadAsync(200_000);
        await hub.NightsAsync();
        Assert.Equal((true, true), (Shows(hub.Backups.Folder, Phone), Shows(hub.Backups.Folder, upload)));
        var keyFile = await SaveKeyAsync(hub);

        await hub.NightsAsync(hub.Backups.Keep);
        var byHand = Path.Combine(hub.Backups.Folder, "by-hand.zip");
        Assert.Equal(ExitCode.Done, await BackupCommand.BackupAsync(byHand, hub.Storage, null, hub.Said, default));

        Assert.Equal((false, false), (Shows(hub.Backups.Folder, Phone), Shows(hub.Backups.Folder, upload)));
        Assert.False(Shows(hub.Backups.Folder, (await File.ReadAllTextAsync(keyFile)).Trim()));
        foreach (var file in new[] { hub.Zips()[^1], byHand })
        {
            await using var restored = await RestoreAsync(file, keyFile);
            Assert.Equal(Phone, await restored.Database.First<string>($"select phone from member"));
            await restored.ServesAsync(upload);
            Assert.True((await restored.Get<BackupKeys>().Active(default))!.IsSaved);
        }
    }

    [Fact]
    public async Task Until_the_key_is_saved_a_backup_is_made_that_opens_without_it()
    {
        await using var hub = await OpenAsync();
        Assert.NotNull(await hub.Get<BackupKeys>().HandOut("hub", hub.Clock.Now(), default));

        await hub.NightsAsync();

        await using var restored = await RestoreAsync(Assert.Single(hub.Zips()), keyFile: null);
        Assert.Equal(Phone, await restored.Database.First<string>($"select phone from member"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_saved_copy_opens_the_next_backup_even_if_the_hubs_key_is_lost_or_replaced(bool isReplaced)
    {
        await using var hub = await OpenAsync();
        var keyFile = await SaveKeyAsync(hub);
        File.Delete(Path.Combine(PrivateFiles.Create(hub.Storage.Data), BackupKey.FileName));
        hub.Backups.Secret = isReplaced ? BackupKey.New().Text() : "";

        await hub.NightsAsync();

        Assert.False(Shows(hub.Backups.Folder, Phone));
        Assert.Equal(!isReplaced, await hub.Get<BackupKeys>().IsSaved(default));
        await using var restored = await RestoreAsync(Assert.Single(hub.Zips()), keyFile);
    }

    [Fact]
    public async Task A_restore_without_the_right_key_says_so_and_leaves_the_target_empty()
    {
        await using var hub = await OpenAsync();
        await SaveKeyAsync(hub);
        await hub.NightsAsync();
        var (target, other) = (new StorageOptions { Data = hub.Folder["target"] }, hub.Folder["other.key"]);
        BackupKey.New().Save(other);

        foreach (var keyFile in new[] { null, other })
        {
            var fault = await Assert.ThrowsAsync<BackupException>(() =>
                BackupCommand.RestoreAsync(hub.Zips()[0], target, keyFile, hub.Said, default)
            );
            Assert.Equal(BackupFault.Key, fault.Fault);
            Assert.False(HubDatabase.MayExist(target));
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_lost_upload_is_repaired_from_an_encrypted_backup(bool isSelfContained)
    {
        await using var hub = await OpenAsync();
        hub.Backups.SelfContained = isSelfContained;
        var upload = await hub.UploadAsync(200_000);
        await SaveKeyAsync(hub);
        await hub.NightsAsync();
        if (TestDatabase.OnPostgres)
        {
            await hub.Database.Execute($"delete from media_blob");
        }
        else
        {
            Directory.Delete(Path.Combine(hub.Storage.Data, "media"), recursive: true);
        }

        Assert.Equal(ExitCode.Done, await hub.RepairAsync());

        await hub.ServesAsync(upload);
    }

    [Fact]
    public async Task An_encrypted_backup_goes_off_site_and_comes_back_with_its_media()
    {
        using var site = new Site();
        await using var hub = await site.OpenAsync();
        var meeting = await hub.MeetAsync();
        await SaveKeyAsync(hub);

        await hub.NightsAsync();

        await using var restored = await site.RestoreAsync(hub.Clock.Now());
        await restored.HasAsync(meeting);
    }

    private static async Task<StoredHub> OpenAsync()
    {
        var hub = await StoredHub.OpenAsync();
        (hub.Backups.Folder, hub.Backups.Keep) = (hub.Folder["backups"], 2);
        await Provision.FillAsync(hub.Get<IServiceProvider>(), 1);
        await hub.Database.Execute($"update member set phone = {Phone}");
        return hub;
    }

    private static async Task<string> SaveKeyAsync(StoredHub hub)
    {
        var (keys, file) = (hub.Get<BackupKeys>(), hub.Folder["saved.key"]);
        (await keys.HandOut("hub", hub.Clock.Now(), default))!.Save(file);
        Assert.Null(await keys.ConfirmSaved(BackupKey.Read(file), "hub", hub.Clock.Now(), default));
        return file;
    }

    private static Task<StoredHub> RestoreAsync(string file, string? keyFile) =>
        StoredHub.OpenAsync(fill: async it =>
            Assert.Equal(ExitCode.Done, await BackupCommand.RestoreAsync(file, it.Storage, keyFile, it.Said, default))
        );

    private static bool Shows(string folder, string text) =>
        Contents(folder).Any(bytes => bytes.AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0);

    private static bool Shows(string folder, MediaRow upload) =>
        Contents(folder)
            .Any(bytes =>
                Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(bytes)) == upload.Sha256
            );

    /// <summary>Every file in the folder, with each ZIP as <c>unzip -p</c> prints it.</summary>
    private static IEnumerable<byte[]> Contents(string folder) =>
        Directory
            .GetFiles(folder, "*", SearchOption.AllDirectories)
            .Select(static path =>
                path.EndsWith(".zip", StringComparison.Ordinal) ? Unzip(path) : File.ReadAllBytes(path)
            );

    private static byte[] Unzip(string path)
    {
        using var zip = ZipFile.OpenRead(path);
        using var all = new MemoryStream();
        foreach (var entry in zip.Entries)
        {
            using var content = entry.Open();
            content.CopyTo(all);
        }

        return all.ToArray();
    }
}
