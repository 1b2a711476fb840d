using System.Runtime.Versioning;
using Platform.Core;
using Platform.Storage;

namespace Grains.Tests.Core;

/// <summary>What the hub keeps can be opened by its own user only.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class PrivateFilesTests : IDisposable
{
    private const UnixFileMode OthersMode =
        UnixFileMode.GroupRead
        | UnixFileMode.GroupWrite
        | UnixFileMode.GroupExecute
        | UnixFileMode.OtherRead
        | UnixFileMode.OtherWrite
        | UnixFileMode.OtherExecute;

    private readonly string _root = Directory.CreateTempSubdirectory("hub-private-").FullName;

    public PrivateFilesTests() => Tools.RequireUnix();

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public async Task Nothing_in_the_data_folder_can_be_opened_by_others()
    {
        var data = Path.Combine(_root, "data");
        await using var database = await OpenAndFillAsync(data);
        await using var spooled = new Spool(data).Create();

        var all = Directory.GetFileSystemEntries(data, "*", SearchOption.AllDirectories);
        Assert.Superset(
            new HashSet<string> { "hub.db", "hub.db-wal", "hub.db-shm", "media", "spool" },
            all.Select(static path => Path.GetFileName(path)).ToHashSet()
        );
        Assert.All(all.Append(data), static path =>
            Assert.Equal(UnixFileMode.None, File.GetUnixFileMode(path) & OthersMode)
        );
    }

    [Fact]
    public async Task What_an_older_hub_left_open_is_closed()
    {
        var data = Path.Combine(_root, "data");
        await (await OpenAndFillAsync(data)).DisposeAsync();
        foreach (var path in Directory.GetFileSystemEntries(data, "*", SearchOption.AllDirectories).Append(data))
        {
            File.SetUnixFileMode(
                path,
                File.GetUnixFileMode(path) | UnixFileMode.GroupRead | UnixFileMode.OtherRead | UnixFileMode.OtherExecute
            );
        }

        await (await HubDatabase.OpenAsync(new StorageOptions { Data = data })).DisposeAsync();

        Assert.All(Directory.GetFileSystemEntries(data, "*", SearchOption.AllDirectories).Append(data), static path =>
            Assert.Equal(UnixFileMode.None, File.GetUnixFileMode(path) & OthersMode)
        );
    }

    [Fact]
    public async Task A_folder_that_others_use_too_keeps_its_mode()
    {
        await File.WriteAllTextAsync(Path.Combine(_root, "notes.txt"), "");
        const UnixFileMode Open = (UnixFileMode)0b111_101_101;
        File.SetUnixFileMode(_root, Open);

        await (await HubDatabase.OpenAsync(new StorageOptions { Data = _root })).DisposeAsync();

        Assert.Equal(Open, File.GetUnixFileMode(_root));
        Assert.Equal(UnixFileMode.None, File.GetUnixFileMode(Path.Combine(_root, "hub.db")) & OthersMode);
    }

    [Fact]
    public async Task What_is_spooled_has_no_name()
    {
        await using var file = new Spool(_root).Create();
        await file.WriteAsync(new byte[] { 1, 2, 3 });

        Assert.Empty(Directory.GetFiles(_root, "*", SearchOption.AllDirectories));
        file.Position = 0;
        Assert.Equal(1, file.ReadByte());
    }

    private static async Task<HubDatabase> OpenAndFillAsync(string data)
    {
        var database = await HubDatabase.OpenAsync(new StorageOptions { Data = data });
        await new MediaStore(database, TestDate.Clock).SaveAsync(
            new NewMedia("m-1", "g-1", MediaPurpose.Original, null, "image/png", 1, 1),
            new MemoryStream([1, 2, 3])
        );
        return database;
    }
}
