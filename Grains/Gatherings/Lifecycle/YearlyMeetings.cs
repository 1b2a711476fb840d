namespace Grains.Gatherings;

/// <summary>
/// Recognises the meetings that review a year. Only those may be held in the next year and still count for the one that
/// they review.
/// </summary>
public static class YearlyMeetings
{
    /// <summary>Whether the text mentions a secretary's yearly debrief (述职).</summary>
    public static bool NamesDebrief(string text) =>
        text.Contains("述职", StringComparison.Ordinal) || text.Contains("debrief", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Whether it is a criticism meeting (生活会), or a suitable kind of meeting whose topic or agenda mentions a
    /// debrief or the evaluation of members (民主评议).
    /// </summary>
    public static bool IsYearly(GatheringType type, string topic, IEnumerable<AgendaItem> agenda) =>
        type.IsLifeMeeting()
        || (
            type is not (GatheringType.Flash or GatheringType.BranchCommittee or GatheringType.GroupMeeting)
            && agenda
                .Select(static it => it.Title)
                .Append(topic)
                .Any(static it => NamesDebrief(it) || it.Contains("民主评议", StringComparison.Ordinal))
        );

    /// <summary>Returns the previous year if the meeting counts for that year, and otherwise null.</summary>
    public static int? EarlierYear(this GatheringInfo info) =>
        CountedYear.IfEarlier(info.ForYear, HubCalendar.Usual.DateOf(info.OpensAt));

    /// <summary>Returns a refusal if the meeting cannot count for the year that it names.</summary>
    public static Refusal? CheckYear(GatheringInfo info, IEnumerable<AgendaItem> agenda) =>
        info.EarlierYear() is not null && !IsYearly(info.Type, info.Topic, agenda)
            ? CountedYearRefusals.NotYearly
            : CountedYear.Check(info.ForYear, HubCalendar.Usual.DateOf(info.OpensAt));
}
