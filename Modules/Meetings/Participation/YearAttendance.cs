using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>What the record of a meeting says about one member, without the times.</summary>
public enum YearMark
{
    Present,
    Excused,

    /// <summary>补学</summary>
    CaughtUp,
    Absent,

    /// <summary>Absent, and had never signed in.</summary>
    NotJoined,
}

[method: ExplicitConstructor]
public sealed record YearMeeting(string Id, string Topic, GatheringType Type, DateTimeOffset At)
{
    /// <summary>补录</summary>
    public BackfillNote? Backfill { get; init; }

    /// <summary>Only if it is for the year before that of its date.</summary>
    public int? ForYear { get; init; }
}

/// <param name="Disputed">The member says that it is wrong, and nobody has decided yet.</param>
public sealed record MarkedMeeting(YearMeeting Meeting, YearMark Mark, bool Disputed);

/// <summary>
/// Who came to the year's meetings. The table of a branch, a member's file and the member's own page all read it here, so
/// they cannot differ. It holds the meetings of the member's branch and its groups, and those that a level above held for
/// everybody, also before a merge or a move. Virtual branches and committees above keep their attendance to themselves.
/// </summary>
public sealed class YearAttendance(
    HubDatabase database,
    IAttendanceDisputes disputes,
    MemberQueries roster,
    Backfills backfills,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int FirstYear = 2000;

    /// <summary>The running year where none is asked for; null for one that cannot have meetings.</summary>
    public Period? Year(int? requested)
    {
        var today = calendar.DateOf(clock.Now());
        var year = requested ?? today.Year;
        return year < FirstYear || year > today.Year ? null : Period.From(Cycle.Year, new DateOnly(year, 1, 1));
    }

    /// <summary>The meetings at which somebody of the node or its groups was expected, the earliest first.</summary>
    public async Task<IReadOnlyList<YearMeeting>> Meetings(NodeRow node, Period year, CancellationToken cancellation)
    {
        var meetings = await database.Query<YearMeeting>(
            $"""
            select g.id, g.topic, g.type, g.opened_at as at, {ForYear(year)}
            from gathering g
            where {await Counts(node, year, cancellation)} and exists (select 1 from member m cross join roster_line r
                where r.gathering = g.id and r.member = m.id and {IsListed(
                node,
                year
            )} and 1 in (r.expected, r.unmarked))
            order by g.opened_at, g.id
            """,
            cancellation
        );
        return await WithNotes(meetings);
    }

    /// <summary>A page of the people of the node's table, by name.</summary>
    public Task<IReadOnlyList<MemberLine>> People(
        NodeRow node,
        Period year,
        string? after,
        CancellationToken cancellation
    ) => roster.Page(IsListed(node, year), "", after, Paging.Max, cancellation);

    /// <summary>By member, the earliest first.</summary>
    /// <param name="node">Where they are on the roster, or the branch of their groups.</param>
    public async Task<ILookup<string, MarkedMeeting>> Marks(
        NodeRow node,
        string[] members,
        Period year,
        CancellationToken cancellation
    )
    {
        Sql own = $"gathering = r.gathering and member = r.member";
        var rows = await database.Query<MarkRow>(
            $"""
            select r.member, g.id, g.topic, g.type, g.opened_at as at, {ForYear(year)},
                case when exists (select 1 from attendance_mark where {own} and inside = 1) then 'Present'
                    when exists (select 1 from catch_up where {own}) then 'CaughtUp'
                    when exists (select 1 from excuse where {own}) then 'Excused'
                    when r.not_joined = 1 then 'NotJoined'
                    else 'Absent' end as mark
            from gathering g cross join roster_line r
            where r.gathering = g.id and r.member in {members} and r.expected = 1 and {await Counts(
                node,
                year,
                cancellation
            )}
            order by g.opened_at, g.id
            """,
            cancellation
        );
        var disputed = await disputes.FindOpenDisputes(members);
        var notes = await backfills.Get([.. rows.Select(static it => it.Id).Distinct()]);
        return rows.ToLookup(
            static it => it.Member,
            it => new MarkedMeeting(
                new YearMeeting(it.Id, it.Topic, it.Type, it.At)
                {
                    ForYear = it.ForYear,
                    Backfill = notes.GetValueOrDefault(it.Id),
                },
                it.Mark,
                disputed.Contains((it.Member, it.Id))
            )
        );
    }

    /// <summary>By member: the meetings that expected them, and whose records give only counts.</summary>
    public async Task<ILookup<string, string>> Unrecorded(
        IEnumerable<YearMeeting> meetings,
        CancellationToken cancellation
    )
    {
        string[] ids = [.. meetings.Where(static it => it.Backfill is not null).Select(static it => it.Id)];
        var rows = await database.Query<(string Member, string Meeting)>(
            $"select member, gathering from roster_line where gathering in {ids} and unmarked = 1",
            cancellation
        );
        return rows.ToLookup(static it => it.Member, static it => it.Meeting);
    }

    /// <summary>The same for one member's own row.</summary>
    public async Task<YearMeeting[]> Unrecorded(
        NodeRow node,
        string member,
        Period year,
        CancellationToken cancellation
    )
    {
        var meetings = await database.Query<YearMeeting>(
            $"""
            select g.id, g.topic, g.type, g.opened_at as at, {ForYear(year)}
            from roster_line r join gathering g on g.id = r.gathering
            where r.member = {member} and r.unmarked = 1 and {await Counts(node, year, cancellation)}
            order by g.opened_at, g.id
            """,
            cancellation
        );
        return await WithNotes(meetings);
    }

    /// <summary>By member: the meetings that were held before they came to the branch, or after they had left it.</summary>
    public async Task<ILookup<string, string>> Elsewhere(
        NodeRow node,
        string[] members,
        IEnumerable<YearMeeting> meetings,
        ILookup<string, MarkedMeeting> marks,
        CancellationToken cancellation
    )
    {
        var own = await OwnNodes(node, cancellation);
        var returned = await database.Query<string>(
            $"select member from past_stay where member in {members}",
            cancellation
        );
        var found = new List<(string Member, string Meeting)>();
        foreach (var meeting in meetings)
        {
            var unsure = Array.FindAll(members, it =>
                returned.Contains(it)
                    ? marks[it].All(mark => mark.Meeting.Id != meeting.Id)
                    : !IsBetweenMarks(it, meeting.At)
            );
            if (unsure.Length == 0)
            {
                continue;
            }

            Sql ids = $"select id from member where id in {unsure}";
            var there = await database.Query<string>(
                $"select p.id from ({RosterAsItWas.People(ids, meeting.At)}) p where p.node in {own}",
                cancellation
            );
            found.AddRange(unsure.Except(there).Select(it => (it, meeting.Id)));
        }

        return found.ToLookup(static it => it.Member, static it => it.Meeting);

        bool IsBetweenMarks(string member, DateTimeOffset at) =>
            marks[member].FirstOrDefault()?.Meeting.At <= at && at <= marks[member].Last().Meeting.At;
    }

    private async Task<YearMeeting[]> WithNotes(IReadOnlyList<YearMeeting> meetings)
    {
        var notes = await backfills.Get([.. meetings.Select(static it => it.Id)]);
        return [.. meetings.Select(it => it with { Backfill = notes.GetValueOrDefault(it.Id) })];
    }

    /// <summary>The node's branch with its groups, and what was merged into them.</summary>
    private async Task<string[]> OwnNodes(NodeRow node, CancellationToken cancellation)
    {
        var branch = node.Kind == NodeKind.Group ? node.Parent! : node.Id;
        return [.. await database.Query<string>(TreeAsItWas.WithPredecessors(branch), cancellation)];
    }

    /// <summary>A condition on the gathering <c>g</c>.</summary>
    private async Task<Sql> Counts(NodeRow node, Period year, CancellationToken cancellation)
    {
        var own = await OwnNodes(node, cancellation);
        string[] above = [.. await database.Query<string>(TreeAsItWas.EverAbove(own), cancellation)];
        string[] ofCommittees =
        [
            .. Enum.GetValues<GatheringType>().Where(static it => it.IsCommittee()).Select(static it => $"{it}"),
        ];
        string[] hosts = [.. own, .. above];
        Sql counts = $"""
            g.node in {hosts} and {FigureQueries.IsHeld}
                and {CountedYear.Is(year, $"g.opened_at", $"g.for_year", calendar)}
                and g.opened_at < {EndOf(node, year.Next)}
                and (g.node in {own} or not (g.type in {ofCommittees}))
            """;
        return counts;
    }

    /// <summary>
    /// A condition on the member <c>m</c>: they belonged to the node at the year's end, or have left and one of its own meetings
    /// of that year expected them.
    /// </summary>
    private Sql IsListed(NodeRow node, Period year)
    {
        var (last, parts) = (EndOf(node, year).AddMilliseconds(-1), TreeAsItWas.Parts(node.Id));
        Sql partsThen = $"select id from node where id = {node.Id} union {TreeAsItWas.IdsOfPartsAt([node.Id], last)}";
        Sql listed = $"""
            m.id in (select p.id from ({RosterAsItWas.OnRoster(partsThen, last)}) p
                union select was.member from gathering held cross join roster_line was
                where was.gathering = held.id and was.member in ({RosterAsItWas.EverOn(
                parts
            )}) and {RosterAsItWas.IsReal($"was.member")}
                    and 1 in (was.expected, was.unmarked) and held.node in ({parts})
                    and held.state || '' in ('Closed', 'Signed') and held.trial = 0
                    and {CountedYear.Is(year, $"held.opened_at", $"held.for_year", calendar)})
            """;
        return listed;
    }

    private Sql ForYear(Period year) =>
        $"case when g.opened_at >= {year.Ends(calendar)} then g.for_year end as for_year";

    private DateTimeOffset EndOf(NodeRow node, Period year) =>
        node.EndedAt < year.Ends(calendar) ? node.EndedAt.Value : year.Ends(calendar);

    [method: ExplicitConstructor]
    private sealed record MarkRow(
        string Member,
        string Id,
        string Topic,
        GatheringType Type,
        DateTimeOffset At,
        int? ForYear,
        YearMark Mark
    );
}
