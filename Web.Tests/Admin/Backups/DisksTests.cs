using Platform.Storage.Backups;
using Web.Tests.Support;

namespace Web.Tests.Admin;

public sealed class DisksTests
{
    [Fact]
    public void Only_other_hardware_or_another_machine_counts_as_another_disk()
    {
        Tools.RequireLinux();
        using var root = new TemporaryFolder();
        Write(
            "proc/self/mountinfo",
            """
            1 0 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
            2 1 8:2 / /partition rw - ext4 /dev/sda2 rw
            3 1 253:0 / /volume rw - xfs /dev/mapper/klas-backup rw
            4 1 8:17 / /second\040disk rw - ext4 /dev/sdb1 rw
            5 1 0:50 / /nas rw - nfs4 nas:/hub rw
            6 1 0:51 / /memory rw - tmpfs tmpfs rw
            """
        );
        foreach (var (number, path) in new[] { ("8:1", "sda/sda1"), ("8:2", "sda/sda2"), ("8:17", "sdb/sdb1") })
        {
            Write($"sys/devices/{path}/partition", "");
            Write($"sys/devices/{path[..3]}/device", "");
            Link($"sys/dev/block/{number}", $"../../devices/{path}");
        }

        Link("sys/dev/block/253:0", "../../devices/dm-0");
        Link("sys/devices/dm-0/slaves/sda2", "../../sda/sda2");
        Link("shortcut", "/second disk");
        var disks = new Disks(root.Path);

        Assert.All(["/nasty", "/partition/hub", "/volume"], it =>
            Assert.Equal(BackupDisk.Same, disks.Compare("/data", it))
        );
        Assert.All(["/second disk", "/nas/hub", root["shortcut/hub"]], it =>
            Assert.Equal(BackupDisk.Other, disks.Compare("/data", it))
        );
        Assert.Equal(BackupDisk.Unknown, disks.Compare("/data", "/memory"));
        Assert.Equal(BackupDisk.Unknown, disks.Compare(null, "/second disk"));

        void Write(string path, string text) => File.WriteAllText(Place(path), text);

        void Link(string path, string target) => Directory.CreateSymbolicLink(Place(path), target);

        string Place(string path)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(root[path])!);
            return root[path];
        }
    }
}
