namespace Platform.Organisation;

/// <summary>
/// Holds what is live in one organisation: who is online, which gatherings are running, and its own seats in each. Every
/// organisation of the tree has one, and so has every virtual branch. The key is the organisation's id.
/// </summary>
/// <remarks>
/// Nothing is stored. Web nodes, gatherings and the grains below repeat their reports within
/// <see cref="BranchReports.RenewEvery"/>, which fills a new activation, and a report that is not repeated expires.
/// A report replaces the sender's last one, so one that is lost or arrives twice does no harm.
/// </remarks>
[Alias("branch")]
public interface IBranchGrain : IGrainWithStringKey
{
    /// <summary>Replaces a web node's list of the connected members.</summary>
    /// <param name="areVisitors">
    /// They belong here by a card or a virtual branch. They count here, but not in the organisations above.
    /// </param>
    [Alias("report"), AlwaysInterleave]
    Task Report(string webNode, string[] online, bool areVisitors = false);

    /// <summary>Renews a web node's report with who has connected or disconnected since its last call.</summary>
    /// <returns>False if the updated list does not have <paramref name="total"/> members. The caller must then send
    /// the full list with <see cref="Report"/>.</returns>
    [Alias("amend"), AlwaysInterleave]
    Task<bool> ReportChanges(
        string webNode,
        string[] connected,
        string[] disconnected,
        int total,
        bool areVisitors = false
    );

    /// <summary>A running gathering reports the seats that this organisation has in it.</summary>
    [Alias("meeting"), AlwaysInterleave]
    Task ReportMeeting(RunningMeeting meeting);

    [Alias("meeting-ended"), AlwaysInterleave]
    Task ReportMeetingEnded(string gathering);

    /// <summary>An organisation directly below reports its summary. An idle one withdraws it.</summary>
    [Alias("child"), AlwaysInterleave]
    Task ReportChild(BranchSummary child);

    /// <summary>Has the participation pages of this organisation, and of all above it, read their table and promises again.</summary>
    [Alias("figures"), AlwaysInterleave]
    Task NoteFiguresChanged();

    /// <summary>
    /// Notifies the watchers that something on the branch's page has changed. Equal notices within a second are sent
    /// once.
    /// </summary>
    [Alias("notice"), AlwaysInterleave]
    Task QueueNotice(Notice notice);

    /// <summary>Subscribes a web node to the number online and the notices, or renews that lease.</summary>
    [Alias("watch"), AlwaysInterleave]
    Task<BranchLive> Watch(string webNode, IBranchObserver observer);

    [Alias("unwatch"), AlwaysInterleave]
    Task Unwatch(string webNode);

    /// <summary>Subscribes a web node to this organisation's summary and those directly below, or renews that lease.</summary>
    [Alias("watch-participation"), AlwaysInterleave]
    Task<ParticipationLive> WatchParticipation(string webNode, IParticipationObserver observer);

    [Alias("unwatch-participation"), AlwaysInterleave]
    Task UnwatchParticipation(string webNode);

    /// <summary>
    /// Returns the sorted ids of the members who are online here and in so many levels below. The caller must show them
    /// to officers only.
    /// </summary>
    [Alias("online"), AlwaysInterleave]
    Task<string[]> GetOnlineMembers(int levels = 16);

    /// <summary>Returns how many members are online. Everybody who sees the page may see this number.</summary>
    [Alias("count"), AlwaysInterleave]
    Task<int> GetOnlineCount();
}

/// <summary>The rhythm of all reports to an <see cref="IBranchGrain"/>.</summary>
public static class BranchReports
{
    /// <summary>A report is repeated this often although nothing has changed.</summary>
    public static readonly TimeSpan RenewEvery = TimeSpan.FromSeconds(4);

    /// <summary>A report outlasts one lost renewal, but not two.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(11);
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

/// <summary>The callback through which a web node receives the live part of a participation page.</summary>
[Alias("participation-observer")]
public interface IParticipationObserver : IGrainObserver
{
    [Alias("changed"), OneWay]
    Task Changed(ParticipationLive live);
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
