using System.Globalization;

namespace Modules.Meetings;

/// <summary>The time of a meeting as documents write it.</summary>
public static class MeetingTime
{
    private const string Weekdays = "日一二三四五六";

    /// <param name="note">Of a 补录, whose times may not be known.</param>
    public static string Get(DateTimeOffset from, DateTimeOffset to, HubCalendar calendar, BackfillNote? note = null)
    {
        var (first, last) = (calendar.DateOf(from), calendar.DateOf(to));
        var day = $"{WordText.Date(first)}（星期{Weekdays[(int)first.DayOfWeek]}）";
        return note switch
        {
            { NoStart: true } => day,
            { NoEnd: true } => day + Clock(from, calendar),
            _ => $"{day}{Clock(from, calendar)}至{(last == first ? "" : WordText.Date(last))}{Clock(to, calendar)}",
        };
    }

    public static string Clock(DateTimeOffset at, HubCalendar calendar) =>
        at.ToOffset(calendar.Offset).ToString("H:mm", CultureInfo.InvariantCulture);
}
