using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// A member's mark at a meeting that is over, and how an accepted 有误 changes it. Votes are never recounted.
/// </summary>
public sealed class OwnMarks(
    HubDatabase database,
    GatheringQueries gatherings,
    MinutesRoll roll,
    CatchUps catchUps,
    LeaveKinds leaveKinds
) : IFeature
{
    /// <summary>Null if the meeting is not over, or the member neither came nor was expected.</summary>
    public async Task<MeetingMark?> Find(GatheringSummary meeting, string member)
    {
        if (
            meeting.Terms.State is not (GatheringState.Closed or GatheringState.Signed)
            || await roll.GetAll(meeting, $"member = {member}") is not [{ Capacity: Capacity.Member } person]
        )
        {
            return null;
        }

        return person.Presence != Presence.Present && await catchUps.Notes(meeting.Info.Id, member) is [_]
            ? MeetingMark.CaughtUp
            : Find(person);
    }

    /// <summary>As the minutes have it, which know nothing of 补学.</summary>
    public static MeetingMark Find(MinutesPerson person) =>
        person switch
        {
            { Late: true, LeftEarly: true } => MeetingMark.LateAndLeftEarly,
            { Late: true } => MeetingMark.Late,
            { LeftEarly: true } => MeetingMark.LeftEarly,
            { Presence: Presence.Present } => MeetingMark.Present,
            { Presence: Presence.Excused } => MeetingMark.Excused,
            _ => MeetingMark.Absent,
        };

    /// <summary>
    /// The marks that a member can ask for. Late and left early follow from times, so they can only be removed.
    /// </summary>
    public static MeetingMark[] Choices(GatheringType type) =>
        [
            MeetingMark.Present,
            MeetingMark.Excused,
            MeetingMark.Absent,
            .. CatchUps.IsOfferedFor(type) ? [MeetingMark.CaughtUp] : Array.Empty<MeetingMark>(),
        ];

    public async Task<MeetingMark?> Find(string gathering, string member) =>
        await gatherings.Find(gathering) is { } meeting ? await Find(meeting, member) : null;

    /// <summary>The stored name of the mark that was asked for; null if it is not a choice.</summary>
    public async Task<string?> Wanted(string gathering, string? requested) =>
        Choices((await gatherings.Find(gathering))!.Info.Type)
            .Select(static it => it.ToString())
            .FirstOrDefault(name => name.Equals(requested, StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Officers who set a mark for the member by hand or entered the whole meeting later, and so cannot decide a
    /// dispute about it.
    /// </summary>
    public Task<IReadOnlyList<string>> EnteredBy(string gathering, string member) =>
        database.Query<string>(
            $"select distinct a.actor from audit a where a.subject = {gathering} and {Enters(member)}"
        );

    /// <summary>The same officers, for a figure that adds up the member's meetings <c>g</c> of some time.</summary>
    public static Sql EnteredIn(string member, DateTimeOffset from, DateTimeOffset to) =>
        $"""
            select a.actor from roster_line l cross join gathering g cross join audit a
            where l.member = {member} and g.id = l.gathering and g.opened_at >= {from} and g.opened_at < {to}
                and a.subject = g.id and {Enters(member)}
            """;

    private static Sql Enters(string member) =>
        $"""
            a.actor <> {member}
                and (a.action = {VoteActions.EnterLate} or (a.detail = {member} and a.action in ({AttendanceActions.Excuse}, {AttendanceActions.OnSite}, {AttendanceActions.OffSite}, {MinutesActions.Mark})))
            """;

    /// <summary>
    /// As in a ledger, the wrong entries are struck out and stay legible, and new ones follow for months, 学时 and exports to read. Signed
    /// minutes keep their own copy until they are amended.
    /// </summary>
    public async Task<Changes> Correct(
        Actor actor,
        string correction,
        string gathering,
        string member,
        MeetingMark wanted,
        DateTimeOffset now
    )
    {
        var meeting = (await gatherings.Find(gathering))!;
        if (meeting.Terms.State is not (GatheringState.Closed or GatheringState.Signed))
        {
            return meeting.Terms.Voided ? VoidRefusals.IsVoid : ReopenRefusals.Reopened;
        }

        if (await Find(meeting, member) == wanted)
        {
            return new Changes();
        }

        Sql own = $"gathering = {gathering} and member = {member}";
        var changes = Strike($"attendance_mark", $"case when inside = 1 then 'In' else 'Out' end")
            .Then(Strike($"catch_up", $"'CaughtUp'"))
            .Then(meeting.IsCounted ? HeadCount.Mark(gathering, member) : new Changes())
            .Write(await Points(gathering, member, wanted, now));
        return wanted switch
        {
            MeetingMark.Present => changes.Insert(
                $"attendance_mark (gathering, member, inside, at)",
                await WholeStay(meeting, member),
                it => $"{gathering}, {member}, {it.Inside}, {it.At}"
            ),
            MeetingMark.Excused => changes.May(
                $"""
                insert into excuse (gathering, member, reason, excused_by, at)
                    values ({gathering}, {member}, {Excuse.NoReason}, {actor.Member}, {now}) on conflict do nothing
                """
            ),
            MeetingMark.CaughtUp => changes.Then(await catchUps.Record(meeting.Info, member, "", now)),
            _ => changes
                .Then(Strike($"excuse", $"'Excused'"))
                .May(
                    $"update attendance_struck set leave_kind = {await leaveKinds.Find(gathering, member)} where correction = {correction} and {own} and entry = 'Excused'"
                ),
        };

        Changes Strike(Sql table, Sql entry) =>
            new Changes()
                .May(
                    $"insert into attendance_struck (correction, gathering, member, entry, at) select {correction}, gathering, member, {entry}, at from {table} where {own}"
                )
                .May($"delete from {table} where {own}");
    }

    /// <summary>The member's own times where a correction had struck them and they make nobody late, or else those of the meeting.</summary>
    private async Task<IEnumerable<(bool Inside, DateTimeOffset At)>> WholeStay(GatheringSummary meeting, string member)
    {
        var (opened, closed) = (meeting.Terms.OpenedAt!.Value, meeting.Terms.ClosedAt!.Value);
        var struck = await database.Query<(string Correction, string Entry, DateTimeOffset At)>(
            $"""
            select correction, entry, at from attendance_struck
            where gathering = {meeting.Info.Id} and member = {member} and entry in ('In', 'Out') order by at, entry
            """
        );
        return struck
            .GroupBy(static it => it.Correction, static it => (Inside: it.Entry == "In", it.At))
            .LastOrDefault(it =>
                it.First().At <= opened + RoomLimits.OnTimeWithin && it.Last().At >= closed - RoomLimits.OnTimeWithin
            )
            ?.ToArray()
            ?? [(true, opened), (false, closed)];
    }

    /// <summary>
    /// Takes back what the old mark earned. A member who was present gets what the others got for attending.
    /// </summary>
    private async Task<IEnumerable<MeetingAward>> Points(
        string gathering,
        string member,
        MeetingMark wanted,
        DateTimeOffset now
    )
    {
        var givenAgain = $"{gathering}{MeetingPoints.Again}";
        var given = await database.Query<Award>(
            $"""
            select l.member, l.rule, l.source, l.at, l.reversal as reverses from roster_line r
                join ledger l on l.member = r.member
                    and (l.source = r.gathering or substr(l.source, 1, length({givenAgain})) = {givenAgain})
            where r.gathering = {gathering} and l.reversal = 0
            union all
            select member, rule, source, at, reverses from award_due where gathering = {gathering}
                and (source = {gathering} or substr(source, 1, length({givenAgain})) = {givenAgain}) and reverses = 0
            """
        );
        var attended = given
            .Where(static it => it.Rule != PointRules.CaughtUp)
            .MinBy(it => (it.Member != member, it.Source.Length));
        Award[] earned =
            wanted == MeetingMark.Present && attended is not null
                ?
                [
                    attended with
                    {
                        Member = member,
                        Source = await MeetingPoints.NextSource(database, gathering, member, attended.Rule),
                    },
                ]
                : [];
        var lost = given
            .Where(it => it.Member == member && earned.All(award => award.Rule != it.Rule))
            .Select(it => it with { At = now, Reverses = true });
        return earned.Concat(lost).Select(static award => new MeetingAward(award));
    }
}
