namespace Modules.Admin;

/// <summary>Watches the disk of this process's data folder.</summary>
internal sealed class DiskWatch(HubDatabase database) : IFeature, IWatch
{
    private const int FullPercent = 85;

    public Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation)
    {
        var disk = DiskSpace.From(PrivateFiles.Create(database.Folder));
        return Task.FromResult(disk is null ? [] : GetAll(disk.Used, disk.Free));
    }

    /// <summary>Counted as <c>df</c> counts: what the system keeps for itself is neither used nor free.</summary>
    internal static IEnumerable<Trouble> GetAll(long used, long free)
    {
        if (used * 100 <= (used + free) * FullPercent)
        {
            return [];
        }

        var percent = (int)Math.Ceiling(100.0 * used / (used + free));
        return
        [
            new Trouble(
                "disk",
                $"数据目录所在的磁盘已用 {percent}%。请扩容，或把旧备份移走。",
                $"The data folder's disk is {percent}% full. Enlarge it, or move old backups away.",
                "/admin"
            ),
        ];
    }
}
