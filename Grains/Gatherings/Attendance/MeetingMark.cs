namespace Grains.Gatherings;

/// <summary>A member's attendance in a meeting's record. The names are stored; never rename one.</summary>
public enum MeetingMark
{
    Present,
    Late,
    LeftEarly,
    LateAndLeftEarly,
    Excused,
    Absent,

    /// <summary>Missed the meeting, and studied its content afterwards (补学). It is not attendance.</summary>
    CaughtUp,
}
