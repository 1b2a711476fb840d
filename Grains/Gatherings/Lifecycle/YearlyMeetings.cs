namespace Grains.Gatherings;

/// <summary>The meetings that look back on a year, and so can be held in the next one.</summary>
public static class YearlyMeetings
{
    public static bool NamesDebrief(string text) =>
        text.Contains("述职", StringComparison.Ordinal) || text.Contains("debrief", StringComparison.OrdinalIgnoreCase);

    public static bool IsYearly(GatheringType type, string topic, IEnumerable<AgendaItem> agenda) =>
        type.IsLife()
        || (
            type is not (GatheringType.Flash or GatheringType.BranchCommittee or GatheringType.GroupMeeting)
            && agenda
                .Select(static it => it.Title)
                .Append(topic)
                .Any(static it => NamesDebrief(it) || it.Contains("民主评议", StringComparison.Ordinal))
        );

    /// <summary>The year before that of its date, if the meeting is for that one.</summary>
    public static int? EarlierYear(this GatheringInfo info) =>
        CountedYear.IfEarlier(info.ForYear, HubCalendar.Usual.DateOf(info.OpensAt));

    public static Refusal? CheckYear(GatheringInfo info, IEnumerable<AgendaItem> agenda) =>
        info.EarlierYear() is not null && !IsYearly(info.Type, info.Topic, agenda)
            ? CountedYearRefusals.NotYearly
            : CountedYear.Check(info.ForYear, HubCalendar.Usual.DateOf(info.OpensAt));
}
