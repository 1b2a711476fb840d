using Platform.Storage.Queries;

namespace Modules.Services;

/// <summary>Reads activities, and decides for whom they exist.</summary>
internal sealed class ActivityStore(HubDatabase database) : IFeature
{
    /// <summary>Null where it is not there or not for this person.</summary>
    internal async Task<ActivityRow?> Visible(Actor actor, string id) =>
        await Read($"a.id = {id} and ({Involves(actor)} or {IsFor(actor)} or {Hosts.Organised(actor)})") is [var row]
            ? row
            : null;

    internal async Task<ActivityRow?> Organised(Actor actor, string id) =>
        await Visible(actor, id) is { } row && row.IsOrganiser(actor) ? row : null;

    internal Task<IReadOnlyList<ActivityRow>> Read(Sql which, bool latestFirst = false, int max = Paging.Max) =>
        database.Query<ActivityRow>(
            $"""
            select a.*, n.name as node_name, n.path from activity a join node n on n.id = a.node
            where {which} order by a.starts_at * {(latestFirst ? -1 : 1)}, a.id limit {max}
            """
        );

    internal Task<IReadOnlyList<ActivityHost>> HostsOf(string id) =>
        database.Query<ActivityHost>(
            $"""
            select h.node, n.name, h.state, h.reason, m.name as entered_by from activity_host h
                join node n on n.id = h.node left join member m on m.id = h.entered_by
            where h.activity = {id} order by h.at, n.name, n.id
            """
        );

    /// <summary>The unit in whose name the person hosts it; null where there is none.</summary>
    internal async Task<string?> HostedBy(Actor actor, ActivityRow row) =>
        row.State == ActivityState.Open
            ? (await HostsOf(row.Id))
                .FirstOrDefault(it => it.State == HostState.Agreed && Hosts.ActsFor(actor, it.Node))
                ?.Node
            : null;

    /// <summary>The person has a part in the activity <c>a</c>.</summary>
    internal static Sql Involves(Actor actor) =>
        $"""
            (a.proposer = {actor.Member} or a.node in {Hosts.UnitsOf(actor)}
                or exists (select 1 from activity_host h where h.activity = a.id and h.node in {Hosts.UnitsOf(actor)})
                or exists (select 1 from activity_bid b where b.activity = a.id and b.node in {Hosts.UnitsOf(actor)})
                or exists (select 1 from activity_juror j where j.activity = a.id and j.member = {actor.Member})
                or exists (select 1 from activity_place p where p.activity = a.id and p.member = {actor.Member}))
            """;

    /// <summary>
    /// The activity <c>a</c> is shown where the person belongs. A joint one is shown once all hosts have agreed, and
    /// then to the people of each.
    /// </summary>
    internal static Sql IsFor(Actor actor) =>
        $"""
            ((a.members_only = 0 or {Rights.IsPartyMember(actor.Category) || Hosts.UnitsOf(actor).Length > 0} = 1)
                and (a.state in ('Judging', 'Judged', 'Open') or (a.state = 'Seeking' and a.way <> 'Joint'))
                and (a.node in ({Hosts.Lines(actor)}) or (a.state = 'Open' and a.id in (
                    select activity from activity_host where state = 'Agreed' and node in ({Hosts.Lines(actor)})))))
            """;

    internal static Sql Agreed(string id) =>
        $"select node from activity_host where activity = {id} and state = {HostState.Agreed}";

    internal static Sql SignedUp(string id) => $"select member from activity_place where activity = {id}";
}
