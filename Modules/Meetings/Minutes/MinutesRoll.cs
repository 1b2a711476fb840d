using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Who came to a meeting that is over, and who was expected but did not.</summary>
public sealed class MinutesRoll(HubDatabase database) : IFeature
{
    public async Task<MinutesPerson[]> GetAll(GatheringSummary meeting)
    {
        // An observer who followed from the console has no marks.
        var observers = meeting.Terms.Proceedings.Observers.Select(static it => new MinutesPerson(
            it.Member,
            it.Name,
            Capacity.Observer,
            Presence.Present,
            false,
            false
        ));
        return [.. (await GetAll(meeting, $"1 = 1")).UnionBy(observers, static it => it.Member)];
    }

    /// <summary>False once the times of coming and going have expired. Nobody is then late or has left early.</summary>
    public Task<bool> IsTimed(string gathering) =>
        database.First<bool>($"select case when {AttendanceQueries.IsFolded(gathering)} then 0 else 1 end");

    /// <summary>Some people of the roster and the marks.</summary>
    /// <param name="members">A condition on the column <c>member</c>.</param>
    internal async Task<MinutesPerson[]> GetAll(GatheringSummary meeting, Sql members)
    {
        var (id, terms) = (meeting.Info.Id, meeting.Terms);
        Sql which = $"gathering = {id} and {members}";
        var stays = (
            await database.Query<StayRow>(
                $"select member, min(at) as came, max(at) as went from attendance_mark where {which} group by member"
            )
        ).ToDictionary(static it => it.Member);
        var isTimed = await IsTimed(id);
        var excused = (await database.Query<string>($"select member from excuse where {which}")).ToHashSet();
        var lines = await database.Query<LineRow>(
            $"""
            select member, name, category, expected, 1 as listed, ticked, waited_ms from roster_line where {which}
            union all
            select m.id, m.name, m.category, 0, case when m.id = {meeting.Info.Summoner} then 1 else 0 end, 0, 0
                from member m
            where m.id in (select member from attendance_mark where {which}) and not exists (select 1 from roster_line r
                where r.gathering = {id} and r.member = m.id)
            order by name, member
            """
        );
        return [.. lines.Where(line => line.Expected || stays.ContainsKey(line.Member)).Select(PersonOf)];

        MinutesPerson PersonOf(LineRow line) =>
            stays.TryGetValue(line.Member, out var stay)
                ? new(
                    line.Member,
                    line.Name,
                    line.Capacity,
                    Presence.Present,
                    line is { Expected: true, Ticked: false }
                        && stay.Came.AddMilliseconds(-line.WaitedMs) > terms.OpenedAt + RoomLimits.OnTimeWithin,
                    isTimed && line.Expected && stay.Went < terms.ClosedAt - RoomLimits.OnTimeWithin
                )
                : new(
                    line.Member,
                    line.Name,
                    line.Capacity,
                    excused.Contains(line.Member) ? Presence.Excused : Presence.Absent,
                    false,
                    false
                );
    }

    [method: ExplicitConstructor]
    private sealed record StayRow(string Member, DateTimeOffset Came, DateTimeOffset Went);

    [method: ExplicitConstructor]
    private sealed record LineRow(
        string Member,
        string Name,
        Category Category,
        bool Expected,
        bool Listed,
        bool Ticked,
        long WaitedMs
    )
    {
        public Capacity Capacity =>
            Category switch
            {
                Category.Guest or Category.SeatHolder => Capacity.Guest,
                _ when Expected || (Listed && Rights.IsPartyMember(Category)) => Capacity.Member,
                _ => Capacity.Observer,
            };
    }
}
