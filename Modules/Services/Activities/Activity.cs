using System.Text.Json.Serialization;

namespace Modules.Services;

/// <summary>路演, 对接会, 分享会, 参访, 救助, 演出 and others. The names are stored; never rename one.</summary>
internal enum ActivityKind
{
    Roadshow,
    Matching,
    Sharing,
    Visit,
    Aid,
    Show,
    Other,
}

/// <summary>自办, 轮值, 领办, 合办 and 竞办. The names are stored; never rename one.</summary>
internal enum HostingMode
{
    Own,
    Rota,
    Claim,
    Joint,
    Bid,
}

/// <summary>The names are stored; never rename one.</summary>
internal enum ActivityState
{
    /// <summary>Its organisers have yet to say how a host is found.</summary>
    Proposed,
    Seeking,

    /// <summary>The bids are open, and jurors mark them.</summary>
    Judging,
    Judged,

    /// <summary>It has its hosts, and people sign up.</summary>
    Open,
    Declined,
    Cancelled,
}

/// <summary>The names are stored; never rename one.</summary>
internal enum HostState
{
    Asked,
    Agreed,
    Declined,
}

/// <summary>A task or a time, with places of its own. Times are Unix milliseconds.</summary>
internal sealed record ActivityOption([Text(60)] string Title, long StartsAt, long EndsAt, int Places);

/// <summary>It has no field for the households that are helped: they are never named.</summary>
internal sealed record ActivityPlan(
    [property: JsonRequired] ActivityKind Kind,
    [Text(60)] string Title,
    [Text(4_000, Lines = true)] string About,
    [Text(60)] string Place,
    bool MembersOnly,
    ActivityOption[] Options
);

/// <summary>A step that needs nothing but its id.</summary>
internal sealed record ActivityRequest(string? RequestId);

/// <summary>A step that has to be explained.</summary>
internal sealed record ReasonedRequest(string? RequestId, [Text(4_000, Lines = true)] string? Reason);

/// <summary>A step in the name of one of the caller's units.</summary>
internal sealed record UnitRequest(string? RequestId, string? Unit);

[method: ExplicitConstructor]
internal sealed record HostUnit(string Id, string Name);

[method: ExplicitConstructor]
internal sealed record ActivityHost(string Node, string Name, HostState State, string Reason, string? EnteredBy);

[method: ExplicitConstructor]
internal sealed record ActivityRow(
    string Id,
    string Node,
    string NodeName,
    string Path,
    ActivityKind Kind,
    string Title,
    string About,
    string Place,
    bool MembersOnly,
    DateTimeOffset StartsAt,
    DateTimeOffset EndsAt,
    string Proposer,
    DateTimeOffset At,
    ActivityState State,
    HostingMode? Way,
    DateTimeOffset? DueAt,
    string Reason,
    long Revision,
    long Version
)
{
    public bool Runs(DateTimeOffset now) =>
        State is not (ActivityState.Declined or ActivityState.Cancelled) && now < EndsAt;

    public bool IsOrganiser(Actor actor) => Hosts.Organises(actor, Path);

    /// <summary>
    /// Puts all changes of one activity in a row. Those that the state allows side by side, such as sign-ups, need no
    /// second try.
    /// </summary>
    public Changes Lock() =>
        NotifyPages()
            .Must(
                $"update activity set version = version + 1 where id = {Id} and state = {State} and coalesce(way, '') = {Way?.ToString() ?? ""}"
            );

    /// <summary>Holds only if nothing at all has changed since it was read.</summary>
    public Changes Becomes(ActivityState state) =>
        NotifyPages()
            .NotifyWorklist(Node)
            .Must(
                $"update activity set state = {state}, version = version + 1 where id = {Id} and version = {Version}"
            );

    private Changes NotifyPages() => new Changes().NotifyOpenPages(ActivityNotices.Activity, Id);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class ActivityActions
{
    public const string Award = "activity.award";
    public const string Cancel = "activity.cancel";
    public const string Change = "activity.change";
    public const string Decline = "activity.decline";
    public const string Draw = "activity.draw";
    public const string Host = "activity.host";
    public const string Jury = "activity.jury";
    public const string Look = "activity.look";
    public const string Restore = "activity.restore";
    public const string Seek = "activity.seek";
    public const string WithdrawAward = "activity.withdraw-award";
}
