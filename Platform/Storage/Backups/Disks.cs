namespace Platform.Storage.Backups;

/// <summary>Where a backup lies, seen from the database. The names are stored; never rename one.</summary>
public enum BackupDisk
{
    Unknown,
    Same,
    Other,
}

/// <summary>
/// Tells whether two folders would be lost together. Two partitions or logical volumes of one disk would, so on Linux it
/// follows each mount down to its disks.
/// </summary>
/// <param name="root">Where <c>proc</c> and <c>sys</c> are.</param>
public sealed class Disks(string root = "/")
{
    private static readonly string[] NetworkTypes =
    [
        "nfs",
        "nfs4",
        "cifs",
        "smb3",
        "ceph",
        "fuse.glusterfs",
        "fuse.sshfs",
    ];

    /// <param name="data">Null where a database server keeps the data, on a disk that the hub cannot see.</param>
    public BackupDisk Compare(string? data, string backups)
    {
        var (own, other) = (data is null ? null : MountOf(data), MountOf(backups));
        if (other is null)
        {
            return BackupDisk.Unknown;
        }

        if (own?.Device == other.Device)
        {
            return BackupDisk.Same;
        }

        if (other.IsRemote)
        {
            return own is { IsRemote: true } ? BackupDisk.Unknown : BackupDisk.Other;
        }

        if (own is null || DisksOf(own) is not [_, ..] ownDisks || DisksOf(other) is not [_, ..] otherDisks)
        {
            return BackupDisk.Unknown;
        }

        return ownDisks.Intersect(otherDisks).Any() ? BackupDisk.Same : BackupDisk.Other;
    }

    private static string RealPath(string path)
    {
        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        if (Path.GetDirectoryName(full) is not { } parent)
        {
            return full;
        }

        var entry = new FileInfo(Path.Combine(RealPath(parent), Path.GetFileName(full)));
        return entry.LinkTarget is null ? entry.FullName : RealPath(entry.ResolveLinkTarget(true)!.FullName);
    }

    private static string[] DisksUnder(string device)
    {
        var real = RealPath(device);
        if (File.Exists(Path.Combine(real, "partition")))
        {
            return DisksUnder(Path.GetDirectoryName(real)!);
        }

        var parts = Path.Combine(real, "slaves");
        if (Directory.Exists(parts) && Directory.GetFileSystemEntries(parts) is [_, ..] below)
        {
            return [.. below.SelectMany(DisksUnder)];
        }

        // A loop device or a disk in memory has no hardware of its own.
        return Path.Exists(Path.Combine(real, "device")) ? [real] : [];
    }

    private string[] DisksOf(Mount mount) => DisksUnder(Path.Combine(root, "sys/dev/block", mount.Device));

    private Mount? MountOf(string folder)
    {
        var (table, path) = (Path.Combine(root, "proc/self/mountinfo"), RealPath(folder));
        var mounts = File.Exists(table)
            ? File.ReadAllLines(table).Select(Mount.Parse)
            : DriveInfo.GetDrives().Select(static it => new Mount(it.Name, it.Name, it.DriveType == DriveType.Network));
        // Of two mounts on one point, the later hides the earlier.
        return mounts
            .Where(it => PrivateFiles.IsWithin(path, it.Point))
            .OrderBy(static it => it.Point.Length)
            .LastOrDefault();
    }

    private sealed record Mount(string Point, string Device, bool IsRemote)
    {
        /// <summary>A line as proc_pid_mountinfo(5) describes it.</summary>
        public static Mount Parse(string line)
        {
            var fields = line.Split(' ');
            var type = fields[Array.IndexOf(fields, "-") + 1];
            return new(
                fields[4].Replace(@"\040", " ", StringComparison.Ordinal),
                fields[2],
                NetworkTypes.Contains(type)
            );
        }
    }
}
