using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What stays of a gathering besides its text: pictures and recordings, and who was inside when.</summary>
internal sealed class RoomRemains(
    HubDatabase database,
    CommandRunner commands,
    MediaStore media,
    RetentionPolicies policies
) : IFeature, IExpiring
{
    /// <summary>Sorts behind every member's id.</summary>
    private const string All = "~";
    private const int MembersAtOnce = 100;

    public async Task<IEnumerable<Expiry>> Expiries(DateTimeOffset now)
    {
        var (mediaKept, marksKept) = (await policies.Get(DataKind.RoomMedia), await policies.Get(DataKind.Attendance));
        // A meeting's papers belong to its record, and go with its text.
        Sql shown = $"""
            from media m join gathering g on g.id = m.gathering
            where m.original is null and not exists (select 1 from meeting_paper p where p.media = m.id)
            """;
        Sql old =
            $"{shown} and {Expiry.IsBefore($"g.closed_at", mediaKept.Before(now))} and {RetentionHolds.Allows(DataKind.RoomMedia, "m")}";
        Sql oldestMedia = $"select min(m.created_at) {shown}";
        Sql dueMedia = $"select count(*) {old}";
        Sql exact = $"from gathering where opened_at is not null and coalesce(folded_to, '') <> {All}";
        Sql toFold =
            $"{exact} and {Expiry.IsBefore($"closed_at", marksKept.Before(now))} and {RetentionHolds.Allows(DataKind.Attendance, "gathering")}";
        Sql oldestMarks = $"select min(opened_at) {exact}";
        Sql dueMarks = $"select count(*) {toFold}";
        return
        [
            new Expiry(DataKind.RoomMedia, mediaKept, oldestMedia, dueMedia, async () =>
                await database.Query<string>($"select m.id {old} limit {Expiry.Some}") is { Count: > 0 } ids
                    ? await media.DeleteAsync([.. ids])
                    : 0
            ),
            new Expiry(DataKind.Attendance, marksKept, oldestMarks, dueMarks, () => Fold(toFold)),
        ];
    }

    /// <summary>
    /// Gives some members of one gathering a single interval from its opening, as long as all their own together. Presence, minutes and
    /// 学时 stay what they were; when somebody came and went is gone.
    /// </summary>
    private async Task<int> Fold(Sql toFold)
    {
        if (
            await database.First<(string, DateTimeOffset, DateTimeOffset, string)?>(
                $"select id, opened_at, closed_at, coalesce(folded_to, '') {toFold} limit 1"
            )
            is not var (id, opened, closed, after)
        )
        {
            return 0;
        }

        var members = await database.Query<string>(
            $"select distinct member from attendance_mark where gathering = {id} and member > {after} order by member limit {MembersAtOnce}"
        );
        var last = members.Count < MembersAtOnce ? All : members[^1];
        Sql these = $"from attendance_mark where gathering = {id} and member > {after} and member <= {last}";
        var marks = await database.Query<(long Id, string Member, bool Inside, DateTimeOffset At)>(
            $"select id, member, inside, at {these} order by id"
        );
        // A correction that is accepted meanwhile replaces marks; then this is decided again.
        var changes = new Changes()
            .Must(
                $"""
                update gathering set folded_to = {last}
                where id = {id} and coalesce(folded_to, '') = {after}
                    and (select coalesce(sum(id), 0) {these}) = {marks.Sum(static it => it.Id)}
                """
            )
            .May($"delete {these}")
            .May($"delete from attendance_struck where gathering = {id}");
        foreach (
            var own in marks.GroupBy(
                static it => it.Member,
                static it => new AttendanceMark(it.Member, it.Inside, it.At)
            )
        )
        {
            if (Stay.From(own, opened, closed) is { FirstIn: not null } stay)
            {
                changes.Must(
                    $"""
                    insert into attendance_mark (gathering, member, inside, at)
                    values ({id}, {own.Key}, 1, {opened}), ({id}, {own.Key}, 0, {opened.AddSeconds(stay.Seconds)})
                    """
                );
            }
        }

        return await commands.Run(changes) is null ? 1 : 0;
    }
}
