namespace Platform.Core;

/// <summary>
/// Describes the background jobs that every process runs for itself. All other jobs run once for the whole cluster.
/// Without <c>Every</c>, a job runs in each round of the scheduler. After <c>Patience</c> a run counts as stuck, and
/// for <c>RetriesWithin</c> after a failure a clean run does not count as a recovery.
/// </summary>
public static class NodeJobs
{
    public static readonly JobInfo Search = new("search-index", "更新搜索索引", "Update the search index")
    {
        IsHeavy = true,
        Patience = TimeSpan.FromMinutes(5),
        RetriesWithin = BadItems.RetriedWithin,
    };
    public static readonly JobInfo Settings = new("settings", "应用设置变更", "Apply changed settings");
    public static readonly JobInfo Certificate = new(
        "https-certificate",
        "加载 HTTPS 证书",
        "Load the HTTPS certificate"
    );
    public static readonly JobInfo Clock = new("clock-check", "核对节点时钟", "Compare the node's clock");
    public static readonly JobInfo Metrics = new("job-metrics", "更新后台任务监控指标", "Refresh the job metrics")
    {
        Every = TimeSpan.FromSeconds(10),
    };

    public static readonly JobInfo Purge = new("purge", "从文件中清除已删除的内容", "Remove erased data from the files")
    {
        Every = TimeSpan.FromSeconds(10),
    };

    public static readonly JobInfo LinkAddress = new(
        "link-address",
        "更新消息里的链接地址",
        "Update the address in links"
    )
    {
        Every = TimeSpan.FromSeconds(10),
    };

    /// <summary>Deletes the files that hold one-time codes for a first sign-in, once those have expired.</summary>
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
