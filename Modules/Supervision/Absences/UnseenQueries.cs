using System.Text.Json.Serialization;
using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>What was said about a member who was not seen. The names are stored; never rename one.</summary>
internal enum UnseenAnswer
{
    Contacted,

    /// <summary>Excused until a given day, after which the count starts again.</summary>
    Leave,
    Searching,

    /// <summary>联系我: the member's own wish.</summary>
    ContactMe,
}

/// <summary>A member who has not been seen for too long.</summary>
/// <param name="Since">The last presence, the arrival or the end of a leave, whichever was last.</param>
/// <param name="IsCase">It is for people to decide (Party constitution, art. 9). The hub changes nobody's standing.</param>
/// <param name="Answer">The last one, with who gave it and when.</param>
/// <param name="Moving">A transfer is running.</param>
[method: ExplicitConstructor]
internal sealed record UnseenMember(
    string Member,
    [property: NameOf("Member", At = "Path", Also = ["AnsweredBy"])] string Name,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    DateTimeOffset Since,
    DateTimeOffset? LastPresent,
    int Missed,
    DateTimeOffset LineAt,
    bool IsCase,
    UnseenAnswer? Answer,
    string? AnsweredBy,
    DateTimeOffset? AnsweredAt,
    DateTimeOffset? QuietUntil,
    bool Moving
)
{
    public bool IsQuiet => QuietUntil is not null || Moving;
}

/// <summary>Somebody who missed the branch's last gathering without excuse.</summary>
[method: ExplicitConstructor]
internal sealed record Absentee(
    string Member,
    [property: NameOf("Member", At = "Path")] string Name,
    string Node,
    [property: JsonIgnore] string Path,
    string Gathering,
    GatheringType Type,
    DateTimeOffset At
);

/// <summary>Somebody who is on no list because an officer entered a leave for them.</summary>
[method: ExplicitConstructor]
internal sealed record OnLeave(
    string Member,
    [property: NameOf("Member", At = "Path", Line = WithheldLine.IsDropped)] string Name,
    [property: JsonIgnore] string Path,
    DateTimeOffset Until
);

[method: ExplicitConstructor]
internal sealed record MissedGathering(string Id, string Topic, DateTimeOffset At);

/// <summary>
/// Reads who was not seen and who was absent last time. The desk shows no names, because a look at them is on record.
/// </summary>
internal sealed class UnseenQueries(HubDatabase database) : IFeature, IWorklistSource
{
    /// <summary>So long the absentees of a gathering are brought to mind, unless there is another one.</summary>
    private static readonly TimeSpan Recent = TimeSpan.FromDays(7);

    public Task<IReadOnlyList<UnseenMember>> GetAll(string branch, DateTimeOffset now) =>
        Read($"u.node = {branch}", now, int.MaxValue);

    public async Task<UnseenMember?> One(string member, DateTimeOffset now) =>
        (await Read($"u.member = {member}", now, 1)).SingleOrDefault();

    public async Task<DateTimeOffset?> LastPresent(Actor member) =>
        (
            await database.First<long?>(
                $"""
                select ({Presences.Last(
                    $"{member.Member}",
                    $"case when home.kind = 'Group' then home.parent else home.id end"
                )}) from node home where home.id = {member.Node}
                """
            )
        )?.Moment();

    public Task<IReadOnlyList<MissedGathering>> Missed(UnseenMember unseen) =>
        database.Query<MissedGathering>(
            $"""
            select id, topic, opened_at as at from gathering
            where id in (select h.gathering {Presences.Missed($"{unseen.Node}")} and r.member = {unseen.Member}
                and h.opened_at >= {unseen.Since})
            order by opened_at desc limit {Paging.Default}
            """
        );

    public Task<IReadOnlyList<OnLeave>> Leaves(string branch, DateTimeOffset now) =>
        database.Query<OnLeave>(
            $"""
            select m.id as member, m.name, home.path, u.until
            from node home join member m on m.node = home.id join unseen_answer u on u.member = m.id
            where (home.id = {branch} or (home.parent = {branch} and home.kind = 'Group')) and u.answer = 'Leave'
                and u.until > {now}
            order by u.until, m.id limit {RoomLimits.RosterPage}
            """
        );

    /// <summary>Without those who have been contacted since.</summary>
    public Task<IReadOnlyList<Absentee>> Absent(string[] branches, DateTimeOffset now) =>
        database.Query<Absentee>(
            $"""
            with latest as materialized (
                select n.id as node, (
                    select l.gathering from held l
                    where l.node = n.id and l.host = n.id and l.opened_at > {now - Recent}
                    and l.kind <> 'BranchCommittee'
                    order by l.opened_at desc, l.gathering limit 1) as gathering
                from node n where n.id in {branches} and n.kind in ('Branch', 'JointBranch'))
            select m.id as member, m.name, x.node, home.path, x.gathering, l.kind as type, l.closed_at as at
            from latest x cross join held l cross join member m join node home on home.id = m.node
            where l.gathering = x.gathering and l.node = x.node
                and m.id in (select r.member {Presences.Missed($"x.node")} and h.gathering = x.gathering)
                and (home.id = x.node or home.parent = x.node)
                and not exists (select 1 from unseen_answer u where u.member = m.id and u.answer <> 'ContactMe'
                    and (u.at >= l.opened_at or (u.answer = 'Leave' and u.until > l.opened_at)))
            order by l.opened_at, m.name, m.id limit {RoomLimits.RosterPage}
            """
        );

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        string[] nodes =
        [
            .. await database.Query<string>($"{Responsible.Nodes(officer, now)} limit {Paging.Max}", cancellation),
        ];
        return nodes.Length == 0
            ? []
            : (await Read($"u.node in {nodes} and u.member <> {officer.Member}", now, RoomLimits.RosterPage))
                .Where(static it => !it.IsQuiet)
                .Select(static it => new WorkItem(WorkItemKind.Unseen, it.Member, null, it.LineAt, null)
                {
                    Variant =
                        it.Answer == UnseenAnswer.ContactMe ? "asks"
                        : it.IsCase ? "case"
                        : null,
                    To = $"/org/unseen/{it.Node}",
                    Name = new WorkItemName(it.Name, it.Member),
                })
                .Concat(
                    (await Absent(nodes, now))
                        .Where(it => it.Member != officer.Member)
                        .Select(static it => new WorkItem(WorkItemKind.Absent, it.Member, null, it.At, null)
                        {
                            To = $"/org/unseen/{it.Node}",
                            Name = new WorkItemName(it.Name, it.Member),
                        })
                );
    }

    // Presence is asked again here, so that a line ends the moment its member comes into any room.
    private Task<IReadOnlyList<UnseenMember>> Read(Sql which, DateTimeOffset now, int max) =>
        database.Query<UnseenMember>(
            $"""
            select x.member, x.name, x.node, x.node_name, x.path, x.since, x.last_present, x.missed, x.line_at,
                x.is_case, w.answer, who.name as answered_by, w.at as answered_at,
                case when w.answer <> 'ContactMe' and w.until > {now} then w.until end as quiet_until,
                case when exists (select 1 from transfer_member t where t.member = x.member and t.running = 1) then 1
                    else 0 end as moving
            from (
                select u.member, m.name, u.node, b.name as node_name, home.path, u.since,
                ({Presences.Last($"u.member", $"u.node")}) as last_present, u.missed, u.line_at,
                    case when u.case_at <= {now} then 1 else 0 end as is_case
                from unseen u join member m on m.id = u.member join node home on home.id = m.node
                    join node b on b.id = u.node
                where {which} and u.line_at <= {now} and (home.id = u.node or home.parent = u.node)) x
            left join unseen_answer w on w.id = (select l.id from unseen_answer l where l.member = x.member
                and l.at >= x.since order by l.at desc, l.id desc limit 1)
            left join member who on who.id = w.actor
            where coalesce(x.last_present, 0) <= x.since order by x.since, x.member limit {max}
            """
        );
}
