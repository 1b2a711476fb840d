using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Records how long the server kept a member queueing to enter a gathering (meeting), so that the wait does not make
/// them late (迟到). Waiting does not count as being present.
/// </summary>
public sealed class EntranceWaits(CommandRunner commands, TimeProvider clock) : IFeature
{
    /// <summary>A shorter wait is not worth a write in the middle of a rush.</summary>
    public static readonly TimeSpan MinWait = TimeSpan.FromSeconds(1);

    // Overlapping waits, as on two devices, count once. A wait that began after the member first entered does not
    // count. The first statement is for SQLite, the second is the batched form for PostgreSQL.
    private static readonly RowStatement Add = new(
        """
        update roster_line set waited_ms = waited_ms + $4 - max($3, waited_until), waited_until = $4
        where gathering = $1 and member = $2 and waited_until < $4
            and not exists (select 1 from attendance_mark m where m.gathering = $1 and m.member = $2 and m.at <= $3)
        """,
        """
        update roster_line r
        set waited_ms = r.waited_ms + f.until - greatest(f.since, r.waited_until), waited_until = f.until
        from (select gathering, member, min(since) as since, max(until) as until
            from unnest($1, $2, $3, $4) as w (gathering, member, since, until) group by gathering, member) f
        where r.gathering = f.gathering and r.member = f.member and r.waited_until < f.until
            and not exists (select 1 from attendance_mark m
                where m.gathering = r.gathering and m.member = r.member and m.at <= f.since)
        """
    );

    /// <summary>Records a wait that has just ended. The caller need not await the write.</summary>
    public Task RecordWait(string gathering, string member, DateTimeOffset since) =>
        clock.Now() is var now && now - since >= MinWait
            ? commands.Run(new Changes().Row(Add, gathering, member, since, now))
            : Task.CompletedTask;
}
