using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// Past meetings follow the roster. Somebody who was no member then is no longer expected, and a duplicate's attendance goes to
/// the record that is kept. The figures of a signed meeting, all ballots and the reasons for absence stay as they are.
/// </summary>
internal sealed class RosterAttendance(HubDatabase database) : IFeature, IRosterFollower
{
    private const string Struck = "struck";
    private const string Line = "line";
    private const string Mark = "mark";
    private const string Excused = "excuse";
    private const string CaughtUp = "catch-up";

    public Sql TookPart(Sql member) =>
        $"exists (select 1 from attendance_mark came where came.member = {member} and came.inside = 1)";

    public async Task<Changes> Apply(RosterStep step)
    {
        if (step.First.IsBranchCorrection)
        {
            return await LeaveWrongBranch(step);
        }

        if (!step.First.IsDeparture)
        {
            return new Changes();
        }

        Sql lines = $"""
            from roster_change c join roster_line r on r.member = c.member join gathering g on g.id = r.gathering
            where {step.Holds}
            """;
        var meetings = await database.Query<(string Id, GatheringState State)>(
            $"""
            select distinct g.id, g.state from roster_line r join gathering g on g.id = r.gathering
            where r.member in {step.Members} and g.opened_at >= {step.Since}
            """
        );
        var changes = meetings.Aggregate(new Changes(), static (all, it) => all.TouchGathering(it.Id));
        if (step.First.Other is { } kept)
        {
            return meetings.Any(static it => it.State == GatheringState.Open)
                ? ParticipationRefusals.MergeWhileOpen
                : changes.Then(Merge(step.First, kept, lines));
        }

        Sql absent = $"g.state = 'Closed' and g.opened_at >= {step.Since} and not {Came($"r.member", $"g.id")}";
        return changes.Then(Strike(step.People, $"{lines} and {absent}"));
    }

    public async Task<Changes> Undo(RosterChange change, DateTimeOffset now)
    {
        var (id, member, kept) = (change.Id, change.Member, change.Other ?? "");
        var meetings = await database.Query<string>($"select gathering from roster_line where member = {member}");
        // What has been signed since stays as it was signed, unless the duplicate's line only stood in for another.
        return meetings
            .Aggregate(new Changes(), static (all, it) => all.TouchGathering(it))
            .May(
                $"""
                update roster_line set expected = 1 where member = {member} and gathering in ({TouchedRows.Keys(
                    id,
                    Struck
                )})
                    and (gathering in ({TouchedRows.Keys(id, Line)})
                        or not exists (select 1 from gathering g where g.id = roster_line.gathering and g.state = 'Signed'))
                """
            )
            .May(
                $"update attendance_mark set member = {member} where member = {kept} and cast(id as text) in ({TouchedRows.Keys(id, Mark)})"
            )
            .May($"delete from excuse where member = {kept} and gathering in ({TouchedRows.Keys(id, Excused)})")
            .May($"delete from catch_up where member = {kept} and gathering in ({TouchedRows.Keys(id, CaughtUp)})")
            .May($"delete from roster_line where member = {kept} and gathering in ({TouchedRows.Keys(id, Line)})");
    }

    private async Task<Changes> LeaveWrongBranch(RosterStep step)
    {
        Sql branch = $"select case when kind = 'Group' then parent else id end from node where id = {step.First.Was}";
        Sql missed = $"""
            g.state = 'Closed' and not {Came($"r.member", $"g.id")}
                and g.node in (select id from node where id = ({branch}) or (parent = ({branch}) and kind = 'Group'))
            """;
        var meetings = await database.Query<string>(
            $"select g.id from roster_line r join gathering g on g.id = r.gathering where r.member = {step.First.Member} and {missed}"
        );
        Sql lines = $"""
            from roster_change c join roster_line r on r.member = c.member join gathering g on g.id = r.gathering
            where {step.Holds} and {missed}
            """;
        return meetings.Aggregate(Strike(step.People, lines), static (all, it) => all.TouchGathering(it));
    }

    private static Changes Merge(RosterChange merge, string kept, Sql lines)
    {
        var (id, duplicate) = (merge.Id, merge.Member);
        // A line opens the meeting's log, so none is given for a committee or a virtual branch.
        var ofCommittee = Sql.AnyOf(
            Enum.GetValues<GatheringType>()
                .Where(static it => it.IsCommittee())
                .Select(static it => (Sql)$"g.type = {it}")
        );
        Sql over = $"{lines} and g.state in ('Closed', 'Signed')";
        Sql isCopied = $"g.id in ({TouchedRows.Keys(id, Line)})";
        Sql marks = $"""
            select {id} as change, cast(a.id as text) as key
            from attendance_mark a join gathering g on g.id = a.gathering
            where a.member = {duplicate} and {Has($"roster_line")}
                and (g.state = 'Closed' or not {Came($"{kept}", $"g.id")})
            """;
        return new Changes()
            .May(
                Note(
                    Line,
                    $"{over} and not {ofCommittee} and substr(g.node, 1, 2) = 'b-' and r.lapsed = 0 and not {Has($"roster_line")}"
                )
            )
            .May(
                $"""
                insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible, on_site, not_joined, unmarked)
                select gathering, {kept}, name, unit, category, relation, expected, 0, on_site, not_joined, unmarked
                from roster_line where member = {duplicate} and gathering in ({TouchedRows.Keys(id, Line)})
                """
            )
            .Then(Strike($"({duplicate})", $"{over} and {Has($"roster_line")} and (g.state = 'Closed' or {isCopied})"))
            .May(TouchedRows.Note(Mark, marks))
            .May(
                $"update attendance_mark set member = {kept} where member = {duplicate} and cast(id as text) in ({TouchedRows.Keys(id, Mark)})"
            )
            .May(
                Note(Excused, $"{over} and g.id in ({TouchedRows.Keys(id, Struck)}) and {OnlyDuplicateHas($"excuse")}")
            )
            .May(
                $"""
                insert into excuse (gathering, member, reason, excused_by, at)
                select gathering, {kept}, {Excuse.NoReason}, excused_by, at from excuse
                where member = {duplicate} and gathering in ({TouchedRows.Keys(id, Excused)})
                """
            )
            .May(Note(CaughtUp, $"{over} and {Has($"roster_line")} and {OnlyDuplicateHas($"catch_up")}"))
            .May(
                $"""
                insert into catch_up (gathering, member, text, at) select gathering, {kept}, '', at from catch_up
                where member = {duplicate} and gathering in ({TouchedRows.Keys(id, CaughtUp)})
                """
            );

        Sql Has(Sql table) => $"exists (select 1 from {table} own where own.gathering = g.id and own.member = {kept})";

        Sql OnlyDuplicateHas(Sql table) =>
            $"exists (select 1 from {table} x where x.gathering = g.id and x.member = {duplicate}) and not {Has(table)}";
    }

    private static Changes Strike(Sql members, Sql lines) =>
        new Changes()
            .May(Note(Struck, $"{lines} and r.expected = 1"))
            .May(
                $"""
                update roster_line set expected = 0 where member in {members} and exists (
                    select 1 from roster_change c join roster_change_row x on x.change = c.id
                    where c.member = roster_line.member and x.kind = {Struck} and x.key = roster_line.gathering)
                """
            );

    private static Sql Note(string kind, Sql lines) => TouchedRows.Note(kind, KeysOf(lines));

    private static Sql KeysOf(Sql lines) => $"select c.id as change, g.id as key {lines}";

    private static Sql Came(Sql member, Sql gathering) =>
        $"exists (select 1 from attendance_mark came where came.gathering = {gathering} and came.member = {member} and came.inside = 1)";
}
