namespace Grains.Gatherings;

/// <summary>
/// Reads disputes, in which a member contests the attendance recorded for them at a meeting. Attendance reports use it
/// to label a mark as disputed (有异议) or corrected.
/// </summary>
public interface IAttendanceDisputes
{
    /// <summary>The members whose dispute is still open.</summary>
    Task<HashSet<string>> GetDisputingMembers(string gathering);

    /// <summary>The original marks of the members whose dispute was upheld.</summary>
    Task<Dictionary<string, MeetingMark>> GetOriginalMarks(string gathering);

    /// <summary>The meetings about which the member has an open dispute.</summary>
    Task<IReadOnlyList<string>> GetDisputedMeetings(string member);

    /// <summary>The open disputes of these members.</summary>
    Task<HashSet<(string Member, string Gathering)>> FindOpenDisputes(string[] members);
}
