using Platform.Storage;
using Silo.Commands;
using Web.Tests.Admin;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary>A database that is lost, swapped or damaged beside its data folder.</summary>
public sealed class DataFolderTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_missing_or_empty_database_beside_uploads_is_refused_and_nothing_is_changed(bool isEmpty)
    {
        using var folder = new TemporaryFolder();
        var upload = Path.Combine(Directory.CreateDirectory(folder["media/ab"]).FullName, "abc");
        string[] files = isEmpty ? [folder["hub.db"], folder["hub.db-wal"], upload] : [upload];
        Array.ForEach(files, it => File.WriteAllText(it, it == folder["hub.db"] ? "" : "kept"));

        var (code, errors) = await HubProcess.RunAsync("run", "--port", "0", "--data", folder.Path);

        Assert.Equal(ExitCode.DataFolder, code);
        Assert.Matches("hub.db is missing or empty.*uploads.*hub restore", Assert.Single(errors));
        Assert.Equal(isEmpty, File.Exists(folder["hub.db"]));
        Assert.All(files, static it => Assert.True(File.Exists(it)));
        Assert.Matches(
            "(?m)^FAIL +data .*missing or empty",
            (await CheckTests.CheckAsync(CheckTests.Usual(folder.Path))).Lines
        );
    }

    [Fact]
    public async Task A_folder_takes_neither_another_hubs_database_nor_a_new_one_when_its_server_is_forgotten()
    {
        using var folder = new TemporaryFolder();
        var storage = new StorageOptions { Data = folder.Path };
        await FolderMark.PutAsync(storage, "first", default);
        await Assert.ThrowsAsync<DataFolderException>(() => HubDatabase.OpenAsync(storage));
        await File.WriteAllTextAsync(Path.Combine(Directory.CreateDirectory(folder["media"]).FullName, "abc"), "kept");
        await FolderMark.PutAsync(storage, "first", default);

        var swapped = await Assert.ThrowsAsync<DataFolderException>(() =>
            FolderMark.PutAsync(storage, "second", default)
        );
        Assert.Contains("another hub's", swapped.Message, StringComparison.Ordinal);

        await FolderMark.PutAsync(
            new StorageOptions { Data = folder.Path, Postgres = "Host=db;Database=hub" },
            "first",
            default
        );
        var forgotten = await Assert.ThrowsAsync<DataFolderException>(() => HubDatabase.OpenAsync(storage));
        Assert.Contains("HUB__Database", forgotten.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_PostgreSQL_database_that_has_become_empty_is_not_filled_anew()
    {
        using var folder = new TemporaryFolder();
        var server = await PostgresServer.SharedAsync();
        var storage = new StorageOptions { Data = folder.Path, Postgres = await server.CreateDatabaseAsync() };
        await FolderMark.PutAsync(storage, "first", default);

        var refused = await Assert.ThrowsAsync<DataFolderException>(() => HubDatabase.OpenAsync(storage));

        Assert.Contains("hub restore", refused.Message, StringComparison.Ordinal);
        await server.DropDatabaseAsync(storage.Postgres);
    }

    [Theory]
    [InlineData("media")]
    [InlineData("sqlite_autoindex_media_1")]
    [Trait("Database", "Both")]
    public async Task A_damaged_page_is_named_by_check_and_by_the_nightly_backup_which_keeps_the_older_ones(string tree)
    {
        await using var hub = await BackupScenes.OpenAsync(keep: 1);
        await hub.UploadAsync(100);
        await hub.NightsAsync();
        var (before, settings) = (
            hub.Zips(),
            CheckTests.Usual(hub.Storage.Data) with
            {
                Database = hub.Storage.Postgres,
            }
        );
        Assert.Matches("(?m)^ok +data +the database was read through", (await CheckTests.CheckAsync(settings)).Lines);
        await (TestDatabase.OnPostgres ? DamageOnServerAsync(hub) : DamageFileAsync(hub, tree));

        var (code, lines) = await CheckTests.CheckAsync(settings);

        Assert.Equal(ExitCode.CheckFailed, code);
        Assert.Matches("(?m)^FAIL +data +the database is damaged: media: .*\n.*hub restore", lines);
        Assert.Matches("database is damaged \\(media: .*hub restore", await hub.FailingNightAsync());
        Assert.Equal(before, hub.Zips());
    }

    private static async Task DamageFileAsync(StoredHub hub, string tree)
    {
        var page = await hub.Database.First<long>($"select rootpage from sqlite_master where name = {tree}");
        var size = await hub.Database.First<int>($"select page_size from pragma_page_size");
        await hub.RestartAsync(() => OverwriteAsync(Path.Combine(hub.Storage.Data, "hub.db"), (page - 1) * size, size));
    }

    // A page behind the last one is in none of the server's buffers.
    private static async Task DamageOnServerAsync(StoredHub hub)
    {
        var file = await hub.Database.First<string>(
            $"select current_setting('data_directory') || '/' || pg_relation_filepath('media')"
        );
        await OverwriteAsync(file!, new FileInfo(file!).Length, 8192);
    }

    private static async Task OverwriteAsync(string path, long offset, int length)
    {
        await using var file = File.OpenWrite(path);
        file.Position = offset;
        await file.WriteAsync(Enumerable.Repeat((byte)0xAB, length).ToArray());
    }
}
