namespace Grains.Gatherings;

/// <summary>
/// Says whether a large gathering is still filling. Meanwhile nobody is offered 提醒, which would ring people who are on
/// their way in. It follows from the times of arrival alone, so a reloaded room gives the same answer, and once the crowd
/// has arrived it never arrives again.
/// </summary>
public static class ArrivingCrowd
{
    /// <summary>With no more people expected than this, nobody waits. The console watches only larger rooms.</summary>
    public const int MaxSmallRoom = 120;

    /// <summary>The crowd has arrived after a span in which fewer than this share of those expected came.</summary>
    private const double MinShare = 0.02;

    public static readonly TimeSpan Span = TimeSpan.FromSeconds(30);
    public static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(5);

    /// <param name="arrivals">When each expected person first came.</param>
    public static bool IsArriving(Counts counts, TimeSpan sinceOpening, IEnumerable<TimeSpan> arrivals)
    {
        if (counts.Expected <= MaxSmallRoom || sinceOpening >= MaxDuration)
        {
            return false;
        }

        // The first span is not judged, because phones are still ringing then.
        var bySpan = arrivals.CountBy(static after => (int)(after / Span)).ToDictionary();
        return Enumerable
            .Range(1, Math.Max(0, (int)(sinceOpening / Span) - 1))
            .All(span => bySpan.GetValueOrDefault(span) >= counts.Expected * MinShare);
    }

    public static bool IsArriving(Room room, DateTimeOffset now) =>
        IsArriving(
            room.Attendance.Counts,
            now - room.HeldAt,
            room.Attendance.People.Where(static who => who is { Expected: true, FirstIn: not null })
                .Select(who => who.FirstIn!.Value - room.HeldAt)
        );
}
