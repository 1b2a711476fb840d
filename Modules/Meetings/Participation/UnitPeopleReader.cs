using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>An expected person in a running gathering. Name and id are empty where the member withholds them.</summary>
/// <param name="RemindFrom">From when the caller may remind them again.</param>
/// <param name="NotJoined">未激活: absent, and has never signed in.</param>
/// <param name="NoChannel">Absent, and sees a reminder only in an open app.</param>
/// <param name="ExcusedByOfficer">An officer entered the excuse, and so may take it back.</param>
internal sealed record UnitPersonView(
    string Member,
    [property: NameOf("Member", Also = ["Reason", "NotJoined", "NoChannel"], Line = WithheldLine.GoesLast)] string Name,
    Presence Presence,
    bool Inside,
    bool OnSite,
    [property: PrivateText(OnlyAfterReset = true)] string? Reason,
    DateTimeOffset? RemindedAt,
    DateTimeOffset? RemindFrom,
    bool? NotJoined,
    bool? NoChannel,
    bool ExcusedByOfficer
)
{
    public NamesakeHint? Namesake { get; init; }
}

internal sealed record UnitPeopleView(UnitPersonView[] People);

/// <summary>Reads one organisation's people from a running gathering, for its officers or for the organisation's own.</summary>
internal sealed class UnitPeopleReader(IGrainFactory grains, NotJoinedQueries notJoined, ReachQueries reach)
    : IWebFeature
{
    /// <summary>Also returns as whom the caller reads the names.</summary>
    public async Task<(Refusal? Refusal, UnitPeopleView View, ListReader Reader)> Read(
        Entrance entrance,
        string node,
        bool withBelow,
        CancellationToken cancellation
    )
    {
        var (info, actor) = (entrance.Gathering.Info, entrance.Actor);
        var roster = await grains.GetGrain<IGatheringGrain>(info.Id).GetUnitRoster(actor, node, withBelow);
        var isAboveBranches = roster.PostKind is not (NodeKind.Branch or NodeKind.JointBranch or NodeKind.Group);
        // As on a meeting's roster, officers who stand between the members' branch and the host read no reasons.
        var readsReasons = RosterScope.ReadsReasons(info, actor) || (!isAboveBranches && !actor.IsPaused);
        var statuses = roster.People.Select(static it => it.Status);
        string[] absent =
        [
            .. statuses.Where(static it => it.Presence == Presence.Absent).Select(static it => it.Line.Member),
        ];
        var neverSignedIn = await notJoined.FindNotActivated(entrance.Gathering, absent, cancellation);
        var withoutChannel = await reach.FindWithoutChannel(info, absent, cancellation);
        var people = Array.ConvertAll(roster.People, it => new UnitPersonView(
            it.Status.Line.Member,
            it.Status.Line.Name,
            it.Status.Presence,
            it.Status.Inside,
            it.Status.Line.OnSite,
            readsReasons && it.Status.Presence == Presence.Excused ? it.Status.Reason : null,
            it.Status.RemindedAt,
            it.RemindFrom,
            neverSignedIn.Contains(it.Status.Line.Member) ? true : null,
            withoutChannel.Contains(it.Status.Line.Member) ? true : null,
            it.IsExcusedByOfficer
        ));
        var reader =
            roster.Post is { } post && !entrance.Reader.KeepsList
                ? new ListReader(actor, post.Path) { IsAboveBranches = isAboveBranches }
                : entrance.Reader;
        return (roster.Refusal, new UnitPeopleView(people), reader);
    }
}
