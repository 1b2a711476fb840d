using Platform.Storage.Queries;

namespace Grains.Gatherings;

/// <summary>A gathering without its attendance figures, which <c>FigureQueries</c> reads.</summary>
/// <param name="Head">The sequence number of its last log entry.</param>
public sealed record GatheringSummary(GatheringInfo Info, GatheringTerms Terms, string Epoch, long Head)
{
    /// <summary>How many have asked to be excused from a planned gathering, which has no roster yet.</summary>
    public int ExcusedAhead { get; init; }

    /// <summary>Whether it was held without Hub and recorded afterwards (事后录入 or 补录).</summary>
    public bool IsEnteredLate { get; init; }

    /// <summary>Whether its figures come from a paper ledger (台账) that does not name everybody.</summary>
    public bool IsCounted { get; init; }
}

/// <summary>Which gatherings a list holds.</summary>
public enum GatheringScope
{
    /// <summary>Open now.</summary>
    Live,

    /// <summary>Planned, the next first.</summary>
    Planned,

    /// <summary>Closed or signed, the latest first.</summary>
    Recent,
}

/// <summary>
/// One member's attendance at a gathering. <paramref name="Inside"/> says whether they are in the room now, on any
/// device. <paramref name="Expected"/> is null if no frozen roster lists the member.
/// <paramref name="MayLapse"/> says whether their place can end with an office or membership (see <see cref="LapsedPlaces"/>).
/// </summary>
[method: ExplicitConstructor]
public sealed record RosterPlace(string Gathering, bool? Expected, Presence Presence, bool Inside, bool MayLapse);

/// <summary>
/// Reads gatherings for lists and pages directly from the database, without their grains. A member's gatherings are
/// those whose roster (participant list) has them or, before the roster is frozen at the opening, those that would invite them. An
/// officer's are those of their organisation and all below it.
/// </summary>
public sealed class GatheringQueries(HubDatabase database) : IFeature
{
    /// <summary>From this many meetings in a subtree, <see cref="LatestBelow"/> scans instead of sorting.</summary>
    private const int ManyMeetings = 200;

    public async Task<GatheringSummary?> Find(string id, CancellationToken cancellation = default) =>
        await Read($"g.id = {id}", cancellation) is [var one] ? one : null;

    public Task<IReadOnlyList<GatheringSummary>> FindMany(string[] ids, CancellationToken cancellation) =>
        Read($"g.id in {ids} order by g.opens_at desc, g.id", cancellation);

    public Task<IReadOnlyList<GatheringSummary>> ListForMember(
        string member,
        GatheringScope scope,
        int? count = null,
        string? before = null,
        CancellationToken cancellation = default
    )
    {
        // A past gathering has a frozen roster, so the member's roster lines find it directly. Only ids are sorted. With
        // "between", SQLite reads the times from the narrow index gathering_when. With "=", it reads each whole row.
        Sql own = $"""
            g.id in (select own.id
                from (select r.gathering as id from roster_line r where r.member = {member}
                    union all select id from gathering where recorder = {member} and not exists (
                        select 1 from roster_line r where r.gathering = gathering.id and r.member = {member})) own
                order by (select g.opens_at from gathering g
                    where g.id between own.id and own.id and {IsOver} {After(before)}) desc nulls last, own.id
                limit {Paging.Clamp(count)})
            """;
        return List(scope, scope == GatheringScope.Recent ? own : Covers(member), before, count, cancellation);
    }

    /// <summary>
    /// Returns the member's planned gatherings, including the later meetings of a year's plan, which the other lists
    /// omit.
    /// </summary>
    public Task<IReadOnlyList<GatheringSummary>> AllPlanned(string member, CancellationToken cancellation) =>
        Read($"g.state = 'Planned' and {Covers(member)} order by g.opens_at, g.id limit {Paging.Max}", cancellation);

    /// <summary>
    /// Tells whether the actor, their branch or their offices may have live or planned gatherings. The caller can skip
    /// the queries of a scope that is not returned. Past gatherings are not looked at.
    /// </summary>
    public async Task<GatheringScope[]> GetPossibleScopes(Actor actor, CancellationToken cancellation)
    {
        // An officer with a post outside their home node may see gatherings anywhere, so any gathering counts for them.
        var names = await database.Query<string>(
            $"""
            select distinct case when g.state = 'Open' then 'Live' else 'Planned' end from gathering g
            where g.state in ('Open', 'Planned') and ({MayCover(actor)}
                or (g.node_path >= {actor.Branch.Path} and g.node_path < {Paths.End(actor.Branch.Path)})
                or {actor.Offices.Any(office => office.Path != actor.Path)} = 1)
            """,
            cancellation
        );
        return [.. names.Select(Enum.Parse<GatheringScope>)];
    }

    /// <summary>Returns the gatherings of the organisation at <paramref name="path"/> and of all below it.</summary>
    public Task<IReadOnlyList<GatheringSummary>> ListInSubtree(
        string path,
        GatheringScope scope,
        int? count = null,
        string? before = null,
        CancellationToken cancellation = default
    ) =>
        List(
            scope,
            scope == GatheringScope.Recent ? LatestBelow(path, before, count) : IsBelow($"g.node_path", path),
            before,
            count,
            cancellation
        );

    /// <summary>Returns the member's attendance at each of the gatherings.</summary>
    public async Task<IReadOnlyList<RosterPlace>> Places(
        string member,
        string[] gatherings,
        CancellationToken cancellation = default
    ) =>
        gatherings.Length == 0
            ? []
            : await database.Query<RosterPlace>(
                $"""
                select g.id as gathering, r.expected,
                    case when exists (select 1 from attendance_mark a where a.gathering = g.id and a.member = {member}
                        and a.inside = 1) then 'Present'
                        when exists (select 1 from excuse e where e.gathering = g.id and e.member = {member})
                            then 'Excused'
                        else 'Absent' end as presence,
                    coalesce((select a.inside from attendance_mark a where a.gathering = g.id and a.member = {member}
                        order by a.id desc limit 1), 0) as inside,
                    case when {LapsedPlaces.MayLapse} then 1 else 0 end as may_lapse
                from gathering g left join roster_line r on r.gathering = g.id and r.member = {member}
                where g.id in {gatherings}
                """,
                cancellation
            );

    /// <summary>
    /// Returns those of the members who are invited to a gathering that spans several units, and whether each is
    /// expected to attend.
    /// </summary>
    public async Task<Dictionary<string, bool>> Invited(
        string gathering,
        string[] members,
        CancellationToken cancellation = default
    ) =>
        (
            await database.Query<(string Member, long Expected)>(
                $"""
                select member, expected from (
                    select m.id as member, coalesce(r.expected, {Rosters.Invitation}) as expected
                    from gathering g join member m on m.id in {members} left join roster_line r on r.gathering = g.id
                        and r.member = m.id
                    where g.id = {gathering}) asked
                where expected is not null
                """,
                cancellation
            )
        ).ToDictionary(static row => row.Member, static row => row.Expected == 1, StringComparer.Ordinal);

    /// <param name="before">
    /// The id of the last gathering on the previous page, in a list that has the latest first.
    /// </param>
    private Task<IReadOnlyList<GatheringSummary>> List(
        GatheringScope scope,
        Sql condition,
        string? before,
        int? count,
        CancellationToken cancellation
    )
    {
        Sql list = scope switch
        {
            GatheringScope.Live => $"g.state = 'Open' and {condition} {After(before)} order by g.opens_at desc, g.id",
            GatheringScope.Planned =>
                $"g.state = 'Planned' and {condition} {After(before)} and {IsNextOfPlan} order by g.opens_at, g.id",
            _ => $"{IsOver} and {condition} {After(before)} order by g.opens_at desc, g.id",
        };
        return Read($"{list} limit {Paging.Clamp(count)}", cancellation);
    }

    /// <summary>
    /// A condition that selects the latest past meetings of a subtree. If the subtree has few meetings, it is fastest
    /// to sort them all. If it has many, it is faster to scan all meetings from the latest. The statement has one half
    /// for each plan, and gives the other half a limit of 0. Appending <c>''</c> to the path keeps the second half from
    /// using the path's index.
    /// </summary>
    private static Sql LatestBelow(string path, string? before, int? count) =>
        $"""
            g.id in (
                select id from (select g.id from gathering g
                    where {IsBelow($"g.node_path", path)} and {IsOver} {After(before)} order by g.opens_at desc, g.id
                    limit case when {CountBelow(path)} < {ManyMeetings} then {Paging.Clamp(count)} else 0 end) few
                union all
                select id from (select g.id from gathering g
                    where {IsBelow($"g.node_path || ''", path)} and {IsOver} {After(
                before
            )} order by g.opens_at desc, g.id
                    limit case when {CountBelow(path)} < {ManyMeetings} then 0 else {Paging.Clamp(count)} end) many)
            """;

    /// <summary>Counts the subtree's meetings, but stops at <see cref="ManyMeetings"/>.</summary>
    private static Sql CountBelow(string path) =>
        $"(select count(*) from (select 1 from gathering where {IsBelow($"node_path", path)} limit {ManyMeetings}) found)";

    private static Sql IsBelow(Sql column, string path) => $"{column} >= {path} and {column} < {Paths.End(path)}";

    /// <summary>
    /// The condition for a past meeting. It is worded exactly like the partial index <c>gathering_past</c>. With <c>in</c>, SQLite would start from all
    /// past meetings.
    /// </summary>
    private static Sql IsOver => $"g.state not in ('Planned', 'Open', 'Cancelled') and g.trial = 0";

    /// <summary>The paging condition: the gathering is listed after the one with the id <paramref name="before"/>. It is empty for the first page.</summary>
    private static Sql After(string? before) =>
        before is null
            ? (Sql)$""
            : $"and g.opens_at <= {OpeningOf(before)} and (g.opens_at < {OpeningOf(before)} or g.id > {before})";

    private static Sql OpeningOf(string id) => $"(select opens_at from gathering where id = {id})";

    private async Task<IReadOnlyList<GatheringSummary>> Read(Sql condition, CancellationToken cancellation) =>
        [
            .. (
                await database.Query<SummaryRow>(
                    $"""
                    select g.id, g.node, g.node_path, g.node_name, g.subtree, g.type, g.topic, g.activists, g.summoner,
                        g.summoner_name,
                        g.opens_at, g.summoned_at, g.state, g.opened_at, g.closes_at, g.closed_at, g.slow_seconds,
                            g.epoch, g.head, g.clock_set, g.emergency,
                        g.place, g.guests, g.proceedings, g.chaired, g.sms, g.activity, g.trial, g.voided, g.for_year,
                        g.branches,
                        case when g.state = 'Planned' then (select count(*) from excuse e where e.gathering = g.id)
                            else 0 end as excused_ahead,
                        case when late.gathering is null then 0 else 1 end as is_entered_late,
                        case when late.counted_expected is null then 0 else 1 end as is_counted
                    from gathering g left join late_entry late on late.gathering = g.id where {condition}
                    """,
                    cancellation
                )
            ).Select(static row => new GatheringSummary(row.Info, row.Terms, row.Epoch, row.Head)
            {
                ExcusedAhead = row.ExcusedAhead,
                IsEnteredLate = row.IsEnteredLate,
                IsCounted = row.IsCounted,
            }),
        ];

    /// <summary>
    /// An SQL condition: the gathering <c>g</c> is for this member. The alternatives are, in order: on the frozen
    /// roster; the minute-taker; invited by a list (Invitation is null otherwise); and, before the freeze, a committee
    /// member at its meeting, an officer from another branch, a home member, or a member in another way, such as by an
    /// enterprise's seat. Replacing a path's final '/' with '0' gives the end of its subtree's range.
    /// </summary>
    public static Sql Covers(string member) =>
        $"""
            (
                (g.frozen = 1 and exists (select 1 from roster_line r where r.gathering = g.id
                and r.member = {member}))
                or g.recorder = {member}
                or ({InvitesByList} and exists (select 1 from member m where m.id = {member}
                    and {Rosters.Invitation} is not null))
                or (g.frozen = 0 and {IsCommitteeMeeting} and exists (
                    select 1 from office o
                    where o.member = {member} and o.node = g.node and {Rosters.CommitteePost}
                    and {Rosters.IsOfficeHeldAt($"g.opens_at")}))
                or (g.frozen = 0 and not ({InvitesByList}) and exists (
                    select 1 from office o join member m on m.id = o.member join node h on h.id = m.node
                    where o.member = {member} and o.node = g.node and {Rosters.SentIn($"g.node_path")}
                    and {Rosters.IsOfficeHeldAt($"g.opens_at")}))
                or (g.frozen = 0 and not ({IsCommitteeMeeting} or {InvitesByList}) and exists (
                    select 1 from member m join node n on n.id = m.node
                    where m.id = {member} and n.dissolved_at is null and {IsChosen}
                        and (n.id = g.node or (g.subtree = 1 and n.path >= g.node_path
                            and n.path < substr(g.node_path, 1, length(g.node_path) - 1) || '0'))
                        and (m.category in ('Full', 'Probationary', 'Disciplined')
                            or (g.activists = 1 and m.category in ('Activist', 'Applicant', 'Candidate')))))
                or (g.frozen = 0 and not ({IsCommitteeMeeting} or {InvitesByList}) and exists (
                    select 1 from membership s join node n on n.id = s.node join member m on m.id = s.member
                    where s.member = {member} and s.until is null and s.kind <> 'Home' and n.dissolved_at is null
                        and {IsChosen}
                        and (n.id = g.node or (g.subtree = 1 and n.path >= g.node_path
                            and n.path < substr(g.node_path, 1, length(g.node_path) - 1) || '0'))
                        and (s.kind <> 'Seat' or g.type in ('Flash', 'Lesson', 'ThemeDay'))
                        and (s.kind in ('Seat', 'Life') or m.category in ('Full', 'Probationary', 'Disciplined')
                            or (g.activists = 1 and m.category in ('Activist', 'Applicant', 'Candidate')))))
            )
            """;

    /// <summary>A year's plan has dozens of meetings, so lists show only the next of each of its series.</summary>
    private static Sql IsNextOfPlan =>
        $"""
            (g.in_year_plan = 0 or not exists (select 1 from gathering sooner
                where sooner.series = g.series and sooner.opens_at < g.opens_at and sooner.state = 'Planned'))
            """;

    private static Sql IsChosen => $"(g.branches is null or {ChosenBranches.Include($"g.branches")})";

    private static Sql IsCommitteeMeeting => $"g.type in ('BranchCommittee', 'PartyCommittee', 'DemocraticLife')";

    /// <summary>A cheap prefilter: it is true whenever <see cref="Covers"/> is, and costs a fraction of it.</summary>
    public static Sql MayCover(Actor actor) =>
        $"""
            (g.node in {NodePaths.LinesOf(actor)} or g.recorder = {actor.Member} or {InvitesByList}
                or g.node in (select o.node from office o where o.member = {actor.Member})
                or (select 1 from roster_line r where r.gathering = g.id and r.member = {actor.Member}) = 1)
            """;

    private static Sql InvitesByList => $"(g.type in ('Secretaries', 'JointActivity') or g.activity is not null)";

    private sealed class SummaryRow : GatheringData
    {
        public int ExcusedAhead { get; set; }

        public bool IsCounted { get; set; }
    }
}
