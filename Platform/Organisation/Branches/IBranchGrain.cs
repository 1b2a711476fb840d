namespace Platform.Organisation;

/// <summary>
/// Tracks who is online in a formal or virtual Party branch. Each web node reports its connected members, and the web
/// nodes that show the branch's page get the total and change notices, at most once a second. Nothing is stored: after
/// a restart, the next reports restore the state. The key is the branch's id in the organisation tree.
/// </summary>
[Alias("branch")]
public interface IBranchGrain : IGrainWithStringKey
{
    /// <summary>
    /// Replaces a web node's list of connected members of this branch and of the organisations below it. The report is
    /// a lease of 30 seconds. Sending the full list repairs any update that was lost.
    /// </summary>
    [Alias("report"), AlwaysInterleave]
    Task Report(string webNode, string[] online);

    /// <summary>Renews a web node's report with who has connected or disconnected since its last call.</summary>
    /// <returns>False if the updated list does not have <paramref name="total"/> members. The caller must then send
    /// the full list with <see cref="Report"/>.</returns>
    [Alias("amend"), AlwaysInterleave]
    Task<bool> ReportChanges(string webNode, string[] connected, string[] disconnected, int total);

    /// <summary>Subscribes a web node for 30 seconds, or renews that lease, and returns the current state.</summary>
    [Alias("watch"), AlwaysInterleave]
    Task<BranchLive> Watch(string webNode, IBranchObserver observer);

    [Alias("unwatch"), AlwaysInterleave]
    Task Unwatch(string webNode);

    /// <summary>
    /// Notifies the watchers that something on the branch's page has changed. Equal notices within a second are sent
    /// once.
    /// </summary>
    [Alias("notice"), AlwaysInterleave]
    Task QueueNotice(Notice notice);

    /// <summary>Returns the sorted ids of the online members. The caller must show them to officers only.</summary>
    [Alias("online"), AlwaysInterleave]
    Task<string[]> GetOnlineMembers();

    /// <summary>Returns how many members are online. Everybody who sees the page may see this number.</summary>
    [Alias("count"), AlwaysInterleave]
    Task<int> GetOnlineCount();
}

/// <summary>The callback through which a web node receives the updates of a branch that it watches.</summary>
[Alias("branch-observer")]
public interface IBranchObserver : IGrainObserver
{
    [Alias("changed"), OneWay]
    Task Changed(BranchLive live);

    [Alias("noticed"), OneWay]
    Task Noticed(string branch, Notice[] notices);
}

/// <summary>What a branch page shows live: how many members are online.</summary>
[GenerateSerializer, Immutable, Alias("branch-live")]
public sealed record BranchLive(
    [property: Id(0)] string Node,
    [property: Id(1)] int Online,
    [property: Id(2)] DateTimeOffset At
);

/// <summary>The audit action for viewing who is online. The name is stored, so never change it.</summary>
public static class OnlineActions
{
    public const string Look = "online.look";
}
