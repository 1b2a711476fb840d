namespace Platform.Organisation;

/// <summary>
/// A branch as a live object, formal or virtual: who is online. Nodes report, it counts, watchers are told at most once a
/// second. All of it is live state: after a restart the nodes' next report fills it again. Key: the node id.
/// </summary>
[Alias("branch")]
public interface IBranchGrain : IGrainWithStringKey
{
    /// <summary>
    /// A web node's connected members of this node's subtree, as a whole (lease 30 s): repeating it heals what was
    /// lost.
    /// </summary>
    [Alias("report"), AlwaysInterleave]
    Task Report(string node, string[] online);

    /// <summary>
    /// Renews a report with who has come and gone since. False where that does not leave <paramref name="online"/>
    /// members: then the whole is due.
    /// </summary>
    [Alias("amend"), AlwaysInterleave]
    Task<bool> Amend(string node, string[] came, string[] gone, int online);

    /// <summary>Takes or renews a watch (lease 30 s) and answers the present state.</summary>
    [Alias("watch"), AlwaysInterleave]
    Task<BranchLive> Watch(string node, IBranchObserver observer);

    [Alias("unwatch"), AlwaysInterleave]
    Task Unwatch(string node);

    /// <summary>
    /// Tells the watchers that something on the branch's page has changed; equal notices within a second become one.
    /// </summary>
    [Alias("notice"), AlwaysInterleave]
    Task Notice(Notice notice);

    /// <summary>Members online, ordered by id; officers only.</summary>
    [Alias("online"), AlwaysInterleave]
    Task<string[]> Online();

    /// <summary>How many are online, for everyone who sees the page.</summary>
    [Alias("count"), AlwaysInterleave]
    Task<int> Count();
}

/// <summary>A web node's observer of one branch page.</summary>
[Alias("branch-observer")]
public interface IBranchObserver : IGrainObserver
{
    [Alias("changed"), OneWay]
    Task Changed(BranchLive live);

    [Alias("noticed"), OneWay]
    Task Noticed(string branch, Notice[] notices);
}

/// <summary>What a branch page shows live.</summary>
[GenerateSerializer, Immutable, Alias("branch-live")]
public sealed record BranchLive(
    [property: Id(0)] string Node,
    [property: Id(1)] int Online,
    [property: Id(2)] DateTimeOffset At
);

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class OnlineActions
{
    public const string Look = "online.look";
}
