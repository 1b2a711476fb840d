namespace Grains.Gatherings;

/// <summary>What the record of a meeting says about one member. The names are stored; never rename one.</summary>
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
