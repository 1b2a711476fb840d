using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What a 台账 says of a past meeting, and what it leaves open.</summary>
/// <param name="Also">Further kinds that it was held as: 主题党日 of a 党员大会暨主题党日.</param>
/// <param name="NoStart">Only its day is known.</param>
/// <param name="NoEnd">Its length is not known.</param>
/// <param name="Counted">Only where not everybody is named. Whoever is not gets no mark.</param>
/// <param name="Absent">Beside counts: the members who are known to have been absent.</param>
/// <param name="DecisionItems">For each decision, the number of its agenda item, or 0 for none.</param>
/// <param name="Others">Beside counts: whether those who are not named were present or absent. They get that mark once the year's people are confirmed.</param>
/// <param name="StatedExpected">Beside <paramref name="Others"/>: 应到 as it was written down. The day's roster has to agree with it.</param>
/// <param name="Reasons">Of those who had leave.</param>
internal sealed record PastMeetingFacts(
    GatheringType[]? Also = null,
    bool NoStart = false,
    bool NoEnd = false,
    HeadCount? Counted = null,
    string[]? Absent = null,
    int[]? DecisionItems = null,
    Presence? Others = null,
    int? StatedExpected = null,
    LeaveReason[]? Reasons = null
);

internal sealed record LeaveReason(string? Member, string? Reason);

/// <summary>应到, 实到 and 请假 as figures.</summary>
internal sealed record HeadCount(int Expected, int Present, int Excused = 0)
{
    private const int Max = 100_000;

    /// <summary>These figures are possible, and leave room for the people who are named.</summary>
    internal bool Admits(int present, int away) =>
        Expected is > 0 and <= Max
        && Present >= Math.Max(1, present)
        && Excused >= 0
        && Math.Max(Excused, away) <= Expected - Present;

    /// <summary>Where the marks that were added since say more than the figures, the marks count.</summary>
    internal HeadCount With(HeadCount marked)
    {
        var expected = Math.Max(Expected, marked.Expected);
        var present = Math.Clamp(Present, marked.Present, expected - (marked.Expected - marked.Present));
        var absent = marked.Expected - marked.Present - marked.Excused;
        return new HeadCount(expected, present, Math.Clamp(Excused, marked.Excused, expected - present - absent));
    }

    /// <summary>A member gets their first mark. With the last of them, the figures have done their work.</summary>
    internal static Changes Mark(string gathering, string member) =>
        new Changes()
            .May(
                $"update roster_line set expected = 1, unmarked = 0 where gathering = {gathering} and member = {member} and unmarked = 1"
            )
            .May(
                $"""
                update late_entry set counted_expected = null, counted_present = null, counted_excused = null
                where gathering = {gathering}
                    and not exists (select 1 from roster_line r where r.gathering = {gathering} and r.unmarked = 1)
                """
            );
}
