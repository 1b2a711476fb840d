namespace Platform.Core;

/// <summary>What a background job is called, and how it wants to be run.</summary>
/// <param name="Id">Stored, logged and used in metrics: never rename one.</param>
public sealed record JobInfo(string Id, string Zh, string En)
{
    /// <summary>The time between two rounds of the clock.</summary>
    public static readonly TimeSpan Round = TimeSpan.FromSeconds(2);

    public TimeSpan Every { get; init; } = Round;

    /// <summary>Delays the first turn, because a hub that has just started has more urgent work.</summary>
    public TimeSpan StartsAfter { get; init; }

    /// <summary>It may go through all members or all media in one turn, and so runs as <see cref="Platform.Storage.HeavyWork"/>.</summary>
    public bool IsHeavy { get; init; }

    /// <summary>A turn that takes longer raises an alarm.</summary>
    public TimeSpan Patience
    {
        get =>
            field > TimeSpan.Zero ? field
            : IsHeavy ? TimeSpan.FromHours(6)
            : TimeSpan.FromMinutes(5);
        init;
    }

    /// <summary>For a job that sets failed items aside. Until they are back, a turn without a fault proves nothing.</summary>
    public TimeSpan RetriesWithin { get; init; }

    public JobPriority Priority { get; init; } = JobPriority.Normal;

    /// <summary>It sends something out of the hub, so it waits while <see cref="RestoreHold"/> is on.</summary>
    public bool SendsOut { get; init; }

    /// <summary>It is neither logged nor shown, because a fault could reveal that a report exists (ADR 19).</summary>
    public bool IsConfidential { get; init; }
}

/// <summary>The order in which a round starts its jobs. Only normal ones pause after a failure.</summary>
public enum JobPriority
{
    OpensRooms,
    RingsPhones,
    Normal,
}

/// <summary>Jobs that each process runs for itself. All others run once for the whole hub.</summary>
public static class NodeJobs
{
    public static readonly JobInfo Search = new("search-index", "更新搜索索引", "Update the search index")
    {
        IsHeavy = true,
        Patience = TimeSpan.FromMinutes(5),
        RetriesWithin = BadItems.RetriedWithin,
    };
    public static readonly JobInfo Settings = new("settings", "应用设置变更", "Apply changed settings");
    public static readonly JobInfo Certificate = new("https-certificate", "加载 HTTPS 证书", "Load the HTTPS certificate");
    public static readonly JobInfo Clock = new("clock-check", "核对节点时钟", "Compare the node's clock");
    public static readonly JobInfo Metrics = new("job-metrics", "更新后台任务监控指标", "Refresh the job metrics")
    {
        Every = TimeSpan.FromSeconds(10),
    };

    public static readonly JobInfo Purge = new("purge", "从文件中清除已删除的内容", "Remove erased data from the files")
    {
        Every = TimeSpan.FromSeconds(10),
    };

    public static readonly JobInfo LinkAddress = new("link-address", "更新消息里的链接地址", "Update the address in links")
    {
        Every = TimeSpan.FromSeconds(10),
    };
    public static readonly JobInfo CodeFiles = new(
        "code-files",
        "删除过期的登录码文件",
        "Delete files of expired first codes"
    )
    {
        Every = TimeSpan.FromMinutes(1),
    };

    public static IEnumerable<JobInfo> All =>
        [Search, Purge, Settings, Certificate, Clock, Metrics, LinkAddress, CodeFiles];
}
