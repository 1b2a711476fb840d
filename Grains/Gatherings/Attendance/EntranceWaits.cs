using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The time that the hub kept people waiting at a gathering's entrance, which makes nobody 迟到. It makes nobody present either.
/// </summary>
public sealed class EntranceWaits(CommandRunner commands, TimeProvider clock) : IFeature
{
    /// <summary>A shorter wait is not worth a write in the middle of a rush.</summary>
    public static readonly TimeSpan Min = TimeSpan.FromSeconds(1);

    // Waits that overlap, as on two devices or nodes, count once. One that began after the first seat does not count.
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

    /// <summary>A wait has just ended. The member need not wait for this too.</summary>
    public Task Note(string gathering, string member, DateTimeOffset since) =>
        clock.Now() is var now && now - since >= Min
            ? commands.Run(new Changes().Row(Add, gathering, member, since, now))
            : Task.CompletedTask;
}
