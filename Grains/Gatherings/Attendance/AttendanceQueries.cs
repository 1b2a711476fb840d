using Platform.Storage.Queries;

namespace Grains.Gatherings;

/// <summary>A member's own attendance at one gathering; <paramref name="Share"/> is 0–1 of its length.</summary>
public sealed record OwnAttendance(
    string Gathering,
    string Topic,
    DateTimeOffset OpenedAt,
    int Seconds,
    double Share,
    Presence Presence,
    bool Disputed
);

/// <summary>A gathering's activity minute by minute, with totals of speakers and attendance.</summary>
public sealed record Timeline(
    DateTimeOffset From,
    DateTimeOffset To,
    TimelineMinute[] Minutes,
    Speakers Speakers,
    IReadOnlyList<CategoryAttendance> ByCategory
);

/// <summary>One minute of a timeline: messages sent, people inside at its end, and people who joined or left.</summary>
public sealed record TimelineMinute(DateTimeOffset At, int Messages, int Inside, int Joined, int Left);

/// <summary>Members on the roster by how often they spoke: not at all, once, more than once.</summary>
[method: ExplicitConstructor]
public sealed record Speakers(int None, int One, int More);

/// <summary>How many members of one category and membership relation were expected, and how many came.</summary>
[method: ExplicitConstructor]
public sealed record CategoryAttendance(Category Category, Relation Relation, int Expected, int Present);

/// <summary>
/// Database queries for attendance reports: a gathering's (meeting's) roster, a member's own history, and a timeline.
/// They are computed from attendance marks, the stored "came in" and "went out" events of each member. The roster is
/// the list of participants that was frozen when the gathering opened.
/// </summary>
public sealed class AttendanceQueries(HubDatabase database, IAttendanceDisputes disputes) : IFeature
{
    private const long MillisecondsPerMinute = 60_000;

    /// <summary>A safety cap on the timeline's length. Real gatherings last only hours.</summary>
    private const int MaxMinutes = 24 * 60;

    /// <summary>
    /// Returns a page of the frozen roster, skipping the first <paramref name="after"/> lines, and the offset of the
    /// next page. Both offsets count all lines, before any filter.
    /// </summary>
    public async Task<(RosterStatus[] Lines, int? Next)> Roster(
        GatheringSummary gathering,
        int after,
        int count,
        Presence? only,
        CancellationToken cancellation = default
    )
    {
        var (id, wanted) = (gathering.Info.Id, only?.ToString() ?? "");
        // "unmarked" lines are left out: the meeting was entered afterwards, and nobody noted whether they came. The
        // test of client_id matches a partial index. Eligible means "may vote", and granted "only by a policy".
        var lines = await database.Query<LineRow>(
            $"""
            select r.member, r.name, r.unit, r.category, r.relation, r.expected, r.eligible, r.granted,
                (select e.reason from excuse e where e.gathering = r.gathering and e.member = r.member) as reason,
                (select count(*) from message m
                    where m.gathering = r.gathering and m.author = r.member and m.client_id is not null
                        and m.kind = 'Message' and not {LogQueries.IsRecalled}) as messages
            from roster_line r
            where r.gathering = {id} and r.unmarked = 0
                and r.member >= (select member from roster_line where gathering = {id} order by member limit 1 offset {after})
                and ({wanted} = '' or (r.expected = 1 and {wanted} =
                    case when (select 1 from attendance_mark a
                            where a.gathering = r.gathering and a.member = r.member and a.inside = 1 limit 1) = 1 then 'Present'
                        when (select 1 from excuse e where e.gathering = r.gathering and e.member = r.member) = 1 then 'Excused'
                        else 'Absent' end))
            order by r.member limit {Paging.Clamp(count)}
            """,
            cancellation
        );
        if (lines.Count == 0)
        {
            return ([], null);
        }

        var marks = (
            await database.Query<AttendanceMark>(
                $"""
                select member, inside, at from attendance_mark
                where gathering = {id} and member in {lines.Select(static line => line.Member).ToArray()}
                order by id
                """,
                cancellation
            )
        ).ToLookup(static mark => mark.Member);
        var isFolded = await database.First<bool>($"select case when {IsFolded(id)} then 1 else 0 end", cancellation);
        var (disputed, corrected) = (await disputes.GetDisputingMembers(id), await disputes.GetOriginalMarks(id));
        // The audit's detail is the id of the marked member. Appending '' keeps the query off any index on action.
        var markedByHand = (
            await database.Query<string>(
                $"select detail from audit where subject = {id} and action || '' = {MinutesActions.Mark}",
                cancellation
            )
        ).ToHashSet();
        var opened = gathering.Terms.OpenedAt ?? gathering.Info.OpensAt;
        var ended = gathering.Terms.ClosedAt ?? gathering.Terms.ClosesAt;
        return (
            [
                .. lines.Select(line =>
                {
                    var stay = Stay.From(marks[line.Member], opened, ended);
                    MeetingMark? originalMark = corrected.TryGetValue(line.Member, out var first) ? first : null;
                    // A correction counts the member as present from the opening, so the real arrival time is unknown.
                    var isCorrected = originalMark is not null || markedByHand.Contains(line.Member);
                    var isArrivalTimeKnown = !isFolded && !(isCorrected && stay.FirstIn == opened);
                    return new RosterStatus(
                        new RosterLine(
                            line.Member,
                            line.Name,
                            line.Unit,
                            line.Category,
                            line.Relation,
                            line.Expected,
                            line.Eligible
                        )
                        {
                            Granted = line.Granted,
                        },
                        stay.ToPresence(line.Reason is not null),
                        stay.Inside,
                        isArrivalTimeKnown ? stay.FirstIn : null,
                        stay.Seconds,
                        line.Messages,
                        line.Reason
                    )
                    {
                        Disputed = disputed.Contains(line.Member),
                        CorrectedFrom = originalMark,
                    };
                }),
            ],
            lines.Count == Paging.Clamp(count)
                ? await database.First<int>(
                    $"select count(*) from roster_line where gathering = {id} and member <= {lines[^1].Member}",
                    cancellation
                )
                : null
        );
    }

    /// <summary>A SQL condition: attendance was compacted to totals, so the marks' times are not real.</summary>
    public static Sql IsFolded(string gathering) =>
        $"exists (select 1 from gathering f where f.id = {gathering} and f.folded_to is not null)";

    /// <summary>The member's last gatherings, the latest first.</summary>
    public async Task<OwnAttendance[]> GetOwnHistory(string member, CancellationToken cancellation = default)
    {
        var gatherings = await database.Query<OwnRow>(
            $"""
            select g.id, g.topic, g.opens_at, coalesce(g.opened_at, g.opens_at) as opened,
                coalesce(g.closed_at, g.alive_at) as ended,
                case when e.member is null then 0 else 1 end as excused
            from roster_line r
            join gathering g on g.id = r.gathering
            left join excuse e on e.gathering = g.id and e.member = r.member
            where r.member = {member} and r.unmarked = 0 and g.trial = 0 and g.voided = 0
            order by g.opens_at desc, g.id limit {Paging.Max}
            """,
            cancellation
        );
        var marks = (
            gatherings.Count == 0
                ? []
                : await database.Query<OwnMark>(
                    $"""
                    select gathering, member, inside, at from attendance_mark
                    where member = {member} and gathering in {gatherings.Select(static row => row.Id).ToArray()}
                    order by id
                    """,
                    cancellation
                )
        ).ToLookup(static mark => mark.Gathering, static mark => new AttendanceMark(mark.Member, mark.Inside, mark.At));
        var disputed = await disputes.GetDisputedMeetings(member);
        return
        [
            .. gatherings.Select(row =>
            {
                var stay = Stay.From(marks[row.Id], row.Opened, row.Ended);
                var length = (int)(row.Ended - row.Opened).TotalSeconds;
                var share = length <= 0 ? 0 : Math.Round(Math.Clamp((double)stay.Seconds / length, 0, 1), 3);
                return new OwnAttendance(
                    row.Id,
                    row.Topic,
                    row.OpensAt,
                    stay.Seconds,
                    share,
                    stay.ToPresence(row.Excused),
                    disputed.Contains(row.Id)
                );
            }),
        ];
    }

    /// <summary>
    /// Returns anonymous figures for every minute, including empty ones, from the opening to the closing (or to the
    /// gathering's last recorded activity).
    /// </summary>
    public async Task<Timeline?> Timeline(string gathering, CancellationToken cancellation = default)
    {
        var span = await database.First<SpanRow>(
            $"""
            select coalesce(opened_at, opens_at) as opened, closed_at as closed, alive_at as alive, proceedings
            from gathering where id = {gathering}
            """,
            cancellation
        );
        if (span is null)
        {
            return null;
        }

        string[] observers = [.. Proceedings.Parse(span.Proceedings).Observers.Select(static it => it.Member)];
        // A member's marks cover all their devices, so in and out alternate, and ins minus outs is the number inside.
        var activityByMinute = (
            await database.Query<MinuteRow>(
                $"""
                select e.at / 60000 as minute, cast(sum(e.said) as bigint) as messages,
                    cast(sum(e.came) as bigint) as joined, cast(sum(e.went) as bigint) as gone
                from (
                    select at, 1 as said, 0 as came, 0 as went from message m where gathering = {gathering}
                        and kind = 'Message' and not {LogQueries.IsRecalled}
                    union all
                    select at, 0, case when inside = 1 then 1 else 0 end, case when inside = 1 then 0 else 1 end
                    from attendance_mark
                    where gathering = {gathering} and not (member in {observers}) and not {IsFolded(gathering)}) e
                group by e.at / 60000
                """,
                cancellation
            )
        ).ToDictionary(static row => row.Minute);
        // Minutes are numbered from the Unix epoch, as in the query above.
        var first = span.Opened / MillisecondsPerMinute;
        var last = Math.Clamp((span.Closed ?? span.Alive) / MillisecondsPerMinute, first, first + MaxMinutes - 1);
        var inside = activityByMinute.Values.Where(row => row.Minute < first).Sum(static row => row.Joined - row.Gone);
        var minutes = new TimelineMinute[last - first + 1];
        for (var i = 0; i < minutes.Length; i++)
        {
            var activity = activityByMinute.GetValueOrDefault(first + i) ?? new MinuteRow(0, 0, 0, 0);
            inside += activity.Joined - activity.Gone;
            minutes[i] = new TimelineMinute(
                ((first + i) * MillisecondsPerMinute).Moment(),
                activity.Messages,
                inside,
                activity.Joined,
                activity.Gone
            );
        }

        // Unlike the counts above, this omits every message that was ever hidden, not only those recalled by authors.
        var speakers = await database.First<Speakers>(
            $"""
            select (select count(*) from roster_line where gathering = {gathering}) - count(*) as none,
                count(case when p.messages = 1 then 1 end) as one, count(case when p.messages > 1 then 1 end) as more
            from (select m.author, count(*) as messages from message m
                where m.gathering = {gathering} and m.client_id is not null and m.kind = 'Message'
                    and not exists (select 1 from message h where h.gathering = m.gathering and h.target = m.seq and h.kind = 'Hidden')
                group by m.author) p
            where (select 1 from roster_line r where r.gathering = {gathering} and r.member = p.author) = 1
            """,
            cancellation
        );
        var categories = await database.Query<CategoryAttendance>(
            $"""
            select r.category, r.relation, count(case when r.expected = 1 then 1 end) as expected,
                count((select 1 from attendance_mark a
                    where a.gathering = r.gathering and a.member = r.member and a.inside = 1 limit 1)) as present
            from roster_line r where r.gathering = {gathering} group by r.category, r.relation
            """,
            cancellation
        );
        return new Timeline(
            span.Opened.Moment(),
            (span.Closed ?? ((last + 1) * MillisecondsPerMinute)).Moment(),
            minutes,
            speakers!,
            [.. categories.OrderBy(static row => row.Category).ThenBy(static row => row.Relation)]
        );
    }

    [method: ExplicitConstructor]
    private sealed record LineRow(
        string Member,
        string Name,
        string Unit,
        Category Category,
        Relation Relation,
        bool Expected,
        bool Eligible,
        bool Granted,
        string? Reason,
        int Messages
    );

    [method: ExplicitConstructor]
    private sealed record OwnRow(
        string Id,
        string Topic,
        DateTimeOffset OpensAt,
        DateTimeOffset Opened,
        DateTimeOffset Ended,
        bool Excused
    );

    [method: ExplicitConstructor]
    private sealed record OwnMark(string Gathering, string Member, bool Inside, DateTimeOffset At);

    [method: ExplicitConstructor]
    private sealed record SpanRow(long Opened, long? Closed, long Alive, string? Proceedings);

    [method: ExplicitConstructor]
    private sealed record MinuteRow(long Minute, int Messages, int Joined, int Gone);
}

/// <summary>
/// One member's time in a gathering: the sum of the intervals between their ordered marks, clipped to the gathering's
/// start and end. An open interval runs to the end, or to the last recorded activity if the gathering still runs.
/// </summary>
/// <param name="Seconds">Whole seconds inside.</param>
public readonly record struct Stay(DateTimeOffset? FirstIn, bool Inside, int Seconds)
{
    public static Stay From(IEnumerable<AttendanceMark> marks, DateTimeOffset opened, DateTimeOffset ended)
    {
        DateTimeOffset? first = null;
        DateTimeOffset? since = null;
        var time = TimeSpan.Zero;
        foreach (var mark in marks)
        {
            if (mark.Inside)
            {
                first ??= mark.At;
                // A second "in" without an "out" between continues the interval.
                since ??= mark.At;
            }
            else if (since is { } start)
            {
                time += Within(start, mark.At);
                since = null;
            }
        }

        time += since is { } open ? Within(open, ended) : TimeSpan.Zero;
        return new Stay(first, since is not null, (int)time.TotalSeconds);

        TimeSpan Within(DateTimeOffset from, DateTimeOffset to)
        {
            from = from < opened ? opened : from;
            to = to > ended ? ended : to;
            return to > from ? to - from : TimeSpan.Zero;
        }
    }

    public Presence ToPresence(bool excused) =>
        FirstIn is not null ? Presence.Present
        : excused ? Presence.Excused
        : Presence.Absent;
}

/// <summary>Action names for the audit trail. They are stored: never rename one.</summary>
public static class RosterActions
{
    public const string Look = "roster.look";
}
