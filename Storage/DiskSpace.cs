namespace Storage;

/// <summary>Bytes on a folder's disk, as <c>df</c> counts them: what the system keeps for itself is neither used nor free.</summary>
public sealed record DiskSpace(long Used, long Free, long Total)
{
    /// <summary>Null where it is unknown: on Windows, .NET takes drive letters but no <c>\\server\share</c>.</summary>
    public static DiskSpace? Of(string folder)
    {
        try
        {
            var disk = new DriveInfo(Path.GetFullPath(folder));
            return new(disk.TotalSize - disk.TotalFreeSpace, disk.AvailableFreeSpace, disk.TotalSize);
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}
