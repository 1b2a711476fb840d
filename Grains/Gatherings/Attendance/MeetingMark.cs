namespace Grains.Gatherings;

/// <summary>
/// A member's attendance as the record of a meeting states it. The names are stored; never rename one.
/// </summary>
public enum MeetingMark
{
    Present,
    Late,
    LeftEarly,
    LateAndLeftEarly,
    Excused,
    Absent,
    CaughtUp,
}
