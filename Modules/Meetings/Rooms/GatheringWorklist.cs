using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>What gatherings leave to officers: minutes to sign, flags and appeals to decide.</summary>
public sealed class GatheringWorklist(
    HubDatabase database,
    LateAppeals appeals,
    IMeetingDuties duties,
    HubCalendar calendar
) : IFeature, IWorklistSource
{
    public async Task<IEnumerable<WorkItem>> GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        // Minutes are signed by those who met; those above are not waited for.
        var signer = Rights.WithoutClerk(officer);
        string[] own = [.. signer.Offices.Select(static o => o.Path).Where(path => Rights.Convenes(signer, path))];
        var minutes = await database.Query<Row>(
            $"""
            select id, type, topic, node_path as path, summoner,
                case when summoned_at > closed_at then summoned_at else closed_at end as at, node
            from gathering where node_path in {own} and state = 'Closed' order by closed_at, id limit {Paging.Max}
            """,
            cancellation
        );
        var flagged = await database.Query<Row>(
            $"""
            select g.id, g.type, g.topic, g.node_path as path, g.summoner, w.at,
                case when g.summoner = {officer.Member} or exists (select 1 from appeal a where a.gathering = g.id
                    and a.restored is null) then null else g.node end as node
            from ({Judged(officer, IsTurnOf(officer))}) w
            join gathering g on g.id = w.gathering
            where g.summoner = {officer.Member}
                or g.node in ({OfficerScope.Near(OfficerScope.NodesOf(officer, Rights.AuthorizeOfficer))})
            order by w.at, g.id limit {Paging.Max}
            """,
            cancellation
        );
        var signDays = minutes.Count == 0 ? 0 : await duties.SignDays(calendar.DateOf(now), cancellation);
        return minutes
            .Where(it => RosterScope.IsOfficer(it.Type, it.Path, it.Summoner, officer))
            .Select(it => new WorkItem(
                WorkItemKind.Minutes,
                it.Id,
                it.Topic,
                it.At,
                calendar.LastMoment(it.At, signDays)
            )
            {
                Theirs = it.Summoner != officer.Member && !Rights.Chairs(officer, it.Path),
            })
            .Concat(
                flagged
                    .Where(it => RosterScope.IsOfficer(it.Type, it.Path, it.Summoner, officer))
                    .Select(it => new WorkItem(WorkItemKind.Flags, it.Id, it.Topic, it.At, appeals.DueAt(it.At))
                    {
                        At = it.Node,
                    })
            );
    }

    /// <summary>
    /// Where flags or appeals wait, and since when. An appeal waits for another officer than the one who hid the
    /// message.
    /// </summary>
    public static Sql Judged(Actor officer, Sql? appeal = null) =>
        $"""
            select gathering, min(at) as at
            from (
                select f.gathering, f.at from flag f join message m on m.gathering = f.gathering and m.seq = f.seq
                    where f.settled is null and m.author <> {officer.Member}
                        and {LogPrivacy.FlagReaches(officer.Member)}
                union all
                select a.gathering, a.at from appeal a cross join message h
                where h.gathering = a.gathering and h.kind = 'Hidden' and h.target = a.seq
                and a.restored is null and {Flow.MessageAppeal.Reviews(officer, $"a.member", $"h.author")}
                and {appeal ?? Any}) each_one
            group by gathering
            """;

    private static Sql Any => $"1 = 1";

    /// <summary>
    /// An appeal waits for the node's own officers first. It waits for the level above once it is late, or if none of
    /// them can decide.
    /// </summary>
    private static Sql IsTurnOf(Actor officer)
    {
        var roles = Array.ConvertAll(Rights.ModeratorRoles, static role => role.ToString());
        Sql deciders = $"""
            select o.member from gathering x join office o on o.node = x.node
            where x.id = a.gathering and o.ended_at is null and o.member not in (a.member, h.author)
                and (o.role in {roles} or (o.role = 'Operations' and o.member = x.summoner))
            """;
        Sql isAbove = $"""
            exists (select 1 from gathering x join node n on n.id in {OfficerScope.NodesOf(officer)}
                where x.id = a.gathering and n.id <> x.node and substr(x.node_path, 1, length(n.path)) = n.path)
            """;
        return $"((a.escalated = 1 and {isAbove}) or (a.escalated = 0 and ({officer.Member} in ({deciders}) or not exists ({deciders}))))";
    }

    [method: ExplicitConstructor]
    private sealed record Row(
        string Id,
        GatheringType Type,
        string Topic,
        string Path,
        string Summoner,
        DateTimeOffset At,
        string? Node
    );
}
